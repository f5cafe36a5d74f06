import { and, desc, eq, gte, inArray, lt, lte, ne, not, or, type Placeholder, type SQL, sql } from 'drizzle-orm'
import { DAY_MS } from '../../shared/time.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import {
  createArrayPlaceholders,
  createRowPlaceholders,
  definePrebuiltSqlQuery,
  definePrebuiltSqlWrite,
  type UnionPart
} from '../../store/prebuilt-statements.ts'
import { rememberedItems } from '../../store/tables.ts'
import { listUses, type NameUse, pushLatestUseSql, serializeUses } from './uses.ts'

/** The time after which a purchase counts half as much as a new one. */
const PURCHASE_HALF_LIFE_MS = 30 * DAY_MS
/**
 * The reference date of scores, in milliseconds since 1970. Scores fit a double for a thousand half-lives: until 2108.
 */
const EPOCH = Date.UTC(2026, 0, 1)

/**
 * Returns the score that a purchase at time `at` adds to a name. The score doubles every 30 days, which has the effect
 * of halving all older ones: stored sums stay comparable without ever being updated.
 */
export const getPurchaseRecencyScore = (at: number): number => 2 ** ((at - EPOCH) / PURCHASE_HALF_LIFE_MS)

/** What is left of a score after a subtraction is a rounding error if it is below this fraction. */
const SCORE_PRECISION = 1e-12

export type SuggestionRecord = Omit<typeof rememberedItems.$inferSelect, 'earlierUses'>
export type SuggestionRow = Omit<typeof rememberedItems.$inferSelect, 'accountId'>

const { folded, score, boughtAt, earlierUses } = rememberedItems
const columns = {
  folded,
  name: rememberedItems.name,
  shop: rememberedItems.shop,
  listId: rememberedItems.listId,
  listShop: rememberedItems.listShop,
  unit: rememberedItems.unit,
  thousandths: rememberedItems.thousandths,
  score,
  boughtAt,
  earlierUses
}
const COLUMN_KEYS = Object.keys(columns) as (keyof SuggestionRow)[]
const bestFirst = [desc(score), desc(folded)]

/** Every statement filters by account first, matching the table's indexes. */
const matchesAccount = (accountId: number | Placeholder) => eq(rememberedItems.accountId, accountId)
const matchesName = (accountId: number, name: string) => and(matchesAccount(accountId), eq(folded, name))

/** The upper bound of a prefix range: no text has a higher character. */
const MAX_CODE_POINT = '\u{10ffff}'

const beginsWith = (prefix: string) => and(gte(folded, prefix), lt(folded, prefix + MAX_CODE_POINT)) as SQL

const selectTop = async (db: Db, condition: SQL | undefined, limit: number): Promise<SuggestionRow[]> =>
  db
    .select(columns)
    .from(rememberedItems)
    .where(condition)
    .orderBy(...bestFirst)
    .limit(limit)

/** The condition of a prebuilt statement that a row has its `accountId`, and one of its folded `names`. */
const hasRememberedNameSql = (length: number): SQL | undefined =>
  and(matchesAccount(sql.placeholder('accountId')), inArray(folded, createArrayPlaceholders('names', length)))

const selectByNames = definePrebuiltSqlQuery((db, length: number) =>
  db.select(columns).from(rememberedItems).where(hasRememberedNameSql(length))
)

/** Builds `findByNames` as a part of a prebuilt union, which needs the values `accountId` and `names`. */
export const buildRememberedPart = (length: number) =>
  ({
    fields: columns,
    query: select => select.from(rememberedItems).where(hasRememberedNameSql(length))
  }) satisfies UnionPart

const upsertPurchases = definePrebuiltSqlWrite((db, length: number) => {
  const rows = Array.from({ length }, (_, index) => ({
    ...createRowPlaceholders(['accountId', ...COLUMN_KEYS], `purchases.${index}.`),
    earlierUses: ''
  }))
  const { excluded } = db.flavor
  // An addition may lack another list's shop only because that is private, so it clears only its own list's shop.
  const isForeignShop = or(ne(columns.listId, excluded(columns.listId)), ne(columns.listShop, columns.shop))
  const keepsShop = and(sql`${excluded(columns.shop)} = ''`, isForeignShop)
  return db.buildUpsert(rememberedItems, rows, [rememberedItems.accountId, folded], {
    earlierUses: pushLatestUseSql,
    name: excluded(columns.name),
    shop: sql`case when ${keepsShop} then ${columns.shop} else ${excluded(columns.shop)} end`,
    listId: excluded(columns.listId),
    listShop: excluded(columns.listShop),
    unit: excluded(columns.unit),
    thousandths: excluded(columns.thousandths),
    score: sql`${score} + ${excluded(score)}`,
    boughtAt: excluded(boughtAt)
  })
})

