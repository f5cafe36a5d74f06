// What one shopper does on a list's page, through its controls.

import type { SimulatedPage } from '../browser/page.ts'
import type { SeededRandomGenerator } from '../random.ts'
import { findVisibleRows } from './list-state.ts'

export const SHOPS = ['Aldi', 'Lidl', 'Market'] as const
export const PRODUCTS = ['milk', 'eggs', 'butter', 'lemons', 'rice', 'onions', 'tea', 'flour', 'soap'] as const
const AMOUNTS = ['', '', '', '2 ', '6 ', '500 g ', '1 kg '] as const
const RECIPES = [
  'Pancakes\nServes 4\nIngredients\n200 g flour\n2 eggs\n300 ml milk',
  'Pilaf\nServes 2\nIngredients\n250 g rice\n1 onion\n2 tbsp butter\n1 lemon'
] as const

export interface ActionContext {
  page: SimulatedPage
  random: SeededRandomGenerator
  /** The products that the shopper prefers. The fewer they are, the more often two rows meet. */
  products: readonly string[]
  /** Lets the page's scripts load and run. */
  pause(): Promise<void>
}

/** Returns what it did, or undefined if the page did not allow it. */
export type Action = (context: ActionContext) => Promise<string | undefined>

function fill({ window }: SimulatedPage, field: Element | null, value: string): void {
  Object.assign(field as Element, { value }).dispatchEvent(new window.Event('input', { bubbles: true }))
}

async function press({ pause }: ActionContext, control: Element | null | undefined): Promise<boolean> {
  ;(control as HTMLElement | null)?.click()
  await pause()
  return Boolean(control)
}

const readName = (row: Element): string => row.querySelector('.i')?.textContent ?? ''

/** Prefers a product to a position, so that a step keeps its meaning when earlier ones are left out. */
function pickRow({ page, random, products }: ActionContext, selector = '*'): Element | undefined {
  const rows = findVisibleRows(page).filter(row => row.matches(selector))
  const first = random.below(products.length)
  const names = [...products.slice(first), ...products.slice(0, first)]
  const name = names.find(product => rows.some(row => readName(row) === product))
  return random.pick(rows.filter(row => name === undefined || readName(row) === name))
}

export async function add(context: ActionContext, text: string): Promise<string> {
  const { page, pause } = context
  const field = page.document.querySelector<HTMLElement>('#quick textarea')
  field?.focus()
  await pause()
  fill(page, field, text)
  await pause()
  await press(context, page.document.querySelector('#quick .send'))
  return `add ${JSON.stringify(text)}`
}

function createLine({ random, products }: ActionContext): string {
  const shop = random.chance(0.35) ? ` @${random.pick(SHOPS)}` : ''
  return `${random.pick(AMOUNTS)}${random.pick(products)}${shop}${random.chance(0.1) ? ' !' : ''}`
}

export const tick =
  (label: string, selector: string): Action =>
  async context => {
    const row = pickRow(context, selector)
    return row && (await press(context, row.querySelector('input'))) ? `${label} ${readName(row)}` : undefined
  }

/** Presses a button of a row's panel. `finish` operates what that has opened. */
const usePanel =
  (label: string, selector: string, finish?: (context: ActionContext, row: Element) => Promise<string>): Action =>
  async context => {
    const row = pickRow(context)
    if (!row) return undefined
    const name = readName(row)
    await press(context, row.querySelector(':scope > button'))
    const isPressed = await press(context, row.querySelector(`.panel ${selector}`))
    const details = (await finish?.(context, row)) ?? ''
    const { document, window } = context.page
    document.dispatchEvent(new window.KeyboardEvent('keydown', { key: 'Escape' }))
    return isPressed ? `${label} ${name}${details}` : undefined
  }

export const edit = (field: string, values: readonly string[]): Action =>
  usePanel('edit', 'a', async (context, row) => {
    const value = context.random.pick(values) as string
    fill(context.page, row.querySelector(`.editor [name="${field}"]`), value)
    await press(context, row.querySelector('.editor .primary'))
    return `: ${field} = ${JSON.stringify(value)}`
  })

