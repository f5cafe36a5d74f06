// Finds the rows that an item may be merged into, in a time that does not grow with the rows of its product.

import { memoize } from '../../shared/memoize.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { toCanonicalUnit, toRelatedUnitsKey } from '../amounts/units.ts'
import { toShopsComparisonKey } from '../shops/shop-names.ts'
import type { MergeableItem } from './field-rules.ts'

/**
 * How many rows with the same traits are candidates. Only a merge shows whether notes and pictures fit together, so
 * without a limit, every full row would be tried for every item.
 */
const MAX_ROWS_PER_KEY = 20
/** The same limit for all items of a request together. Each item gets at least one row. */
const MAX_ROWS_PER_REQUEST = 10_000

/** Stands for every shop. No shop has this key, because commas only separate names. */
const ALL_SHOPS = ','

/** An item's fields in the form in which they are compared. */
interface Traits {
  shop: string
  isTicked: boolean
  unitGroup: string
  unit: string
  name: string
  note: string
}

/** The rows of a product share a few spellings. */
const foldName = memoize(foldCaseAndAccents, 100)

const toTraits = ({ shop, doneAt, unit, name, note }: MergeableItem): Traits => ({
  shop: toShopsComparisonKey(shop),
  isTicked: doneAt !== null,
  unitGroup: toRelatedUnitsKey(unit),
  unit: toCanonicalUnit(unit),
  name: foldName(name),
  note
})

/** What the best row for an item shares with it, the most important first. */
const MATCH_CRITERIA = ['shop', 'isTicked', 'unitGroup', 'unit', 'name'] as const

const scoreMatch = (a: Traits, b: Traits): number =>
  MATCH_CRITERIA.reduce((score, trait) => 2 * score + Number(a[trait] === b[trait]), 0)

/** Returns ever narrower keys, so that a close match is found among any number of distant ones. */
const listKeys = (shop: string, { isTicked, unitGroup, unit, name, note }: Traits): string[] => [
  shop,
  `${shop}\n${unitGroup}`,
  `${shop}\n${unitGroup}\n${isTicked}`,
  `${shop}\n${unit}\n${name}\n${note}`
]

interface Row {
  content: MergeableItem
}

interface Entry<R> {
  row: R
  traits: Traits
  /** A newer row has a higher position. */
  position: number
}

/** Indexes the rows of one product. It does so on demand, because most products are never looked up. */
class ProductIndex<R extends Row> {
  readonly pending: R[] = []
  readonly #entries = new Map<R, Entry<R>>()
  readonly #entriesByKey = new Map<string, Entry<R>[]>()

  find(item: MergeableItem, rowsPerKey: number): R[] {
    for (const row of this.pending.splice(0)) this.#index(row)
    const traits = toTraits(item)
    const found = new Set<Entry<R>>()
    for (const shop of ['', traits.shop || ALL_SHOPS]) {
      for (const key of listKeys(shop, traits)) for (const entry of this.#findLatest(key, rowsPerKey)) found.add(entry)
    }
    return [...found]
      .sort((a, b) => scoreMatch(b.traits, traits) - scoreMatch(a.traits, traits) || b.position - a.position)
      .map(({ row }) => row)
  }

  #index(row: R): void {
    const traits = toTraits(row.content)
    const entry = { row, traits, position: this.#entries.get(row)?.position ?? this.#entries.size }
    this.#entries.set(row, entry)
    for (const key of [...listKeys(traits.shop, traits), ...listKeys(ALL_SHOPS, traits)]) {
      const entries = this.#entriesByKey.get(key)
      if (entries) entries.push(entry)
      else this.#entriesByKey.set(key, [entry])
    }
  }

  /** Returns a key's latest entries, and drops those among them whose row has been indexed again. */
  #findLatest(key: string, count: number): Entry<R>[] {
    const entries = this.#entriesByKey.get(key) ?? []
    for (let index = entries.length - 1; index >= Math.max(entries.length - count, 0); index--) {
      const entry = entries[index] as Entry<R>
      if (this.#entries.get(entry.row) !== entry) entries.splice(index, 1)
    }
    return entries.slice(-count)
  }
}

export interface MergeCandidates<R> {
  /** Returns the rows whose product and shops allow a merge with an item: the best first, and then the newest. */
  find(item: MergeableItem): R[]
  /** Adds a new row, or takes note of a row's new content. */
  put(row: R): void
}

/**
 * @param rows the newest first
 * @param itemCount how many items will be looked up
 * @param toKey returns a key that is equal for the items of one product
 */
export function createMergeCandidates<R extends Row>(
  rows: readonly R[],
  itemCount: number,
  toKey: (item: MergeableItem) => string
): MergeCandidates<R> {
  const rowsPerKey = Math.min(MAX_ROWS_PER_KEY, Math.ceil(MAX_ROWS_PER_REQUEST / itemCount))
  const products = new Map<string, ProductIndex<R>>()

  function put(row: R): void {
    const key = toKey(row.content)
    const product = products.get(key) ?? new ProductIndex<R>()
    products.set(key, product)
    product.pending.push(row)
  }

  for (const row of [...rows].reverse()) put(row)
  return { put, find: item => products.get(toKey(item))?.find(item, rowsPerKey) ?? [] }
}