/** Queries on the `remembered` table, which holds the item names that each account has bought, with their scores. */
export const suggestionQueries = {
  /** Returns the names with the highest scores. */
  findTop: (db: Db, accountId: number, limit: number) => selectTop(db, matchesAccount(accountId), limit),

  /** Returns the names that begin with a folded prefix, highest score first. */
  findByPrefix: (db: Db, accountId: number, prefix: string, limit: number) =>
    selectTop(db, and(matchesAccount(accountId), beginsWith(prefix)), limit),

  async findByNames(db: Db, accountId: number, foldedNames: readonly string[]): Promise<SuggestionRow[]> {
    const rows: SuggestionRow[] = []
    for (const names of chunkSqlParams(foldedNames).map(padSqlParamsToPowerOfTwo))
      rows.push(...(await selectByNames(db, { accountId, names }, names.length)))
    return rows
  },

  /** Returns the stored uses of the names that were used at or after a time. */
  async findUsesSince(db: Db, accountId: number, since: number): Promise<NameUse[]> {
    const rows = await db
      .select(columns)
      .from(rememberedItems)
      .where(and(matchesAccount(accountId), gte(boughtAt, since)))
    return rows.flatMap(listUses)
  },

  /** Returns the names with a word that begins with `prefix`. Matches on the first word come first. */
  async findByWordPrefix(db: Db, accountId: number, prefix: string, limit: number): Promise<SuggestionRow[]> {
    const literal = prefix.replace(/[!%_]/g, '!$&')
    const begins = beginsWith(prefix)
    const hasWord = and(sql`${folded} like ${`% ${literal}%`} escape '!'`, not(begins))
    // Both subqueries stop at the limit: the first scans a range of names, the second scans by score.
    // No index finds the middle of a name on all three engines, so a word without a match scans all the account's names.
    const selectRanked = (condition: SQL | undefined, rank: SQL<number>) => {
      const best = db
        .select({ folded })
        .from(rememberedItems)
        .where(and(matchesAccount(accountId), condition))
        .orderBy(...bestFirst)
        .limit(limit)
        .as('best')
      return db.select({ folded: best.folded, place: rank.as('place') }).from(best)
    }
    const found = selectRanked(begins, sql`0`).unionAll(selectRanked(hasWord, sql`1`)).as('found')
    return db
      .select(columns)
      .from(found)
      .innerJoin(rememberedItems, and(matchesAccount(accountId), eq(folded, found.folded)))
      .orderBy(found.place, ...bestFirst)
      .limit(limit)
  },

  /**
   * Adds to each name's score and replaces its other fields, or inserts it, in one statement. An account's names must be
   * distinct. The database caches a prepared statement for each number of rows.
   */
  async add(db: Db, records: readonly SuggestionRecord[]): Promise<void> {
    // Lock in a fixed order, so that two servers that write the same names cannot deadlock.
    const purchases = records.toSorted((a, b) => a.accountId - b.accountId || (a.folded < b.folded ? -1 : 1))
    await upsertPurchases(db, { purchases }, purchases.length)
  },

  /** Updates a name like `add`, but always replaces its shop, and never inserts. Returns whether the name existed. */
  async addIfExists(db: Db, { accountId, folded, ...purchase }: SuggestionRecord): Promise<boolean> {
    const { affectedRows } = await db
      .update(rememberedItems)
      .set({ ...purchase, earlierUses: pushLatestUseSql, score: sql`${score} + ${purchase.score}` })
      .where(matchesName(accountId, folded))
    return affectedRows > 0
  },

  /**
   * Removes a name's latest use that matches, or else its latest one, from its score and its other fields. Deletes the
   * name if that was the only use.
   */
  async removeUse(db: Db, accountId: number, name: string, isMatch: (use: NameUse) => boolean): Promise<void> {
    const [row] = await db.select(columns).from(rememberedItems).where(matchesName(accountId, name))
    if (!row) return
    const uses = listUses(row)
    const removed = uses.find(isMatch) ?? (uses[0] as NameUse)
    const [latest, ...earlier] = uses.filter(use => use !== removed)
    const remainingScore = row.score - getPurchaseRecencyScore(removed.boughtAt)
    // Leaves the row alone if another server has counted a purchase meanwhile.
    const isUnchanged = and(matchesName(accountId, name), eq(boughtAt, row.boughtAt))
    const restored = { ...latest, earlierUses: serializeUses(earlier), score: remainingScore }
    if (remainingScore > row.score * SCORE_PRECISION) await db.update(rememberedItems).set(restored).where(isUnchanged)
    else await db.delete(rememberedItems).where(isUnchanged)
  },

  /** Deletes a name unless it was bought again after `seenAt`. Returns whether it did. */
  remove: async (db: Db, accountId: number, name: string, seenAt: number): Promise<boolean> =>
    (await db.delete(rememberedItems).where(and(matchesName(accountId, name), lte(boughtAt, seenAt)))).affectedRows > 0,

  /** Deletes all but the `keep` names with the highest scores. Returns how many it deleted. */
  async trim(db: Db, accountId: number, keep: number): Promise<number> {
    const [first] = await db
      .select({ folded, score })
      .from(rememberedItems)
      .where(matchesAccount(accountId))
      .orderBy(...bestFirst)
      .limit(1)
      .offset(keep)
    if (!first) return 0
    const isAfter = or(lt(score, first.score), and(eq(score, first.score), lte(folded, first.folded)))
    return (await db.delete(rememberedItems).where(and(matchesAccount(accountId), isAfter))).affectedRows
  }
}
