// When an item is wanted: urgently, today, or later. A tick leaves all this stored, so that an untick restores it.

import { foldCaseAndAccents } from '../../shared/text.ts'
import type { ShopRename } from '../shops/renames.ts'

/** How long *Not today* lasts. */
export const SNOOZE_MS = 12 * 60 * 60_000

export interface ItemTiming {
  /** The time of the change that made the item urgent. It identifies that request. */
  urgentAt: number | null
  /** Until when every view folds the item under *Later*. */
  snoozedUntil: number | null
  /** The same for the views of single shops, as the JSON of an object whose keys are their folded names. */
  shopSnoozes: string | null
  /** The item's shop before it was sent to another for one purchase. */
  usualShop: string | null
}

export type Snoozes = Pick<ItemTiming, 'snoozedUntil' | 'shopSnoozes'>
type TimedItem = ItemTiming & { doneAt: number | null }

export const NO_SNOOZES: Snoozes = { snoozedUntil: null, shopSnoozes: null }
export const NO_TIMING: ItemTiming = { urgentAt: null, ...NO_SNOOZES, usualShop: null }

export const isUrgent = ({ urgentAt, doneAt }: Pick<TimedItem, 'urgentAt' | 'doneAt'>): boolean =>
  urgentAt !== null && doneAt === null

export const hasSnoozes = ({ snoozedUntil, shopSnoozes }: Partial<Snoozes>): boolean =>
  Boolean(snoozedUntil ?? shopSnoozes)

const parseShopSnoozes = (json: string | null): Map<string, number> => new Map(Object.entries(JSON.parse(json ?? '{}')))

export const isSnoozedAnywhere = ({ snoozedUntil, shopSnoozes = null }: Partial<Snoozes>, now: number): boolean =>
  Math.max(snoozedUntil ?? 0, ...parseShopSnoozes(shopSnoozes).values()) > now

/** Returns when an item comes back into a view, or null if it is not under *Later* there. */
export function findSnoozeEnd(item: Snoozes & Pick<TimedItem, 'doneAt'>, now: number, shop?: string): number | null {
  const inShop = shop && item.shopSnoozes && parseShopSnoozes(item.shopSnoozes).get(foldCaseAndAccents(shop))
  const end = Math.max(item.snoozedUntil ?? 0, inShop || 0)
  return item.doneAt === null && end > now ? end : null
}

/** Returns an item's snoozes with a further one, which applies everywhere unless it is for a shop's view. */
export function addSnooze({ snoozedUntil, shopSnoozes }: Snoozes, until: number, now: number, shop?: string): Snoozes {
  if (!shop) return { snoozedUntil: until, shopSnoozes: null }
  const running = Array.from(parseShopSnoozes(shopSnoozes)).filter(([, end]) => end > now)
  return {
    snoozedUntil,
    shopSnoozes: JSON.stringify(Object.fromEntries([...running, [foldCaseAndAccents(shop), until]]))
  }
}

export function renameSnoozedShop(shopSnoozes: string | null, { from, to }: ShopRename): string | null {
  const ends = parseShopSnoozes(shopSnoozes)
  const end = ends.get(foldCaseAndAccents(from))
  if (end === undefined) return shopSnoozes
  ends.delete(foldCaseAndAccents(from))
  return JSON.stringify(Object.fromEntries(ends.set(foldCaseAndAccents(to), end)))
}

/** Making an item urgent also brings it back from *Later*. */
export const setUrgency = (
  { urgentAt }: Pick<ItemTiming, 'urgentAt'>,
  value: boolean,
  at: number
): Partial<ItemTiming> => (value ? { urgentAt: urgentAt ?? at, ...NO_SNOOZES } : { urgentAt: null })

/** Returns what changes in a row that takes in another. It is wanted as soon as either was. */
export function mergeTiming(existing: Partial<ItemTiming>, added: Partial<ItemTiming>): Partial<ItemTiming> {
  const snoozedUntil = Math.min(existing.snoozedUntil ?? 0, added.snoozedUntil ?? 0) || null
  return {
    ...(hasSnoozes(existing) && { ...NO_SNOOZES, snoozedUntil }),
    ...(added.urgentAt && { urgentAt: existing.urgentAt ?? added.urgentAt })
  }
}

/** Returns the shop that an item teaches as its product's usual one. */
export const getUsualShop = ({ shop, usualShop }: Partial<ItemTiming> & { shop: string }): string => usualShop ?? shop

/** Returns a bought item without what applied only to that purchase. */
export const withoutTiming = <I extends Partial<ItemTiming> & { shop: string }>(item: I): I =>
  item.urgentAt || hasSnoozes(item) || getUsualShop(item) !== item.shop
    ? { ...item, ...NO_TIMING, shop: getUsualShop(item) }
    : item
