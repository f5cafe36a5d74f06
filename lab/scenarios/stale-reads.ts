import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { compareCausalReadsOnAndOff, type StaleReadTrialCondition } from '../trials/stale-trials.ts'

const LAGGING_NODE: LabHostName = 'mariadb02'
const LOCK_MS = 100

/**
 * Makes the node lock its tables briefly over and over, as at the start of a backup. It keeps serving reads, and
 * applies the other node's commits after each lock.
 */
function startLockingTables(context: ScenarioContext): void {
  const seconds = LOCK_MS / 1000
  const cycleSql = `flush tables with read lock; do sleep(${seconds}); unlock tables; do sleep(${2 * seconds});`
  const child = context.lab.spawnOnHost(LAGGING_NODE, ['sh', '-c', `while :; do echo '${cycleSql}'; done | mariadb`])
  child.on('error', () => undefined)
}

const stopLockingTables = (context: ScenarioContext): Promise<unknown> =>
  context.lab.exec(LAGGING_NODE, ['pkill', '-x', 'mariadb']).catch(() => '')

const conditions: readonly StaleReadTrialCondition[] = [
  { name: 'Galera' },
  {
    name: `Galera, a node that holds its tables for ${LOCK_MS} ms at a time`,
    begin: async context => {
      context.addCleanup('held tables', async () => void (await stopLockingTables(context)))
      startLockingTables(context)
    },
    end: async context => void (await stopLockingTables(context))
  }
]

export const scenario: LabScenario = {
  number: 'stale-reads',
  title: 'Stale reads on Galera, with and without causal reads, and what causal reads cost',
  source: 'Not covered by any of the documents: a write on one node, a read on the other',
  run: context =>
    compareCausalReadsOnAndOff(context, 'wsrep_sync_wait on each connection', ['mariadb01', 'mariadb02'], conditions)
}
