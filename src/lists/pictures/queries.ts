import { and, asc, eq, exists, gt, gte, inArray, isNull, like, lt, or, type SQL } from 'drizzle-orm'
import { chunks, type Db, padded } from '../../store/db.ts'
import { lockAccount } from '../../store/lock-account.ts'
import { changes, fileFolders, items, lists, pictures } from '../../store/tables.ts'
import { isList, type ListRef, placeOfItems } from '../access.ts'
import { KEEP_UNNAMED_MS, MAX_OF_ITEM } from './hashes.ts'

type PictureRow = typeof pictures.$inferSelect
type FolderRow = typeof fileFolders.$inferSelect
type CheckedPicture = Pick<PictureRow, 'accountId' | 'hash' | 'unnamedSince'>
export type NewPicture = Pick<PictureRow, 'hash' | 'smallHash' | 'bytes' | 'width' | 'height'>

const files = { hash: pictures.hash, smallHash: pictures.smallHash }

/** Rows of one account in others' accounts: each of its pictures can be in many. */
const MAX_COUNTED = 100_000

const isOne = (accountId: number, hash: string) => and(eq(pictures.accountId, accountId), eq(pictures.hash, hash))

/**
 * Condition: the change has this picture in a `pictures` field. Users' text cannot imitate the field, because JSON escapes its
 * quotes.
 */
function refersTo(db: Db, hash: string): SQL | undefined {
  const detail = db.flavor.bytewise?.(changes.detail) ?? changes.detail
  const anyHash = `${'_'.repeat(hash.length)} `
  return or(...Array.from({ length: MAX_OF_ITEM }, (_, n) => like(detail, `%"pictures":"${anyHash.repeat(n)}${hash}%`)))
}

