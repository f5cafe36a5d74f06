// Puts rows where the server would (src/features/items/presenters/list-view.ts), with the labels of that place (list-rows.ts).

import { isAisle } from '../../../src/model/aisles/aisle.ts'
import { formatReturnDate, listLackingShops } from '../../../src/model/items/timing-fields.ts'
import { findSnoozeEnd, SNOOZE_MS } from '../../../src/model/row/timing.ts'
import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import { isInShopView } from '../../../src/model/shops/shop-view.ts'
import { groupBy } from '../../../src/shared/group-by.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { createElement, querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import {
  type DisplayedItem,
  findAllRows,
  getRowsOutOfView,
  pinShopAndAisle,
  readDisplayedItem,
  setDisplayedNeeds,
  setDisplayedNote
} from './item-rows.ts'
import { readAisleNames } from './list-aisles.ts'
import { getBasket, getSectionContainer, updateHeadings } from './optimistic-updates.ts'
import { readViewedShop } from './viewed-shop.ts'

/** The rows whose place may have changed, by an unsent change or by the time. */
const CHANGING_ROWS = '[data-own], [data-snoozed-until], [data-shop-snoozes]'
/** Timers stop while a device sleeps, so the clock is polled. */
const POLL_INTERVAL_MS = 20_000

const readSnoozeEnd = (item: DisplayedItem, shop: string | undefined, now = Date.now()): number | null =>
  findSnoozeEnd({ ...item, doneAt: null }, now, shop)

export const isSameShop = (name: string | null | undefined, other: string): boolean =>
  foldCaseAndAccents(name ?? '') === foldCaseAndAccents(other)

export function createRowList(): HTMLElement {
  const rows = createElement('ul', 'items')
  rows.setAttribute('translate', 'no')
  return rows
}

export function createShopSection(shop: string, isShopView: boolean): HTMLElement {
  const section = createElement('section')
  section.dataset.shop = shop
  section.append(createElement('h2', isShopView ? 'unseen' : 'shop', shop || t('list.anywhere')))
  return section
}

/** Returns the list of a group of views/partials/rows.njk, which it creates if necessary. */
function getGroup(list: Element, id: 'urgent' | 'later'): Element {
  if (!list.querySelector(`#${id}`)) {
    const section = Object.assign(createElement('section'), { id })
    const parent = id === 'urgent' ? section : section.appendChild(createElement('details'))
    parent.append(createElement(id === 'urgent' ? 'h2' : 'summary', 'shop', t('list.js.urgent')), createRowList())
    getSectionContainer(list).insertBefore(section, list.querySelector(id === 'urgent' ? 'section' : '.basket'))
  }
  return querySelectorOrThrow(list, `#${id} ul`)
}

/** Returns the list of an aisle in a shop. A new shop or aisle comes last, until the server places it. */
function getAisle(list: Element, shop: string, aisle: string): Element {
  const sections = Array.from(list.querySelectorAll<HTMLElement>('section[data-shop]'))
  const section =
    sections.find(({ dataset }) => isSameShop(dataset.shop, shop)) ??
    getSectionContainer(list).insertBefore(
      createShopSection(shop, readViewedShop(list) !== undefined),
      list.querySelector('#later, .basket')
    )
  if (!aisle || !list.querySelector('h3')) return section.querySelector('ul') ?? section.appendChild(createRowList())
  const found = section.querySelector(`h3[data-aisle="${aisle}"] + ul`)
  if (found) return found
  const heading = createElement('h3', '', readAisleNames().get(aisle) ?? t(`aisle.${isAisle(aisle) ? aisle : 'other'}`))
  heading.dataset.aisle = aisle
  section.append(heading)
  return section.appendChild(createRowList())
}

function setTag(row: Element, className: string, text: string | false): void {
  const earlier = row.querySelector(`[class="${className}"]`)
  if (earlier?.previousSibling?.textContent === ' ') earlier.previousSibling.remove()
  earlier?.remove()
  if (text) row.querySelector('.i')?.after(' ', createElement('span', className, text))
}

function setTags(row: Element, item: DisplayedItem, viewedShop: string | undefined): void {
  const isToBuy = !row.closest('.done')
  const isLater = row.matches('.later')
  const date = isLater && readSnoozeEnd(item, viewedShop, Date.now() + SNOOZE_MS)
  const returns = date && t('timing.returns', { date: formatReturnDate(date, document.documentElement.lang) })
  const shops = isToBuy && !isLater && listLackingShops(item, Date.now()).join(', ')
  setTag(row, 'tag returns', returns || false)
  setTag(row, 'tag lacks', shops && t('timing.notAt', { shops }))
  setTag(row, 'tag at', isToBuy && viewedShop === undefined && !row.closest('section[data-shop]') && item.shop)
  const isOnlyHere = isToBuy && viewedShop !== undefined && splitShopNames(item.shop).length === 1
  setTag(row, 'here', isOnlyHere && t('list.js.onlyHere'))
}

