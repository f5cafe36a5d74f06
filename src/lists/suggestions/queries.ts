import { and, desc, eq, gte, inArray, lt, lte, not, or, type SQL, sql } from 'drizzle-orm'
import { type Db, padded } from '../../store/db.ts'
import { remembered } from '../../store/tables.ts'

const HALF_LIFE_MS = 30 * 24 * 60 * 60_000
/** Scores count from here. They fit a double for a thousand half-lives: until 2108. */
const EPOCH = Date.UTC(2026, 0, 1)

/**
 * What one purchase adds to a name's score. It doubles every 30 days, rather than all that was there being halved: sums of
 * it keep their order for ever without being touched, and any two of them can be compared.
 */
export const scoreOf = (at: number): number => 2 ** ((at - EPOCH) / HALF_LIFE_MS)

type RememberedName = typeof remembered.$inferSelect
export type ShownName = Omit<RememberedName, 'accountId'>

const { folded, score, boughtAt } = remembered
const shown = {
  folded,
  name: remembered.name,
  shop: remembered.shop,
  unit: remembered.unit,
  thousandths: remembered.thousandths,
  score,
  boughtAt
}
const bestFirst = [desc(score), desc(folded)]

/** Every statement asks for the account first, as the table's indexes do. */
const isOf = (accountId: number) => eq(remembered.accountId, accountId)
const isOne = (accountId: number, name: string) => and(isOf(accountId), eq(folded, name))

/** Ends every range of names that begin alike: no text has a higher character. */
const LAST = '\u{10ffff}'

const beginsWith = (start: string) => and(gte(folded, start), lt(folded, start + LAST)) as SQL

const bestWhere = async (db: Db, condition: SQL | undefined, limit: number): Promise<ShownName[]> =>
  db
    .select(shown)
    .from(remembered)
    .where(condition)
    .orderBy(...bestFirst)
    .limit(limit)

/** `remembered`: what each account bought. */
export const rememberedStore = {
  /** The names with the highest scores. */
  best: (db: Db, accountId: number, limit: number) => bestWhere(db, isOf(accountId), limit),

  /** The names that begin with a folded text, the best first. */
  beginningWith: (db: Db, accountId: number, start: string, limit: number) =>
    bestWhere(db, and(isOf(accountId), beginsWith(start)), limit),

  /** Looks up these folded names. */
  named: async (db: Db, accountId: number, names: readonly string[]): Promise<ShownName[]> =>
    names.length === 0
      ? []
      : db
          .select(shown)
          .from(remembered)
          .where(and(isOf(accountId), inArray(folded, padded(names)))),

  /** The names with a word that begins with `start`. Those where it is the first word come first. */
  async withWordBeginning(db: Db, accountId: number, start: string, limit: number): Promise<ShownName[]> {
    const literal = start.replace(/[!%_]/g, '!$&')
    const begins = beginsWith(start)
    const hasWord = and(sql`${folded} like ${`% ${literal}%`} escape '!'`, not(begins))
    // Both parts stop at the limit: the first is a range of names, the second goes along the scores.
    const bestOf = (condition: SQL | undefined, place: SQL<number>) => {
      const best = db
        .select({ folded })
        .from(remembered)
        .where(and(isOf(accountId), condition))
        .orderBy(...bestFirst)
        .limit(limit)
        .as('best')
      return db.select({ folded: best.folded, place: place.as('place') }).from(best)
    }
    const found = bestOf(begins, sql`0`).unionAll(bestOf(hasWord, sql`1`)).as('found')
    return db
      .select(shown)
      .from(found)
      .innerJoin(remembered, and(isOf(accountId), eq(folded, found.folded)))
      .orderBy(found.place, ...bestFirst)
      .limit(limit)
  },

  /**
   * Adds to a name's score and replaces its other fields, or inserts it.
   * @throws an error with verdict `duplicate` when another server has just inserted it
   */
  async add(db: Db, bought: RememberedName): Promise<void> {
    if (!(await rememberedStore.addTo(db, bought))) await db.insert(remembered).values(bought)
  },

  /** Like `add`, but never inserts. Returns whether the name was there. */
  async addTo(db: Db, { accountId, folded, ...bought }: RememberedName): Promise<boolean> {
    const { affectedRows } = await db
      .update(remembered)
      .set({ ...bought, score: sql`${score} + ${bought.score}` })
      .where(isOne(accountId, folded))
    return affectedRows > 0
  },

  /** Takes the latest purchase off a name's score, and deletes the name if that was the only one. */
  async takeBack(db: Db, accountId: number, name: string): Promise<void> {
    const [known] = await db.select({ score, boughtAt }).from(remembered).where(isOne(accountId, name))
    if (!known) return
    const left = known.score - scoreOf(known.boughtAt)
    // What another server counts meanwhile stays.
    const asKnown = and(isOne(accountId, name), eq(boughtAt, known.boughtAt))
    if (left > 0) await db.update(remembered).set({ score: left }).where(asKnown)
    else await db.delete(remembered).where(asKnown)
  },

  has: async (db: Db, accountId: number, name: string): Promise<boolean> =>
    (await db.select({ folded }).from(remembered).where(isOne(accountId, name))).length > 0,

  /** Deletes a name unless it was bought again after `seen`. Returns whether it did. */
  remove: async (db: Db, accountId: number, name: string, seen: number): Promise<boolean> =>
    (await db.delete(remembered).where(and(isOne(accountId, name), lte(boughtAt, seen)))).affectedRows > 0,

  /** Deletes all but the best `keep` names. Returns how many it deleted. */
  async trim(db: Db, accountId: number, keep: number): Promise<number> {
    const [first] = await db
      .select({ folded, score })
      .from(remembered)
      .where(isOf(accountId))
      .orderBy(...bestFirst)
      .limit(1)
      .offset(keep)
    if (!first) return 0
    const isAfter = or(lt(score, first.score), and(eq(score, first.score), lte(folded, first.folded)))
    return (await db.delete(remembered).where(and(isOf(accountId), isAfter))).affectedRows
  }
}
