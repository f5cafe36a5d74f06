import type { DbConnection } from '../connection.ts'
import type { DurabilityReport } from '../dialect.ts'
import { parseSynchronousStandbyNames, selectSynchronousStandbys } from './postgres-standby-names.ts'
import { countWaitingPostgresCommits, listWalReceivers, selectStandbyNames } from './postgres-standbys.ts'

const QUERY_TIMEOUT_MS = 3000

interface PostgresSettings {
  fsync: string
  fullPageWrites: string
  /** The operator's value, although our sessions raise `off` to `local`. */
  synchronousCommit: string
  standbyNames: string
  isNeon: boolean
}

/** Reads the session's values, because a role or a database may override `synchronous_commit`. */
const SETTINGS_QUERY = `select current_setting('fsync'), current_setting('full_page_writes'),
  case reset_val when 'off' then reset_val else setting end, current_setting('synchronous_standby_names'),
  current_setting('neon.timeline_id', true) <> ''
  from pg_settings where name = 'synchronous_commit'`

const IDLE_SLOTS_QUERY = `select 1 from pg_replication_slots where slot_type = 'physical' and not active and not temporary`

interface Replication {
  /** The names of all clients that stream the write-ahead log. */
  receiverNames: string[]
  /** The names of those that are neither backups nor subscribers. */
  connectedStandbys: string[]
  /** Whether a stopped standby has left its slot. */
  hasIdleSlot: boolean
  /** Whether a commit has waited for a standby for longer than a statement may take. */
  hasOverdueCommit: boolean
}

/** Checks the primary, which `connect` must reach. */
export async function inspectPostgresDurability(
  connect: () => Promise<DbConnection>,
  statementMs: number
): Promise<DurabilityReport> {
  const connection = await connect()
  const { node } = connection
  try {
    const settings = await readSettings(connection)
    const replication = await readReplication(connection, statementMs).catch(() => undefined)
    // Neon's own storage makes commits durable and confirms them, in place of the server's disk and of a standby.
    const warnings = [
      ...(settings.isNeon ? [] : findCrashWarnings(node, settings)),
      ...findFailoverWarnings(node, settings, replication),
      ...(settings.isNeon || !replication ? [] : findBlockedCommitWarnings(node, settings, replication))
    ]
    return {
      nodes: [node],
      clusterSize: replication && 1 + replication.connectedStandbys.length,
      warnings,
      unknown: replication ? [] : [`whether ${node} has standbys`]
    }
  } finally {
    connection.destroy()
  }
}

async function readSettings(connection: DbConnection): Promise<PostgresSettings> {
  const { rows } = await connection.run(SETTINGS_QUERY, [], QUERY_TIMEOUT_MS)
  const [fsync, fullPageWrites, synchronousCommit, standbyNames, isNeon] = rows[0] ?? []
  return {
    fsync: String(fsync),
    fullPageWrites: String(fullPageWrites),
    synchronousCommit: String(synchronousCommit),
    standbyNames: String(standbyNames),
    isNeon: isNeon === true
  }
}

async function readReplication(connection: DbConnection, statementMs: number): Promise<Replication> {
  const receivers = await listWalReceivers(connection)
  return {
    receiverNames: receivers.map(({ name }) => name),
    connectedStandbys: selectStandbyNames(receivers),
    hasIdleSlot: (await connection.run(IDLE_SLOTS_QUERY, [], QUERY_TIMEOUT_MS)).rows.length > 0,
    hasOverdueCommit: (await countWaitingPostgresCommits(connection, statementMs, QUERY_TIMEOUT_MS)) > 0
  }
}

const isLocalCommit = ({ synchronousCommit }: PostgresSettings): boolean =>
  synchronousCommit === 'off' || synchronousCommit === 'local'

function findCrashWarnings(node: string, { fsync, fullPageWrites }: PostgresSettings): string[] {
  const warnings: string[] = []
  if (fsync === 'off') {
    warnings.push(
      `${node} has fsync = off: a crash of its host can lose acknowledged writes, and corrupt the database; set it to on`
    )
  }
  if (fullPageWrites === 'off') {
    warnings.push(
      `${node} has full_page_writes = off: a power cut can corrupt the database, unless its storage writes pages atomically; set it to on`
    )
  }
  return warnings
}

function findFailoverWarnings(node: string, settings: PostgresSettings, replication?: Replication): string[] {
  const hasStandbys = replication !== undefined && (replication.connectedStandbys.length > 0 || replication.hasIdleSlot)
  const warnings: string[] = []
  if (isLocalCommit(settings) && (hasStandbys || settings.standbyNames !== '')) {
    warnings.push(
      `${node} has synchronous_commit = ${settings.synchronousCommit}: a failover loses the acknowledged writes that the standby has not received; set it to on, also for carrinho's role and database`
    )
  }
  if (hasStandbys && settings.standbyNames === '') {
    warnings.push(
      `${node} has a standby, or the replication slot of one, but commits do not wait for it: a failover loses the acknowledged writes that it has not received; name the standbys in synchronous_standby_names`
    )
  }
  return warnings
}

function findBlockedCommitWarnings(node: string, settings: PostgresSettings, replication: Replication): string[] {
  if (isLocalCommit(settings)) return []
  const { receiverNames, connectedStandbys, hasOverdueCommit } = replication
  const required = parseSynchronousStandbyNames(settings.standbyNames)
  const standbys = selectSynchronousStandbys(required, receiverNames)
  if (standbys.length >= required.requiredCount) {
    if (!hasOverdueCommit) return []
    return [
      `${node} waits for a standby that is connected, but confirms no commit in time (${standbys.join(', ')}): writes fail; let it catch up or restart it, or remove it from synchronous_standby_names`
    ]
  }
  const unlisted = connectedStandbys.filter(name => !standbys.includes(name))
  if (unlisted.length > 0) {
    const quoted = unlisted.map(name => `"${name}"`).join(', ')
    return [
      `${node} has synchronous_standby_names = '${settings.standbyNames}', which does not list the connected ${quoted}: every write fails; list that name there, or start a standby that is listed`
    ]
  }
  if (required.requiredCount === 1) {
    return [
      `${node} waits for a standby, but none is connected: every write fails; start one, or empty synchronous_standby_names to accept writes on one host`
    ]
  }
  return [
    `${node} waits for ${required.requiredCount} standbys, but has ${standbys.length} connected: every write fails; start the others, or lower the number in synchronous_standby_names`
  ]
}
