// Optimistic updates: applies outbox entries to a list's HTML until the server's page includes them.

import {
  getOutboxEntryItemIds,
  getOutboxEntryListVersion,
  isPendingOutboxEntry,
  isTemporaryItemId,
  type OutboxEntry
} from '../../outbox/entry.ts'
import { getOptimisticRowUpdates, type OptimisticRowUpdate } from '../../outbox/optimistic-row-states.ts'
import { createElement, setElementTextIfChanged, updateAttribute } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import {
  createEmptyNotice,
  createItemRowElement,
  findAllRows,
  findItemRowCheckbox,
  ITEM_ROW_CSS_CLASSES,
  pinShopAndAisle,
  readDisplayedItem,
  readDisplayedQuantity,
  readItemNameFromRow,
  setDisplayedNeeds,
  setDisplayedNote,
  setDisplayedQuantity,
  toggleRowDeletedStyle
} from './item-rows.ts'
import { countItemsLeft } from './items-left.ts'

/** What makes a row of the same name equal to an addition. */
const COMPARED_FIELDS = ['thousandths', 'unit', 'note', 'shop', 'isTicked'] as const

/** Returns the parent of the list's sections, which for a viewer is a disabled fieldset. */
export const getSectionContainer = (list: ParentNode): ParentNode =>
  list.querySelector('section')?.parentElement ?? list.querySelector('#items') ?? list

/** Inserts a row that the server's page lacks. It stays in a section at the top until a server sorts it by shop. */
function insertRow(list: ParentNode, id: string): Element {
  const [className, heading] = isTemporaryItemId(id)
    ? (['unsent', 'list.js.unsent'] as const)
    : (['latest', 'list.js.latest'] as const)
  const container = getSectionContainer(list)
  if (!container.querySelector(`.${className}`)) {
    const section = createElement('section', className)
    const items = createElement('ul', 'items')
    items.setAttribute('translate', 'no')
    section.append(createElement('h2', 'shop', t(heading)), items)
    container.insertBefore(section, container.querySelector('section'))
  }
  const row = createItemRowElement(id)
  container.querySelector(`.${className} ul`)?.prepend(row)
  return row
}

/**
 * Removes the server's copy of an addition whose response is still missing. An equal row of another user goes too,
 * because the server will merge the two.
 */
function removeSavedCopies(list: ParentNode, added: OptimisticRowUpdate): void {
  for (const row of findAllRows(list, '[data-item]:not([data-own])')) {
    if (readItemNameFromRow(row) !== added.name) continue
    const item = readDisplayedItem(row)
    if (COMPARED_FIELDS.every(field => item[field] === added[field])) row.remove()
  }
}

function applyEffect(list: ParentNode, entry: OutboxEntry, effect: OptimisticRowUpdate): void {
  const { id, name, thousandths, unit, note, shop, aisle, price, pricePer, delta, isTicked, isRemoved } = effect
  const findRows = (itemId: string) => findAllRows(list, `[data-item="${itemId}"]`)
  if (effect.replaces) for (const row of findRows(effect.replaces)) row.remove()
  const found = findRows(id)
  const needsRow = found.length === 0 && isRemoved === false
  if (needsRow && isTemporaryItemId(id)) removeSavedCopies(list, effect)
  for (const row of needsRow ? [insertRow(list, id)] : found) {
    // Only the server knows the icon of another name.
    if (name !== undefined && name !== readItemNameFromRow(row))
      for (const icon of ['data-icon', 'data-picture']) row.removeAttribute(icon)
    if (name !== undefined) setElementTextIfChanged(row.querySelector(`.${ITEM_ROW_CSS_CLASSES.name}`), name)
    if (effect.needs !== undefined) setDisplayedNeeds(row, effect.needs)
    if (note !== undefined) setDisplayedNote(row, note)
    updateAttribute(row, 'data-amount-fact', effect.amountFact)
    if (delta !== undefined) setDisplayedQuantity(row, Math.max(readDisplayedQuantity(row).thousandths + delta, 1))
    // This also updates the labels, which contain the name.
    if ((thousandths ?? name ?? note ?? effect.needs) !== undefined)
      setDisplayedQuantity(row, thousandths ?? readDisplayedQuantity(row).thousandths, unit)
    updateAttribute(row, 'data-shops', shop)
    updateAttribute(row, 'data-aisle', aisle)
    // `<price-sum>` writes the price's text.
    updateAttribute(row, 'data-price', price)
    updateAttribute(row, 'data-price-per', pricePer)
    updateAttribute(row, 'data-shelf-price', effect.shelfPrice)
    updateAttribute(row, 'data-shelf-unit', effect.shelfUnit)
    updateAttribute(row, 'data-price-fact', effect.priceFact)
    updateAttribute(row, 'data-urgent', effect.urgentAt && 1)
    updateAttribute(row, 'data-snoozed-until', effect.snoozedUntil)
    updateAttribute(row, 'data-shop-snoozes', effect.shopSnoozes)
    updateAttribute(row, 'data-usual-shop', effect.usualShop)
    const box = findItemRowCheckbox(row)
    if (box && isTicked !== undefined && isTicked !== box.defaultChecked) row.removeAttribute('data-ticked-at')
    updateAttribute(row, 'data-ticked-at', effect.tickedAt)
    if (box && isTicked !== undefined) box.checked = box.defaultChecked = isTicked
    if (isRemoved !== undefined) {
      toggleRowDeletedStyle(row, isRemoved)
      row.classList.toggle('gone', isRemoved && !isPendingOutboxEntry(entry))
      // A single deleted row keeps its place under the user's thumb.
      row.toggleAttribute('hidden', isRemoved && ['limpar', 'marcar'].includes(entry.action))
    }
    // Clearing the basket sends each row's version as a precondition, and every change gives the row a new one.
    const version = isPendingOutboxEntry(entry) ? entry.key : getOutboxEntryListVersion(entry)
    updateAttribute(row, 'data-version', version)
    row.setAttribute('data-own', '')
  }
}

