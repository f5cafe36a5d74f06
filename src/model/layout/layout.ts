// A list's layout: the names of its aisles, their order in each shop, and its shops' former names.
// Stored as JSON: never rename a member.

import { isDeepStrictEqual } from 'node:util'
import type { ShopRename } from '../shops/renames.ts'

export interface AisleOrder {
  /** The shop's name as it was first spelled, or ALL_SHOPS. */
  shop: string
  /** May lack new aisles, and hold deleted ones, which then return to their place with an undo. */
  aisles: string[]
  /** Whether a user set the order. Otherwise it was learned. */
  isSet: boolean
}

export interface AisleLayout {
  /** @see AisleNames */
  names: Map<string, string>
  /** Keyed by the shop's folded name. */
  orders: Map<string, AisleOrder>
  /** @see ShopRenames */
  renames?: Map<string, ShopRename>
}

/** Stands in place of a shop for the order that applies wherever a shop has none. */
export const ALL_SHOPS = ''

/** The effect of a change on one name or order; null means none. */
interface EntryChange<V> {
  key: string
  before: V | null
  after: V | null
}

export interface LayoutChange {
  names: EntryChange<string>[]
  orders: EntryChange<AisleOrder>[]
  renames?: EntryChange<ShopRename>[]
}

export function parseLayout(json?: string | null): AisleLayout {
  const { names, orders, renames } = JSON.parse(json ?? '{}')
  return { names: new Map(names), orders: new Map(orders), ...(renames && { renames: new Map(renames) }) }
}

export const serializeLayout = ({ names, orders, renames }: AisleLayout): string =>
  JSON.stringify({ names: [...names], orders: [...orders], renames: renames?.size ? [...renames] : undefined })

const diffEntries = <V>(before: Map<string, V>, after: Map<string, V>): EntryChange<V>[] =>
  [...new Set([...before.keys(), ...after.keys()])]
    .map(key => ({ key, before: before.get(key) ?? null, after: after.get(key) ?? null }))
    .filter(change => !isDeepStrictEqual(change.before, change.after))

/** Returns undefined if the layouts are equal. */
export function diffLayouts(before: AisleLayout, after: AisleLayout): LayoutChange | undefined {
  const [names, orders] = [diffEntries(before.names, after.names), diffEntries(before.orders, after.orders)]
  const renames = diffEntries(before.renames ?? new Map(), after.renames ?? new Map())
  if (renames.length > 0) return { names, orders, renames }
  return names.length + orders.length > 0 ? { names, orders } : undefined
}

const invertEntry = <V>({ key, before, after }: EntryChange<V>) => ({ key, before: after, after: before })

export const invertLayoutChange = ({ names, orders, renames }: LayoutChange): LayoutChange => ({
  names: names.map(invertEntry),
  orders: orders.map(invertEntry),
  ...(renames && { renames: renames.map(invertEntry) })
})

function revertEntries<V>(entries: Map<string, V>, changes: readonly EntryChange<V>[]): void {
  for (const { key, before } of changes) {
    if (before === null) entries.delete(key)
    else entries.set(key, before)
  }
}

/** Reverts a layout in place to its state before a change. */
export function revertLayoutChange(layout: AisleLayout, { names, orders, renames }: LayoutChange): void {
  revertEntries(layout.names, names)
  revertEntries(layout.orders, orders)
  if (!renames) return
  layout.renames ??= new Map()
  revertEntries(layout.renames, renames)
}

const getSetAisles = (order?: AisleOrder | null): string => (order?.isSet ? order.aisles.join() : '')

/** Returns whether no user has changed the same names and orders since. Learning does not count. */
export const isLayoutUnchangedSince = ({ names, orders }: AisleLayout, change: LayoutChange): boolean =>
  change.names.every(({ key, after }) => (names.get(key) ?? null) === after) &&
  change.orders.every(({ key, after }) => getSetAisles(orders.get(key)) === getSetAisles(after))

export const listShopsWithOrder = ({ orders }: AisleLayout): string[] =>
  [...orders.values()].flatMap(({ shop }) => shop || [])
