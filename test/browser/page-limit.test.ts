import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { Browser } from 'playwright-core'
import { launchChromium } from '../helper/chromium.ts'
import { startInProcessServerWithNewDb } from '../helper/in-process.ts'
import { createSignedInClient, createSuiteCleanupScope, TIMEOUTS } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage } from './browser.ts'
import { locateItemCheckbox } from './list-page.ts'
import { expectOutboxDrained, submitQuickEntry } from './outbox.ts'

describe('the page limit in a browser', BROWSER_SUITE_OPTIONS, () => {
  // The server outlives the page, whose requests would otherwise fail while the test ends.
  const scope = createSuiteCleanupScope()
  let browser: Browser
  before(async () => {
    browser = await launchChromium()
  })
  after(() => browser?.close())

  test('an open list saves changes at the limit, and catches up by itself afterwards', async t => {
    const server = await startInProcessServerWithNewDb(scope, () => {}, { PAGE_LIMIT: '30' })
    t.mock.timers.enable({ apis: ['Date'], now: Date.now() })
    const client = await createSignedInClient(t, server)
    const page = await openIsolatedPage(t, { browser, server }, { as: client })
    await page.goto('/carrinho/')
    while ((await client.get('/carrinho/')).status === 200);

    const rejection = page.waitForResponse(
      response => response.status() === 429 && response.url().endsWith('/carrinho/'),
      { timeout: TIMEOUTS.response }
    )
    await submitQuickEntry(page, 'Sal')
    await rejection
    await expectOutboxDrained(page)
    await locateItemCheckbox(page, 'Sal').waitFor()
    assert.equal((await client.post('/carrinho/', { entry: 'Arroz', operation: 'key' })).status, 303)

    t.mock.timers.tick(60_000)
    await locateItemCheckbox(page, 'Arroz').waitFor()
    assert.equal(new URL(page.url()).pathname, '/carrinho/')
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['Arroz', 'Sal'])
  })
})
