// Keeps rows under *Urgent*, under *Later* or in their own place, as the server does (src/features/items/presenters/list-view.ts).

import { formatReturnDate, listLackingShops } from '../../../src/model/items/timing-fields.ts'
import { findSnoozeEnd, SNOOZE_MS } from '../../../src/model/row/timing.ts'
import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import { isInShopView } from '../../../src/model/shops/shop-view.ts'
import { foldCaseAndAccents } from '../../../src/shared/text.ts'
import { createElement, querySelectorOrThrow } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { findItemRowElements, pinShopAndAisle, readDisplayedItem, showBasketHeading } from './item-rows.ts'
import { countItemsLeft } from './items-left.ts'
import { getSectionContainer, hideEmptyGroups } from './optimistic-updates.ts'
import { readViewedShop } from './viewed-shop.ts'

/** Timers stop while a device sleeps, so the clock is polled. */
const POLL_INTERVAL_MS = 20_000

const readSnoozeEnd = (row: Element, shop: string | undefined, now = Date.now()): number | null =>
  findSnoozeEnd({ ...readDisplayedItem(row), doneAt: null }, now, shop)

function createSection(heading: HTMLElement): HTMLElement {
  const section = createElement('section')
  const parent = heading.localName === 'summary' ? section.appendChild(createElement('details')) : section
  parent.append(heading, Object.assign(createElement('ul', 'items'), { translate: false }))
  return section
}

/** Returns the list of a group of views/partials/rows.njk, which it creates if necessary. */
function getGroup(list: Element, id: 'urgent' | 'later'): Element {
  if (!list.querySelector(`#${id}`)) {
    const heading = createElement(id === 'urgent' ? 'h2' : 'summary', 'shop', t('list.js.urgent'))
    const next = list.querySelector(id === 'urgent' ? 'section' : '.basket')
    getSectionContainer(list).insertBefore(Object.assign(createSection(heading), { id }), next)
  }
  return querySelectorOrThrow(list, `#${id} ul`)
}

/** Returns the list in which a row belongs: that of its aisle in its shop, or else one at the end of the shop. */
function getHome(list: Element, row: Element, viewedShop: string | undefined): Element {
  const { shop: field, aisle } = readDisplayedItem(row)
  const shop = viewedShop ?? splitShopNames(field)[0] ?? ''
  const sections = Array.from(list.querySelectorAll<HTMLElement>('section[data-shop]'))
  let section = sections.find(({ dataset }) => foldCaseAndAccents(dataset.shop ?? '') === foldCaseAndAccents(shop))
  if (!section) {
    section = createSection(
      createElement('h2', viewedShop === undefined ? 'shop' : 'unseen', shop || t('list.anywhere'))
    )
    section.dataset.shop = shop
    getSectionContainer(list).insertBefore(section, list.querySelector('#later, .basket'))
  }
  return section.querySelector(`h3[data-aisle="${aisle}"] + ul`) ?? (section.lastElementChild as Element)
}

function setTag(row: Element, name: 'at' | 'lacks' | 'returns', text: string | false): void {
  row.querySelector(`.tag.${name}`)?.remove()
  if (text) row.querySelector('.i')?.after(createElement('span', `tag ${name}`, text))
}

/** Moves the rows whose group has changed, by an unsent change or by the time. Ticked rows stay where they are. */
export function placeTimedRows(list: HTMLElement): void {
  const shop = readViewedShop(list)
  const selector = '#urgent li, #later li, [data-urgent], [data-snoozed-until], [data-shop-snoozes]'
  const rows = Array.from(list.querySelectorAll(selector)).filter(
    row => !row.closest('.done') && !row.querySelector(':checked')
  )
  // A row that was sent to another shop leaves this one's view.
  const changed = Array.from(list.querySelectorAll('section:not(.unsent):not(.basket) [data-own][data-shops]'))
  const departed = changed.filter(row => !isInShopView(readDisplayedItem(row), shop))
  for (const row of departed) row.remove()
  let hasMoved = departed.length > 0
  for (const row of rows) {
    if (!list.contains(row)) continue
    const item = readDisplayedItem(row)
    const group = readSnoozeEnd(row, shop) ? 'later' : item.urgentAt ? 'urgent' : undefined
    const date = readSnoozeEnd(row, shop, Date.now() + SNOOZE_MS)
    setTag(
      row,
      'returns',
      date !== null && t('timing.returns', { date: formatReturnDate(date, document.documentElement.lang) })
    )
    const shops = group === 'later' ? '' : listLackingShops(item, Date.now()).join(', ')
    setTag(row, 'lacks', shops !== '' && t('timing.notAt', { shops }))
    setTag(row, 'at', group !== undefined && shop === undefined && item.shop)
    if (row.closest('#urgent, #later')?.id === group) continue
    hasMoved = true
    pinShopAndAisle(row)
    row.classList.toggle('later', group === 'later')
    // An item with several shops has one row here.
    for (const other of findItemRowElements(list, item.id)) if (other !== row) other.remove()
    ;(group ? getGroup(list, group) : getHome(list, row, shop)).append(row)
  }
  const count = list.querySelectorAll('#later li:not([hidden])').length
  list.querySelector('#later summary')?.replaceChildren(`${t('timing.later')} (${count})`)
  if (!hasMoved) return
  hideEmptyGroups(list)
  showBasketHeading(list, countItemsLeft(list) === 0)
}

/** Calls `onDue` when a row under *Later* is to come back, and shows all rows for printing. */
export function watchLaterRows(list: Element, onDue: () => void): void {
  const check = () => {
    const rows = Array.from(
      list.querySelectorAll('#later li:not(.going) input:not(:checked)'),
      box => box.closest('li') as Element
    )
    if (rows.some(row => readSnoozeEnd(row, readViewedShop()) === null)) onDue()
  }
  const poll = () => {
    check()
    setTimeout(poll, POLL_INTERVAL_MS)
  }
  document.addEventListener('visibilitychange', check)
  addEventListener('beforeprint', () => list.querySelector('#later details')?.setAttribute('open', ''))
  poll()
}
