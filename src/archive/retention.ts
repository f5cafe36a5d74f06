// What `dump --keep` may delete. An archive itself records whose it is, so a file's name alone never condemns it.

import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Config } from '../config/config.ts'
import { describeDatabase } from '../config/database-url.ts'
import type { ArchiveManifest, ArchiveRetention } from './format.ts'
import { findArchiveManifest } from './reader.ts'

export const describeRetention = (
  path: string,
  { database }: Config,
  { keep, withoutPictures }: Pick<ArchiveRetention, 'keep' | 'withoutPictures'>
): ArchiveRetention => ({
  fileName: basename(path),
  databaseHash: createHash('sha256').update(describeDatabase(database)).digest('hex'),
  keep,
  withoutPictures
})

/** Returns the paths of the archives that the new one at `path` replaces, the oldest first. */
export async function listExpiredArchives(path: string, manifest: ArchiveManifest): Promise<string[]> {
  const { retention, siteId, createdAt } = manifest
  if (!retention || siteId === null) return []
  const older: { path: string; createdAt: number }[] = []
  for (const entry of readdirSync(dirname(path), { withFileTypes: true })) {
    const otherPath = join(dirname(path), entry.name)
    const other = entry.isFile() ? await findArchiveManifest(otherPath) : undefined
    // Somebody who has renamed or copied an archive wants to keep it.
    if (other?.retention?.fileName !== entry.name) continue
    if (other.siteId === siteId && other.createdAt < createdAt && isSameSeries(other.retention, retention)) {
      older.push({ path: otherPath, createdAt: other.createdAt })
    }
  }
  const expired = older.sort((a, b) => b.createdAt - a.createdAt).slice(retention.keep - 1)
  return expired.reverse().map(({ path }) => path)
}

const maskNumbers = (fileName: string): string => fileName.replace(/\d/g, '0')

/** Another N under another name is a second job, such as a monthly one. Under the same name, the job's N was changed. */
const isSameSeries = (a: ArchiveRetention, b: ArchiveRetention): boolean =>
  a.databaseHash === b.databaseHash &&
  a.withoutPictures === b.withoutPictures &&
  (a.keep === b.keep || maskNumbers(a.fileName) === maskNumbers(b.fileName))
