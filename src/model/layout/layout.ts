// A list's layout: the names of its aisles, and their order in each shop. Stored as JSON: never rename a member.

import { isDeepStrictEqual } from 'node:util'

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
}

export function parseLayout(json?: string | null): AisleLayout {
  const { names, orders } = JSON.parse(json ?? '{}')
  return { names: new Map(names), orders: new Map(orders) }
}

export const serializeLayout = ({ names, orders }: AisleLayout): string =>
  JSON.stringify({ names: [...names], orders: [...orders] })

const diffEntries = <V>(before: Map<string, V>, after: Map<string, V>): EntryChange<V>[] =>
  [...new Set([...before.keys(), ...after.keys()])]
    .map(key => ({ key, before: before.get(key) ?? null, after: after.get(key) ?? null }))
    .filter(change => !isDeepStrictEqual(change.before, change.after))

/** Returns undefined if the layouts are equal. */
export function diffLayouts(before: AisleLayout, after: AisleLayout): LayoutChange | undefined {
  const [names, orders] = [diffEntries(before.names, after.names), diffEntries(before.orders, after.orders)]
  return names.length + orders.length > 0 ? { names, orders } : undefined
}

const invertEntry = <V>({ key, before, after }: EntryChange<V>) => ({ key, before: after, after: before })

export const invertLayoutChange = ({ names, orders }: LayoutChange): LayoutChange => ({
  names: names.map(invertEntry),
  orders: orders.map(invertEntry)
})

function revertEntries<V>(entries: Map<string, V>, changes: readonly EntryChange<V>[]): void {
  for (const { key, before } of changes) {
    if (before === null) entries.delete(key)
    else entries.set(key, before)
  }
}

/** Reverts a layout in place to its state before a change. */
export function revertLayoutChange(layout: AisleLayout, { names, orders }: LayoutChange): void {
  revertEntries(layout.names, names)
  revertEntries(layout.orders, orders)
}

const getSetAisles = (order?: AisleOrder | null): string => (order?.isSet ? order.aisles.join() : '')

/** Returns whether no user has changed the same names and orders since. Learning does not count. */
export const isLayoutUnchangedSince = ({ names, orders }: AisleLayout, change: LayoutChange): boolean =>
  change.names.every(({ key, after }) => (names.get(key) ?? null) === after) &&
  change.orders.every(({ key, after }) => getSetAisles(orders.get(key)) === getSetAisles(after))

export const listShopsWithOrder = ({ orders }: AisleLayout): string[] =>
  [...orders.values()].flatMap(({ shop }) => shop || [])
