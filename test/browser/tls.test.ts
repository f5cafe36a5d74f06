import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { describe, test } from 'node:test'
import { createSelfSignedCertificate } from '../helper/certificates.ts'
import {
  createTempFolder,
  generateAccountDetails,
  reserveFreePort,
  setUpSuiteSite,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess
} from '../helper.ts'
import { clickLogOut } from './account-forms.ts'
import { BROWSER_SUITE_OPTIONS, chooseLanguage, openIsolatedPage, translateToPortuguese } from './browser.ts'

describe('TLS terminated by HAProxy', { skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false) }, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('the browser stores the __Host- cookies, and logging out clears web storage but not the CSRF, device and language cookies', async t => {
    const folder = await createTempFolder(t)
    const { certificate, pem } = await createSelfSignedCertificate(folder)
    await writeFile(certificate, pem)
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
  bind 127.0.0.1:${port} ssl crt ${certificate}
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

    await chooseLanguage(page, 'Português')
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
