// Reads and changes the rows that views/partials/rows.njk renders.

import { formatRowQuantity, formatRowRecipes } from '../../../src/model/row/labels.ts'
import type { ItemRowTargetState } from '../../outbox/entry.ts'
import { parseQuantityLabel } from '../../outbox/optimistic-row-states.ts'
import { createElement, updateAttribute } from '../../shared/dom.ts'
import { getPageLanguage, t } from '../../shared/texts.ts'

/** The classes of a row's parts. They cannot change: during an upgrade, scripts of one release get rows from another. */
export const ITEM_ROW_CSS_CLASSES = { name: 'i', details: 'm', amount: 'n', price: 'price' } as const

/** Leaves out the rows that are being deleted, and those that are folded away. */
export const VISIBLE_ROWS = 'section > ul > li:not(.going), [open] > ul > li:not(.going)'

export const readListVersion = (list: Element): number => Number(list.getAttribute('version'))

/** Returns all rows of one item. An item with several shops has a row under each. */
export const findItemRowElements = (list: ParentNode, id: string): Element[] =>
  Array.from(list.querySelectorAll(`[data-item="${id}"]`))

/** Returns the holder of the rows that a shop's view leaves out. An unsent change may need them, or bring them into view. */
export const getRowsOutOfView = (list: ParentNode): DocumentFragment =>
  (list.querySelector('template') ?? list.appendChild(createElement('template'))).content

/** Also finds the rows that a shop's view leaves out. */
export const findAllRows = (list: ParentNode, selector: string): Element[] => [
  ...list.querySelectorAll(selector),
  ...(list.querySelector('template')?.content.querySelectorAll(selector) ?? [])
]

export const findEnclosingRowElement = (target: EventTarget | null): Element | null =>
  (target as Element | null)?.closest('li') ?? null

export const readItemNameFromRow = (row: Element | undefined): string =>
  row?.querySelector(`.${ITEM_ROW_CSS_CLASSES.name}`)?.textContent ?? ''

export const findItemRowCheckbox = (row: Element | null | undefined): HTMLInputElement | null =>
  row?.querySelector<HTMLInputElement>('input[name="done"]') ?? null

/** Returns the button that shows a row's quantity and opens the item's panel. */
export const findRowQuantityButton = (row: Element | null | undefined): HTMLButtonElement | null =>
  row?.querySelector<HTMLButtonElement>('button[name="artigo"]') ?? null

export function readDisplayedQuantity(row: Element | undefined): { thousandths: number; unit: string } {
  const amount = row?.querySelector(`:scope > .${ITEM_ROW_CSS_CLASSES.amount}`)
  const [, thousandths, unit = ''] = /^(\d+) (.*)/.exec(amount?.getAttribute('data-quantity') ?? '') ?? []
  // The rows of release 1.4 have only the label.
  return thousandths ? { thousandths: Number(thousandths), unit } : parseQuantityLabel(amount?.textContent ?? '')
}

/** An item as its row shows it. The aisle is empty until a server has assigned one. */
export type DisplayedItem = Required<Omit<ItemRowTargetState, 'isRemoved'>>

/** A row in the basket shows its shop and who ticked it in place of its note. */
const showsNote = (row: Element): boolean => !row.hasAttribute('data-note')

const findRowDetails = (row: Element): Element | null => row.querySelector(`label > .${ITEM_ROW_CSS_CLASSES.details}`)

function readNumberAttribute(row: Element, name: string): number | null {
  const text = row.getAttribute(name)
  return text === null ? null : Number(text)
}

/** A row names its shop and its aisle only if its section and its heading do not. */
const readShop = (row: Element): string =>
  row.getAttribute('data-shops') ?? row.closest('section')?.getAttribute('data-shop') ?? ''
const readAisle = (row: Element): string =>
  row.getAttribute('data-aisle') ?? row.parentElement?.previousElementSibling?.getAttribute('data-aisle') ?? ''

/** Prepares a row for a move away from its section and its heading. */
export function pinShopAndAisle(row: Element): void {
  row.setAttribute('data-shops', readShop(row))
  row.setAttribute('data-aisle', readAisle(row))
}

export const readDisplayedItem = (row: Element): DisplayedItem => ({
  id: row.getAttribute('data-item') ?? '',
  name: readItemNameFromRow(row),
  ...readDisplayedQuantity(row),
  note: row.getAttribute('data-note') ?? row.getAttribute('data-stored-note') ?? findRowDetails(row)?.textContent ?? '',
  shop: readShop(row),
  aisle: readAisle(row),
  price: readNumberAttribute(row, 'data-price'),
  pricePer: readNumberAttribute(row, 'data-price-per'),
  shelfPrice: readNumberAttribute(row, 'data-shelf-price'),
  // Importing `DEFAULT_SHELF_UNIT` would add its module to the script of a first visit.
  shelfUnit: row.getAttribute('data-shelf-unit') ?? 'kg',
  needs: row.getAttribute('data-needs') ?? '',
  amountFact: row.getAttribute('data-amount-fact') ?? '',
  priceFact: row.getAttribute('data-price-fact') ?? '',
  urgentAt: readNumberAttribute(row, 'data-urgent'),
  snoozedUntil: readNumberAttribute(row, 'data-snoozed-until'),
  shopSnoozes: row.getAttribute('data-shop-snoozes'),
  usualShop: row.getAttribute('data-usual-shop'),
  tickedAt: readNumberAttribute(row, 'data-ticked-at'),
  isTicked: findItemRowCheckbox(row)?.checked ?? false
})

