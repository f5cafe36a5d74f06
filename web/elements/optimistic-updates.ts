// Optimistic updates: applies outbox entries to a list's HTML until the server's page includes them.

import { type Effect, effectsOf } from '../outbox/effects.ts'
import { type Entry, isNew, isPending, itemsOf, versionOf } from '../outbox/entry.ts'
import { make, setText } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'
import { boxIn, newRow, readAmount, rowsOf, setDeleted, showAmount } from './item-rows.ts'

/** The parent of the list's sections. A reader's are in a disabled fieldset. */
const containerOf = (list: ParentNode): ParentNode =>
  list.querySelector('section')?.parentElement ?? list.querySelector('#items') ?? list

/** Rows that the server's page lacks go into a section at the top, until a server sorts them by shop. */
function insertRow(list: ParentNode, id: string): Element {
  const [className, heading] = isNew(id)
    ? (['unsent', 'list.js.unsent'] as const)
    : (['latest', 'list.js.latest'] as const)
  const container = containerOf(list)
  if (!container.querySelector(`.${className}`)) {
    const section = make('section', className)
    const items = make('ul', 'items')
    items.setAttribute('role', 'list')
    items.setAttribute('translate', 'no')
    section.append(make('h2', 'shop', say(heading)), items)
    container.querySelector('#empty')?.remove()
    container.insertBefore(section, container.querySelector('section'))
  }
  const row = newRow(id)
  container.querySelector(`.${className} ul`)?.prepend(row)
  return row
}

function applyEffect(list: ParentNode, entry: Entry, effect: Effect): void {
  const { id, name, thousandths, unit, delta, isTicked, isRemoved } = effect
  const found = rowsOf(list, id)
  for (const row of found.length === 0 && isRemoved === false ? [insertRow(list, id)] : found) {
    if (name !== undefined) setText(row.querySelector('.i'), name)
    if (delta !== undefined) showAmount(row, Math.max(readAmount(row).thousandths + delta, 1))
    if (thousandths !== undefined) showAmount(row, thousandths, unit)
    const box = boxIn(row)
    if (box && isTicked !== undefined) box.checked = box.defaultChecked = isTicked
    if (isRemoved !== undefined) {
      setDeleted(row, isRemoved)
      row.classList.toggle('gone', isRemoved && !isPending(entry))
    }
    // Clearing the basket names the version at which each row was seen, and every change gives it a new one.
    const version = isPending(entry) ? entry.key : versionOf(entry)
    if (version !== undefined) row.setAttribute('data-version', String(version))
  }
}

export function showEntries(list: ParentNode, entries: readonly Entry[]): void {
  // New rows are inserted at the top, so the last line of an addition goes first.
  for (const entry of entries) for (const effect of [...effectsOf(entry)].reverse()) applyEffect(list, entry, effect)
}

/** Moves rows that were ticked offline into the basket. */
export function fillBasket(list: ParentNode, entries: readonly Entry[]): void {
  const ticked = entries.flatMap(effectsOf).filter(({ isTicked }) => isTicked)
  const rows = ticked.flatMap(({ id }) => rowsOf(list, id)).filter(row => boxIn(row)?.checked && !row.closest('.done'))
  const container = containerOf(list)
  if (rows.length === 0) return
  if (!container.querySelector('.done')) {
    const basket = make('section', 'basket')
    const head = make('div', 'head')
    head.append(make('h2', 'shop', say('list.basket')), make('button', 'second clear', say('list.clear')))
    basket.append(head, make('ul', 'items done'))
    container.append(basket)
  }
  container.querySelector('.done')?.prepend(...rows)
  for (const section of container.querySelectorAll('section')) if (!section.querySelector('li')) section.remove()
}

/** Puts an arrow on the rows whose changes are waiting. */
export function markWaiting(list: ParentNode, entries: readonly Entry[]): void {
  const waiting = new Set(entries.filter(entry => entry.hasWaited && isPending(entry)).flatMap(itemsOf))
  for (const row of Array.from(list.querySelectorAll('[data-item]'))) {
    const id = row.getAttribute('data-item') ?? ''
    row.classList.toggle('waits', waiting.has(id) || isNew(id))
  }
}
