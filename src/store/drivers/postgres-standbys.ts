import { setTimeout as sleep } from 'node:timers/promises'
import type { DbConnection } from '../connection.ts'

const SAMPLE_COUNT = 10
const SAMPLE_INTERVAL_MS = 100
const QUERY_TIMEOUT_MS = 3000

/**
 * The query for the number of commits that are waiting for a standby, and the names of the synchronous standbys.
 * Without pg_monitor a user sees only its own waiting commits, and not which standbys they wait for.
 */
const WAITING_COMMITS_QUERY = `select
  (select count(*) from pg_stat_activity
    where wait_event = 'SyncRep' and clock_timestamp() - query_start > interval '50 ms'),
  (select string_agg(distinct application_name, ',') from pg_stat_replication where sync_state in ('sync', 'quorum'))`

/**
 * Returns the names of the PostgreSQL standbys that delay commits, judged by a majority of ten samples within a second.
 * `?` stands for a standby that has disconnected, or that this user may not see.
 */
export async function findSlowPostgresStandbys(connect: () => Promise<DbConnection>): Promise<string[]> {
  const connection = await connect()
  try {
    let samplesWithWaits = 0
    let standbys: unknown
    for (let sample = 0; sample < SAMPLE_COUNT; sample++) {
      const { rows } = await connection.run(WAITING_COMMITS_QUERY, [], QUERY_TIMEOUT_MS)
      if (Number(rows[0]?.[0]) > 0) samplesWithWaits++
      standbys = rows[0]?.[1]
      await sleep(SAMPLE_INTERVAL_MS)
    }
    if (samplesWithWaits <= SAMPLE_COUNT / 2) return []
    return standbys ? String(standbys).split(',') : ['?']
  } finally {
    connection.destroy()
  }
}
