import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { promisify } from 'node:util'
import {
  createTempFolder,
  generateAccountDetails,
  reserveFreePort,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess
} from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  clickLogOut,
  openIsolatedPage,
  setUpSuiteSiteWithChromium,
  translateToPortuguese
} from './browser.ts'

const run = promisify(execFile)

describe('TLS terminated by HAProxy', { skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false) }, () => {
  const site = setUpSuiteSiteWithChromium()

  test('the browser stores the __Host- cookies, and logging out clears web storage but not the CSRF, device and language cookies', async t => {
    const folder = await createTempFolder(t)
    const [key, certificate] = [join(folder, 'key.pem'), join(folder, 'certificate.pem')]
    await run('openssl', [
      'req',
      '-x509',
      '-newkey',
      'rsa:2048',
      '-nodes',
      '-days',
      '2',
      '-subj',
      '/CN=localhost',
      '-addext',
      'subjectAltName=DNS:localhost',
      '-keyout',
      key,
      '-out',
      certificate
    ])
    const combinedPem = join(folder, 'both.pem')
    await writeFile(combinedPem, `${await readFile(certificate, 'utf8')}${await readFile(key, 'utf8')}`)
    const server = await startTestServerProcess(t, { ...site.database.env, PORT: String(await reserveFreePort()) })
    const haproxy = await startTestHaproxy(
      t,
      ({ port }) => `
global
  ssl-default-bind-options ssl-min-ver TLSv1.2
defaults
  mode http
  timeout connect 2s
  timeout client 10s
  timeout server 10s
  option forwardfor
frontend in
  bind 127.0.0.1:${port} ssl crt ${combinedPem}
  http-request set-header X-Forwarded-Proto https
  default_backend web
backend web
  server web01 127.0.0.1:${server.port}
`
    )
    const url = `https://localhost:${haproxy.port}`
    const page = await openIsolatedPage(t, site, { baseURL: url, ignoreHTTPSErrors: true })
    const account = generateAccountDetails()
    await page.goto(`${url}/signup`)
    await page.getByLabel(translateToPortuguese('label.name')).fill(account.name)
    await page.getByLabel(translateToPortuguese('label.email')).fill(account.email)
    await page.getByLabel(translateToPortuguese('label.password')).fill(account.password)
    await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
    await page.getByRole('heading', { name: translateToPortuguese('list.title') }).waitFor()
    const getCookieNames = async () => (await page.context().cookies()).map(({ name }) => name).sort()
    assert.deepEqual(await getCookieNames(), [
      '__Host-carrinho_csrf',
      '__Host-carrinho_known',
      '__Host-carrinho_session'
    ])

    await page.getByRole('button', { name: 'Português' }).click()
    await page.getByRole('heading', { name: translateToPortuguese('list.title') }).waitFor()
    const readStorage = () => page.evaluate('[sessionStorage.getItem("kept"), localStorage.getItem("kept")]')
    await page.evaluate('sessionStorage.setItem("kept", "1"); localStorage.setItem("kept", "1")')
    assert.deepEqual(await readStorage(), ['1', '1'])
    await clickLogOut(page)
    await page.locator('.note').getByText(translateToPortuguese('flash.signedOut')).waitFor()
    assert.deepEqual(await readStorage(), [null, null])
    assert.deepEqual(await getCookieNames(), ['__Host-carrinho_csrf', '__Host-carrinho_known', '__Host-carrinho_lang'])
    // Close the browser before the servers, because it may still be loading an icon.
    await page.context().close()
  })
})
