import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import { isInShopView } from '../../../src/model/shops/shop-view.ts'
import { mergeIntoOneWalk } from '../../../src/model/shops/walk.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { createEmptyNotice, pinShopAndAisle, readDisplayedItem, showBasketHeading } from './item-rows.ts'
import { readAisleOrder } from './list-aisles.ts'

const isSameShop = (name: string | null | undefined, other: string): boolean =>
  foldCaseAndAccents(name ?? '') === foldCaseAndAccents(other)

function createRowList(): HTMLElement {
  const rows = createElement('ul', 'items')
  rows.setAttribute('translate', 'no')
  return rows
}

/** Replaces a list's sections with one walk through a shop. */
function mergeSections(list: Element, shop: string): void {
  const sections = Array.from(list.querySelectorAll<HTMLElement>('section[data-shop]'))
  const readRows = (name: string) =>
    sections
      .filter(section => isSameShop(section.dataset.shop, name))
      .flatMap(section => Array.from(section.querySelectorAll('li'), row => ({ row, ...readDisplayedItem(row) })))
  const [ofShop, ofAnyShop] = [shop === '' ? [] : readRows(shop), readRows('')]
  const headings = new Map(Array.from(list.querySelectorAll('h3'), heading => [heading.dataset.aisle, heading]))
  const walk =
    headings.size > 0 ? mergeIntoOneWalk(ofShop, ofAnyShop, readAisleOrder(list, shop)) : [...ofShop, ...ofAnyShop]
  for (const { row } of walk) pinShopAndAisle(row)

  const merged = createElement('section')
  merged.dataset.shop = shop
  merged.append(createElement('h2', 'unseen', shop || t('list.anywhere')))
  for (const [index, item] of walk.entries()) {
    const heading = item.aisle !== walk[index - 1]?.aisle && headings.get(item.aisle)
    if (heading) merged.append(heading)
    if (heading || index === 0) merged.append(createRowList())
    if (splitShopNames(item.shop).length === 1)
      item.row.querySelector('.i')?.after(' ', createElement('span', 'here', t('list.js.onlyHere')))
    merged.lastElementChild?.append(item.row)
  }
  if (walk.length > 0) sections[0]?.before(merged)
  for (const section of sections) section.remove()
}

function showNothingLeft(list: Element): void {
  showBasketHeading(list, true)
  if (!list.querySelector('.basket, #later')) list.querySelector('#items')?.replaceWith(createEmptyNotice())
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
  mergeSections(list, shop)
  for (const row of page.querySelectorAll('.done li, #urgent li, #later li'))
    if (!isInShopView(readDisplayedItem(row), shop)) row.remove()
  for (const group of page.querySelectorAll('#urgent, #later')) if (!group.querySelector('li')) group.remove()
  if (!page.querySelector('.done li')) for (const part of page.querySelectorAll('.basket, #old-basket')) part.remove()
  if (!list.querySelector('section[data-shop], #urgent, .pages')) showNothingLeft(list)

  const withShop = (url: string | null) =>
    `${url}${url?.includes('?') ? '&' : '?'}${new URLSearchParams({ loja: shop })}`
  list.setAttribute('src', withShop(list.getAttribute('src')))
  for (const link of page.querySelectorAll('.pages a')) link.setAttribute('href', withShop(link.getAttribute('href')))
  markChosenShop(page, `${list.getAttribute('base')}/`, shop)
  return page.body.innerHTML
}
