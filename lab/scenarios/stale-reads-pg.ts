import { tryQueryPostgres, waitForPostgresRoles } from '../probes/postgres.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { Scenario } from '../runner/scenario.ts'
import { compareCausalReads, type ReplicationCondition } from '../trials/stale-trials.ts'

/** Simulates the replication lag of a busy standby on a real network. */
const STANDBY_LAG_MS = 50

async function delayStandbys(context: ScenarioContext, delayMs: number): Promise<void> {
  for (const host of (await waitForPostgresRoles(context)).standbys) {
    // Use separate calls: two statements in one call form a transaction, in which ALTER SYSTEM cannot run.
    await tryQueryPostgres(context, host, `alter system set recovery_min_apply_delay = ${delayMs}`)
    await tryQueryPostgres(context, host, 'select pg_reload_conf()')
    await context.waitFor(`${host} applies ${delayMs} ms late`, 5_000, async () => {
      const setting = await tryQueryPostgres(context, host, 'show recovery_min_apply_delay')
      return setting === (delayMs === 0 ? '0' : `${delayMs}ms`)
    })
  }
}

const conditions: readonly ReplicationCondition[] = [
  { name: 'pgpool-II' },
  {
    name: `pgpool-II, standbys ${STANDBY_LAG_MS} ms behind`,
    begin: context => delayStandbys(context, STANDBY_LAG_MS),
    end: context => delayStandbys(context, 0)
  }
]

export const scenario: Scenario = {
  number: 'stale-reads-pg',
  title: 'Stale reads behind pgpool-II, with reads kept on the primary and without',
  source: 'The pgpool document, whose load_balance_mode sends reads to any host',
  run: context => compareCausalReads(context, 'reads kept on the primary', ['pg01', 'pg02', 'pg03'], conditions)
}