export function applyOutboxEntriesToListDom(list: ParentNode, entries: readonly OutboxEntry[]): void {
  // New rows are inserted at the top, so the last line of an addition goes first.
  for (const entry of entries)
    for (const effect of [...getOptimisticRowUpdates(entry)].reverse()) applyEffect(list, entry, effect)
  if (entries.length > 0) hideEmptyGroups(list)
}

/** Hides the headings and sections whose rows were all cleared or moved. An undo may bring the rows back. */
function hideEmptyGroups(list: ParentNode): void {
  const isEmpty = (group: ParentNode | null) => !group?.querySelector('li:not([hidden])')
  for (const heading of list.querySelectorAll('h3')) heading.hidden = isEmpty(heading.nextElementSibling)
  for (const group of list.querySelectorAll<HTMLElement>('section, ul')) group.hidden = isEmpty(group)
  const notice = list.querySelector('#empty')
  if (!isEmpty(list)) notice?.remove()
  else if (!notice) list.querySelector('#items')?.append(createEmptyNotice())
}

/** Returns the basket's list of rows, which it creates if necessary. */
export function getBasket(list: Element): Element {
  if (!list.querySelector('.done')) {
    const basket = createElement('section', 'basket')
    const head = createElement('div', 'head')
    head.append(createElement('h2', 'shop'), createElement('button', 'second clear', t('list.clear')))
    basket.append(head, createElement('ul', 'items done'))
    getSectionContainer(list).append(basket)
  }
  return list.querySelector('.done') as Element
}

/** Updates the headings after rows have moved. At the end of a trip, the basket's Clear button is the only one. */
export function updateHeadings(list: HTMLElement): void {
  const isAllDone = countItemsLeft(list) === 0
  hideEmptyGroups(list)
  list.querySelector('.basket .head')?.classList.toggle('all-done', isAllDone)
  list.querySelector('.basket h2')?.replaceChildren(t(isAllDone ? 'list.js.allDone' : 'list.basket'))
  if (isAllDone || !list.querySelector('.done li')) list.querySelector('#old-basket')?.remove()
}

/** Stands in for `placeRows`, whose script a page without a service worker may lack when the connection ends. */
export function placeTickedRows(list: HTMLElement, movesTicks = false): void {
  if (!movesTicks) return
  for (const row of list.querySelectorAll('ul:not(.done) > [data-own]')) {
    if (!findItemRowCheckbox(row)?.checked) continue
    pinShopAndAisle(row)
    getBasket(list).append(row)
  }
  updateHeadings(list)
}

/** Puts an arrow on the rows whose changes are still waiting to be sent. */
export function markRowsWithUnsentChanges(list: ParentNode, entries: readonly OutboxEntry[]): void {
  const waiting = new Set(
    entries.filter(entry => entry.hasWaited && isPendingOutboxEntry(entry)).flatMap(getOutboxEntryItemIds)
  )
  for (const row of Array.from(list.querySelectorAll('[data-item]'))) {
    const id = row.getAttribute('data-item') ?? ''
    row.classList.toggle('waits', waiting.has(id) || isTemporaryItemId(id))
  }
}
