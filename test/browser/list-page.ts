// Locates, uses and reads the parts of the list page.

import assert from 'node:assert/strict'
import type { Locator, Page } from 'playwright-core'
import { eventually, type TestClient } from '../helper.ts'
import { translateToPortuguese } from './browser.ts'

interface ItemInput {
  type: string
  quantity?: string
  shop: string
}

/** Locates the quick-entry field, which takes items as free text. */
export const locateQuickEntryField = (page: Page) =>
  page.getByLabel(translateToPortuguese('quick.label'), { exact: true })
export const locateQuickEntryButton = (page: Page) => page.locator('#quick .send')

/** Loads the script with the parser and the editor. Until then, the row of an unsent addition shows its text as typed. */
export async function loadEntryParser(page: Page): Promise<void> {
  await locateQuickEntryField(page).focus()
  await page.locator('quick-hints:defined').waitFor({ state: 'attached' })
}

const nameField = (page: Page) => page.getByLabel(translateToPortuguese('label.type'), { exact: true })
export const locateQuantityField = (page: Page) =>
  page.getByLabel(translateToPortuguese('label.quantity'), { exact: true })
const shopField = (page: Page) => page.locator('#f-local')
export const locateAddButton = (page: Page) => page.locator('#add button:not(.step)')
/** Locates the checkbox that ticks an item. */
export const locateItemCheckbox = (page: Page, type: string) =>
  page.getByRole('checkbox', { name: nameWithQuantityPattern(type) })
/** Locates an item's quantity button, which opens the panel with its other actions. */
export const locateQuantityButton = (page: Page, type: string) =>
  page.getByRole('button', { name: nameWithQuantityPattern(type, `${translateToPortuguese('list.edit')} `) })

/** A message isolates a right-to-left name. */
const nameWithQuantityPattern = (name: string, prefix = ''): RegExp =>
  new RegExp(
    `^${prefix}\u2068?${name.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, '\\s+')}(, [\\d.,¼-¾⅓⅔]+( .*)?)?\u2069?$`
  )

/**
 * Opens an item's panel and clicks an action. Without JavaScript, or before the scripts have run, the item's own page
 * opens instead.
 */
export async function clickItemAction(page: Page, type: string, labelKey: 'list.less' | 'list.more' | 'list.remove') {
  await page.waitForLoadState()
  if ((await page.getByRole('group', { name: type, exact: true }).count()) === 0) {
    // Another item's panel may cover the row.
    if ((await page.locator('.panel').count()) > 0) await page.keyboard.press('Escape')
    await locateQuantityButton(page, type).click()
  }
  await page
    .locator('.panel')
    .getByRole('button', { name: translateToPortuguese(labelKey), exact: true })
    .click()
}

/** Opens the editor in an item's row, and returns it. */
export async function openRowEditor(page: Page, type: string): Promise<Locator> {
  await locateQuantityButton(page, type).click()
  await page.locator('.panel').getByRole('link').click()
  await page.locator('.editor').waitFor()
  return page.locator('.editor')
}

/** @param aisle its id or its name */
export async function chooseAisle(page: Page, type: string, aisle: string): Promise<void> {
  const editor = await openRowEditor(page, type)
  await editor.locator('summary').click()
  await editor.locator('select').selectOption(aisle)
  await editor.locator('.primary').click()
}

export const clickRemoveItem = (page: Page, type: string): Promise<void> => clickItemAction(page, type, 'list.remove')

/** Opens the page with the detailed add-item form, unless it is already open. */
export async function openAddItemForm(page: Page): Promise<void> {
  if ((await page.locator('#add').count()) === 0) await page.goto('/carrinho/novo')
}

async function fillItem(page: Page, { type, quantity = '1', shop }: ItemInput): Promise<void> {
  await openAddItemForm(page)
  await nameField(page).fill(type)
  await locateQuantityField(page).fill(quantity)
  if (!(await shopField(page).isVisible())) await page.locator('.item-details summary').click()
  await shopField(page).fill(shop)
}

/** Returns the values in the detailed add-item form. */
export const readAddItemForm = async (page: Page): Promise<ItemInput> => ({
  type: await nameField(page).inputValue(),
  quantity: await locateQuantityField(page).inputValue(),
  shop: await shopField(page).inputValue()
})

/** Adds an item with the detailed form, which has a field for each property. */
export async function addItemViaForm(page: Page, item: ItemInput): Promise<void> {
  await fillItem(page, item)
  await locateAddButton(page).click()
}

/** Formats an item as it is typed into the quick-entry field. */
export const toQuickEntryLine = ({ type, quantity = '1', shop }: ItemInput): string => `${quantity} ${type} @${shop}`

export async function addItemViaQuickEntry(page: Page, item: ItemInput): Promise<void> {
  await locateQuickEntryField(page).fill(toQuickEntryLine(item))
  await locateQuickEntryButton(page).click()
}

/** Returns the rows in display order, by shop and with ticked items last: `2 Leite Mercado`, `✓ Pão 1 · Padaria`. */
const readList = async (page: Page): Promise<string[]> => {
  const rows = await page.locator('#items li:not(.gone)').evaluateAll(elements =>
    elements.map(row => ({
      isDone: row.closest('.done') !== null,
      cells: ['[name="artigo"]', '.i', '.m'].map(cell => row.querySelector(cell)?.textContent ?? ''),
      shop: row.closest('section')?.querySelector('h2')?.textContent ?? ''
    }))
  )
  return rows.map(({ isDone, cells: [shown, name, detail], shop }) => {
    const amount = shown || '1'
    return isDone
      ? `✓ ${name} ${[amount, detail].filter(Boolean).join(' · ')}`
      : [amount, name, detail, shop].filter(Boolean).join(' ')
  })
}

/** Waits until the page shows exactly these rows. Within a shop, the newest item comes first. */
export const expectListRows = (page: Page, rows: string[]): Promise<void> =>
  eventually(async () => assert.deepEqual(await readList(page), rows))

/** Makes the page refresh its list, as it does after a change. */
export const refreshListInPage = (page: Page): Promise<void> =>
  page.locator('item-list').evaluate(list => (list as unknown as { refresh(): Promise<void> }).refresh())

/** Waits until the server has exactly these items, in any order, written as `5 Leite` or `✓ 5 Pão`. */
export const expectItemsOnServer = (client: TestClient, expected: string[]) =>
  eventually(async () => {
    const rows = (await client.items()) as unknown as { tipo: string; quantidade: number; done: boolean }[]
    assert.deepEqual(
      rows.map(({ tipo, quantidade, done }) => `${done ? '✓ ' : ''}${quantidade} ${tipo}`).sort(),
      [...expected].sort()
    )
  })

/** Waits until the server has one suggestion for this text. Suggestions are updated shortly after a change. */
export const expectSuggestionOnServer = (client: TestClient, text: string) =>
  eventually(async () => {
    const { suggestions } = (await client.getJson(`/carrinho/sugestoes?q=${text}`)).json() as { suggestions: unknown[] }
    assert.equal(suggestions.length, 1)
  })

/** Opens the list's menu, and returns its entry that undoes the last change. */
export async function openLastChange(page: Page): Promise<Locator> {
  await page.locator('.menu summary').click()
  return page.locator('#last-change button')
}

export const undoFromMenu = async (page: Page): Promise<void> => (await openLastChange(page)).click()