/** Whether the page's list has a price of either kind, on any of its pages or in an unsent change. */
export const hasListPrices = (): boolean =>
  document.querySelector('[data-priced], [data-price], [data-shelf-price]') !== null

const findLabels = () => document.querySelector('item-list')?.changes.labels

export function setDisplayedNote(row: Element, note: string): void {
  if (showsNote(row)) {
    findRowDetails(row)?.remove()
    const details = createElement('span', ITEM_ROW_CSS_CLASSES.details)
    const text = findLabels()?.formatRowNote({ note, needs: readDisplayedItem(row).needs }, getPageLanguage()) ?? note
    updateAttribute(row, 'data-stored-note', text === note ? null : note)
    details.append(...text.split(/(\n+)/).map((part, index) => (index % 2 ? createElement('span', '', part) : part)))
    if (note) row.querySelector('label')?.insertBefore(details, row.querySelector('.for'))
  } else row.setAttribute('data-note', note)
}

export function setDisplayedNeeds(row: Element, needs: string): void {
  const recipes = formatRowRecipes(needs, t)
  updateAttribute(row, 'data-needs', needs || null)
  row.querySelector('.for')?.remove()
  if (recipes) row.querySelector('label')?.append(createElement('span', 'for', recipes))
}

export function setDisplayedQuantity(row: Element, thousandths: number, unit = readDisplayedQuantity(row).unit): void {
  const number = formatRowQuantity({ ...readDisplayedItem(row), thousandths, unit }, getPageLanguage())
  const amount = number + (unit && ` ${findLabels()?.inflectUnit(thousandths, unit) ?? unit}`)
  const label = amount ? `${readItemNameFromRow(row)}, ${amount}` : readItemNameFromRow(row)
  const button = findRowQuantityButton(row)
  // A reader's row has plain text instead of the button, and only if it shows an amount.
  const holder = button ?? row.querySelector(':scope > span') ?? row.appendChild(createElement('span'))
  holder.textContent = amount
  holder.setAttribute('data-quantity', `${thousandths} ${unit}`)
  holder.classList.toggle(ITEM_ROW_CSS_CLASSES.amount, amount !== '')
  button?.setAttribute('aria-label', t('list.editItem', { name: label }))
  findItemRowCheckbox(row)?.setAttribute('aria-label', label)
}

export function toggleRowDeletedStyle(row: Element, isDeleted: boolean): void {
  row.classList.toggle('going', isDeleted)
  for (const control of [findItemRowCheckbox(row), findRowQuantityButton(row)]) {
    if (isDeleted) control?.setAttribute('aria-disabled', 'true')
    else control?.removeAttribute('aria-disabled')
  }
}

/** Returns the next row's checkbox, or the previous row's at the end of the list. */
export function findAdjacentRowCheckbox(row: Element): HTMLInputElement | null {
  const rows = Array.from(row.closest('item-list')?.querySelectorAll(VISIBLE_ROWS) ?? [])
  const next = rows.find(other => row.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING)
  return findItemRowCheckbox(next ?? rows[rows.length - 1])
}

/** Returns the checkbox of the next item to buy, or of the previous one at the end of the list. */
export function findNextOpenCheckbox(row: Element): HTMLInputElement | null {
  const open = Array.from(row.closest('#list')?.querySelectorAll(VISIBLE_ROWS) ?? []).filter(
    other => findItemRowCheckbox(other)?.checked === false && other !== row
  )
  const next = open.find(other => row.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING)
  return findItemRowCheckbox(next ?? open[open.length - 1])
}

/** Creates an empty row with the markup of views/partials/rows.njk. */
export function createItemRowElement(id: string): HTMLLIElement {
  const row = createElement('li')
  row.setAttribute('data-item', id)
  row.id = `i-${id}`
  const label = createElement('label')
  const box = Object.assign(createElement('input'), { type: 'checkbox', name: 'done', value: id, autocomplete: 'off' })
  label.append(box, createElement('span', ITEM_ROW_CSS_CLASSES.name))
  const button = Object.assign(createElement('button'), { name: 'artigo', value: id })
  row.append(label, button)
  return row
}

export const createEmptyNotice = (): HTMLElement =>
  Object.assign(createElement('p', 'empty', t('list.js.nothingHere')), { id: 'empty', tabIndex: -1 })

/** Returns the element to focus when the focused one has been removed from the list. */
export const findFallbackFocusTarget = (list: Element): HTMLElement | null =>
  list.querySelector<HTMLElement>('#empty, li:not(.going):not(.later) input, summary')

/** Restores the focus after the list was updated, because some browsers drop it when a row moves. */
export function restoreRowFocus(list: Element, focused: HTMLElement | null): void {
  if (!focused || document.activeElement === focused) return
  const id = findEnclosingRowElement(focused)?.id
  const row = id ? list.querySelector(`#${id}`) : null
  const replacement = focused.isConnected
    ? focused
    : focused.localName === 'button'
      ? findRowQuantityButton(row)
      : findItemRowCheckbox(row)
  ;(replacement ?? findFallbackFocusTarget(list))?.focus({ preventScroll: true })
}
