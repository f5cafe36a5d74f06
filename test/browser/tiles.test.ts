import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import { eventually, setUpSuiteSite } from '../helper.ts'
import { expectFocus, findAxeViolations, findCoveredElements, findSmallTapTargets } from './accessibility.ts'
import {
  BROWSER_SUITE_OPTIONS,
  chooseLanguage,
  openIsolatedPage,
  signUpAndOpenListPage,
  translateToPortuguese
} from './browser.ts'
import { expectText, locateRow, openFamilyList, refreshListNow, WEEKLY_LIST } from './family.ts'
import { expectItemsOnServer } from './list-page.ts'
import {
  clickButton,
  dropAllRequests,
  expectOutboxDrained,
  expectUnsentChangeCount,
  openCachedPage,
  openListBehindTestProxy,
  waitUntilTappable
} from './outbox.ts'

const locateSheet = (page: Page) => page.getByRole('dialog', { name: translateToPortuguese('suggestions.open') })
const locateTile = (page: Page, name: string) =>
  page.locator('.tile', { has: page.locator('.tile-name').getByText(name, { exact: true }) }).first()
const locateStatus = (page: Page) => locateSheet(page).getByRole('status')
const readPrimaryButtons = (page: Page) =>
  page.locator('#tiles :is(button, .button):not(.second, .tile):visible').allTextContents()

async function openSheet(page: Page): Promise<void> {
  await page.locator('.open-tiles').first().click()
  await locateSheet(page).waitFor()
}

const closeSheet = (page: Page) => clickButton(locateSheet(page), translateToPortuguese('tiles.done'))

const expectMarked = (page: Page, names: string[]) =>
  eventually(async () =>
    assert.deepEqual(
      [...new Set(await page.locator('.tile[aria-pressed="true"] .tile-name').allTextContents())].sort(),
      names
    )
  )

