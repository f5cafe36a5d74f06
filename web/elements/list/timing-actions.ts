// Sends *Urgent*, *Not today*, a later date and another shop through the outbox (src/features/items/actions/timing.ts).

import { listOtherShops, TIMING_ACTION } from '../../../src/model/items/timing-fields.ts'
import {
  addSnooze,
  findSnoozeEnd,
  getUsualShop,
  NO_SNOOZES,
  SNOOZE_MS,
  setUrgency
} from '../../../src/model/row/timing.ts'
import { splitShopNames } from '../../../src/model/shops/shop-names.ts'
import type { OutboxEntry } from '../../outbox/entry.ts'
import { t } from '../../shared/texts.ts'
import type { TimingWish } from '../editor/item-panel.ts'
import { listKnownShops } from '../editor/shop-editor.ts'
import type { ToastAction } from '../messages/toast-region.ts'
import {
  type DisplayedItem,
  findItemRowElements,
  findNextOpenCheckbox,
  findRowQuantityButton,
  readDisplayedItem
} from './item-rows.ts'
import { placeRows, watchLaterRows } from './row-placement.ts'
import { describeSeenRow } from './seen-fields.ts'
import { readViewedShop } from './viewed-shop.ts'

const MAX_SHOP_OFFERS = 3

const list = document.querySelector('item-list')

function sendWish(id: string, wish: string, getEffect: (item: DisplayedItem) => Partial<DisplayedItem>): void {
  const [row] = list ? findItemRowElements(list, id) : []
  if (!list || !row) return
  const item = readDisplayedItem(row)
  const { name, shop, usualShop, urgentAt, snoozedUntil, shopSnoozes } = item
  const [vista, effect] = [readViewedShop(), getEffect(item)]
  const fields = {
    [TIMING_ACTION.field]: `${id}:${wish}`,
    ...describeSeenRow(list, row),
    ...(vista !== undefined && { vista })
  }
  const before = [{ id, name, shop, usualShop, urgentAt, snoozedUntil, shopSnoozes }]
  void list.changes.sendAndReport(
    { action: TIMING_ACTION.path, fields, name, item, before, after: [{ ...effect, id }] },
    () => name
  )
  list.dismissPanel()
  const isFolded = findSnoozeEnd({ ...item, ...effect, doneAt: null }, Date.now(), vista) !== null
  const next = isFolded && findNextOpenCheckbox(row)
  list.withStableScroll(() => placeRows(list))
  list.showOutbox()
  // The user may have started typing while this script was loading.
  if (document.activeElement?.closest('#quick')) return
  const target = isFolded ? next || list.querySelector<HTMLElement>('#later summary') : findRowQuantityButton(row)
  target?.focus({ preventScroll: true })
}

export function setTiming(id: string, wish: TimingWish): void {
  const now = Date.now()
  if (wish === 'today') putOffUntil(id, undefined)
  else if (wish === 'notToday')
    sendWish(id, `${wish}:${now}`, item => addSnooze(item, now + SNOOZE_MS, now, readViewedShop()))
  else sendWish(id, wish, item => setUrgency(item, wish === 'urgent', 1))
}

/** Without a time, brings the item back. */
export function putOffUntil(id: string, until: number | undefined): void {
  if (until) sendWish(id, `until:${until}`, item => addSnooze(item, until, Date.now()))
  else sendWish(id, 'today', () => NO_SNOOZES)
}

/** Offers the other shops for a *Not today* that is still waiting. */
function offerOtherShops({ fields, item }: OutboxEntry): ToastAction[] {
  const [id = '', kind] = fields[TIMING_ACTION.field]?.split(':') ?? []
  if (kind !== 'notToday') return []
  return listOtherShops(splitShopNames(listKnownShops().join()), { shop: item?.shop ?? '' }, fields.vista)
    .slice(0, MAX_SHOP_OFFERS)
    .map(shop => ({
      text: t('offer.tryAt', { shop }),
      onClick: async () => sendWish(id, `tryAt:${shop}`, row => ({ ...NO_SNOOZES, shop, usualShop: getUsualShop(row) }))
    }))
}

if (list) {
  list.placeRows = placeRows
  list.changes.waitingActionSources?.push(offerOtherShops)
  placeRows(list)
  list.showOutbox()
  // The list of release 1.4 lacks the method.
  if (list.isOffline) list.redrawWhenQuiet?.()
  watchLaterRows(list, () => list.redrawWhenQuiet())
}