const pickShop = usePanel('send', '.pick-shop', async (context, row) => {
  const shop = context.random.pick([...SHOPS, 'Aldi, Lidl', ''])
  fill(context.page, row.querySelector('.editor input'), shop)
  await press(context, row.querySelector(shop ? '.editor .primary' : '.editor-actions :last-child'))
  return ` to ${shop || 'any shop'}`
})

const useSheet =
  (use: (context: ActionContext, sheet: Element) => Promise<string | undefined>): Action =>
  async context => {
    const { document } = context.page
    await press(context, document.querySelector('.open-tiles'))
    await context.pause()
    const description = await use(context, document.querySelector('#tiles') as Element)
    await press(context, document.querySelector('.tile-done'))
    return description
  }

const tapTile = useSheet(async (context, sheet) => {
  const name = context.random.pick(context.products)
  const tile = Array.from(sheet.querySelectorAll('.tile-name')).find(({ textContent }) => textContent === name)
  return (await press(context, tile?.parentElement)) ? `tap the tile ${name}` : undefined
})

export const repeatTrip = useSheet(async (context, sheet) => {
  const boxes = Array.from(sheet.querySelectorAll<HTMLElement>('.last-trip [name="picked"]'))
  for (const box of boxes.slice(1)) if (context.random.chance(0.3)) box.click()
  const names = Array.from(sheet.querySelectorAll('.last-trip :checked + span > b + bdi'), name => name.textContent)
  const isPressed = await press(context, sheet.querySelector('.trip-actions button:enabled'))
  return isPressed ? `same as last time: ${names.join(', ')}` : undefined
})

/** Opens the ⋯ menu, and returns its Undo button if it has one. */
export async function openMenu({ page: { document, window }, pause }: ActionContext): Promise<Element | null> {
  const menu = document.querySelector('.bar .menu') as HTMLDetailsElement
  // jsdom dispatches the event of an `open` attribute in real time.
  Object.defineProperty(menu, 'open', { value: true, configurable: true })
  menu.dispatchEvent(new window.Event('toggle'))
  await pause()
  await pause()
  return menu.querySelector('#last-change:not([hidden]) button')
}

const pressButton =
  (find: (context: ActionContext) => Promise<Element | null | undefined> | Element | null | undefined): Action =>
  async context => {
    const button = await find(context)
    const label = button?.textContent
    return (await press(context, button)) ? `press "${label}"` : undefined
  }

const listMessageButtons = ({ document }: SimulatedPage) =>
  Array.from(document.querySelectorAll('toast-region button, #questions button, #merge-offer button'))

export const pressInMessage = (label: string): Action =>
  pressButton(({ page }) => listMessageButtons(page).find(({ textContent }) => textContent?.startsWith(label)))
export const remove = usePanel('delete', '.bad')
export const clear = pressButton(({ page }) => page.document.querySelector('.basket:not([hidden]) .clear'))
export const undo = pressButton(openMenu)

/** Each action with its weight. */
export const ACTIONS: [number, Action][] = [
  [7, context => add(context, createLine(context))],
  [2, context => add(context, [1, 2, 3].map(() => createLine(context)).join('\n'))],
  [2, context => add(context, context.random.pick(RECIPES))],
  [2, tapTile],
  [2, repeatTrip],
  [6, tick('tick', ':not(.done *)')],
  [3, tick('untick', '.done *')],
  [2, usePanel('more', '[value="1"]')],
  [1, usePanel('less', '[value="-1"]')],
  [1, context => edit('product_type', context.products)(context)],
  [1, edit('quantity', ['1', '3', '250'])],
  [1, edit('unit', ['', 'g', 'packs'])],
  [1, edit('note', ['', 'organic', 'the big one'])],
  [1, edit('local', SHOPS)],
  [1, edit('aisle', ['frozen', 'dairy'])],
  [3, pickShop],
  [2, remove],
  [2, usePanel('toggle Urgent for', '.set-urgent')],
  [2, usePanel('toggle Not today for', '.set-later')],
  [2, clear],
  [5, undo],
  [3, pressButton(({ page, random }) => random.pick(listMessageButtons(page)))]
]
