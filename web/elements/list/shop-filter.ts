import { mergeIntoOneWalk } from '../../../src/model/shops/walk.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { pinShopAndAisle, readDisplayedItem } from './item-rows.ts'
import { readAisleOrder } from './list-aisles.ts'
import { createRowList, createShopSection, isSameShop, placeRows } from './row-placement.ts'

/** Replaces a list's sections with one walk through a shop. */
function mergeSections(list: HTMLElement, shop: string): void {
  const sections = Array.from(list.querySelectorAll<HTMLElement>('section[data-shop]'))
  const readRows = (name: string) =>
    sections
      .filter(section => isSameShop(section.dataset.shop, name))
      .flatMap(section => Array.from(section.querySelectorAll('li'), row => ({ row, ...readDisplayedItem(row) })))
  const [ofShop, ofAnyShop] = [shop === '' ? [] : readRows(shop), readRows('')]
  const headings = new Map(Array.from(list.querySelectorAll('h3'), heading => [heading.dataset.aisle, heading]))
  const walk =
    headings.size > 0 ? mergeIntoOneWalk(ofShop, ofAnyShop, readAisleOrder(list, shop)) : [...ofShop, ...ofAnyShop]
  for (const row of list.querySelectorAll('li')) pinShopAndAisle(row)

  const merged = createShopSection(shop, true)
  for (const [index, item] of walk.entries()) {
    const heading = item.aisle !== walk[index - 1]?.aisle && headings.get(item.aisle)
    if (heading) merged.append(heading)
    if (heading || index === 0) merged.append(createRowList())
    merged.lastElementChild?.append(item.row)
  }
  sections[0]?.before(merged)
  placeRows(list, true, 'li')
  for (const group of [...sections, ...list.querySelectorAll('section[hidden]')]) group.remove()
}

function markChosenShop(page: Document, listUrl: string, shop: string): void {
  page.querySelector(`#ways a[href="${listUrl}"]`)?.remove()
  for (const link of page.querySelectorAll('#ways a'))
    if (isSameShop(link.textContent, shop)) link.setAttribute('aria-current', 'page')
  page.getElementById('ways')?.prepend(Object.assign(createElement('a', '', t('list.allShops')), { href: listUrl }))
}

/** Turns a list's HTML into the view of one shop, as the server would (src/features/items/presenters/list-view.ts). */
export function filterByShop(html: string, shop: string): string {
  const page = parseHtmlPage(html)
  const list = querySelectorOrThrow(page, 'item-list')
  const withShop = (url: string | null) =>
    `${url}${url?.includes('?') ? '&' : '?'}${new URLSearchParams({ loja: shop })}`
  list.setAttribute('src', withShop(list.getAttribute('src')))
  for (const link of page.querySelectorAll('.pages a')) link.setAttribute('href', withShop(link.getAttribute('href')))
  mergeSections(list, shop)
  markChosenShop(page, `${list.getAttribute('base')}/`, shop)
  return page.body.innerHTML
}
