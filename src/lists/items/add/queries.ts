// Reads a locked list's row together with what an addition needs to know about its products, to save round trips.

import { and, count, eq, getTableColumns, inArray, max, type SQL, sql } from 'drizzle-orm'
import type { Language } from '../../../i18n/languages.ts'
import { mapYielding } from '../../../shared/event-loop.ts'
import { type Db, padSqlParamsToPowerOfTwo } from '../../../store/db.ts'
import { createArrayPlaceholders, definePrebuiltSqlUnion, type UnionPart } from '../../../store/prebuilt-statements.ts'
import { aisleCorrections, items, lists } from '../../../store/tables.ts'
import { isFirstListId, type ListRef, type ListRefParams, matchesListSql } from '../../access.ts'
import { type AisleCorrections, aisleCorrectionQueries, correctedAisleSql } from '../../aisles/corrections.ts'
import { createListPlaceholders } from '../../changes/list-writer.ts'
import { ITEM_SELECT_COLUMNS, type Item, type LockedList, rowToItem, toLockedList } from '../../changes/rows.ts'
import { buildNameLinesSql } from '../../name-index.ts'
import { listStoredKeys } from '../../product-key.ts'
import { buildRememberedPart, type SuggestionRow } from '../../suggestions/queries.ts'
import { findNamesakeIds, readNewestFirst } from '../namesakes.ts'
import { isOnList } from '../queries.ts'

export interface ListProducts {
  list: LockedList
  /** The number of all items on the list. */
  itemCount: number
  /** The list's aisle corrections for the names. */
  corrections: AisleCorrections
  /** The list's items that are one of the named products, newest first, if they were read. They are locked. */
  namesakes?: Item[]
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

/** Builds a subquery for one value of the list's items. */
const aggregateItems = <T>(db: Db, ref: ListRefParams, value: SQL<T>, condition?: SQL): SQL<T> =>
  sql`${db
    .select({ value })
    .from(items)
    .where(and(isOnList(db, ref), condition))}`

function buildCorrectedPart(ref: ListRefParams, length: number) {
  const { listId, stem } = aisleCorrections
  const isWanted = and(matchesListSql(ref), inArray(stem, createArrayPlaceholders('stems', length)))
  return {
    fields: { stem, aisle: correctedAisleSql },
    query: select => select.from(lists).innerJoin(aisleCorrections, eq(listId, lists.id)).where(isWanted)
  } satisfies UnionPart
}

/** Names the statement for a list and the lengths of its arrays. */
const toVariant = (ref: ListRef, ...arrays: (readonly string[])[]): string =>
  [Number(isFirstListId(ref.id)), ...arrays.map(({ length }) => length)].join()

function parseVariant(variant: string) {
  const [isFirst, stemCount = 0, nameCount = 0] = variant.split(',').map(Number)
  return { ref: createListPlaceholders(isFirst === 1), stemCount, nameCount }
}

const selectWithCount = definePrebuiltSqlUnion((db, variant: string) => {
  const { ref, stemCount } = parseVariant(variant)
  return {
    header: {
      fields: { ...getTableColumns(lists), itemCount: aggregateItems(db, ref, count()) },
      query: select => select.from(lists).where(matchesListSql(ref))
    },
    corrected: buildCorrectedPart(ref, stemCount)
  } satisfies Record<string, UnionPart>
})

const selectWithNames = definePrebuiltSqlUnion((db, variant: string) => {
  const { ref, stemCount, nameCount } = parseVariant(variant)
  // The search is a subquery, so that only the row that it finds is locked.
  const hasName = sql`lower(${items.name}) = lower(${sql.placeholder('name')})`
  const isNewestWithName = eq(items.id, aggregateItems(db, ref, max(items.id), hasName))
  const namesake = db.forUpdate(db.select(ITEM_SELECT_COLUMNS).from(items).where(isNewestWithName)).as('namesake')
  const itemKeys = Object.keys(ITEM_SELECT_COLUMNS) as (keyof typeof ITEM_SELECT_COLUMNS)[]
  return {
    header: {
      fields: {
        ...getTableColumns(lists),
        itemCount: aggregateItems(db, ref, count()),
        nameLines: aggregateItems(db, ref, buildNameLinesSql(db, items))
      },
      joined: Object.fromEntries(itemKeys.map(key => [key, namesake[key]])) as unknown as typeof ITEM_SELECT_COLUMNS,
      query: select => select.from(lists).leftJoin(namesake, sql`true`).where(matchesListSql(ref))
    },
    ...(nameCount > 0 && { remembered: buildRememberedPart(nameCount) }),
    corrected: buildCorrectedPart(ref, stemCount)
  } satisfies Record<string, UnionPart>
})

/** Returns the keys of the names' corrections: those for the combined statement, and the rest. */
async function splitStems(names: readonly string[], language: Language | undefined): Promise<[string[], string[]]> {
  const stems = [...new Set((await mapYielding(names, name => listStoredKeys(name, language))).flat())]
  return [padSqlParamsToPowerOfTwo(stems.slice(0, MAX_COMBINED_NAMES)), stems.slice(MAX_COMBINED_NAMES)]
}

async function completeCorrections(
  tx: Db,
  list: LockedList,
  corrected: readonly { stem: string; aisle: string }[],
  otherStems: readonly string[]
): Promise<AisleCorrections> {
  const corrections = await aisleCorrectionQueries.findByStems(tx, list.id, otherStems)
  for (const { stem, aisle } of corrected) corrections.set(stem, aisle)
  return corrections
}

/** Reads a list that the transaction has locked, without any of its items. */
export async function readListWithCount(
  tx: Db,
  ref: ListRef,
  names: readonly string[],
  language: Language | undefined
): Promise<ListProducts> {
  const [stems, otherStems] = await splitStems(names, language)
  const { header, corrected } = await selectWithCount(tx, { ref, stems }, toVariant(ref, stems))
  const row = header[0] as (typeof header)[number]
  const list = toLockedList(row, ref)
  return { list, itemCount: row.itemCount, corrections: await completeCorrections(tx, list, corrected, otherStems) }
}

/**
 * Reads a list that the transaction has locked, with the items that are one of the named products. That takes one
 * statement if there is no such item, or only one, which is spelled like the first name.
 */
export async function readListWithNamesakes(
  tx: Db,
  ref: ListRef,
  names: readonly string[],
  lookup: RememberedLookup,
  language: Language | undefined
): Promise<ListProducts> {
  const [stems, otherStems] = await splitStems(names, language)
  const folded = padSqlParamsToPowerOfTwo(lookup.names.length <= MAX_COMBINED_NAMES ? lookup.names : [])
  const values = { ref, stems, name: names[0] ?? '', accountId: lookup.accountId, names: folded }
  const { header, corrected, remembered } = await selectWithNames(tx, values, toVariant(ref, stems, folded))
  const row = header[0] as (typeof header)[number]
  const { itemCount, joined } = row
  const list = toLockedList(row, ref)
  const ids = await findNamesakeIds(tx, list, names, language, row)
  const isJoinedAlone = joined !== undefined && ids.length === 1 && ids[0] === joined.id
  return {
    list,
    itemCount,
    corrections: await completeCorrections(tx, list, corrected, otherStems),
    namesakes: isJoinedAlone ? [rowToItem(joined)] : await readNewestFirst(tx, list, ids),
    rememberedRows: remembered as SuggestionRow[] | undefined
  }
}
