import { randomBytes, randomInt } from 'node:crypto'
import type { Files } from '../../files/files.ts'
import type { Store } from '../../open-store.ts'
import { KEEP_UNNAMED_MS } from './hashes.ts'

const DAY_MS = 24 * 60 * 60_000
/** A younger file may belong to an upload whose row is not written yet. */
const KEEP_FILES_MS = DAY_MS
const ROWS = 200
/** How many of the 256 subfolders one round checks. */
const PARTS = 16
const FILES_OF_PART = 1000
/** Files that are looked for in the database, and set aside, at a time. */
const AT_ONCE = 64

interface SweepOptions {
  now?: number
  keepFilesMs?: number
  /** All of it, not only what a round looks at. */
  whole?: boolean
}

/**
 * One round, on any server: forgets pictures that no item has named for a month, and takes away files that no row names. A
 * round looks at some of them, from a place of its own, so that all are looked at within hours. How many rows and files went.
 */
export async function sweep(store: Store, files: Files, options: SweepOptions = {}): Promise<number> {
  if (files.problem !== undefined) return 0
  return (await forget(store, options)) + (await takeAway(store, files, options))
}

async function forget(
  { beginJob, pictures }: Store,
  { now = Date.now(), whole = false }: SweepOptions
): Promise<number> {
  let removed = 0
  let place = whole ? '' : randomBytes(32).toString('hex')
  while (true) {
    const rows = await pictures.after(beginJob('sweeping pictures'), place, ROWS)
    for (const row of rows) {
      const db = beginJob('sweeping pictures')
      const { accountId, hash, unnamedSince } = row
      if (await pictures.isNamedByItem(db, accountId, hash)) {
        if (unnamedSince !== null) await db.repeatable(() => pictures.setUnnamed(db, row, null))
      } else if (unnamedSince === null) await db.repeatable(() => pictures.setUnnamed(db, row, now))
      else if (unnamedSince < now - KEEP_UNNAMED_MS) {
        // It was restored and removed again meanwhile, so its month starts anew.
        if (await pictures.isNamedByChange(db, accountId, hash, now - KEEP_UNNAMED_MS)) {
          await db.repeatable(() => pictures.setUnnamed(db, row, now))
        } else removed += await db.repeatable(() => pictures.remove(db, row))
      }
    }
    if (!whole || rows.length < ROWS) return removed
    place = rows.at(-1)?.hash ?? ''
  }
}

async function takeAway(store: Store, files: Files, options: SweepOptions): Promise<number> {
  const { keepFilesMs = KEEP_FILES_MS, whole = false } = options
  let removed = 0
  const parts = whole ? 256 : PARTS
  const first = whole ? 0 : randomInt(256)
  for (let n = 0; n < parts; n++) {
    const hashes = await files.old((first + n) % 256, keepFilesMs, FILES_OF_PART)
    for (let start = 0; start < hashes.length; start += AT_ONCE) {
      const some = hashes.slice(start, start + AT_ONCE)
      const named = await namedOf(store, some)
      const aside = await files.setAside(
        some.filter(hash => !named.has(hash)),
        keepFilesMs
      )
      // An upload of the same file meanwhile either wrote it again, or has its row by now.
      const late = await namedOf(store, aside)
      await files.takeAway(
        aside.filter(hash => !late.has(hash)),
        [...late],
        keepFilesMs
      )
      removed += aside.length - late.size
    }
  }
  return removed
}

async function namedOf({ beginJob, pictures }: Store, hashes: string[]): Promise<Set<string>> {
  if (hashes.length === 0) return new Set()
  return pictures.named(beginJob('sweeping pictures'), hashes)
}
