import { IsDate } from 'typebox/format'
import type { FlashActionButton } from '../../../http/response/flash.ts'
import type { MessageDescriptor } from '../../../i18n/index.ts'
import { isSuccess } from '../../../lists/changes/results.ts'
import { parseNumericId } from '../../../lists/ids.ts'
import type { TimingWish } from '../../../lists/items/timing.ts'
import { listOtherShops, TIMING_ACTION } from '../../../model/items/timing-fields.ts'
import { isShopName } from '../../../model/shops/shop-names.ts'
import { type RawFormValues, rawValue } from '../../../shared/form-schema.ts'
import { parseViewedShop } from '../forms/filter.ts'
import { getRowButtonIdempotencyKey } from '../forms/row-forms.ts'
import { readSeen } from '../forms/seen.ts'
import { truncateName } from '../presenters/add-message.ts'
import { type ActionContext, defineListAction } from './handler.ts'

const parseTime = (text: string): number | undefined => (/^[1-9]\d{0,13}$/.test(text) ? Number(text) : undefined)

/** A script sends the start of a day in its user's time zone. A form has only the date, which starts in the server's. */
const parseUntil = (text: string): number | undefined => (IsDate(text) ? Date.parse(`${text}T00:00`) : parseTime(text))

function parseWish(kind: string | undefined, argument: string, fields: RawFormValues): TimingWish | undefined {
  if (kind === 'urgent' || kind === 'notUrgent' || kind === 'today') return { kind }
  if (kind === 'notToday') return { kind, tappedAt: parseTime(argument), shop: parseViewedShop(fields) || undefined }
  if (kind === 'tryAt') return isShopName(argument) ? { kind, shop: argument } : undefined
  return kind === 'until' ? { kind, until: parseUntil(argument || rawValue(fields, 'until')) ?? 0 } : undefined
}

async function buildShopButtons(
  { itemService, db, list }: ActionContext,
  item: { id: number; shop: string },
  viewedShop: string | undefined
): Promise<FlashActionButton[]> {
  return listOtherShops(await itemService.findOfferedShops(db, list), item, viewedShop).map(shop => ({
    key: 'offer.tryAt',
    params: { shop: truncateName(shop) },
    path: `${list.base}/${TIMING_ACTION.path}`,
    name: TIMING_ACTION.field,
    value: `${item.id}:tryAt:${shop}`
  }))
}

function describeWish(wish: TimingWish, type: string): MessageDescriptor {
  const shop = ('shop' in wish && wish.shop) || ''
  return { key: wish.kind === 'notToday' && shop ? 'timing.notHere' : `timing.${wish.kind}`, params: { type, shop } }
}

/** The buttons *Urgent* and *Not today*, the later date, and the offer of another shop. */
export const timingAction = defineListAction({
  ...TIMING_ACTION,
  parse({ fields }) {
    const [, idText, kind, argument = ''] = /^(\d+):(\w+)(?::(.+))?$/.exec(rawValue(fields, TIMING_ACTION.field)) ?? []
    const [id, wish] = [parseNumericId(idText), parseWish(kind, argument, fields)]
    return id && wish ? { id, wish } : undefined
  },
  async run(context, { id, wish }) {
    const { itemService, db, list, fields } = context
    if (wish.kind === 'until' && wish.until <= 0) return { status: 'nothingToDo', message: { key: 'timing.noDate' } }
    const key = getRowButtonIdempotencyKey(fields, 'timing', id, JSON.stringify(wish))
    const result = await itemService.setTiming(db, list, id, wish, key, readSeen(fields))
    if (result.status === 'notFound')
      return { status: 'itemsRemoved', ids: [id], json: { status: 'applied', found: false } }
    if (result.status === 'bought')
      return { status: 'nothingToDo', message: { key: 'seen.bought', params: { type: result.name } } }
    if (!isSuccess(result)) return result
    const item = await itemService.find(db, list, result.id)
    const isPast = wish.kind === 'until' && wish.until <= Date.now()
    return {
      ...result,
      message: describeWish(isPast ? { kind: 'today' } : wish, item?.name ?? ''),
      buttons: item && wish.kind === 'notToday' ? await buildShopButtons(context, item, wish.shop) : []
    }
  }
})
