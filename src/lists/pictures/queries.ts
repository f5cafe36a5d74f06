import {
  and,
  asc,
  desc,
  eq,
  exists,
  gt,
  gte,
  inArray,
  isNotNull,
  isNull,
  like,
  lt,
  or,
  type SQL,
  type SQLWrapper
} from 'drizzle-orm'
import { UNUSED_PICTURE_RETENTION_MS } from '../../model/items/picture-hashes.ts'
import { MAX_PICTURES_PER_ITEM } from '../../model/limits.ts'
import { chunkSqlParams, type Db, padSqlParamsToPowerOfTwo } from '../../store/db.ts'
import { lockAccountRow } from '../../store/lock-account.ts'
import { changes, fileFolders, items, lists, pictures, siteIdentity } from '../../store/tables.ts'
import { itemListIdSql, type ListAccess, matchesListSql } from '../access.ts'
import { selectOwnerHistoryStart } from '../history-start.ts'

type PictureRow = typeof pictures.$inferSelect
type FolderRow = typeof fileFolders.$inferSelect
type CheckedPicture = Pick<PictureRow, 'accountId' | 'hash' | 'unnamedSince'>
export type NewPictureRow = Pick<PictureRow, 'hash' | 'smallHash' | 'bytes' | 'width' | 'height'>

const HASH_COLUMNS = { hash: pictures.hash, smallHash: pictures.smallHash }

/**
 * The maximum number of rows read for the pictures that an account added to other accounts. Each picture can be in many
 * accounts.
 */
const MAX_COUNTED_ROWS = 100_000
const FILES_PER_LOOKUP = 64

const matchesPicture = (accountId: number, hash: string) =>
  and(eq(pictures.accountId, accountId), eq(pictures.hash, hash))

/**
 * Builds the SQL condition that a change has this picture in a `pictures` field. User text cannot imitate the field,
 * because JSON escapes its quotes.
 */
function changeReferencesPicture(db: Db, hash: string): SQL | undefined {
  const detail = db.flavor.castToBinary?.(changes.detail) ?? changes.detail
  const anyHash = `${'_'.repeat(hash.length)} `
  return or(
    ...Array.from({ length: MAX_PICTURES_PER_ITEM }, (_, n) =>
      like(detail, `%"pictures":"${anyHash.repeat(n)}${hash}%`)
    )
  )
}

/**
 * Builds the SQL condition that the current row of `lists` has the picture in a change after a version. It searches from
 * the latest change, because a picture is deleted a month after its last use; `exists` would start at the earliest.
 */
function historyReferencesPicture(db: Db, hash: string, after: number | SQLWrapper): SQL {
  const isMatch = and(eq(changes.listId, lists.id), gt(changes.version, after), changeReferencesPicture(db, hash))
  return isNotNull(
    db.select({ version: changes.version }).from(changes).where(isMatch).orderBy(desc(changes.version)).limit(1)
  )
}

