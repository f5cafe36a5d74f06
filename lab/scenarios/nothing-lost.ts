import { countSuccessesBy } from '../checker/statistics.ts'
import {
  crashHaproxy,
  cutNetwork,
  cutPower,
  delayDatabaseStatements,
  dropPacketsToPeers,
  exhaustConnections,
  freezeHosts,
  killHosts,
  leaveStaleSurvivor,
  loseQuorum,
  reloadHaproxy,
  restartHostsInTurn,
  runOutOfMemory,
  stopHosts,
  stopKeepalived,
  throttleCpu
} from '../faults/index.ts'
import { waitForClusterSize } from '../probes/galera.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import type { Scenario } from '../runner/scenario.ts'
import { type FaultTrial, runFaultTrials } from '../trials/trials.ts'
import { createAddressHolderSelector, WEB_TIER_TRIALS } from '../trials/web-trials.ts'
import { runConcurrentWritersTrial } from '../trials/writers.ts'

const findDatabaseBalancer = createAddressHolderSelector('databaseVirtualAddress', ['haproxy03', 'haproxy04'])
/**
 * Returns the node that served the most requests in the last 3 s. The other one may have rejoined so recently that its
 * loss would hardly be noticed.
 */
const findBusiestNode = async (context: ScenarioContext): Promise<Host> => {
  const recent = context.history.filter(request => request.at > Date.now() - 3_000)
  const { mariadb01 = 0, mariadb02 = 0 } = countSuccessesBy(recent, 'node')
  return mariadb01 > mariadb02 ? 'mariadb01' : 'mariadb02'
}

/** The targets are the project's own. */
const trials: FaultTrial[] = [
  ...WEB_TIER_TRIALS,
  {
    name: 'database balancer: kill -9',
    selectHost: findDatabaseBalancer,
    fault: killHosts,
    allowedFailures: 0,
    pauseMs: 1_500
  },
  {
    name: 'database balancer: its HAProxy crashes',
    selectHost: findDatabaseBalancer,
    fault: crashHaproxy,
    allowedFailures: 0,
    pauseMs: 1_500
  },
  { name: 'database balancer: graceful stop', selectHost: findDatabaseBalancer, fault: stopHosts, allowedFailures: 0 },
  {
    name: 'database balancer: its keepalived stopped',
    selectHost: findDatabaseBalancer,
    fault: stopKeepalived,
    allowedFailures: 0
  },
  { name: 'database balancer: frozen', selectHost: findDatabaseBalancer, fault: freezeHosts, allowedFailures: 0 },
  {
    name: 'database balancer: cut from the network',
    selectHost: findDatabaseBalancer,
    fault: cutNetwork,
    allowedFailures: 0
  },
  {
    name: 'database balancer: reloaded ten times in a row',
    selectHost: findDatabaseBalancer,
    fault: reloadHaproxy,
    allowedFailures: 0,
    holdMs: 0
  },
  {
    name: 'database node: graceful stop',
    selectHost: findBusiestNode,
    fault: stopHosts,
    allowedFailures: 0,
    pauseMs: 500
  },
  {
    name: 'database nodes: rolling restart',
    fault: () => restartHostsInTurn('mariadb01', 'mariadb02'),
    allowedFailures: 0,
    pauseMs: 500,
    holdMs: 0
  },
  { name: 'database node: kill -9', selectHost: findBusiestNode, fault: killHosts, allowedFailures: 0, pauseMs: 1_500 },
  {
    name: 'database node: frozen',
    selectHost: findBusiestNode,
    fault: freezeHosts,
    allowedFailures: 0,
    pauseMs: 4_000
  },
  {
    name: 'database node: cut from the network',
    selectHost: findBusiestNode,
    fault: cutNetwork,
    allowedFailures: 0,
    pauseMs: 4_000
  },
  {
    name: 'database node: statements delayed 2 s',
    selectHost: findBusiestNode,
    fault: delayDatabaseStatements,
    allowedFailures: 0
  },
  {
    name: 'database node: connection table full',
    selectHost: findBusiestNode,
    fault: exhaustConnections,
    allowedFailures: 0
  },
  {
    name: 'database node: ended for want of memory',
    selectHost: findBusiestNode,
    fault: runOutOfMemory,
    allowedFailures: 0
  },
  {
    name: 'database node: on 5 % of a processor',
    selectHost: findBusiestNode,
    fault: throttleCpu,
    allowedFailures: 0
  },
  {
    name: 'database node: unheard by the others',
    selectHost: findBusiestNode,
    fault: dropPacketsToPeers,
    allowedFailures: 0
  },
  // Losing two of three votes always loses quorum. The requirement is that service resumes when the node returns,
  // without manual steps.
  {
    name: 'database node: kill -9 while the arbitrator is silent',
    selectHost: findBusiestNode,
    fault: loseQuorum,
    holdMs: 10_000,
    servingWithinMs: 60_000
  },
  // The survivor must not serve, because the last acknowledged writes exist only on the dead node.
  {
    name: 'database node: kill -9 as the other returns with an old copy',
    selectHost: findBusiestNode,
    fault: leaveStaleSurvivor,
    servingWithinMs: 60_000
  },
  { name: 'power cut of everything', fault: cutPower, holdMs: 1_000, servingWithinMs: 60_000 }
]

export const scenario: Scenario = {
  number: 'nothing-lost',
  title: 'Nothing lost: every fault, repeated, on MariaDB Galera with an arbitrator',
  source: 'Not measured in any of the documents',
  run: async context => {
    if (!context.settings.only) await runConcurrentWritersTrial(context)
    // Start each fault with a complete cluster: a node serves requests long before the arbitrator has rejoined.
    await runFaultTrials(context, trials, () => waitForClusterSize(context, 3))
  }
}
