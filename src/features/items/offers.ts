import type { FlashAction } from '../../http/respond.ts'
import type { Language, Said } from '../../i18n/index.ts'
import { listAsText, type TextItem } from '../../lists/as-text.ts'
import type { Again, NewItem } from '../../lists/items.ts'
import { amountBeside } from '../../lists/quantity.ts'

/** A button beside a message adds items: here, and by this one field. */
export const OFFERS = { page: 'mais', field: 'linhas' }

/** Of what a button adds: a message has to fit into a cookie. */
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

/** To add all the same what is to buy already; where another quantity was written, to have that. */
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

/** To have a line read otherwise: as several items, or as one. */
export const otherReading = (place: Place, items: readonly Wanted[], insteadOf: readonly number[]) =>
  toAdd(
    place,
    items.length === 1 ? { key: 'offer.isOne' } : { key: 'offer.isMany', params: { count: items.length } },
    items,
    insteadOf
  )

/** To buy it wherever, not where it was bought last. */
export const anywhere = (place: Place, { type: name, thousandths, unit }: NewItem, insteadOf: readonly number[]) =>
  toAdd(place, { key: 'list.anywhere' }, [{ name, thousandths, unit, shop: '' }], insteadOf)
