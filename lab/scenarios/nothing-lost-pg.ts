import {
  cutNetwork,
  cutPower,
  delayDatabaseStatements,
  dropPacketsToPeers,
  exhaustConnections,
  freezeHosts,
  killHosts,
  restartHostsInTurn,
  runOutOfMemory,
  stopHosts,
  throttleCpu
} from '../faults/index.ts'
import { waitForAllPgpoolBackends, waitForPostgresRoles } from '../probes/postgres.ts'
import { PGPOOL_HOSTS, POSTGRES_HOSTS } from '../probes/postgres-query.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import type { Scenario } from '../runner/scenario.ts'
import { type FaultTrial, runFaultTrials } from '../trials/trials.ts'
import { createAddressHolderSelector, WEB_TIER_TRIALS } from '../trials/web-trials.ts'

const findPrimary = async (context: ScenarioContext): Promise<Host> => (await waitForPostgresRoles(context)).primary
const findStandby = async (context: ScenarioContext): Promise<Host> =>
  (await waitForPostgresRoles(context)).standbys[0] ?? 'pg02'
const findActivePgpool = createAddressHolderSelector('databaseVirtualAddress', PGPOOL_HOSTS)
/** Returns a pgpool that handles no statements. It still votes, and may be the leader. */
const findSparePgpool = async (context: ScenarioContext, round: number): Promise<Host> => {
  const holder = await findActivePgpool(context)
  return PGPOOL_HOSTS.filter(host => host !== holder)[round % 2] as Host
}

/**
 * When the database itself fails, a request may wait until its 8 s deadline and be retried once. The death of a pgpool
 * must not fail any request.
 */
const trials: FaultTrial[] = [
  {
    name: 'PostgreSQL primary: kill -9',
    selectHost: findPrimary,
    fault: killHosts,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    holdMs: 12_000
  },
  {
    name: 'PostgreSQL primary: graceful stop',
    selectHost: findPrimary,
    fault: stopHosts,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    times: 1,
    holdMs: 12_000
  },
  {
    name: 'PostgreSQL primary: frozen',
    selectHost: findPrimary,
    fault: freezeHosts,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'PostgreSQL primary: cut from the network',
    selectHost: findPrimary,
    fault: cutNetwork,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'PostgreSQL standby: kill -9',
    selectHost: findStandby,
    fault: killHosts,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1,
    holdMs: 8_000
  },
  {
    name: 'pgpool that holds the address: kill -9',
    selectHost: findActivePgpool,
    fault: killHosts,
    allowedFailures: 0,
    pauseMs: 2_500,
    holdMs: 10_000
  },
  {
    name: 'pgpool that does not hold the address: kill -9',
    selectHost: findSparePgpool,
    fault: killHosts,
    allowedFailures: 0,
    pauseMs: 1_000,
    holdMs: 10_000
  },
  {
    name: 'PostgreSQL standby: graceful stop',
    selectHost: findStandby,
    fault: stopHosts,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1
  },
  {
    name: 'PostgreSQL standby: frozen',
    selectHost: findStandby,
    fault: freezeHosts,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'PostgreSQL standby: cut from the network',
    selectHost: findStandby,
    fault: cutNetwork,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'pgpool that holds the address: graceful stop',
    selectHost: findActivePgpool,
    fault: stopHosts,
    allowedFailures: 0,
    pauseMs: 2_500
  },
  {
    name: 'pgpool that holds the address: frozen',
    selectHost: findActivePgpool,
    fault: freezeHosts,
    allowedFailures: 0,
    pauseMs: 2_500,
    holdMs: 12_000
  },
  {
    name: 'pgpool that holds the address: cut from the network',
    selectHost: findActivePgpool,
    fault: cutNetwork,
    allowedFailures: 0,
    pauseMs: 2_500,
    holdMs: 12_000
  },
  // All writes go to the primary, and a slow primary triggers no failover, so the database is unavailable during this
  // fault.
  {
    name: 'PostgreSQL primary: statements delayed 2 s',
    selectHost: findPrimary,
    fault: delayDatabaseStatements,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: connection table full',
    selectHost: findPrimary,
    fault: exhaustConnections,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: a process ended for want of memory',
    selectHost: findPrimary,
    fault: runOutOfMemory,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: on 5 % of a processor',
    selectHost: findPrimary,
    fault: throttleCpu,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: unheard by the standbys',
    selectHost: findPrimary,
    fault: dropPacketsToPeers,
    allowedFailures: 'a page that retries'
  },
  // Run these once each, without their latency targets, which are checked on Galera. The web tier is the same, but here
  // twelve hosts with 150 processes share the machine.
  ...WEB_TIER_TRIALS.map(({ pauseMs: _, ...trial }) => trial),
  {
    name: 'PostgreSQL hosts: rolling restart',
    fault: () => restartHostsInTurn(...POSTGRES_HOSTS),
    allowedFailures: 'a page that retries',
    holdMs: 0
  },
  // pgpool keeps running, and has to reattach a primary that it has marked as down.
  {
    name: 'all PostgreSQL hosts at once: kill -9',
    fault: () => killHosts(...POSTGRES_HOSTS),
    servingWithinMs: 60_000,
    times: 1
  },
  { name: 'power cut of everything', fault: cutPower, servingWithinMs: 60_000 }
]

export const scenario: Scenario = {
  number: 'nothing-lost-pg',
  title: 'Nothing lost on PostgreSQL behind pgpool-II',
  source: 'Not measured in any of the documents',
  run: context =>
    runFaultTrials(context, trials, async () => {
      await waitForAllPgpoolBackends(context)
      // A primary that was cut off must not remain primary alongside its replacement.
      await waitForPostgresRoles(context)
    })
}
