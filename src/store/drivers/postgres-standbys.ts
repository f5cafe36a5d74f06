import { setTimeout as sleep } from 'node:timers/promises'
import type { Connection } from '../connection.ts'

const LOOKS = 10
const EVERY_MS = 100
const ANSWER_MS = 3000

/** Without pg_monitor a user sees only its own waiting commits, and not which standbys they wait for. */
const WAITING = `select
  (select count(*) from pg_stat_activity
    where wait_event = 'SyncRep' and clock_timestamp() - query_start > interval '50 ms'),
  (select string_agg(distinct application_name, ',') from pg_stat_replication where sync_state in ('sync', 'quorum'))`

/**
 * The standbys that commits waited for in most of ten samples within a second. `?` stands for one that is gone, or that this user may
 * not see.
 */
export async function findSlowStandbys(connect: () => Promise<Connection>): Promise<string[]> {
  const connection = await connect()
  try {
    let waits = 0
    let standbys: unknown
    for (let look = 0; look < LOOKS; look++) {
      const { rows } = await connection.run(WAITING, [], ANSWER_MS)
      if (Number(rows[0]?.[0]) > 0) waits++
      standbys = rows[0]?.[1]
      await sleep(EVERY_MS)
    }
    if (waits <= LOOKS / 2) return []
    return standbys ? String(standbys).split(',') : ['?']
  } finally {
    connection.destroy()
  }
}
