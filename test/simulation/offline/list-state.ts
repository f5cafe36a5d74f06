// Reads what the offline page and the server's page must have in common.

import type { SimulatedPage } from '../browser/page.ts'

/** The sections of the new rows, whose aisles only the lexicon knows. */
const UNPLACED = '.unsent, .latest'

const readText = (element: Element | null): string => element?.textContent?.replace(/\s+/g, ' ').trim() ?? ''

export const findVisibleRows = ({ document }: SimulatedPage): Element[] =>
  Array.from(document.querySelectorAll('item-list li[data-item]:not(.going)')).filter(row => !row.closest('[hidden]'))

/** Returns the headings that a row is under. A new row has no place yet, and names its shops itself. */
function listPlaces(row: Element, isShopView: boolean): string[] {
  const section = row.closest('section') as HTMLElement
  if (section.matches('.basket')) return ['basket']
  if (section.matches('#urgent, #later')) return [section.id]
  if (isShopView) return ['to buy']
  const shops = section.matches(UNPLACED) ? readText(row.querySelector('.tag.at')) : section.dataset.shop
  return String(shops)
    .split(', ')
    .map(shop => `to buy @${shop}`)
}

function describeRow(row: Element, isShopView: boolean): string[] {
  const tags = Array.from(
    row.querySelectorAll(row.closest(UNPLACED) ? '.here, .tag:not(.at)' : '.here, .tag'),
    readText
  )
  const parts = [
    row.querySelector<HTMLInputElement>('input')?.checked ? '✓' : '',
    ...['.i', ':scope > .n', '.m', '.for'].map(selector => readText(row.querySelector(selector))),
    ...tags.sort()
  ]
  return listPlaces(row, isShopView).map(place => `${place}: ${parts.filter(Boolean).join(' | ')}`)
}

/** Returns a line for each row and count, in alphabetical order. Aisles, icons and prices are left out. */
export function readListState(page: SimulatedPage): string[] {
  // A deleted row stays, struck out, until the server has confirmed that. So does its heading.
  const isShown = (element: Element) =>
    !element.closest('[hidden]') && element.closest('section')?.querySelector('li:not(.going)') !== null
  const readVisible = (label: string, selector: string) =>
    Array.from(page.document.querySelectorAll(selector)).flatMap(element =>
      isShown(element) && readText(element) ? `${label}: ${readText(element)}` : []
    )
  return [
    ...findVisibleRows(page).flatMap(row => describeRow(row, page.url.searchParams.has('loja'))),
    ...readVisible('count', '#left, #later summary'),
    ...readVisible('heading', '.basket h2'),
    ...readVisible('shop', '#ways a[translate]'),
    ...readVisible('menu', '#last-change')
  ].sort()
}
