import {
  createClockJumpFault,
  createDatabaseUnreachableFault,
  createHaproxyCrashFault,
  createHaproxyReloadFault,
  createHostFreezeFault,
  createHostKillFault,
  createHostShutdownFault,
  createKeepalivedStopFault,
  createMigrateFirstRolloutFault,
  createNetworkCutFault,
  createRollingRestartFault,
  createServerFirstRolloutFault,
  createWebPartitionFault
} from '../faults/index.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import { checkLiveUpdatesDuringFault } from './common-checks.ts'
import type { FaultTrial } from './trials.ts'

/** Returns a host selector for a trial, which finds the host that currently holds the virtual IP address. */
export const createVirtualIpHolderFinder =
  (address: 'webVirtualAddress' | 'databaseVirtualAddress', hosts: readonly LabHostName[]) =>
  (context: ScenarioContext) =>
    context.waitForAddressHolder(context.lab[address], hosts)

const findWebBalancer = createVirtualIpHolderFinder('webVirtualAddress', ['haproxy01', 'haproxy02'])
/** Selects web01 in even rounds and web02 in odd ones. */
const alternateWebServers = async (_context: ScenarioContext, round: number): Promise<LabHostName> =>
  round % 2 === 0 ? 'web01' : 'web02'

/**
 * The trials of the web servers and their balancers, which are the same for every database. The targets are the
 * project's own.
 */
export const WEB_TIER_FAULT_TRIALS: readonly FaultTrial[] = [
  {
    name: 'web server: graceful stop',
    selectHost: alternateWebServers,
    fault: createHostShutdownFault,
    allowedFailures: 0,
    pauseMs: 250
  },
  {
    name: 'web servers: rolling restart',
    fault: () => createRollingRestartFault('web01', 'web02'),
    allowedFailures: 0,
    pauseMs: 250,
    holdMs: 0
  },
  {
    name: 'a release with a migration: migrate, then the web servers',
    fault: () => createMigrateFirstRolloutFault('web01', 'web02'),
    allowedFailures: 0,
    pauseMs: 1_000,
    times: 2,
    holdMs: 1_000
  },
  {
    name: 'a release with a migration: a web server first',
    fault: () => createServerFirstRolloutFault('web01', 'web02'),
    allowedFailures: 0,
    pauseMs: 1_000,
    times: 2,
    holdMs: 1_000
  },
  {
    name: 'web server: kill -9',
    selectHost: alternateWebServers,
    fault: createHostKillFault,
    allowedFailures: 0,
    pauseMs: 1_000
  },
  {
    name: 'web server: frozen',
    selectHost: alternateWebServers,
    fault: createHostFreezeFault,
    allowedFailures: 0,
    pauseMs: 2_500
  },
  {
    name: 'web server: cut from the network',
    selectHost: alternateWebServers,
    fault: createNetworkCutFault,
    allowedFailures: 0,
    pauseMs: 2_500
  },
  {
    name: 'web server: it alone loses the database',
    selectHost: alternateWebServers,
    fault: createDatabaseUnreachableFault,
    allowedFailures: 0,
    pauseMs: 2_500,
    // Longer than READY_GRACE_MS and than the request deadline.
    holdMs: 12_000
  },
  {
    name: 'web servers: no traffic between them',
    fault: createWebPartitionFault,
    allowedFailures: 0,
    holdMs: 9_000,
    checkRound: checkLiveUpdatesDuringFault
  },
  {
    name: 'web server: its clock 2 h ahead',
    selectHost: alternateWebServers,
    fault: createClockJumpFault,
    allowedFailures: 0
  },
  {
    name: 'web balancer: kill -9',
    selectHost: findWebBalancer,
    fault: createHostKillFault,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancer: its keepalived stopped',
    selectHost: findWebBalancer,
    fault: createKeepalivedStopFault,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancer: its HAProxy crashes',
    selectHost: findWebBalancer,
    fault: createHaproxyCrashFault,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancers: HAProxy crashes on both',
    fault: () => createHaproxyCrashFault('haproxy01', 'haproxy02'),
    allowedFailures: 'in flight',
    // No host can take over. The address returns when HAProxy and then Keepalived have restarted on either host.
    pauseMs: 3_000
  },
  {
    name: 'web balancer: reloaded ten times in a row',
    selectHost: findWebBalancer,
    fault: createHaproxyReloadFault,
    allowedFailures: 0,
    holdMs: 0
  },
  {
    name: 'web balancer: graceful stop',
    selectHost: findWebBalancer,
    fault: createHostShutdownFault,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancer: frozen',
    selectHost: findWebBalancer,
    fault: createHostFreezeFault,
    allowedFailures: 'in flight'
  },
  {
    name: 'web balancer: cut from the network',
    selectHost: findWebBalancer,
    fault: createNetworkCutFault,
    allowedFailures: 'in flight'
  }
]
