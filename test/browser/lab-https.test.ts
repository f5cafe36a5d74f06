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

describe("HTTPS through the lab's load balancer", {
  skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false)
}, () => {
  const site = sharedBrowserSite()

  test('a browser adds items and receives live updates over HTTPS, and can still use plain HTTP', async t => {
    // HSTS is off as in the lab, where HTTP and HTTPS share a host name.
    const server = await startServer(t, { ...site.database.env, HSTS: 'off' })
    const balancer = await startLabBalancer(t, 'web.cfg', server.port)
    // One browser context for both schemes, so that it has the cookies of both.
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
    // Close the browser before the servers, because its event streams are still connected to them.
    await context.close()
  })

  test('a browser waits for a slow server that sends 102 Processing', async t => {
    const server = http.createServer(async (request, response) => {
      if (request.headers['x-carrinho-interim'] === '102') {
        // In total, longer than the balancer's timeout for a silent server.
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