/** Queries for the `pictures` table, and for `file_folders` and `site_identity`, which identify the picture folder. */
export const pictureQueries = {
  /** Returns the file hashes of a picture that is in a list's items, or in the history that the actor sees. */
  async findForList(
    db: Db,
    list: ListAccess,
    hash: string
  ): Promise<Pick<PictureRow, 'hash' | 'smallHash'> | undefined> {
    const inItem = and(
      eq(items.accountId, lists.ownerId),
      eq(items.listId, itemListIdSql),
      like(items.pictures, `%${hash}%`)
    )
    const isReferenced = or(
      exists(db.select({ id: items.id }).from(items).where(inItem)),
      historyReferencesPicture(db, hash, list.historyStart)
    )
    const owner = db
      .select({ id: lists.ownerId })
      .from(lists)
      .where(and(matchesListSql(list), isReferenced))
    const [found] = await db
      .select(HASH_COLUMNS)
      .from(pictures)
      .where(and(eq(pictures.hash, hash), eq(pictures.accountId, owner)))
    return found
  },

  /** Returns the account's pictures that have one of these hashes. */
  async findByHashes(db: Db, accountId: number, hashes: readonly string[]): Promise<NewPictureRow[]> {
    const { bytes, width, height } = pictures
    const found: NewPictureRow[] = []
    for (const chunk of chunkSqlParams(hashes)) {
      const matchesChunk = and(
        eq(pictures.accountId, accountId),
        inArray(pictures.hash, padSqlParamsToPowerOfTwo(chunk))
      )
      found.push(
        ...(await db
          .select({ ...HASH_COLUMNS, bytes, width, height })
          .from(pictures)
          .where(matchesChunk))
      )
    }
    return found
  },

  /**
   * Returns the hashes that count against an account's quota when the account `addedBy` adds more; at least `limit` of
   * them if there are so many. Locks the account, so that the result holds until the transaction ends.
   */
  async findQuotaHashes(
    tx: Db,
    accountId: number,
    { addedBy, at, limit }: { addedBy: number; at: number; limit: number }
  ): Promise<Set<string>> {
    await lockAccountRow(tx, accountId)
    const since = at - UNUSED_PICTURE_RETENTION_MS
    const isOldAndInUse = and(lt(pictures.addedAt, since), isNull(pictures.unnamedSince))
    const isOwn = or(isNull(pictures.addedBy), eq(pictures.addedBy, addedBy), isOldAndInUse)
    // Locking reads: MariaDB would otherwise show the rows as they were before the account was locked.
    const lockHashes = (condition: SQL | undefined, max: number) =>
      tx.forUpdate(tx.select({ hash: pictures.hash }).from(pictures).where(condition).limit(max))
    const own = await lockHashes(and(eq(pictures.accountId, accountId), isOwn), limit)
    const elsewhere = await lockHashes(
      and(eq(pictures.addedBy, accountId), gte(pictures.addedAt, since)),
      MAX_COUNTED_ROWS
    )
    return new Set([...own, ...elsewhere].map(({ hash }) => hash))
  },

  /** Marks a picture as in use. Returns false if the account does not have it. */
  touch: async (tx: Db, accountId: number, hash: string): Promise<boolean> =>
    (await tx.update(pictures).set({ unnamedSince: null }).where(matchesPicture(accountId, hash))).affectedRows > 0,

  async add(tx: Db, rows: readonly Omit<PictureRow, 'unnamedSince'>[]): Promise<void> {
    for (const row of rows) await tx.insertIfAbsent(pictures, row)
  },

  /** Anonymises the pictures that an account added to other users' lists. */
  async anonymize(db: Db, accountId: number): Promise<void> {
    await db.update(pictures).set({ addedBy: 0 }).where(eq(pictures.addedBy, accountId))
  },

  hasAny: async (db: Db): Promise<boolean> =>
    (await db.select({ hash: pictures.hash }).from(pictures).limit(1)).length > 0,

  /** Returns up to `limit` pictures of all accounts after `afterHash`, ordered by hash. */
  findBatchAfter: async (db: Db, afterHash: string, limit: number): Promise<CheckedPicture[]> =>
    db
      .select({ accountId: pictures.accountId, hash: pictures.hash, unnamedSince: pictures.unnamedSince })
      .from(pictures)
      .where(gt(pictures.hash, afterHash))
      .orderBy(asc(pictures.hash))
      .limit(limit),

  /** Returns up to `limit` of an account's pictures after `afterHash`, ordered by hash. */
  findByAccount: async (db: Db, accountId: number, afterHash: string, limit: number) =>
    db
      .select({ hash: pictures.hash, addedAt: pictures.addedAt })
      .from(pictures)
      .where(and(eq(pictures.accountId, accountId), gt(pictures.hash, afterHash)))
      .orderBy(asc(pictures.hash))
      .limit(limit),

  async isReferencedByItem(db: Db, accountId: number, hash: string): Promise<boolean> {
    const referencesPicture = and(eq(items.accountId, accountId), like(items.pictures, `%${hash}%`))
    return (await db.select({ id: items.id }).from(items).where(referencesPicture).limit(1)).length > 0
  },

  /** Returns whether a change since that time refers to the picture, so that an undo could restore it. */
  async isReferencedByChange(db: Db, accountId: number, hash: string, since: number): Promise<boolean> {
    const ownLists = db.select({ id: lists.id }).from(lists).where(eq(lists.ownerId, accountId))
    const found = await db
      .select({ listId: changes.listId })
      .from(changes)
      .where(and(inArray(changes.listId, ownLists), gte(changes.at, since), changeReferencesPicture(db, hash)))
      .limit(1)
    return found.length > 0
  },

  /**
   * Returns whether a picture of an account is on one of its items, or in the history that it sees. The new owner of a
   * list also holds the pictures of its earlier past, which other members may still restore.
   */
  async isVisibleToOwner(db: Db, accountId: number, hash: string): Promise<boolean> {
    if (await pictureQueries.isReferencedByItem(db, accountId, hash)) return true
    const found = await db
      .select({ listId: lists.id })
      .from(lists)
      .where(and(eq(lists.ownerId, accountId), historyReferencesPicture(db, hash, selectOwnerHistoryStart(db))))
      .limit(1)
    return found.length > 0
  },

  async setUnusedSince(db: Db, { accountId, hash }: CheckedPicture, unnamedSince: number | null): Promise<void> {
    await db.update(pictures).set({ unnamedSince }).where(matchesPicture(accountId, hash))
  },

  /** Deletes an unused picture's row, unless it has been used again in the meantime. */
  async remove(db: Db, { accountId, hash, unnamedSince }: CheckedPicture): Promise<number> {
    if (unnamedSince === null) return 0
    const isStillUnused = and(matchesPicture(accountId, hash), eq(pictures.unnamedSince, unnamedSince))
    return (await db.delete(pictures).where(isStillUnused)).affectedRows
  },

  /** Returns those of these file hashes that a picture of any account refers to. */
  async findReferencedHashes(db: Db, hashes: readonly string[]): Promise<Set<string>> {
    const referenced = new Set<string>()
    for (const chunk of chunkSqlParams(hashes, FILES_PER_LOOKUP)) {
      const paddedHashes = padSqlParamsToPowerOfTwo(chunk)
      const rows = await db
        .select(HASH_COLUMNS)
        .from(pictures)
        .where(or(inArray(pictures.hash, paddedHashes), inArray(pictures.smallHash, paddedHashes)))
      for (const { hash, smallHash } of rows) referenced.add(hash).add(smallHash)
    }
    return new Set(hashes.filter(hash => referenced.has(hash)))
  },

  async getSite(db: Db): Promise<{ siteId: string; isProvisional: boolean }> {
    const [row] = await db.select().from(siteIdentity)
    if (!row) throw new Error('the table site_identity is empty')
    return { siteId: row.siteId, isProvisional: row.provisional === 1 }
  },

  /** Replaces a provisional site id with the final one. */
  async confirmSiteId(db: Db, siteId: string): Promise<void> {
    await db.update(siteIdentity).set({ siteId, provisional: 0 }).where(eq(siteIdentity.provisional, 1))
  },

  /** Inserts or refreshes a server's row in `file_folders`. */
  async heartbeat(db: Db, row: FolderRow): Promise<void> {
    const { id, unseen, seenAt } = row
    const { affectedRows } = await db.update(fileFolders).set({ unseen, seenAt }).where(eq(fileFolders.id, id))
    if (affectedRows === 0) await db.insertIfAbsent(fileFolders, row)
  },

  /** Returns up to 100 rows of servers with a heartbeat since that time. */
  findFolders: async (db: Db, since: number): Promise<FolderRow[]> =>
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
