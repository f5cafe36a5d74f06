// Optimistic updates: applies outbox entries to a list's HTML until the server's page includes them.

import { type Entry, idOfNew, isNew, itemsOf } from '../outbox/entry.ts'
import { make, setText } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'
import { amountIn, boxIn, markDeleted, newRow, readAmount, rowsOf, showAmount } from './item-rows.ts'

/** `version` is set once a server has confirmed the entry. */
type Shown = Entry & { version?: number }

function setTick(list: ParentNode, id: string, isTicked: boolean, { key, version }: Shown): void {
  for (const row of rowsOf(list, id)) {
    const box = boxIn(row)
    box?.toggleAttribute('checked', isTicked)
    if (box) box.checked = isTicked
    row.setAttribute('data-version', String(version ?? key))
  }
}

function takeOff(list: ParentNode, id: string, { version }: Shown): void {
  for (const row of rowsOf(list, id)) {
    markDeleted(row)
    row.classList.toggle('gone', version !== undefined)
  }
}

/** Keyed by the first segment of an entry's `action`. */
const effects: Record<string, (list: ParentNode, entry: Shown) => void> = {
  marcar(list, entry) {
    const { done, open } = entry.fields
    if (done) setTick(list, done, true, entry)
    if (open) setTick(list, open, false, entry)
  },
  quantidade(list, { fields: { step = '' } }) {
    const [id = '', delta] = step.split(':')
    for (const row of rowsOf(list, id)) showAmount(row, Math.max(readAmount(row).thousandths + Number(delta), 1))
  },
  apagar(list, entry) {
    takeOff(list, entry.fields.id ?? '', entry)
  },
  limpar(list, entry) {
    for (const item of (entry.fields.was ?? '').split(',')) takeOff(list, item.replace(/:.*/, ''), entry)
  },
  /** An edited row stays in place, even if its shop changed. */
  artigo(list, { action, fields: { product_type: type, quantity = '', unit } }) {
    const [, id = ''] = action.split('/')
    if (!type) return
    for (const row of rowsOf(list, id)) {
      setText(row.querySelector('.i'), type)
      const amount = amountIn(row)
      if (amount) amount.textContent = [quantity, unit].filter(Boolean).join(' ')
      showAmount(row, readAmount(row).thousandths)
    }
  },
  /** New items go into a section at the top, until a server sorts them by shop. */
  ''(list, { key, rows = [] }) {
    const news = rows.map(({ type, amount }, place) => newRow(idOfNew(key, place), type, amount))
    const there = list.querySelector('.unsent ul')
    if (there) return there.prepend(...news)
    const section = make('section', 'unsent')
    const items = make('ul', 'items')
    items.setAttribute('role', 'list')
    items.setAttribute('translate', 'no')
    items.append(...news)
    section.append(make('h2', 'shop', say('list.js.unsent')), items)
    const home = list.querySelector('#items') ?? list
    home.querySelector('#empty')?.remove()
    home.insertBefore(section, home.querySelector('section'))
  }
}

/** An addition is shown early only if it has to wait, as the server may read or merge it differently. */
export const isShown = ({ action, hasWaited }: Shown): boolean => action !== '' || hasWaited === true

export function showEntries(list: ParentNode, entries: readonly Shown[]): void {
  for (const entry of entries.filter(isShown)) effects[entry.action.replace(/\/.*/, '')]?.(list, entry)
  markWaiting(list, entries)
}

/** Moves rows that were ticked offline into the basket. */
export function fillBasket(list: ParentNode, entries: readonly Shown[]): void {
  const ticked = entries.flatMap(({ action, fields }) => (action === 'marcar' ? (fields.done ?? []) : []))
  const rows = ticked.flatMap(id => rowsOf(list, id)).filter(row => boxIn(row)?.checked && !row.closest('.done'))
  const home = list.querySelector('#items') ?? list
  if (rows.length === 0) return
  if (!home.querySelector('.done')) {
    const basket = make('section', 'basket')
    const head = make('div', 'head')
    head.append(make('h2', 'shop', say('list.basket')), make('button', 'second clear', say('list.clear')))
    basket.append(head, make('ul', 'items done'))
    home.append(basket)
  }
  home.querySelector('.done')?.prepend(...rows)
  for (const section of home.querySelectorAll('section')) if (!section.querySelector('li')) section.remove()
}

/** Puts an arrow on the rows whose changes are waiting. */
export function markWaiting(list: ParentNode, entries: readonly Shown[]): void {
  const waiting = new Set(entries.filter(({ hasWaited, version }) => hasWaited && !version).flatMap(itemsOf))
  for (const row of Array.from(list.querySelectorAll('[data-item]'))) {
    const id = row.getAttribute('data-item') ?? ''
    row.classList.toggle('waits', waiting.has(id) || isNew(id))
  }
}
