import { countSuccessesPerHost } from '../checker/statistics.ts'
import {
  createClusterPowerCutFault,
  createCpuThrottleFault,
  createDbConnectionLimitFault,
  createHaproxyCrashFault,
  createHaproxyReloadFault,
  createHostFreezeFault,
  createHostKillFault,
  createHostShutdownFault,
  createKeepalivedStopFault,
  createNetworkCutFault,
  createOneWayPartitionFault,
  createOomKillFault,
  createQuorumLossFault,
  createRollingRestartFault,
  createSlowDatabaseFault,
  createStaleSurvivorNodeFault,
  createUnrelatedStartFault
} from '../faults/index.ts'
import { waitForGaleraClusterSize } from '../probes/galera.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { runConcurrentWritersTrial } from '../trials/concurrent-writers.ts'
import { checkSlowNodeRemovals, createSlowNodeTrials } from '../trials/slow-node-trials.ts'
import { type FaultTrial, runFaultTrials } from '../trials/trials.ts'
import { createVirtualIpHolderFinder, WEB_TIER_FAULT_TRIALS } from '../trials/web-trials.ts'

const findDatabaseBalancer = createVirtualIpHolderFinder('databaseVirtualAddress', ['haproxy03', 'haproxy04'])
/**
 * Returns the node that served the most requests in the last 3 s. The other one may have rejoined so recently that its
 * loss would hardly be noticed.
 */
const findBusiestNode = async (context: ScenarioContext): Promise<LabHostName> => {
  const recent = context.history.filter(request => request.at > Date.now() - 3_000)
  const { mariadb01 = 0, mariadb02 = 0 } = countSuccessesPerHost(recent, 'node')
  return mariadb01 > mariadb02 ? 'mariadb01' : 'mariadb02'
}

/** The targets are the project's own. */
const trials: FaultTrial[] = [
  // The control has the target of the restarts that follow it.
  {
    name: 'control: an unrelated web server starts',
    fault: createUnrelatedStartFault,
    allowedFailures: 0,
    pauseMs: 250
  },
  ...WEB_TIER_FAULT_TRIALS,
  {
    name: 'database balancer: kill -9',
    selectHost: findDatabaseBalancer,
    fault: createHostKillFault,
    allowedFailures: 0,
    pauseMs: 1_500
  },
  {
    name: 'database balancer: its HAProxy crashes',
    selectHost: findDatabaseBalancer,
    fault: createHaproxyCrashFault,
    allowedFailures: 0,
    pauseMs: 1_500
  },
  {
    name: 'database balancer: graceful stop',
    selectHost: findDatabaseBalancer,
    fault: createHostShutdownFault,
    allowedFailures: 0
  },
  {
    name: 'database balancer: its keepalived stopped',
    selectHost: findDatabaseBalancer,
    fault: createKeepalivedStopFault,
    allowedFailures: 0
  },
  {
    name: 'database balancer: frozen',
    selectHost: findDatabaseBalancer,
    fault: createHostFreezeFault,
    allowedFailures: 0
  },
  {
    name: 'database balancer: cut from the network',
    selectHost: findDatabaseBalancer,
    fault: createNetworkCutFault,
    allowedFailures: 0
  },
  {
    name: 'database balancer: reloaded ten times in a row',
    selectHost: findDatabaseBalancer,
    fault: createHaproxyReloadFault,
    allowedFailures: 0,
    holdMs: 0
  },
  {
    name: 'database node: graceful stop',
    selectHost: findBusiestNode,
    fault: createHostShutdownFault,
    allowedFailures: 0,
    pauseMs: 500
  },
  {
    name: 'database nodes: rolling restart',
    fault: () => createRollingRestartFault('mariadb01', 'mariadb02'),
    allowedFailures: 0,
    pauseMs: 500,
    holdMs: 0
  },
  {
    name: 'database node: kill -9',
    selectHost: findBusiestNode,
    fault: createHostKillFault,
    allowedFailures: 0,
    pauseMs: 1_500
  },
  {
    name: 'database node: frozen',
    selectHost: findBusiestNode,
    fault: createHostFreezeFault,
    allowedFailures: 0,
    pauseMs: 4_000
  },
  {
    name: 'database node: cut from the network',
    selectHost: findBusiestNode,
    fault: createNetworkCutFault,
    allowedFailures: 0,
    pauseMs: 4_000
  },
  {
    name: 'database node: statements delayed 2 s',
    selectHost: findBusiestNode,
    fault: createSlowDatabaseFault,
    allowedFailures: 0
  },
  {
    name: 'database node: connection table full',
    selectHost: findBusiestNode,
    fault: createDbConnectionLimitFault,
    allowedFailures: 0
  },
  {
    name: 'database node: ended for want of memory',
    selectHost: findBusiestNode,
    fault: createOomKillFault,
    allowedFailures: 0
  },
  {
    name: 'database node: on 5 % of a processor',
    selectHost: findBusiestNode,
    fault: createCpuThrottleFault,
    allowedFailures: 0
  },
  {
    name: 'database node: unheard by the others',
    selectHost: findBusiestNode,
    fault: createOneWayPartitionFault,
    allowedFailures: 0
  },
  ...createSlowNodeTrials(findBusiestNode),
  // Losing two of three votes always loses quorum. The requirement is that service resumes when the node returns,
  // without manual steps.
  {
    name: 'database node: kill -9 while the arbitrator is silent',
    selectHost: findBusiestNode,
    fault: createQuorumLossFault,
    holdMs: 10_000,
    servingWithinMs: 60_000
  },
  // The survivor must not serve, because the last acknowledged writes exist only on the dead node.
  {
    name: 'database node: kill -9 as the other returns with an old copy',
    selectHost: findBusiestNode,
    fault: createStaleSurvivorNodeFault,
    servingWithinMs: 60_000
  },
  { name: 'power cut of everything', fault: createClusterPowerCutFault, holdMs: 1_000, servingWithinMs: 60_000 }
]

export const scenario: LabScenario = {
  number: 'nothing-lost',
  title: 'Nothing lost: every fault, repeated, on MariaDB Galera with an arbitrator',
  source: 'Not measured in any of the documents',
  run: async context => {
    if (!context.settings.only) {
      await runConcurrentWritersTrial(context)
      await checkSlowNodeRemovals(context, 'under heavy load', context.startedAt, [])
    }
    // Start each fault with a complete cluster: a node serves requests long before the arbitrator has rejoined.
    await runFaultTrials(context, trials, () => waitForGaleraClusterSize(context, 3))
  }
}
