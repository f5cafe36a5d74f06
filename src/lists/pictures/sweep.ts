import { randomBytes, randomInt } from 'node:crypto'
import type { FileStore } from '../../files/files.ts'
import { UNUSED_PICTURE_RETENTION_MS } from '../../model/items/picture-hashes.ts'
import { DAY_MS } from '../../shared/time.ts'
import type { ListStore } from '../store.ts'
import { pairPictureFolder } from './pairing.ts'

/** How long a file is kept after a sweep first finds no row for it. The database may be an older backup on trial. */
const UNREFERENCED_FILE_RETENTION_MS = 31 * DAY_MS
/**
 * The minimum age of a file before it may be deleted. A younger one may belong to an upload whose row is not written
 * yet.
 */
const MIN_FILE_AGE_MS = DAY_MS
const ROW_BATCH_SIZE = 200
/** How many of the 256 subfolders one round checks. */
const SUBFOLDERS_PER_ROUND = 16
/** How many files are set aside at a time. */
const FILE_BATCH_SIZE = 64

interface SweepOptions {
  now?: number
  /** Checks all rows and files instead of one round's sample. */
  whole?: boolean
}

/**
 * Runs one clean-up round, on any server: deletes the rows of pictures that no item has used for a month, and files
 * that no row has referred to for another month. Each round checks a sample from a random starting point, so that
 * everything is covered within hours. Returns the number of rows and files deleted.
 */
export async function sweepUnusedPictures(
  store: ListStore,
  files: FileStore,
  options: SweepOptions = {}
): Promise<number> {
  if (files.problem !== undefined) return 0
  return (await deleteUnusedRows(store, options)) + (await deleteOrphanedFiles(store, files, options))
}

async function deleteUnusedRows(
  { createJobSession, pictures }: ListStore,
  { now = Date.now(), whole = false }: SweepOptions
): Promise<number> {
  let removed = 0
  let cursor = whole ? '' : randomBytes(32).toString('hex')
  while (true) {
    const rows = await pictures.findBatchAfter(createJobSession('sweeping pictures'), cursor, ROW_BATCH_SIZE)
    for (const row of rows) {
      const db = createJobSession('sweeping pictures')
      const { accountId, hash, unnamedSince } = row
      if (await pictures.isReferencedByItem(db, accountId, hash)) {
        if (unnamedSince !== null) await db.withRetry(() => pictures.setUnusedSince(db, row, null))
      } else if (unnamedSince === null) await db.withRetry(() => pictures.setUnusedSince(db, row, now))
      else if (unnamedSince < now - UNUSED_PICTURE_RETENTION_MS) {
        // The picture was restored and removed again in the meantime, so its retention period restarts.
        if (await pictures.isReferencedByChange(db, accountId, hash, now - UNUSED_PICTURE_RETENTION_MS)) {
          await db.withRetry(() => pictures.setUnusedSince(db, row, now))
        } else removed += await db.withRetry(() => pictures.remove(db, row))
      }
    }
    if (!whole || rows.length < ROW_BATCH_SIZE) return removed
    cursor = rows.at(-1)?.hash ?? ''
  }
}

async function deleteOrphanedFiles(
  store: ListStore,
  files: FileStore,
  { now = Date.now(), whole = false }: SweepOptions
): Promise<number> {
  if ((await pairPictureFolder(store, files)) === 'rejected') return 0
  await files.deleteExpiredMarkers()
  let removed = 0
  const offset = randomInt(256)
  const shards = (await files.listShards()).filter(shard => whole || (shard + offset) % 256 < SUBFOLDERS_PER_ROUND)
  for (const shard of shards) {
    const stored = await files.list(shard)
    const referenced = await findReferenced(store, stored)
    const hashes = stored.filter(hash => !referenced.has(hash))
    const expired = await files.markUnreferenced({ shard, hashes, now, retentionMs: UNREFERENCED_FILE_RETENTION_MS })
    for (let start = 0; start < expired.length; start += FILE_BATCH_SIZE) {
      removed += await deleteUnlessUploadedAgain(store, files, expired.slice(start, start + FILE_BATCH_SIZE))
    }
  }
  return removed
}

async function deleteUnlessUploadedAgain(store: ListStore, files: FileStore, hashes: string[]): Promise<number> {
  const quarantined = await files.setAside(hashes, MIN_FILE_AGE_MS)
  // A concurrent upload of the same file has either written it again or inserted its row by now.
  const referenced = await findReferenced(store, quarantined)
  const unreferenced = quarantined.filter(hash => !referenced.has(hash))
  await files.finishSweep(unreferenced, [...referenced], MIN_FILE_AGE_MS)
  return unreferenced.length
}

const findReferenced = ({ createJobSession, pictures }: ListStore, hashes: string[]): Promise<Set<string>> =>
  pictures.findReferencedHashes(createJobSession('sweeping pictures'), hashes)
