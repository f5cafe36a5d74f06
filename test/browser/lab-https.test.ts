import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, test } from 'node:test'
import { startHaproxyWithLabConfig } from '../helper/lab-balancer.ts'
import {
  generateAccountDetails,
  registerTestCleanup,
  setUpSuiteSite,
  skipWithoutHaproxy,
  startTestServerProcess
} from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'
import { locateItemCheckbox, locateQuickEntryButton, locateQuickEntryField } from './list-page.ts'

describe("HTTPS through the lab's load balancer", {
  skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false)
}, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('a browser adds items and receives live updates over HTTPS, and can still use plain HTTP', async t => {
    // HSTS is off as in the lab, where HTTP and HTTPS share a host name.
    const server = await startTestServerProcess(t, { ...site.database.env, HSTS: 'off' })
    const balancer = await startHaproxyWithLabConfig(t, 'web.cfg', server.port)
    // One browser context for both schemes, so that it has the cookies of both.
    const context = await site.browser.newContext({ locale: 'pt-PT', baseURL: balancer.https, ignoreHTTPSErrors: true })
    const page = await context.newPage()
    const account = generateAccountDetails()
    await page.goto('/signup')
    await page.getByLabel(translateToPortuguese('label.name')).fill(account.name)
    await page.getByLabel(translateToPortuguese('label.email')).fill(account.email)
    await page.getByLabel(translateToPortuguese('label.password')).fill(account.password)
    await page.getByRole('button', { name: translateToPortuguese('signup.title') }).click()
    const other = await context.newPage()
    await other.goto('/carrinho/')
    await locateQuickEntryField(page).fill('Peras')
    await locateQuickEntryButton(page).click()
    await locateItemCheckbox(page, 'Peras').waitFor()
    await locateItemCheckbox(other, 'Peras').waitFor()

    await other.goto(`http://localhost:${new URL(balancer.site).port}/carrinho/`)
    await locateQuickEntryField(other).fill('Uvas')
    await locateQuickEntryButton(other).click()
    await locateItemCheckbox(other, 'Uvas').waitFor()
    await locateItemCheckbox(page, 'Uvas').waitFor()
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
    registerTestCleanup(t, () => server.close())
    const { https } = await startHaproxyWithLabConfig(t, 'web.cfg', (server.address() as AddressInfo).port)
    const page = await openIsolatedPage(t, site, { baseURL: https, ignoreHTTPSErrors: true })
    assert.equal((await page.goto('/'))?.status(), 200)
    assert.equal(await page.locator('h1').textContent(), 'done')
    assert.match(await page.evaluate('fetch("/").then(answer => answer.text())'), /done/)
  })
})
