import { tryQueryLabPostgresHost, waitForSinglePostgresPrimary } from '../probes/postgres.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { compareCausalReadsOnAndOff, type StaleReadTrialCondition } from '../trials/stale-trials.ts'

/** The replication lag added to the standbys, to simulate a busy standby on a real network. */
const STANDBY_LAG_MS = 50

async function delayStandbys(context: ScenarioContext, delayMs: number): Promise<void> {
  for (const host of (await waitForSinglePostgresPrimary(context)).standbys) {
    // Use separate calls: two statements in one call form a transaction, in which ALTER SYSTEM cannot run.
    await tryQueryLabPostgresHost(context, host, `alter system set recovery_min_apply_delay = ${delayMs}`)
    await tryQueryLabPostgresHost(context, host, 'select pg_reload_conf()')
    await context.waitFor(`${host} applies ${delayMs} ms late`, 5_000, async () => {
      const setting = await tryQueryLabPostgresHost(context, host, 'show recovery_min_apply_delay')
      return setting === (delayMs === 0 ? '0' : `${delayMs}ms`)
    })
  }
}

const conditions: readonly StaleReadTrialCondition[] = [
  { name: 'pgpool-II' },
  {
    name: `pgpool-II, standbys ${STANDBY_LAG_MS} ms behind`,
    begin: context => delayStandbys(context, STANDBY_LAG_MS),
    end: context => delayStandbys(context, 0)
  }
]

export const scenario: LabScenario = {
  number: 'stale-reads-pg',
  title: 'Stale reads behind pgpool-II, with reads kept on the primary and without',
  source: 'The pgpool document, whose load_balance_mode sends reads to any host',
  run: context => compareCausalReadsOnAndOff(context, 'reads kept on the primary', ['pg01', 'pg02', 'pg03'], conditions)
}
