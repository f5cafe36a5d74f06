// Reads and changes the rows that views/partials/rows.njk renders.

import { amountBeside } from '../../src/lists/items/quantity.ts'
import { parseAmount } from '../outbox/effects.ts'
import type { RowChange } from '../outbox/entry.ts'
import { make } from '../shared/dom.ts'
import { languageCode, say } from '../shared/texts.ts'

/** What may be bought in several shops has a row in each. */
export const rowsOf = (list: ParentNode, id: string): Element[] =>
  Array.from(list.querySelectorAll(`[data-item="${id}"]`))

export const rowOf = (target: EventTarget | null): Element | null => (target as Element | null)?.closest('li') ?? null

export const typeIn = (row: Element | undefined): string => row?.querySelector('.i')?.textContent ?? ''

export const boxIn = (row: Element | null | undefined): HTMLInputElement | null =>
  row?.querySelector<HTMLInputElement>('input[name="done"]') ?? null

/** The button with the quantity. */
export const amountIn = (row: Element | null | undefined): HTMLButtonElement | null =>
  row?.querySelector<HTMLButtonElement>('button[name="artigo"]') ?? null

export const readAmount = (row: Element | undefined): { thousandths: number; unit: string } =>
  parseAmount(amountIn(row)?.textContent ?? '')

/** All that is needed to show a row again. */
export const readRow = (row: Element | undefined, id: string): Required<RowChange> => ({
  id,
  name: typeIn(row),
  ...readAmount(row),
  isTicked: boxIn(row)?.checked ?? false,
  isRemoved: false
})

export function showAmount(row: Element, thousandths: number, unit = readAmount(row).unit): void {
  const amount = amountBeside(thousandths, unit, languageCode())
  const label = amount ? `${typeIn(row)}, ${amount}` : typeIn(row)
  const button = amountIn(row)
  if (!button) return
  button.textContent = amount || '…'
  button.classList.toggle('n', amount !== '')
  button.setAttribute('aria-label', `${say('list.edit')} ${label}`)
  boxIn(row)?.setAttribute('aria-label', label)
}

export function setDeleted(row: Element, isDeleted: boolean): void {
  row.classList.toggle('going', isDeleted)
  for (const control of [boxIn(row), amountIn(row)]) {
    if (isDeleted) control?.setAttribute('aria-disabled', 'true')
    else control?.removeAttribute('aria-disabled')
  }
}

/** The next row's checkbox, or the previous row's at the end of the list. */
export function nextBox(row: Element): HTMLInputElement | null {
  const rows = Array.from(row.closest('item-list')?.querySelectorAll('li:not(.going)') ?? [])
  const next = rows.find(other => row.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING)
  return boxIn(next ?? rows[rows.length - 1])
}

/** An empty row with the markup of views/partials/rows.njk. */
export function newRow(id: string): HTMLLIElement {
  const row = make('li')
  row.setAttribute('data-item', id)
  row.id = `i-${id}`
  const label = make('label')
  const box = Object.assign(make('input'), { type: 'checkbox', name: 'done', value: id, autocomplete: 'off' })
  label.append(box, make('span', 'i'))
  const button = Object.assign(make('button'), { name: 'artigo', value: id })
  row.append(label, button)
  return row
}

/** The element to focus when the focused one is gone. */
export const firstIn = (list: Element): HTMLElement | null => list.querySelector<HTMLElement>('#empty, li input')

/** Moved rows lose the focus in some browsers. */
export function keepFocus(list: Element, focused: HTMLElement | null): void {
  if (!focused || document.activeElement === focused) return
  const id = rowOf(focused)?.id
  const row = id ? list.querySelector(`#${id}`) : null
  const same = focused.isConnected ? focused : focused.localName === 'button' ? amountIn(row) : boxIn(row)
  ;(same ?? firstIn(list))?.focus({ preventScroll: true })
}