describe('the sheet of tiles', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  /** Opens a shared list whose items were all bought. */
  async function openAfterTrip(t: TestContext, lines: readonly string[]) {
    const family = await openFamilyList(t, site, lines)
    const { page, ana } = family
    await ana.postJson('/carrinho/marcar', { done: (await ana.items()).map(({ id }) => id) })
    const items = (await ana.items()) as unknown as { id: number; version: number }[]
    await ana.postJson('/carrinho/limpar', { was: items.map(({ id, version }) => `${id}:${version}`).join() })
    await page.locator('#empty').waitFor()
    return family
  }

  test('adds fresh tomatoes beside tinned ones, and undoes only that', async t => {
    const { page, ana } = await openFamilyList(t, site, ['Milch'], { locale: 'de-DE' })
    await page.locator('#quick textarea').fill('2 Dosen Tomaten')
    await page.locator('#quick .send').click()
    await locateRow(page, 'Tomaten').waitFor()
    await page.locator('.open-tiles').first().click()
    const tile = locateTile(page, 'Tomaten')
    assert.equal(await tile.getAttribute('aria-pressed'), 'false')
    for (const count of [2, 1]) {
      await tile.click()
      await eventually(async () =>
        assert.equal((await ana.items()).filter(({ tipo }) => tipo === 'Tomaten').length, count)
      )
      await expectOutboxDrained(page)
      assert.equal(await tile.getAttribute('aria-pressed'), String(count === 2))
    }
  })

  test('adds ten regulars with eleven taps, while no tile moves or is covered', async t => {
    const { page, ana } = await openAfterTrip(t, WEEKLY_LIST)
    await openSheet(page)
    const readBoxes = () =>
      page.locator('.tile').evaluateAll(tiles => tiles.map(tile => tile.getBoundingClientRect().toJSON()))
    const boxes = await readBoxes()
    assert.ok(boxes[11].bottom <= Number((await page.locator('.tile-foot').boundingBox())?.y), 'twelve are in sight')
    for (const { x, y } of boxes.slice(0, 10)) await page.touchscreen.tap(x + 20, y + 20)
    await expectOutboxDrained(page)
    await page.locator('#list .i').nth(9).waitFor()
    assert.deepEqual(await readBoxes(), boxes)
    assert.deepEqual(await findCoveredElements(page, '#tiles-regulars .tile:nth-child(-n + 12)'), [])
    const names = (await page.locator('.tile-name').allTextContents()).slice(0, 10).sort()
    await expectMarked(page, names)
    await eventually(async () => assert.deepEqual((await ana.items()).map(({ tipo }) => tipo).sort(), names))
    assert.equal((await ana.items()).find(({ tipo }) => tipo === 'ovos')?.quantidade, 12)
  })

  test('keeps “Don’t suggest these” in sight, in place of Done, once a regular is chosen', async t => {
    const { page } = await openAfterTrip(t, WEEKLY_LIST)
    await openSheet(page)
    await locateSheet(page).getByText(translateToPortuguese('tiles.choose')).tap()
    assert.deepEqual(await readPrimaryButtons(page), [translateToPortuguese('tiles.done')])
    await locateSheet(page).getByRole('checkbox', { name: 'água' }).tap()
    await page.locator('.tile-done').waitFor({ state: 'hidden' })
    const box = await page.locator('.tile-forget').boundingBox()
    assert.ok(box && box.y + box.height <= 844, JSON.stringify(box))
    await page.touchscreen.tap(box.x + 20, box.y + 20)
    await page.getByText(translateToPortuguese('flash.forgottenMany', { count: 1 })).waitFor()
  })

  test('leads from the hardware of a new list to food with one tap', async t => {
    const { page, client } = await signUpAndOpenListPage(t, site, { viewport: { width: 390, height: 844 } })
    await client.get('/listas/')
    await page.goto(String((await client.post('/listas/', { name: 'Fim de semana' })).headers.location))
    await openSheet(page)
    await locateSheet(page)
      .getByRole('link', { name: translateToPortuguese('tiles.groceries') })
      .click()
    await expectFocus(page.locator('#tiles-produce'))
  })

  test('takes an addition back, also while it is in flight, after reopening, and beside a purchase', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz', 'café'])
    await rui.tick('café')
    await page.locator('.done li').waitFor()
    await openSheet(page)
    for (const [name, count] of Object.entries({ leite: 2, ovos: 3, pão: 4, bananas: 1, café: 1 })) {
      await locateTile(page, name).evaluate((tile, taps) => {
        for (let tap = 0; tap < taps; tap++) tile.click()
      }, count)
    }
    await expectOutboxDrained(page)
    await expectItemsOnServer(ana, ['1 arroz', '1 bananas', '1 café', '1 ovos', '✓ 1 café'])
    await expectMarked(page, ['arroz', 'bananas', 'café', 'ovos'])
    await closeSheet(page)
    await openSheet(page)
    for (const name of ['ovos', 'café']) await locateTile(page, name).tap()
    await expectItemsOnServer(ana, ['1 arroz', '1 bananas', '✓ 1 café'])
    await expectMarked(page, ['arroz', 'bananas'])
  })

  test('marks what the partner adds, and removes neither that nor what the partner changed', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz'])
    await openSheet(page)
    await rui.add('banana')
    await expectMarked(page, ['arroz', 'bananas'])
    await locateTile(page, 'bananas').tap()
    await expectText(locateStatus(page), translateToPortuguese('flash.again', { type: 'bananas' }))
    await locateTile(page, 'leite').tap()
    await locateRow(page, 'leite').waitFor()
    await rui.raise('leite', 2)
    await locateTile(page, 'leite').and(page.locator(':not(.added)')).waitFor()
    await locateTile(page, 'leite').tap()
    await expectText(locateStatus(page), translateToPortuguese('tiles.js.changed', { type: 'leite' }))
    await expectItemsOnServer(ana, ['1 arroz', '1 banana', '3 leite'])
  })

  test('leaves an item that the partner added unseen, however often its tile is tapped', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['arroz'], { blocksEventStream: true })
    await openSheet(page)
    for (const name of ['leite', 'ovos']) await rui.add(name)
    await locateTile(page, 'leite').evaluate(tile => [tile.click(), tile.click()])
    await locateTile(page, 'ovos').tap()
    await expectOutboxDrained(page)
    await expectMarked(page, ['arroz', 'leite', 'ovos'])
    await locateTile(page, 'ovos').tap()
    await expectText(locateStatus(page), translateToPortuguese('flash.again', { type: 'ovos' }))
    await expectItemsOnServer(ana, ['1 arroz', '1 leite', '1 ovos'])
  })

  test('adds for any shop in a shop’s view, and marks what is listed for another', async t => {
    const { page, ana } = await openFamilyList(t, site, ['arroz @Lidl', 'ovos @Mercado'])
    await page.goto('/carrinho/?loja=Lidl')
    await openSheet(page)
    await locateTile(page, 'leite').tap()
    await locateRow(page, 'leite').waitFor()
    await expectMarked(page, ['arroz', 'leite', 'ovos'])
    assert.equal((await ana.items()).find(({ tipo }) => tipo === 'leite')?.local, '')
  })

  test('shows one state on both tiles of a regular', async t => {
    const { page, ana } = await openAfterTrip(t, ['6 ovos'])
    await openSheet(page)
    await locateTile(page, 'ovos').tap()
    await expectItemsOnServer(ana, ['6 ovos'])
    assert.equal(await page.locator('.tile.added').count(), 2)
    await page.locator('#tiles-dairy .added').tap()
    await expectItemsOnServer(ana, [])
    await expectMarked(page, [])
  })

  test('previews the last trip without scripts', async t => {
    const { ana } = await openAfterTrip(t, ['arroz', 'velas', '6 ovos'])
    const page = await openIsolatedPage(t, site, { as: ana, javaScriptEnabled: false })
    await page.goto('/carrinho/habituais')
    await page.getByText(translateToPortuguese('usual.again', { count: 3 })).click()
    await page.getByRole('checkbox', { name: 'velas' }).uncheck()
    assert.deepEqual(await readPrimaryButtons(page), [translateToPortuguese('quick.add')])
    await page.locator('.trip-actions button').click()
    await expectItemsOnServer(ana, ['1 arroz', '6 ovos'])
  })

  test('has Add as the only primary button of the last trip’s preview, in sight beside Cancel', async t => {
    const { page } = await openAfterTrip(t, WEEKLY_LIST)
    await openSheet(page)
    await page.locator('.last-trip summary').tap()
    assert.deepEqual(await readPrimaryButtons(page), [`${translateToPortuguese('quick.add')} (40)`])
    const box = await page.locator('.trip-actions button').boundingBox()
    assert.ok(box && box.y + box.height <= 844, JSON.stringify(box))
    await page.locator('.trip-actions a').tap()
    await expectFocus(page.locator('.open-tiles').first())
  })

  test('has its pictures offline before it was ever opened, and lends them to unsent rows', async t => {
    const { page, proxy } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow', items: [] })
    await eventually(async () =>
      assert.ok(await page.evaluate(`caches.match('/carrinho/habituais', { ignoreVary: true }).then(Boolean)`))
    )
    dropAllRequests(proxy)
    await openCachedPage(page)
    await openSheet(page)
    for (const name of ['fraldas', 'bananas']) await locateTile(page, name).click()
    await page.locator('#list [data-icon="🍌"]').waitFor()
    const isLoaded = await page.evaluate(`{
      const { backgroundImage } = getComputedStyle(document.querySelector('#list [data-picture]'), '::before')
      fetch(backgroundImage.split('"')[1], { cache: 'no-store' }).then(response => response.ok)
    }`)
    assert.ok(isLoaded)
  })

  test('marks what is listed in the last trip’s preview, and sends a choice that was made offline', async t => {
    const { page, ana } = await openAfterTrip(t, WEEKLY_LIST)
    await openSheet(page)
    await locateTile(page, 'arroz').tap()
    await locateRow(page, 'arroz').waitFor()
    await page.context().setOffline(true)
    await page.locator('.last-trip summary').tap()
    await page.getByRole('checkbox', { name: `arroz ${translateToPortuguese('preview.js.listed')}` }).waitFor()
    await clickButton(locateSheet(page), translateToPortuguese('usual.none'))
    assert.ok(await page.locator('.trip-actions button').isDisabled())
    await page.getByRole('checkbox', { name: '12 ovos' }).check()
    await page.locator('.trip-actions button').tap()
    await expectUnsentChangeCount(page, 1)
    await page.context().setOffline(false)
    await expectItemsOnServer(ana, ['1 arroz', '12 ovos'])
  })

  test('previews the last trip, adds what is chosen, and offers to undo that on the list', async t => {
    const { page, ana } = await openAfterTrip(t, ['arroz', 'velas', '6 ovos'])
    await openSheet(page)
    await page.getByText(translateToPortuguese('usual.again', { count: 3 })).tap()
    await page.getByRole('checkbox', { name: 'velas' }).uncheck()
    assert.deepEqual([...(await findAxeViolations(page)), ...(await findSmallTapTargets(page))], [])
    await expectItemsOnServer(ana, [])
    await clickButton(locateSheet(page), `${translateToPortuguese('quick.add')} (2)`)
    await expectItemsOnServer(ana, ['1 arroz', '6 ovos'])
    await clickButton(page.locator('toast-region'), translateToPortuguese('undo.button'))
    await expectItemsOnServer(ana, [])
  })

  test('works on a cached page, with the regulars of the latest trip and the marks of the list', async t => {
    const items = ['funcho', 'leite'].map(tipo => ({ tipo, quantidade: 1 }))
    const { page, proxy, client } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow', items })
    const expectCachedSheet = (text: string) =>
      eventually(async () => {
        const html = await page.evaluate(
          `caches.match('/carrinho/habituais', { ignoreVary: true }).then(r => r?.text())`
        )
        assert.ok(String(html).includes(text))
      })
    await expectCachedSheet('funcho')
    await locateRow(page, 'funcho').getByRole('checkbox').click()
    await expectOutboxDrained(page)
    await refreshListNow(page)
    await waitUntilTappable(page)
    await page.locator('.clear').first().click()
    await expectCachedSheet(translateToPortuguese('usual.again', { count: 1 }))
    await expectOutboxDrained(page)

    dropAllRequests(proxy)
    await openCachedPage(page)
    await locateRow(page, 'leite').getByRole('checkbox').click()
    await openSheet(page)
    await expectMarked(page, [])
    for (const name of ['funcho', 'ovos', 'pão', 'ovos']) await locateTile(page, name).click()
    await expectMarked(page, ['funcho', 'pão'])
    proxy.intercept()
    await page.evaluate(`dispatchEvent(new Event('online'))`)
    await expectOutboxDrained(page)
    await expectItemsOnServer(client, ['1 funcho', '✓ 1 leite', '1 pão'])
  })

  test('waits for a slow network rather than show a cached sheet in the previous language', async t => {
    const { page } = await openListBehindTestProxy(t, site, { serviceWorkers: 'allow' })
    await eventually(async () =>
      assert.ok(await page.evaluate(`caches.match('/carrinho/habituais', { ignoreVary: true }).then(Boolean)`))
    )
    // Holds the sheet's request until a second after the tap, which is longer than a cached copy waits.
    await page.addInitScript(`{
      const send = fetch
      const released = new Promise(resolve => addEventListener('click', () => setTimeout(resolve, 1000), true))
      window.fetch = (url, options) =>
        String(url).endsWith('/habituais') ? released.then(() => send(url, options)) : send(url, options)
    }`)
    await chooseLanguage(page, 'English')
    await page.locator('html[lang^="en"] #list:defined').waitFor()
    await page.locator('.open-tiles').first().click()
    await page.getByRole('dialog').waitFor()
    assert.equal(await locateTile(page, 'eggs').count(), 1)
  })

  test('is an accessible modal dialog', async t => {
    const { page } = await openAfterTrip(t, ['arroz', '6 ovos @Lidl'])
    const opener = page.locator('.open-tiles').first()
    await opener.press('Enter')
    await expectFocus(locateSheet(page))
    await page.keyboard.press('Shift+Tab')
    await expectFocus(page.locator('.tile-done'))
    await page.keyboard.press('Tab')
    await expectFocus(page.locator('.tile-nav a').first())
    await locateTile(page, 'ovos').press('Space')
    await locateRow(page, 'ovos').waitFor()
    assert.deepEqual([...(await findAxeViolations(page)), ...(await findSmallTapTargets(page))], [])
    await page.emulateMedia({ colorScheme: 'dark' })
    assert.deepEqual(await findAxeViolations(page, 'colours'), [])
    // Choosing a regular hides Done, and collapsing the regulars then hides the button that replaced it.
    const summary = locateSheet(page).locator('#tiles-manage summary')
    await summary.press('Enter')
    await locateSheet(page).getByRole('checkbox', { name: 'arroz' }).press('Space')
    await page.locator('.tile-forget').press('Tab')
    await expectFocus(page.locator('.tile-nav a').first())
    await page.keyboard.press('Shift+Tab')
    await expectFocus(page.locator('.tile-forget'))
    await summary.press('Enter')
    await page.keyboard.press('Tab')
    await expectFocus(page.locator('.tile-nav a').first())
    await page.keyboard.press('Escape')
    await expectFocus(opener)
    await openSheet(page)
    await page.touchscreen.tap(200, 20)
    await locateSheet(page).waitFor({ state: 'detached' })
  })
})
