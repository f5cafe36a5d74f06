// Optimistic updates: applies outbox entries to a list's HTML until the server's page includes them.

import { getRowEffects, type RowEffect } from '../outbox/effects.ts'
import {
  getAffectedItemIds,
  getChangeVersion,
  isPendingEntry,
  isTemporaryId,
  type OutboxEntry
} from '../outbox/entry.ts'
import { createElement, setText } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import {
  createItemRow,
  findCheckbox,
  findItemRows,
  ROW_CLASSES,
  readRowAmount,
  setRowAmount,
  setRowDeleted
} from './item-rows.ts'

/** Returns the parent of the list's sections, which for a viewer is a disabled fieldset. */
const getSectionContainer = (list: ParentNode): ParentNode =>
  list.querySelector('section')?.parentElement ?? list.querySelector('#items') ?? list

/** Inserts a row that the server's page lacks. It stays in a section at the top until a server sorts it by shop. */
function insertRow(list: ParentNode, id: string): Element {
  const [className, heading] = isTemporaryId(id)
    ? (['unsent', 'list.js.unsent'] as const)
    : (['latest', 'list.js.latest'] as const)
  const container = getSectionContainer(list)
  if (!container.querySelector(`.${className}`)) {
    const section = createElement('section', className)
    const items = createElement('ul', 'items')
    items.setAttribute('role', 'list')
    items.setAttribute('translate', 'no')
    section.append(createElement('h2', 'shop', t(heading)), items)
    container.querySelector('#empty')?.remove()
    container.insertBefore(section, container.querySelector('section'))
  }
  const row = createItemRow(id)
  container.querySelector(`.${className} ul`)?.prepend(row)
  return row
}

function applyEffect(list: ParentNode, entry: OutboxEntry, effect: RowEffect): void {
  const { id, name, thousandths, unit, delta, isTicked, isRemoved } = effect
  const found = findItemRows(list, id)
  for (const row of found.length === 0 && isRemoved === false ? [insertRow(list, id)] : found) {
    if (name !== undefined) setText(row.querySelector(`.${ROW_CLASSES.name}`), name)
    if (delta !== undefined) setRowAmount(row, Math.max(readRowAmount(row).thousandths + delta, 1))
    if (thousandths !== undefined) setRowAmount(row, thousandths, unit)
    const box = findCheckbox(row)
    if (box && isTicked !== undefined) box.checked = box.defaultChecked = isTicked
    if (isRemoved !== undefined) {
      setRowDeleted(row, isRemoved)
      row.classList.toggle('gone', isRemoved && !isPendingEntry(entry))
    }
    // Clearing the basket sends each row's version as a precondition, and every change gives the row a new one.
    const version = isPendingEntry(entry) ? entry.key : getChangeVersion(entry)
    if (version !== undefined) row.setAttribute('data-version', String(version))
  }
}

export function applyEntriesToList(list: ParentNode, entries: readonly OutboxEntry[]): void {
  // New rows are inserted at the top, so the last line of an addition goes first.
  for (const entry of entries)
    for (const effect of [...getRowEffects(entry)].reverse()) applyEffect(list, entry, effect)
}

/** Moves rows that were ticked offline into the basket. */
export function moveTickedToBasket(list: ParentNode, entries: readonly OutboxEntry[]): void {
  const ticked = entries.flatMap(getRowEffects).filter(({ isTicked }) => isTicked)
  const rows = ticked
    .flatMap(({ id }) => findItemRows(list, id))
    .filter(row => findCheckbox(row)?.checked && !row.closest('.done'))
  const container = getSectionContainer(list)
  if (rows.length === 0) return
  if (!container.querySelector('.done')) {
    const basket = createElement('section', 'basket')
    const head = createElement('div', 'head')
    head.append(createElement('h2', 'shop', t('list.basket')), createElement('button', 'second clear', t('list.clear')))
    basket.append(head, createElement('ul', 'items done'))
    container.append(basket)
  }
  container.querySelector('.done')?.prepend(...rows)
  for (const section of container.querySelectorAll('section')) if (!section.querySelector('li')) section.remove()
}

/** Puts an arrow on the rows whose changes are still waiting to be sent. */
export function markWaitingRows(list: ParentNode, entries: readonly OutboxEntry[]): void {
  const waiting = new Set(entries.filter(entry => entry.hasWaited && isPendingEntry(entry)).flatMap(getAffectedItemIds))
  for (const row of Array.from(list.querySelectorAll('[data-item]'))) {
    const id = row.getAttribute('data-item') ?? ''
    row.classList.toggle('waits', waiting.has(id) || isTemporaryId(id))
  }
}