/** `pictures`, and in which folders servers keep their files. */
export const pictureStore = {
  /** The files of a picture. The list's owner gets any picture of the account, a member only those in this list's items or history. */
  async ofList(db: Db, list: ListRef, hash: string): Promise<Pick<PictureRow, 'hash' | 'smallHash'> | undefined> {
    const { ownerId, actorId = ownerId } = list
    const inItem = and(
      eq(items.accountId, lists.ownerId),
      eq(items.listId, placeOfItems),
      like(items.pictures, `%${hash}%`)
    )
    const inChange = and(eq(changes.listId, lists.id), refersTo(db, hash))
    const isShown = or(
      exists(db.select({ id: items.id }).from(items).where(inItem)),
      exists(db.select({ id: changes.listId }).from(changes).where(inChange))
    )
    const owner = db
      .select({ id: lists.ownerId })
      .from(lists)
      .where(and(isList(list), actorId === ownerId ? undefined : isShown))
    const [found] = await db
      .select(files)
      .from(pictures)
      .where(and(eq(pictures.hash, hash), eq(pictures.accountId, owner)))
    return found
  },

  /** Those of these that an account has. */
  async some(db: Db, accountId: number, hashes: readonly string[]): Promise<NewPicture[]> {
    const { bytes, width, height } = pictures
    const found: NewPicture[] = []
    for (const part of chunks(hashes)) {
      const isOneOf = and(eq(pictures.accountId, accountId), inArray(pictures.hash, padded(part)))
      found.push(
        ...(await db
          .select({ ...files, bytes, width, height })
          .from(pictures)
          .where(isOneOf))
      )
    }
    return found
  },

  /**
   * The hashes that count against an account's quota when the account `addedBy` adds more; at least `limit` of them if there are
   * so many. Locks the account, so that the result holds until the transaction ends.
   */
  async counted(
    tx: Db,
    accountId: number,
    { addedBy, at, limit }: { addedBy: number; at: number; limit: number }
  ): Promise<Set<string>> {
    await lockAccount(tx, accountId)
    const since = at - KEEP_UNNAMED_MS
    const isKeptFromOthers = and(lt(pictures.addedAt, since), isNull(pictures.unnamedSince))
    const isOwn = or(isNull(pictures.addedBy), eq(pictures.addedBy, addedBy), isKeptFromOthers)
    // Locking reads: MariaDB would otherwise show the rows as they were before the account was locked.
    const read = (condition: SQL | undefined, max: number) =>
      tx.forUpdate(tx.select({ hash: pictures.hash }).from(pictures).where(condition).limit(max))
    const own = await read(and(eq(pictures.accountId, accountId), isOwn), limit)
    const elsewhere = await read(and(eq(pictures.addedBy, accountId), gte(pictures.addedAt, since)), MAX_COUNTED)
    return new Set([...own, ...elsewhere].map(({ hash }) => hash))
  },

  /** Marks a picture as in use. False if the account does not have it. */
  touch: async (tx: Db, accountId: number, hash: string): Promise<boolean> =>
    (await tx.update(pictures).set({ unnamedSince: null }).where(isOne(accountId, hash))).affectedRows > 0,

  async add(tx: Db, rows: readonly Omit<PictureRow, 'unnamedSince'>[]): Promise<void> {
    for (const row of rows) await tx.insertNew(pictures, row)
  },

  /** Makes the pictures that an account added to other people's lists anonymous. */
  async disown(db: Db, accountId: number): Promise<void> {
    await db.update(pictures).set({ addedBy: 0 }).where(eq(pictures.addedBy, accountId))
  },

  /** In the order of their hashes, at most `limit`. */
  after: async (db: Db, hash: string, limit: number): Promise<CheckedPicture[]> =>
    db
      .select({ accountId: pictures.accountId, hash: pictures.hash, unnamedSince: pictures.unnamedSince })
      .from(pictures)
      .where(gt(pictures.hash, hash))
      .orderBy(asc(pictures.hash))
      .limit(limit),

  /** What an account has, in the order of their hashes, at most `limit`. */
  ofAccount: async (db: Db, accountId: number, hash: string, limit: number) =>
    db
      .select({ hash: pictures.hash, addedAt: pictures.addedAt })
      .from(pictures)
      .where(and(eq(pictures.accountId, accountId), gt(pictures.hash, hash)))
      .orderBy(asc(pictures.hash))
      .limit(limit),

  async isNamedByItem(db: Db, accountId: number, hash: string): Promise<boolean> {
    const names = and(eq(items.accountId, accountId), like(items.pictures, `%${hash}%`))
    return (await db.select({ id: items.id }).from(items).where(names).limit(1)).length > 0
  },

  /** Whether a change since then refers to the picture, so that an undo could bring it back. */
  async isNamedByChange(db: Db, accountId: number, hash: string, since: number): Promise<boolean> {
    const mine = db.select({ id: lists.id }).from(lists).where(eq(lists.ownerId, accountId))
    const found = await db
      .select({ listId: changes.listId })
      .from(changes)
      .where(and(inArray(changes.listId, mine), gte(changes.at, since), refersTo(db, hash)))
      .limit(1)
    return found.length > 0
  },

  async setUnnamed(db: Db, { accountId, hash }: CheckedPicture, unnamedSince: number | null): Promise<void> {
    await db.update(pictures).set({ unnamedSince }).where(isOne(accountId, hash))
  },

  /** Deletes an unused picture's row, unless it came into use again meanwhile. */
  async remove(db: Db, { accountId, hash, unnamedSince }: CheckedPicture): Promise<number> {
    if (unnamedSince === null) return 0
    const isUnnamed = and(isOne(accountId, hash), eq(pictures.unnamedSince, unnamedSince))
    return (await db.delete(pictures).where(isUnnamed)).affectedRows
  },

  /** Those of these files that some account has. */
  async named(db: Db, hashes: readonly string[]): Promise<Set<string>> {
    const asked = padded(hashes)
    const rows = await db
      .select(files)
      .from(pictures)
      .where(or(inArray(pictures.hash, asked), inArray(pictures.smallHash, asked)))
    const all = new Set(rows.flatMap(({ hash, smallHash }) => [hash, smallHash]))
    return new Set(hashes.filter(hash => all.has(hash)))
  },

  /** Keeps the row of a server's folder fresh. */
  async heartbeat(db: Db, row: FolderRow): Promise<void> {
    const { id, unseen, seenAt } = row
    const { affectedRows } = await db.update(fileFolders).set({ unseen, seenAt }).where(eq(fileFolders.id, id))
    if (affectedRows === 0) await db.insertNew(fileFolders, row)
  },

  /** Those of servers that were seen since a moment, at most 100. */
  folders: async (db: Db, since: number): Promise<FolderRow[]> =>
    db
      .select()
      .from(fileFolders)
      .where(gte(fileFolders.seenAt, since))
      .orderBy(asc(fileFolders.name), asc(fileFolders.id))
      .limit(100),

  async removeFolder(db: Db, id: string): Promise<void> {
    await db.delete(fileFolders).where(eq(fileFolders.id, id))
  }
}
