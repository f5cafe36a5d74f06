import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { Page } from 'playwright-core'
import { fc } from '../helper/fast-check.ts'
import { ONE_ROW_CASES } from '../helper/one-row-cases.ts'
import { createTestList, eventually, setUpSuiteSite } from '../helper.ts'
import { BROWSER_SUITE_OPTIONS, translateToPortuguese } from './browser.ts'
import { goOffline, loadLazyScripts, locateRow, openFamilyList, withOldTicks } from './family.ts'
import { expectItemsOnServer, locateItemCheckbox, locateQuickEntryField } from './list-page.ts'
import {
  clickButton,
  expectOutboxDrained,
  expectUnsentChangeCount,
  locateNoticeByText,
  submitQuickEntry,
  waitUntilTappable
} from './outbox.ts'

/** Returns each row's tick, amount, name, note and price. */
const readRows = (page: Page) =>
  page.locator('#list li:not(.going)').evaluateAll(rows =>
    rows
      .map(row => [
        row.querySelector(':checked') && '✓',
        ...['.n', '.i', '.m', '.price'].map(part => row.querySelector(part)?.textContent)
      ])
      .map(parts => parts.filter(Boolean).join(' ').replace(/\s+/g, ' '))
      .sort()
  )
const expectRows = (page: Page, rows: string[]) => eventually(async () => assert.deepEqual(await readRows(page), rows))

async function reconnect(page: Page): Promise<void> {
  await page.context().setOffline(false)
  await expectOutboxDrained(page)
}

