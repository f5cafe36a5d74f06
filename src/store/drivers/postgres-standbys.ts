// Queries about a PostgreSQL primary's standbys. None of them needs pg_monitor.

import { setTimeout as sleep } from 'node:timers/promises'
import type { DbConnection } from '../connection.ts'
import type { DbMembership } from '../dialect.ts'
import { isPostgresPermissionError } from './postgres-errors.ts'
import {
  isBackupStream,
  parseSynchronousStandbyNames,
  type SynchronousStandbyNames,
  selectSynchronousStandbys
} from './postgres-standby-names.ts'

const SAMPLE_COUNT = 10
const SAMPLE_INTERVAL_MS = 100
const SLOW_COMMIT_MS = 50
const QUERY_TIMEOUT_MS = 3000

/** A client that streams the write-ahead log: a standby, a backup or a logical subscriber. */
export interface WalReceiver {
  name: string
  isSubscriber: boolean
}

/** Without pg_monitor a user cannot see a WAL sender's state, so a subscriber is recognised by having a database. */
const RECEIVERS_QUERY = `select sender.application_name, activity.datid is not null
  from pg_stat_replication sender join pg_stat_activity activity using (pid)`

export async function listWalReceivers(connection: DbConnection): Promise<WalReceiver[]> {
  const { rows } = await connection.run(RECEIVERS_QUERY, [], QUERY_TIMEOUT_MS)
  return rows.map(([name, isSubscriber]) => ({ name: String(name), isSubscriber: isSubscriber === true }))
}

export const selectStandbyNames = (receivers: WalReceiver[]): string[] =>
  receivers.filter(({ name, isSubscriber }) => !isSubscriber && !isBackupStream(name)).map(({ name }) => name)

async function readSynchronousStandbyNames(connection: DbConnection): Promise<SynchronousStandbyNames> {
  const { rows } = await connection.run(`select current_setting('synchronous_standby_names')`, [], QUERY_TIMEOUT_MS)
  return parseSynchronousStandbyNames(String(rows[0]?.[0]))
}

/** Returns the primary, which `connect` must reach, and its standbys; undefined if none is connected or expected. */
export async function inspectPostgresMembership(
  connect: () => Promise<DbConnection>
): Promise<DbMembership | undefined> {
  const connection = await connect()
  try {
    const { requiredCount, names } = await readSynchronousStandbyNames(connection)
    const receivers = await listWalReceivers(connection)
    const standbys = selectStandbyNames(receivers)
    if (standbys.length === 0 && requiredCount === 0) return undefined
    const present = [connection.node, ...receivers.map(({ name }) => name)].map(name => name.toLowerCase())
    const candidates = names.filter(name => name !== '*' && !present.includes(name))
    // A setting that all hosts share also lists the primary, possibly under another name than its cluster_name.
    const ownEntries = names.includes(connection.node.toLowerCase()) ? 0 : 1
    return {
      members: [connection.node, ...standbys.toSorted()],
      missingCount: Math.max(0, candidates.length - ownEntries, requiredCount - receivers.length),
      candidates
    }
  } finally {
    connection.destroy()
  }
}

/**
 * Counts this role's commits that have waited for a standby for at least `minAgeMs`. Returns 0 if this session's own
 * commits would not wait, or if the role may not read pg_stat_activity.
 */
export async function countWaitingPostgresCommits(
  connection: DbConnection,
  minAgeMs: number,
  timeoutMs: number
): Promise<number> {
  const sql = `select pid from pg_stat_activity
    where wait_event = 'SyncRep' and usename = session_user
      and query_start <= statement_timestamp() - interval '${Math.floor(minAgeMs)} ms'
      and current_setting('synchronous_commit') not in ('off', 'local')`
  try {
    return (await connection.run(sql, [], timeoutMs, { needsPrimary: true })).rows.length
  } catch (error) {
    if (isPostgresPermissionError(error)) return 0
    throw error
  }
}

/**
 * Returns the names of the standbys that delay commits, judged by a majority of ten samples within a second. If a
 * standby is missing, no node is slow: `inspectPostgresDurability` warns instead.
 */
export async function findSlowPostgresStandbys(connect: () => Promise<DbConnection>): Promise<string[]> {
  const connection = await connect()
  try {
    let samplesWithWaits = 0
    for (let sample = 0; sample < SAMPLE_COUNT; sample++) {
      if ((await countWaitingPostgresCommits(connection, SLOW_COMMIT_MS, QUERY_TIMEOUT_MS)) > 0) samplesWithWaits++
      await sleep(SAMPLE_INTERVAL_MS)
    }
    if (samplesWithWaits <= SAMPLE_COUNT / 2) return []
    const setting = await readSynchronousStandbyNames(connection)
    const connected = (await listWalReceivers(connection)).map(({ name }) => name)
    const standbys = selectSynchronousStandbys(setting, connected)
    return standbys.length < setting.requiredCount ? [] : standbys
  } finally {
    connection.destroy()
  }
}
