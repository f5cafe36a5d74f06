import {
  crashHaproxy,
  cutNetwork,
  cutOffFromDatabase,
  freezeHosts,
  jumpClock,
  killHosts,
  reloadHaproxy,
  restartHostsInTurn,
  rollOutNextRelease,
  rollOutNextReleaseServerFirst,
  stopHosts,
  stopKeepalived
} from '../faults/index.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import type { FaultTrial } from './trials.ts'

/** Returns a host selector for a trial, which finds the host that currently holds the virtual IP address. */
export const createAddressHolderSelector =
  (address: 'webVirtualAddress' | 'databaseVirtualAddress', hosts: readonly Host[]) => (context: ScenarioContext) =>
    context.waitForAddressHolder(context.lab[address], hosts)

const findWebBalancer = createAddressHolderSelector('webVirtualAddress', ['haproxy01', 'haproxy02'])
/** Selects web01 in even rounds and web02 in odd ones. */
const alternateWebServers = async (_context: ScenarioContext, round: number): Promise<Host> =>
  round % 2 === 0 ? 'web01' : 'web02'

/**
 * The trials of the web servers and their balancers, which are the same for every database. The targets are the
 * project's own.
 */
export const WEB_TIER_TRIALS: readonly FaultTrial[] = [
  {
    name: 'web server: graceful stop',
    selectHost: alternateWebServers,
    fault: stopHosts,
    allowedFailures: 0,
    pauseMs: 250
  },
  {
    name: 'web servers: rolling restart',
    fault: () => restartHostsInTurn('web01', 'web02'),
    allowedFailures: 0,
    pauseMs: 250,
    holdMs: 0
  },
  {
    name: 'a release with a migration: migrate, then the web servers',
    fault: () => rollOutNextRelease('web01', 'web02'),
    allowedFailures: 0,
    pauseMs: 1_000,
    times: 2,
    holdMs: 1_000
  },
  {
    name: 'a release with a migration: a web server first',
    fault: () => rollOutNextReleaseServerFirst('web01', 'web02'),
    allowedFailures: 0,
    pauseMs: 1_000,
    times: 2,
    holdMs: 1_000
  },
  {
    name: 'web server: kill -9',
    selectHost: alternateWebServers,
    fault: killHosts,
    allowedFailures: 0,
    pauseMs: 1_000
  },
  {
    name: 'web server: frozen',
    selectHost: alternateWebServers,
    fault: freezeHosts,
    allowedFailures: 0,
    pauseMs: 2_500
  },
  {
    name: 'web server: cut from the network',
    selectHost: alternateWebServers,
    fault: cutNetwork,
    allowedFailures: 0,
    pauseMs: 2_500
  },
  {
    name: 'web server: it alone loses the database',
    selectHost: alternateWebServers,
    fault: cutOffFromDatabase,
    allowedFailures: 0,
    pauseMs: 2_500,
    // Longer than READY_GRACE_MS and than the request deadline.
    holdMs: 12_000
  },
  { name: 'web server: its clock 2 h ahead', selectHost: alternateWebServers, fault: jumpClock, allowedFailures: 0 },
  {
    name: 'web balancer: kill -9',
    selectHost: findWebBalancer,
    fault: killHosts,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancer: its keepalived stopped',
    selectHost: findWebBalancer,
    fault: stopKeepalived,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancer: its HAProxy crashes',
    selectHost: findWebBalancer,
    fault: crashHaproxy,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  {
    name: 'web balancers: HAProxy crashes on both',
    fault: () => crashHaproxy('haproxy01', 'haproxy02'),
    allowedFailures: 'in flight',
    // No host can take over. The address returns when HAProxy and then Keepalived have restarted on either host.
    pauseMs: 3_000
  },
  {
    name: 'web balancer: reloaded ten times in a row',
    selectHost: findWebBalancer,
    fault: reloadHaproxy,
    allowedFailures: 0,
    holdMs: 0
  },
  {
    name: 'web balancer: graceful stop',
    selectHost: findWebBalancer,
    fault: stopHosts,
    allowedFailures: 'in flight',
    pauseMs: 1_000
  },
  { name: 'web balancer: frozen', selectHost: findWebBalancer, fault: freezeHosts, allowedFailures: 'in flight' },
  {
    name: 'web balancer: cut from the network',
    selectHost: findWebBalancer,
    fault: cutNetwork,
    allowedFailures: 'in flight'
  }
]
