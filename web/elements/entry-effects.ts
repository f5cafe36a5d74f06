// What was done, shown on a list before a server's page has it: on the page that is seen, and on each that comes until then.

import { type Entry, idOfNew, isNew, itemsOf } from '../outbox/entry.ts'
import { make, setText } from '../shared/dom.ts'
import { say } from '../shared/texts.ts'
import { amountIn, boxIn, markDeleted, newRow, readAmount, rowsOf, showAmount } from './item-rows.ts'

/** With its number, if a server did it already. */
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

/** By the address that each is sent to, below that of its list. */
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
  /** It stays where it is, also if it is for another shop now. */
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
  /** Above the others, until a server has read what was written, and put it where it belongs. */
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

/** What is added is read by a server first, unless there is none. */
export const isShown = ({ action, hasWaited }: Shown): boolean => action !== '' || hasWaited === true

export function showEntries(list: ParentNode, entries: readonly Shown[]): void {
  for (const entry of entries.filter(isShown)) effects[entry.action.replace(/\/.*/, '')]?.(list, entry)
  markWaiting(list, entries)
}

/** Puts what was ticked without a signal where a server would have it. */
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

/** Quietly, as everything works as usual. */
export function markWaiting(list: ParentNode, entries: readonly Shown[]): void {
  const waiting = new Set(entries.filter(({ hasWaited, version }) => hasWaited && !version).flatMap(itemsOf))
  for (const row of Array.from(list.querySelectorAll('[data-item]'))) {
    const id = row.getAttribute('data-item') ?? ''
    row.classList.toggle('waits', waiting.has(id) || isNew(id))
  }
}