describe('one product, one row, in a browser', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true, household: true })

  test('offline, the list shows the rows that the server will store', async t => {
    const { page } = await openFamilyList(
      t,
      site,
      ONE_ROW_CASES.map(([listed]) => listed),
      withOldTicks(site)
    )
    await goOffline(page)
    for (const [index, [, typed]] of ONE_ROW_CASES.entries()) {
      await submitQuickEntry(page, typed)
      await expectUnsentChangeCount(page, index + 1)
    }
    await locateRow(page, 'wine').getByText('25,00').waitFor()
    const offline = await readRows(page)
    assert.equal(offline.length, ONE_ROW_CASES.flatMap(([, , rows]) => rows).length)
    await reconnect(page)
    await locateNoticeByText(page, 'para comprar em Lidl').waitFor()
    await page.reload()
    await expectRows(page, offline)
  })

  test('offline, the preview, the hint and the confirmation say what will happen', async t => {
    const { page } = await openFamilyList(
      t,
      site,
      ['2 l leite', '200 g manteiga', 'limões @Lidl', '[x] 1 kg arroz'],
      withOldTicks(site)
    )
    await goOffline(page)
    await locateQuickEntryField(page).fill('leite\n2 pacotes de manteiga\nlimões @Feira\narroz\nleite de aveia')
    const listed = translateToPortuguese('preview.js.listed')
    assert.deepEqual(await page.locator('entry-preview li small').allTextContents(), [
      listed,
      translateToPortuguese('list.js.amountAdded'),
      translateToPortuguese('list.js.alsoListed', { shop: 'Lidl' }),
      translateToPortuguese('list.js.comesBack')
    ])
    await locateQuickEntryField(page).fill('leite')
    await page.locator('quick-hints').getByText(listed).waitFor()
    await locateQuickEntryField(page).press('Enter')
    await page.locator('toast-region').getByText(listed).waitFor()
  })

  test('a recipe’s ingredient finds a row that has its size in the name, and names the waiting paste', async t => {
    const { page } = await openFamilyList(t, site, ['6 ovos grandes'])
    await goOffline(page)
    await submitQuickEntry(page, 'Ingredientes:\n2 ovos grandes')
    await page
      .locator('toast-region')
      .getByText(/ovos grandes.*Já está na lista/)
      .waitFor()
  })

  test('an unsent row takes further amounts, and Undo takes back only the last', async t => {
    const { page } = await openFamilyList(t, site, ['sal'])
    await goOffline(page)
    for (const [text, row] of [
      ['leite', 'leite'],
      ['2 l leite', '2 l leite'],
      ['2 pacotes de leite', '2 l leite + 2 pacotes']
    ] as const) {
      await submitQuickEntry(page, text)
      await expectRows(page, [row, 'sal'])
    }
    await page.locator('toast-region').getByText('2 pacotes de leite').waitFor()
    await clickButton(page.locator('toast-region'), translateToPortuguese('undo.button'))
    await expectRows(page, ['2 l leite', 'sal'])
    await reconnect(page)
    await page.reload()
    await expectRows(page, ['2 l leite', 'sal'])
  })

  test('a tile brings a row back from the basket offline, and its tick counts although a partner deleted that row', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['[x] 2 kg bananas'], withOldTicks(site))
    await loadLazyScripts(page)
    await page.locator('.open-tiles').first().click()
    const tile = page
      .locator('#tiles')
      .getByRole('button', { name: /bananas/i })
      .first()
    await tile.waitFor()
    await page.context().setOffline(true)
    await tile.click()
    await page.keyboard.press('Escape')
    await eventually(async () => assert.match(String(await readRows(page)), /^[^✓,]*bananas$/))
    await rui.post('apagar', { id: (await ana.items())[0]?.id ?? 0 })
    await waitUntilTappable(page)
    await locateItemCheckbox(page, 'bananas').check()
    await expectUnsentChangeCount(page, 2)
    await reconnect(page)
    await page.reload()
    assert.match(String(await readRows(page)), /^✓[^,]*bananas[^,]*$/i)
  })

  test('a further amount that a partner adds is marked, and a tick that missed it leaves it to buy', async t => {
    const { page, ana, rui } = await openFamilyList(t, site, ['200 g manteiga', '2 l leite'])
    await rui.type('2 pacotes de manteiga')
    await locateRow(page, 'manteiga').and(page.locator('.unread')).waitFor()
    await goOffline(page)
    await waitUntilTappable(page)
    await locateItemCheckbox(page, 'leite').check()
    await expectUnsentChangeCount(page, 1)
    await rui.type('3 pacotes de leite')
    await reconnect(page)
    await page
      .locator('#questions')
      .getByText(translateToPortuguese('seen.toBuy', { amount: '3 pacotes' }))
      .waitFor()
    await expectItemsOnServer(ana, ['200 manteiga', '3 leite', '✓ 2 leite'])
  })

  test('one piece stays an amount if another line of the preview is unchecked', async t => {
    const { page } = await openFamilyList(t, site, ['500 g cenouras'])
    await locateQuickEntryField(page).fill('1 cenoura\nsal')
    await page.locator('entry-preview').getByRole('checkbox', { name: 'sal' }).uncheck()
    await locateQuickEntryField(page).press('Enter')
    await expectRows(page, ['500 g cenouras + 1'])
  })

  test('on a new list, the total that is stored is the one that was previewed', async t => {
    const { page } = await openFamilyList(t, site, ['sal'])
    await goOffline(page)
    const anyLine = fc
      .tuple(
        fc.constantFrom('', '', '1', '3', '12', '500 g', '1 lb', '2 l', '2 latas de', '[x]'),
        fc.constantFrom('wine', 'eggs', 'egg', 'queijo'),
        fc.constantFrom('', '5€', '20€', '0,35€ cada', 'por 2€', '2,01 €/kg'),
        fc.constantFrom('', '', '', '@Lidl', '@Aldi')
      )
      .map(parts => parts.join(' ').trim())
    const property = fc.asyncProperty(fc.array(anyLine, { minLength: 2, maxLength: 10 }), async lines => {
      await locateQuickEntryField(page).fill(lines.join('\n'))
      const status = await page.locator('entry-preview [role="status"]').innerText()
      const previewed = Number(/· ([\d\s,]+)€/.exec(status)?.[1]?.replace(/\D/g, '') ?? 0)
      const list = await createTestList(site.users.ana)
      await list.type(lines.join('\n'))
      const stored = (await list.getItems()).reduce((sum, { total }) => sum + Math.round(100 * (total ?? 0)), 0)
      assert.equal(stored, previewed)
    })
    await fc.assert(property, { numRuns: 100, examples: [[['wine 5€', 'wine 20€']]] })
  })
})
