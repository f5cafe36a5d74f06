import { getServerHeartbeatTimeoutMs } from '../config/heartbeat-intervals.ts'
import { RELEASE_VERSION } from '../shared/release.ts'
import {
  advanceCountersAfterRestore,
  advanceCountersIfBackup,
  type RestoreIdGapReport
} from '../store/after-restore.ts'
import type { DatabaseDialect } from '../store/dialect.ts'
import { type MigrationReport, migrate } from '../store/migrations/migrate.ts'
import { print, warn, withStore } from './context.ts'

export const handleMigrateCommand = ({ afterRestore = false }: { afterRestore?: boolean }) =>
  withStore(
    async (store, { database }) => {
      const { dialect } = store
      // Without the service's settings, this command would seem to have migrated the site's database.
      if (database.engine === 'sqlite')
        warn(`DB_HOST is not set, so this migrates the embedded database ${database.file}`)
      const report = await migrate(dialect, warn)
      const skipped = await (afterRestore
        ? advanceCountersAfterRestore(dialect, warn)
        : advanceCountersIfBackup(dialect))
      // The backup lists the web servers that ran when it was taken, which `status` would report as silent.
      if (afterRestore) {
        const db = store.createSession()
        const before = Date.now() - getServerHeartbeatTimeoutMs(dialect.engine)
        await db.withRetry(() => store.servers.removeSeenBefore(db, before))
      }
      printMigrationReport(dialect, report, skipped)
      if (report.adopted > 0) printPlaintextAccountCount((await store.accounts.count(store.createSession())).plaintext)
    },
    { mayCreate: true }
  )

export function printPlaintextAccountCount(count: number): void {
  if (count > 0) print(`accounts with a plaintext password, which cannot log in: ${count} (carrinho user passwd EMAIL)`)
}

export function printMigrationReport(
  { engine }: DatabaseDialect,
  report: MigrationReport,
  skipped: RestoreIdGapReport | undefined
): void {
  const { repaired, applied, repairedLists, deferred, newer, version, adopted, rekeyed, idsWithoutKey } = report
  for (const note of repaired) print(`repaired: ${note}`)
  for (const name of applied) print(`applied ${name}`)
  if (repairedLists > 0) print(`repaired the version counter of ${repairedLists} list(s)`)
  if (adopted > 0) print(`adopted ${adopted} account(s)`)
  if (rekeyed > 0) print(`renewed the login key of ${rekeyed} account(s)`)
  if (idsWithoutKey.length > 0) {
    const sampleIds = idsWithoutKey.slice(0, 20).join(', ')
    print(
      `cannot log in, as an older account has their e-mail or they have none: ${idsWithoutKey.length} account(s), id_cliente ${sampleIds}${idsWithoutKey.length > 20 ? ', …' : ''}`
    )
  }
  // This is no failure, because the rollout must continue. No flag forces it: a dead server's registration soon expires.
  for (const { name, serves, servers } of deferred) {
    print(
      `held back ${name}, which serves releases from ${serves} on: ${servers.join(', ')} still serving; run carrinho migrate again when there is none (one that died counts for ${getServerHeartbeatTimeoutMs(engine) / 1000} s)`
    )
  }
  if (newer.length > 0) {
    print(
      `a newer release applied ${newer.join(', ')}; this release (${RELEASE_VERSION}) is compatible, and leaves the remaining migrations to it`
    )
  }
  if (skipped) {
    for (const warning of skipped.warnings) warn(warning)
    print(`advanced ids and versions by ${skipped.gap}`)
  }
  print(`the schema is at version ${version}`)
}