/** A row in the basket shows its shop and who ticked it, in place of its note and its recipes. */
function setDetails(row: Element, { note, shop, needs }: DisplayedItem): void {
  const isInBasket = row.closest('.done') !== null
  if (isInBasket) {
    const ticker = row.hasAttribute('data-note') && row.querySelector('.m bdi')
    for (const part of row.querySelectorAll('label > .m, .for')) part.remove()
    row.setAttribute('data-note', note)
    const details = createElement('span', 'm', shop)
    if (ticker) details.append(shop && ' · ', ticker)
    if (shop || ticker) row.querySelector('label')?.insertBefore(details, row.querySelector('.price'))
  } else if (row.hasAttribute('data-note')) {
    row.removeAttribute('data-note')
    setDisplayedNeeds(row, needs)
    setDisplayedNote(row, note)
  }
}

/** Returns the lists in which an item has a row. It has one under each of its shops. */
function getPlaces(list: Element, row: Element, item: DisplayedItem): ParentNode[] {
  const shop = readViewedShop(list)
  if (!isInShopView(item, shop)) return [getRowsOutOfView(list)]
  if (item.isTicked) return [getBasket(list)]
  if (readSnoozeEnd(item, shop)) return [getGroup(list, 'later')]
  if (item.urgentAt) return [getGroup(list, 'urgent')]
  // Only the server finds the aisle of a new row.
  if (row.closest(item.aisle ? '.unsent' : '.unsent, .latest')) return [row.parentElement as Element]
  const shops = shop === undefined ? splitShopNames(item.shop) : [shop]
  return (shops.length > 0 ? shops : ['']).map(name => getAisle(list, name, item.aisle))
}

function placeItem(list: Element, rows: readonly Element[]): void {
  const [first] = rows as [Element]
  const item = readDisplayedItem(first)
  const places = getPlaces(list, first, item)
  const spare = rows.filter(row => !places.includes(row.parentNode as ParentNode))
  for (const row of spare) pinShopAndAisle(row)
  for (const place of places) {
    let row = rows.find(({ parentNode }) => parentNode === place)
    if (!row) {
      row =
        spare.shift() ??
        Object.assign(first.cloneNode(true) as Element, { id: `${first.id}-${places.indexOf(place)}c` })
      place.append(row)
    }
    row.classList.toggle('later', row.closest('#later') !== null)
    setTags(row, item, readViewedShop(list))
    setDetails(row, item)
  }
  for (const row of spare) row.remove()
}

/** Adds a link for each shop that the server's page did not know of. */
function addShopLinks(list: Element, rows: readonly Element[]): void {
  const shops = [...rows.map(row => readDisplayedItem(row).shop), readViewedShop(list)]
  const [links, url] = [list.ownerDocument.getElementById('ways'), `${list.getAttribute('base')}/`]
  for (const shop of splitShopNames(shops.join())) {
    if (!links || Array.from(links.children).some(link => isSameShop(link.textContent, shop))) continue
    if (links.children.length === 0) {
      links.append(Object.assign(createElement('a', '', t('list.allShops')), { href: url }))
      links.firstElementChild?.setAttribute('aria-current', 'page')
    }
    const link = Object.assign(createElement('a', '', shop), { href: `${url}?${new URLSearchParams({ loja: shop })}` })
    links.appendChild(link).setAttribute('translate', 'no')
  }
}

/**
 * Moves rows to their places, also into and out of a shop's view.
 * @param movesTicks if false, rows that were just ticked or unticked stay under the user's thumb
 */
export function placeRows(list: HTMLElement, movesTicks = false, selector = CHANGING_ROWS): void {
  const isHeld = (row: Element) =>
    !movesTicks && list.contains(row) && readDisplayedItem(row).isTicked !== (row.closest('.done') !== null)
  const rows = findAllRows(list, selector).filter(row => !isHeld(row))
  if (rows.length === 0) return
  for (const itemRows of groupBy(rows, row => row.getAttribute('data-item')).values()) placeItem(list, itemRows)
  addShopLinks(list, rows)
  const offer = list.querySelector<HTMLButtonElement>('#merge-offer button')
  if (offer?.value.split(',').every(id => findAllRows(list, `[data-item="${id}"].going`)[0]))
    offer.parentElement?.remove()
  updateHeadings(list)
  const count = list.querySelectorAll('#later li:not(.going)').length
  list.querySelector('#later summary')?.replaceChildren(`${t('timing.later')} (${count})`)
}

/** Calls `onDue` when a row under *Later* is to come back, and shows all rows for printing. */
export function watchLaterRows(list: Element, onDue: () => void): void {
  const check = () => {
    const items = Array.from(list.querySelectorAll('#later li:not(.going)'), readDisplayedItem)
    if (items.some(item => !item.isTicked && !readSnoozeEnd(item, readViewedShop()))) onDue()
  }
  const poll = () => {
    check()
    setTimeout(poll, POLL_INTERVAL_MS)
  }
  document.addEventListener('visibilitychange', check)
  addEventListener('beforeprint', () => list.querySelector('#later details')?.setAttribute('open', ''))
  poll()
}
