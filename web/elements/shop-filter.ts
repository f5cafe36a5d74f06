import { addPriceSums, subtractPriceSums } from '../../src/lists/prices/sum.ts'
import { splitShopNames } from '../../src/lists/shops/shop-names.ts'
import { foldCaseAndAccents } from '../../src/shared/text.ts'
import { createElement, parseHtmlPage, querySelectorOrThrow } from '../shared/dom.ts'
import { t } from '../shared/texts.ts'
import { readSumElsewhere, sumRows, writeSumElsewhere } from './price-rows.ts'

/** Turns a list's HTML into the view of one shop, as the server would (src/features/items/presenters/list-view.ts). */
export function filterByShop(html: string, shop: string): string {
  const page = parseHtmlPage(html)
  const list = querySelectorOrThrow(page, 'item-list')
  const wholeSum = addPriceSums(sumRows(list), readSumElsewhere(list))
  const isChosen = (name: string | null | undefined) => foldCaseAndAccents(name ?? '') === foldCaseAndAccents(shop)
  const sections = Array.from(page.querySelectorAll<HTMLElement>('section[data-shop]'))
  const chosen = sections.find(section => isChosen(section.dataset.shop))
  if (chosen && chosen !== sections[0]) sections[0]?.before(chosen)
  for (const section of sections) if (section !== chosen && section.dataset.shop !== '') section.remove()
  for (const row of page.querySelectorAll('.done li')) {
    const shops = splitShopNames(row.getAttribute('data-shops') ?? '')
    if (shops.length > 0 && !shops.some(isChosen)) row.remove()
  }
  if (!page.querySelector('.done li')) page.querySelector('.basket')?.remove()
  writeSumElsewhere(list, subtractPriceSums(wholeSum, sumRows(list)))

  const withShop = (url: string | null) =>
    `${url}${url?.includes('?') ? '&' : '?'}${new URLSearchParams({ loja: shop })}`
  list.setAttribute('src', withShop(list.getAttribute('src')))
  for (const link of page.querySelectorAll('.pages a')) link.setAttribute('href', withShop(link.getAttribute('href')))
  for (const chip of page.querySelectorAll('#ways a[translate]')) {
    if (!isChosen(chip.textContent)) continue
    chip.setAttribute('aria-current', 'page')
    page.getElementById('ways')?.prepend(chip.parentElement as Element)
  }
  const allShops = createElement('li')
  allShops.append(
    Object.assign(createElement('a', 'button chip', t('list.allShops')), { href: `${list.getAttribute('base')}/` })
  )
  page.getElementById('ways')?.prepend(allShops)
  return page.body.innerHTML
}
