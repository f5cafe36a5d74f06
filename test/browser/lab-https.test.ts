import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, test } from 'node:test'
import { startLabBalancer } from '../helper/lab-balancer.ts'
import { defer, newAccount, skipWithoutHaproxy, startServer } from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  itemCheckbox,
  openPage,
  quickEntryButton,
  quickEntryField,
  sharedBrowserSite,
  translate
} from './browser.ts'

describe('by HTTPS through the lab’s balancer', {
  skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false)
}, () => {
  const site = sharedBrowserSite()

  test('a browser shops and sees what others do, and plain HTTP stays open to it', async t => {
    // As in the lab, where both have one name.
    const server = await startServer(t, { ...site.database.env, HSTS: 'off' })
    const balancer = await startLabBalancer(t, 'web.cfg', server.port)
    // One browser for both, with the cookies of both.
    const context = await site.browser.newContext({ locale: 'pt-PT', baseURL: balancer.https, ignoreHTTPSErrors: true })
    const page = await context.newPage()
    const account = newAccount()
    await page.goto('/signup')
    await page.getByLabel(translate('label.name')).fill(account.name)
    await page.getByLabel(translate('label.email')).fill(account.email)
    await page.getByLabel(translate('label.password')).fill(account.password)
    await page.getByRole('button', { name: translate('signup.title') }).click()
    const other = await context.newPage()
    await other.goto('/carrinho/')
    await quickEntryField(page).fill('Peras')
    await quickEntryButton(page).click()
    await itemCheckbox(page, 'Peras').waitFor()
    await itemCheckbox(other, 'Peras').waitFor()

    await other.goto(`http://localhost:${new URL(balancer.site).port}/carrinho/`)
    await quickEntryField(other).fill('Uvas')
    await quickEntryButton(other).click()
    await itemCheckbox(other, 'Uvas').waitFor()
    await itemCheckbox(page, 'Uvas').waitFor()
    // Before the servers are, to which it still listens.
    await context.close()
  })

  test('a browser waits for a server that says so', async t => {
    const server = http.createServer(async (request, response) => {
      if (request.headers['x-carrinho-interim'] === '102') {
        // Longer than a silent server is waited for.
        for (let n = 0; n < 5; n++) {
          response.writeProcessing()
          await new Promise(resolve => setTimeout(resolve, 500))
        }
      }
      response.setHeader('content-type', 'text/html').end('<h1>done</h1>')
    })
    server.listen(0, '127.0.0.1')
    await once(server, 'listening')
    defer(t, () => server.close())
    const { https } = await startLabBalancer(t, 'web.cfg', (server.address() as AddressInfo).port)
    const page = await openPage(t, site, { baseURL: https, ignoreHTTPSErrors: true })
    assert.equal((await page.goto('/'))?.status(), 200)
    assert.equal(await page.locator('h1').textContent(), 'done')
    assert.match(await page.evaluate('fetch("/").then(answer => answer.text())'), /done/)
  })
})
