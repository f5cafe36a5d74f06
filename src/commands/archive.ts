import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { dumpSite } from '../archive/dump.ts'
import { type ArchiveManifest, SESSION_SECRET_ENTRY, SITE_VARIABLES } from '../archive/format.ts'
import { openSiteArchive, type SiteArchive } from '../archive/reader.ts'
import { finishRestore, type RestoreReport, startRestore } from '../archive/restore.ts'
import { type Config, readAdminCommandConfig } from '../config/config.ts'
import { describeDatabase } from '../config/database-url.ts'
import { isSessionSecretGenerated } from '../config/session-secret.ts'
import type { Store } from '../open-store.ts'
import { CliError } from '../shared/errors.ts'
import { print, rethrowWithOutcome, warn, withStore } from './context.ts'
import { printMigrationReport } from './migrate.ts'
import { writeNewPrivateFile } from './new-file.ts'
import { withProgressLine } from './progress.ts'

interface ArchiveCommandOptions {
  withoutPictures?: boolean
}

export async function handleDumpCommand(
  file: string,
  { withoutPictures = false }: ArchiveCommandOptions
): Promise<void> {
  const config = readAdminCommandConfig()
  const path = resolve(file)
  const dump = ({ dialect }: Store) =>
    withProgressLine(onProgress =>
      writeNewPrivateFile(path, async tempFile => {
        const report = await dumpSite(tempFile, { dialect, config, withoutPictures, onProgress })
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
  print(`wrote ${path}: ${statSync(path).size} bytes, ${describeContents(manifest, manifest.pictureFiles)}`)
  if (!manifest.hasSessionSecret) print('the archive holds no secret from the environment: keep SESSION_SECRET, too')
  if (unknownColumns.length > 0) warn(`left out, as carrinho does not use them: ${unknownColumns.join(', ')}`)
  for (const picture of missingPictures) warn(`missing or unreadable: ${picture}`)
  if (missingPictures.length > 0) {
    throw new CliError(`the archive lacks ${missingPictures.length} picture file(s), and is otherwise complete`)
  }
}

export async function handleRestoreCommand(file: string, options: ArchiveCommandOptions): Promise<void> {
  const config = readAdminCommandConfig()
  const { withoutPictures = false } = options
  const path = resolve(file)
  // Verified first, because opening the embedded database creates it.
  const archive = await withProgressLine(onProgress => openSiteArchive(path, onProgress))
  let outcomeIfFailed = 'nothing was restored'
  const restore = async ({ dialect }: Store) => {
    const report = await withProgressLine(async onProgress => {
      const restoreOptions = { dialect, config, withoutPictures, onProgress, report: warn }
      await startRestore(archive, restoreOptions)
      outcomeIfFailed = 'this restore did not finish, and no server serves a part of it'
      return finishRestore(archive, restoreOptions)
    })
    const pictureFiles = withoutPictures ? 0 : archive.includedPictures.length
    print(`restored ${describeContents(archive.manifest, pictureFiles)} into ${describeDatabase(config.database)}`)
    printMigrationReport(dialect, report.migration, report.skipped)
    for (const line of describePictureFolder(report, config, pictureFiles)) warn(line)
    for (const line of listSettingsToMake(archive, config, path)) print(line)
  }
  await withStore(restore, { config, mayCreate: true })
    .catch(error => rethrowWithOutcome(error, outcomeIfFailed))
    .finally(archive.close)
}

function describePictureFolder(report: RestoreReport, { files }: Config, restoredFiles: number): string[] {
  const { hadOtherOwner, missingPictures } = report
  const lines = hadOtherOwner
    ? [`${files?.path} now belongs to the restored site: no server of its former database may use it any more`]
    : []
  if (restoredFiles > 0) lines.push(...missingPictures.map(hash => `missing: the picture file ${hash}`))
  else if (missingPictures.length > 0) {
    lines.push(
      `${missingPictures.length} picture file(s) are missing: copy the old folder into FILES_DIR, except its file .site-id`
    )
  }
  return lines
}

const describeContents = ({ tables }: ArchiveManifest, pictureFiles: number): string =>
  `${tables.clientes?.rows} account(s), ${tables.compras?.rows} item(s), ${pictureFiles} picture file(s)`

function listSettingsToMake({ manifest, sessionSecret }: SiteArchive, config: Config, path: string): string[] {
  const lines = Object.entries(SITE_VARIABLES)
    .filter(([name, isSet]) => manifest.variables.includes(name) && !isSet(config))
    .map(([name]) => `set ${name} and its related variables on every web server, as on the old site`)
  const advice = 'so that users stay signed in, set SESSION_SECRET on every web server'
  if (sessionSecret === undefined) lines.push(`${advice} to the old site's value, which the archive does not hold`)
  else if (!isSessionSecretGenerated(config) && !config.sessionSecrets.includes(sessionSecret)) {
    lines.push(`${advice} to the output of: unzip -p "${path}" ${SESSION_SECRET_ENTRY}`)
  }
  return lines
}
