import { rmSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { dumpSite } from '../archive/dump.ts'
import { withPathInErrors } from '../archive/file-errors.ts'
import { type ArchiveManifest, describeArchiveContents } from '../archive/format.ts'
import { openSiteArchive } from '../archive/reader.ts'
import { describeRetention, listExpiredArchives } from '../archive/retention.ts'
import { readAdminCommandConfig } from '../config/config.ts'
import { describeDatabase } from '../config/database-url.ts'
import type { Store } from '../open-store.ts'
import { CliError } from '../shared/errors.ts'
import { print, rethrowWithOutcome, warn, withStore } from './context.ts'
import { listAbandonedTempFiles, writeNewPrivateFile } from './new-file.ts'
import { withProgressLine } from './progress.ts'

export interface DumpCommandOptions {
  withoutPictures?: boolean
  /** How many archives remain, including the new one. */
  keep?: number
}

export async function handleDumpCommand(
  file: string,
  { withoutPictures = false, keep }: DumpCommandOptions
): Promise<void> {
  const config = readAdminCommandConfig()
  const path = resolve(file)
  const retention = keep === undefined ? undefined : describeRetention(path, config, { keep, withoutPictures })
  const dump = ({ dialect }: Store) =>
    withProgressLine(onProgress =>
      writeNewPrivateFile(path, async tempFile => {
        const report = await dumpSite(tempFile, { dialect, config, withoutPictures, retention, onProgress })
        // Verified now, since damage would otherwise be noticed only when it is restored.
        const archive = await openSiteArchive(tempFile, onProgress)
        archive.close()
        return report
      })
    )
  const { manifest, unknownColumns, missingPictures } = await withStore(dump, { config }).catch(error =>
    rethrowWithOutcome(error, 'no backup was made')
  )
  print(`dumped ${describeDatabase(config.database)}`)
  print(`wrote ${path}: ${statSync(path).size} bytes, ${describeArchiveContents(manifest, manifest.pictureFiles)}`)
  if (!manifest.hasSessionSecret) print('the archive holds no secret from the environment: keep SESSION_SECRET, too')
  if (unknownColumns.length > 0) warn(`left out, as carrinho does not use them: ${unknownColumns.join(', ')}`)
  for (const picture of missingPictures) warn(`missing or unreadable: ${picture}`)
  if (missingPictures.length > 0) {
    throw new CliError(`the archive lacks ${missingPictures.length} picture file(s), and is otherwise complete`)
  }
  if (retention)
    await deleteOldFiles(path, manifest).catch(error => rethrowWithOutcome(error, 'the new archive is complete'))
}

/** @throws CliError if one of them cannot be deleted, after trying all */
async function deleteOldFiles(path: string, manifest: ArchiveManifest): Promise<void> {
  const folder = dirname(path)
  const oldFiles = await withPathInErrors(folder, async () => [
    ...listAbandonedTempFiles(folder),
    ...(await listExpiredArchives(path, manifest))
  ])
  const failures: string[] = []
  for (const file of oldFiles) {
    try {
      rmSync(file, { force: true })
      print(`deleted ${file}`)
    } catch (error) {
      failures.push(`${file}: cannot be deleted (${(error as NodeJS.ErrnoException).code})`)
    }
  }
  if (failures.length > 0) throw new CliError(failures.join('\n'))
}
