// Reads what an addition needs to know about a list. An item can affect an addition only if it is the same product,
// so all other items are read by name alone. SQL cannot compute product keys, and older releases would not store them.

import { and, eq, inArray, sql } from 'drizzle-orm'
import type { Language } from '../../i18n/languages.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlUnion, type UnionPart } from '../../store/prebuilt-statements.ts'
import { aisleCorrections, items } from '../../store/tables.ts'
import { type AisleCorrections, aisleCorrectionQueries, correctedAisleSql } from '../aisles/corrections.ts'
import { type Item, isOnLockedListSql, type LockedList, listWriter } from '../changes/list-writer.ts'
import { getProductKey, listStoredKeys } from '../product-key.ts'
import { buildRememberedPart, type SuggestionRow } from '../suggestions/queries.ts'

export interface Namesakes {
  /** The list's items that are one of the named products, newest first. They are locked. */
  items: Item[]
  /** The list's aisle corrections for the names. */
  corrections: AisleCorrections
  /** The number of all items on the list. */
  itemCount: number
  /** The rows that a `RememberedLookup` found. Undefined if it had no names, or too many. */
  rememberedRows?: SuggestionRow[] | undefined
}

/** Folded names to look up among those that an account has bought. */
interface RememberedLookup {
  accountId: number
  names: readonly string[]
}

/** Each pair of lengths is another statement to cache, and a long text gains little from saving a round trip. */
const MAX_COMBINED_NAMES = 64

const listedPart = {
  fields: { id: items.id, name: items.name },
  query: select => select.from(items).where(isOnLockedListSql)
} satisfies UnionPart

function buildCorrectedPart(length: number) {
  const { listId, stem } = aisleCorrections
  const isWanted = and(eq(listId, sql.placeholder('list.id')), inArray(stem, createArrayPlaceholders('stems', length)))
  return {
    fields: { stem, aisle: correctedAisleSql },
    query: select => select.from(aisleCorrections).where(isWanted)
  } satisfies UnionPart
}

const selectNamesAndCorrections = definePrebuiltSqlUnion((_db, length: number) => ({
  listed: listedPart,
  corrected: buildCorrectedPart(length)
}))

const selectWithRemembered = definePrebuiltSqlUnion((_db, lengths: `${number} ${number}`) => {
  const [stemCount = 0, nameCount = 0] = lengths.split(' ').map(Number)
  return { listed: listedPart, remembered: buildRememberedPart(nameCount), corrected: buildCorrectedPart(stemCount) }
})

async function selectNames(tx: Db, list: LockedList, stems: readonly string[], lookup?: RememberedLookup) {
  const names = padSqlParamsToPowerOfTwo(lookup?.names ?? [])
  if (lookup && names.length > 0 && Math.max(names.length, stems.length) <= MAX_COMBINED_NAMES)
    return selectWithRemembered(
      tx,
      { list, stems, accountId: lookup.accountId, names },
      `${stems.length} ${names.length}`
    )
  return { remembered: undefined, ...(await selectNamesAndCorrections(tx, { list, stems }, stems.length)) }
}

/** Reads what a locked list holds under these names, in one statement if none of them is on it. */
export async function readNamesakes(
  tx: Db,
  list: LockedList,
  names: readonly string[],
  lookup?: RememberedLookup,
  language?: Language
): Promise<Namesakes> {
  const toKey = getProductKey(language)
  const wanted = new Set(names.map(name => toKey({ name })))
  const [firstChunk = [], ...otherChunks] = chunkSqlParams([
    ...new Set(names.flatMap(name => listStoredKeys(name, language)))
  ])
  const stems = padSqlParamsToPowerOfTwo(firstChunk)
  const { listed, corrected, remembered } = await selectNames(tx, list, stems, lookup)
  const corrections = await aisleCorrectionQueries.findByStems(tx, list.id, otherChunks.flat())
  for (const { stem, aisle } of corrected) corrections.set(stem, aisle)
  const ids = listed.filter(({ name }) => wanted.has(toKey({ name }))).map(({ id }) => id)
  const found = await listWriter.findByIds(tx, list, ids)
  return {
    items: [...found.values()].sort((a, b) => b.id - a.id),
    corrections,
    itemCount: listed.length,
    rememberedRows: remembered
  }
}
