import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { type Node, parse, tokenizer } from 'acorn'
import type { Page } from 'playwright-core'
import { REPO_ROOT, setUpSuiteSite, startFaultInjectingTcpProxy } from '../helper.ts'
import { expectFocus } from './accessibility.ts'
import {
  BROWSER_SUITE_OPTIONS,
  hasNoReloadMarker,
  openIsolatedPage,
  setNoReloadMarker,
  signUpAndOpenListPage,
  translateToPortuguese
} from './browser.ts'
import {
  addItemViaQuickEntry,
  clickRemoveItem,
  expectItemsOnServer,
  expectListRows,
  locateQuantityField,
  locateQuickEntryButton,
  locateQuickEntryField,
  openAddItemForm,
  toQuickEntryLine
} from './list-page.ts'
import {
  APIS_MISSING_IN_OLD_BROWSERS,
  findUnsupportedCss,
  MAX_ECMA_VERSION,
  removeBrowserApis
} from './old-browsers.ts'

const assets = join(REPO_ROOT, 'dist/static')
const readAsset = (name: string) => readFileSync(join(assets, name), 'utf8')
const listAssets = (extension: string) => readdirSync(assets).filter(name => name.endsWith(extension))

describe('the oldest supported browsers (emulated)', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })
  const milk = { type: 'Leite', quantity: '6', shop: 'Mercado' }

  const openOldList = async (t: TestContext, options: Parameters<typeof signUpAndOpenListPage>[2] = {}) => {
    const opened = await signUpAndOpenListPage(t, site, options)
    await emulateOldBrowser(opened.page)
    await opened.page.reload()
    await assertOldBrowserEmulated(opened.page)
    return opened
  }

  test('the list page validates, adds and removes items without a reload', async t => {
    const { page } = await openOldList(t)
    await setNoReloadMarker(page)
    await locateQuickEntryButton(page).click()
    await page.getByText(translateToPortuguese('field.required')).waitFor()
    await expectFocus(locateQuickEntryField(page))
    await addItemViaQuickEntry(page, milk)
    await page.locator('toast-region').getByText('Leite').waitFor()
    await addItemViaQuickEntry(page, { type: 'Pão', shop: 'Padaria' })
    await expectListRows(page, ['6 Leite Mercado', '1 Pão Padaria'])
    await clickRemoveItem(page, 'Pão')
    await page.getByText(translateToPortuguese('list.js.removed', { type: 'Pão' })).waitFor()
    await clickRemoveItem(page, 'Leite')
    await page.getByText(translateToPortuguese('list.empty.title')).waitFor()
    assert.ok(await hasNoReloadMarker(page), 'the page was reloaded')
    await openAddItemForm(page)
    await page.locator('.step[data-step="1"][aria-hidden="true"]').click()
    assert.equal(await locateQuantityField(page).inputValue(), '2')
  })

  test('the list page retries an addition and a removal until the server is reachable', async t => {
    const proxy = await startFaultInjectingTcpProxy(t, site.server.port)
    const { page, client } = await openOldList(t, {
      items: [{ tipo: 'Sal' }],
      baseURL: `http://127.0.0.1:${proxy.port}`,
      allowsNetworkErrors: true
    })
    await proxy.cut()
    // The removal comes first, because a failed addition moves the rows, and the list cancels a tap on a moving row.
    await clickRemoveItem(page, 'Sal')
    await page.locator('#items .going', { hasText: 'Sal' }).waitFor()
    await addItemViaQuickEntry(page, milk)
    await page.locator('#items .unsent', { hasText: 'Leite' }).waitFor()
    await proxy.restore()
    await expectListRows(page, ['6 Leite Mercado'])
    await expectItemsOnServer(client, ['6 Leite'])
  })

  test('a request without a response times out and is retried', async t => {
    const { page } = await openOldList(t)
    let requestCount = 0
    await page.route('/carrinho/', route => {
      requestCount += 1
      // Leave the first request hanging, as a dead load balancer would.
      return requestCount > 1 ? route.fallback() : undefined
    })
    await page.clock.install()
    await addItemViaQuickEntry(page, milk)
    for (let step = 0; step < 30 && requestCount < 2; step += 1) await page.clock.runFor(1_000)
    await page.clock.resume()
    await expectListRows(page, ['6 Leite Mercado'])
  })

  test('the page for an undelivered form resubmits it automatically', async t => {
    const { page } = await openOldList(t)
    await page.context().clearCookies({ name: 'carrinho_csrf' })
    let posts = 0
    await page.route('/carrinho/', async route => {
      if (route.request().method() !== 'POST') return route.fallback()
      posts += 1
      const response = await route.fetch()
      // Turn the expired-form page into the outage page, which retries by itself.
      const body = (await response.text()).replace('<send-again>', '<send-again after="1">')
      return route.fulfill({ response, body })
    })
    await locateQuickEntryField(page).fill(toQuickEntryLine(milk))
    await page.evaluate('document.getElementById("quick").submit()')
    await page.getByRole('button', { name: translateToPortuguese('resend.submit') }).waitFor()
    await expectListRows(page, ['6 Leite Mercado'])
    assert.equal(posts, 2)
  })

  test('the cluster demo page measures and writes', async t => {
    const page = await openIsolatedPage(t, site)
    await emulateOldBrowser(page)
    await page.goto('/cluster')
    await assertOldBrowserEmulated(page)
    await page.locator('#pulse[data-state="good"]').waitFor()
    await page.locator('#write').click()
    await page.locator('#ledger .verdict[data-verdict="good"]').waitFor()
  })
})

