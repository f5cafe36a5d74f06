import type { FlashAction } from '../../../http/response/respond.ts'
import type { Language, Said } from '../../../i18n/index.ts'
import { amountBeside } from '../../../lists/items/quantity.ts'
import type { Again, NewItem } from '../../../lists/items/service.ts'
import { listAsText, type TextItem } from '../../../lists/quick-entry/format.ts'

/** The route and the field to which a message's button posts the items that it adds. */
export const OFFERS = { page: 'mais', field: 'linhas' }

/** The most that a button may carry, because its message has to fit into a cookie. */
const MAX_BYTES = 1500

type Wanted = Pick<TextItem, 'name' | 'thousandths' | 'unit' | 'shop'>

/** The list that a message is about, and the language that it is in. */
export interface Place {
  base: string
  language: Language
}

/** A button that adds items, in the place of those numbered `insteadOf`; undefined where there are too many items for it. */
function toAdd(
  { base, language }: Place,
  said: Said,
  items: readonly Wanted[],
  insteadOf: readonly number[] = []
): FlashAction | undefined {
  const lines = items.map(({ name, thousandths, unit, shop }) => ({
    ...{ name, thousandths, unit, shop },
    ...{ note: '', done: false }
  }))
  const value = `${insteadOf.join()}:${listAsText(lines, language)}`
  return Buffer.byteLength(JSON.stringify(value)) > MAX_BYTES
    ? undefined
    : { ...said, path: `${base}/${OFFERS.page}`, name: OFFERS.field, value }
}

/** What `toAdd` wrote, as ids and lines; undefined for anything else. */
export function offered(value: string): { ids: string[]; text: string } | undefined {
  const [, ids = '', text] = /^([\d,]*):(.+)$/s.exec(value) ?? []
  return text === undefined ? undefined : { ids: ids.split(',').filter(Boolean), text }
}

/** The button for items that are already on the list: it adds more of them, or sets the quantity that was written. */
export function moreOf(place: Place, again: readonly Again[]): FlashAction | undefined {
  const items = again.map(({ asked: { thousandths }, item: { type: name, unit, shop } }) => ({
    ...{ name, thousandths, unit, shop }
  }))
  const [only, second] = again
  if (!only || second) return toAdd(place, { key: 'offer.each' }, items)
  const { asked, item } = only
  const amount = amountBeside(asked.thousandths, item.unit, place.language)
  if (amount === '') return toAdd(place, { key: 'offer.one' }, items)
  if (asked.thousandths === item.thousandths) return toAdd(place, { key: 'offer.amount', params: { amount } }, items)
  const value = `${item.id}=${asked.thousandths}`
  return { key: 'offer.quantity', params: { amount }, path: `${place.base}/quantidade`, name: 'step', value }
}

/** The button that reads a line the other way: as several items, or as one. */
export const otherReading = (place: Place, items: readonly Wanted[], insteadOf: readonly number[]) =>
  toAdd(
    place,
    items.length === 1 ? { key: 'offer.isOne' } : { key: 'offer.isMany', params: { count: items.length } },
    items,
    insteadOf
  )

/** The button that takes the remembered shop off a new item. */
export const anywhere = (place: Place, { type: name, thousandths, unit }: NewItem, insteadOf: readonly number[]) =>
  toAdd(place, { key: 'list.anywhere' }, [{ name, thousandths, unit, shop: '' }], insteadOf)
