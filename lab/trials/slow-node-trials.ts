import { createDesyncFault, createSlowDiskFault, createSlowSurvivorFault } from '../faults/index.ts'
import { readSlowNodeRemovals } from '../probes/galera.ts'
import type { FaultImpactRecord } from '../report/result.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import { isWorkloadWriteKind } from '../workload/history.ts'
import type { FaultTrial } from './trials.ts'

/** The last part of a fault, by which the balancers must have stopped using the node. */
const FINAL_PERIOD_MS = 2_000
/** The time within which a slow node must serve after its peer has died. */
const TAKEOVER_MS = 30_000

/** Checks that exactly the `expected` nodes took themselves out of service after `sinceMs`, once each. */
export async function checkSlowNodeRemovals(
  context: ScenarioContext,
  label: string,
  sinceMs: number,
  expected: readonly LabHostName[]
): Promise<void> {
  const removals = await readSlowNodeRemovals(context, sinceMs)
  context.check(
    `${label}: ${expected.length > 0 ? 'only the slow node takes itself out, once' : 'no node takes itself out'}`,
    removals.map(({ host }) => host).join() === expected.join(),
    removals.map(({ host, reason }) => `${host} (${reason})`).join(', ') || 'none did'
  )
}

/** Checks that no response at the end of the fault came from `host`, not even over a connection that was already open. */
function checkNodeUnused(context: ScenarioContext, round: FaultImpactRecord, host: LabHostName): void {
  const endMs = context.startedAt + round.healingMs
  const served = context.history.filter(({ at, ms, node }) => node && at >= endMs - FINAL_PERIOD_MS && at + ms <= endMs)
  const count = served.filter(({ node }) => node === host).length
  context.check(
    `${round.name}: only the other node serves`,
    served.length > 0 && count === 0,
    `${host} served ${count} of ${served.length} requests in the fault's last ${FINAL_PERIOD_MS / 1000} s`
  )
}

/** Checks that the slow node failed no request until its peer died, and then took over while its disk was still slow. */
function checkTakeover(context: ScenarioContext, round: FaultImpactRecord, host: LabHostName): void {
  const killedAt = context.startedAt + round.struckMs
  const failedBefore = context.getFailedRequests(round).filter(({ at, ms }) => at + ms < killedAt)
  context.check(
    `${round.name}: no request fails before the kill`,
    failedBefore.length === 0,
    `${failedBefore.length} failed`
  )
  const writes = context.history.filter(
    ({ at, what, outcome, node }) => at > killedAt && isWorkloadWriteKind(what) && outcome === 'ok' && node === host
  )
  const takeoverMs = Math.round(Math.min(...writes.map(({ at, ms }) => at + ms)) - killedAt)
  context.check(
    `${round.name}: the slow node acknowledges writes within ${TAKEOVER_MS / 1000} s`,
    takeoverMs <= TAKEOVER_MS,
    writes.length > 0 ? `the first after ${takeoverMs} ms` : 'it acknowledged none'
  )
}

/** Creates the trials of Galera nodes that leave service because they are slow, or must not. */
export const createSlowNodeTrials = (selectHost: (context: ScenarioContext) => Promise<LabHostName>): FaultTrial[] => [
  {
    name: 'database node: slow disk, desynced by the operator',
    selectHost,
    fault: createDesyncFault,
    allowedFailures: 0,
    checkRound: checkNodeUnused
  },
  {
    name: 'database node: slow disk, 10 writes a second',
    selectHost,
    fault: createSlowDiskFault,
    allowedFailures: 0,
    pauseMs: 5_000,
    // Longer than the minimum time out of service, so that a premature return would show.
    holdMs: 20_000,
    checkRound: async (context, round, host) => {
      checkNodeUnused(context, round, host)
      await checkSlowNodeRemovals(context, round.name, context.startedAt + round.atMs, [host])
    }
  },
  {
    name: 'database nodes: slow disk on both',
    fault: () => createSlowDiskFault('mariadb01', 'mariadb02'),
    holdMs: 8_000,
    checkRound: (context, round) => checkSlowNodeRemovals(context, round.name, context.startedAt + round.atMs, [])
  },
  {
    name: 'database node: kill -9 while the other is out with a slow disk',
    selectHost,
    fault: createSlowSurvivorFault,
    servingWithinMs: 60_000,
    times: 1,
    holdMs: TAKEOVER_MS,
    checkRound: checkTakeover
  }
]