describe('the built assets', () => {
  test('scripts use no syntax that the oldest supported browsers cannot parse', () => {
    const scripts = listAssets('.js')
    assert.ok(scripts.length > 0)
    for (const name of scripts) {
      const text = readAsset(name)
      parse(text, { ecmaVersion: MAX_ECMA_VERSION, sourceType: 'module' })
      for (const { value } of tokenizer(text, { ecmaVersion: MAX_ECMA_VERSION, sourceType: 'module' }) as Iterable<
        Node & { value?: { pattern?: string } }
      >) {
        assert.doesNotMatch(value?.pattern ?? '', /\(\?<[=!]/, `${name}: Safari supports lookbehind only from 16.4`)
      }
    }
  })

  /** Without these features a page looks plainer, but nothing moves, overlaps or is cut off. */
  const harmlessFeatures = [
    ':file-selector-button',
    ':focus-visible',
    ':has', // without it the links to the shops stay while the user types
    'appearance', // supported there under its older name
    'break-after: avoid',
    'color-scheme',
    'container-type',
    'cursor: pointer',
    'cursor: progress',
    'field-sizing', // guarded by @supports; without it the note field does not grow
    'forced-color-adjust',
    'hyphens',
    'mask-size', // supported there with a prefix
    // Browsers without this property do no scroll anchoring anyway.
    'overflow-anchor',
    'overscroll-behavior', // without it the list may scroll behind the sheet of tiles
    'print-color-adjust', // supported there with a prefix
    'resize',
    'scroll-margin-top', // Safari 14.0 lacks it, and may focus a row behind the add field
    'scrollbar-width', // without it the list's navigation links show a scroll bar
    'text-size-adjust',
    'text-wrap',
    'touch-action: pinch-zoom' // as for overscroll-behavior
  ]

  test('style sheets use only harmless features that the oldest supported browsers lack', () => {
    const sheets = listAssets('.css')
    assert.ok(sheets.length > 0)
    const found = new Set(sheets.flatMap(name => findUnsupportedCss(readAsset(name))))
    assert.deepEqual([...found].sort(), [...harmlessFeatures].sort())
  })
})

const emulateOldBrowser = (page: Page): Promise<unknown> =>
  page.addInitScript(removeBrowserApis, APIS_MISSING_IN_OLD_BROWSERS)

/** Asserts that the newer APIs were removed from the page, and that the older ones remain. */
async function assertOldBrowserEmulated(page: Page): Promise<void> {
  const isPresent = await page.evaluate(`[
    'timeout' in AbortSignal, 'any' in AbortSignal, 'hasOwn' in Object, 'at' in Array.prototype, 'findLast' in Array.prototype,
    'structuredClone' in window, 'randomUUID' in crypto, 'requestSubmit' in HTMLFormElement.prototype,
    'ariaHidden' in Element.prototype, typeof SubmitEvent === 'function', 'submitter' in Event.prototype,
    'showModal' in document.createElement('dialog'), 'inert' in document.body, 'setHTMLUnsafe' in document.body
  ]`)
  assert.deepEqual(
    isPresent,
    Array.from(isPresent as boolean[], () => false)
  )
  assert.deepEqual(
    await page.evaluate(
      `['fetch' in window, 'AbortController' in window, 'append' in document.body, 'flat' in Array.prototype]`
    ),
    [true, true, true, true]
  )
}
