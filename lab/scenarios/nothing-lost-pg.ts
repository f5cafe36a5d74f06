import {
  createClusterPowerCutFault,
  createCpuThrottleFault,
  createDbConnectionLimitFault,
  createHostFreezeFault,
  createHostKillFault,
  createHostShutdownFault,
  createNetworkCutFault,
  createOneWayPartitionFault,
  createOomKillFault,
  createRollingRestartFault,
  createSlowDatabaseFault
} from '../faults/index.ts'
import { waitForAllPgpoolBackends, waitForSinglePostgresPrimary } from '../probes/postgres.ts'
import { PGPOOL_HOSTS, POSTGRES_HOSTS } from '../probes/postgres-query.ts'
import type { ScenarioContext } from '../runner/context.ts'
import type { LabHostName } from '../runner/network.ts'
import type { LabScenario } from '../runner/scenario.ts'
import { type FaultTrial, runFaultTrials } from '../trials/trials.ts'
import { createVirtualIpHolderFinder, WEB_TIER_FAULT_TRIALS } from '../trials/web-trials.ts'

const findPrimary = async (context: ScenarioContext): Promise<LabHostName> =>
  (await waitForSinglePostgresPrimary(context)).primary
const findStandby = async (context: ScenarioContext): Promise<LabHostName> =>
  (await waitForSinglePostgresPrimary(context)).standbys[0] ?? 'pg02'
const findActivePgpool = createVirtualIpHolderFinder('databaseVirtualAddress', PGPOOL_HOSTS)
/** Returns a pgpool that handles no statements. It still votes, and may be the leader. */
const findSparePgpool = async (context: ScenarioContext, round: number): Promise<LabHostName> => {
  const holder = await findActivePgpool(context)
  return PGPOOL_HOSTS.filter(host => host !== holder)[round % 2] as LabHostName
}

/**
 * When the database itself fails, a request may wait until its 8 s deadline and be retried once. The death of a pgpool
 * must not fail any request.
 */
const trials: FaultTrial[] = [
  {
    name: 'PostgreSQL primary: kill -9',
    selectHost: findPrimary,
    fault: createHostKillFault,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    holdMs: 12_000
  },
  {
    name: 'PostgreSQL primary: graceful stop',
    selectHost: findPrimary,
    fault: createHostShutdownFault,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    times: 1,
    holdMs: 12_000
  },
  {
    name: 'PostgreSQL primary: frozen',
    selectHost: findPrimary,
    fault: createHostFreezeFault,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'PostgreSQL primary: cut from the network',
    selectHost: findPrimary,
    fault: createNetworkCutFault,
    allowedFailures: 'a page that retries',
    pauseMs: 10_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'PostgreSQL standby: kill -9',
    selectHost: findStandby,
    fault: createHostKillFault,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1,
    holdMs: 8_000
  },
  {
    name: 'pgpool that holds the address: kill -9',
    selectHost: findActivePgpool,
    fault: createHostKillFault,
    allowedFailures: 0,
    pauseMs: 2_500,
    holdMs: 10_000
  },
  {
    name: 'pgpool that does not hold the address: kill -9',
    selectHost: findSparePgpool,
    fault: createHostKillFault,
    allowedFailures: 0,
    pauseMs: 1_000,
    holdMs: 10_000
  },
  {
    name: 'PostgreSQL standby: graceful stop',
    selectHost: findStandby,
    fault: createHostShutdownFault,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1
  },
  {
    name: 'PostgreSQL standby: frozen',
    selectHost: findStandby,
    fault: createHostFreezeFault,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'PostgreSQL standby: cut from the network',
    selectHost: findStandby,
    fault: createNetworkCutFault,
    allowedFailures: 0,
    pauseMs: 8_000,
    times: 1,
    holdMs: 15_000
  },
  {
    name: 'pgpool that holds the address: graceful stop',
    selectHost: findActivePgpool,
    fault: createHostShutdownFault,
    allowedFailures: 0,
    pauseMs: 2_500
  },
  {
    name: 'pgpool that holds the address: frozen',
    selectHost: findActivePgpool,
    fault: createHostFreezeFault,
    allowedFailures: 0,
    pauseMs: 2_500,
    holdMs: 12_000
  },
  {
    name: 'pgpool that holds the address: cut from the network',
    selectHost: findActivePgpool,
    fault: createNetworkCutFault,
    allowedFailures: 0,
    pauseMs: 2_500,
    holdMs: 12_000
  },
  // All writes go to the primary, and a slow primary triggers no failover, so the database is unavailable during this
  // fault.
  {
    name: 'PostgreSQL primary: statements delayed 2 s',
    selectHost: findPrimary,
    fault: createSlowDatabaseFault,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: connection table full',
    selectHost: findPrimary,
    fault: createDbConnectionLimitFault,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: a process ended for want of memory',
    selectHost: findPrimary,
    fault: createOomKillFault,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: on 5 % of a processor',
    selectHost: findPrimary,
    fault: createCpuThrottleFault,
    allowedFailures: 'a page that retries'
  },
  {
    name: 'PostgreSQL primary: unheard by the standbys',
    selectHost: findPrimary,
    fault: createOneWayPartitionFault,
    allowedFailures: 'a page that retries'
  },
  // Run these once each, without their latency targets, which are checked on Galera. The web tier is the same, but here
  // twelve hosts with 150 processes share the machine.
  ...WEB_TIER_FAULT_TRIALS.map(({ pauseMs: _, ...trial }) => trial),
  {
    name: 'PostgreSQL hosts: rolling restart',
    fault: () => createRollingRestartFault(...POSTGRES_HOSTS),
    allowedFailures: 'a page that retries',
    holdMs: 0
  },
  // pgpool keeps running, and has to reattach a primary that it has marked as down.
  {
    name: 'all PostgreSQL hosts at once: kill -9',
    fault: () => createHostKillFault(...POSTGRES_HOSTS),
    servingWithinMs: 60_000,
    times: 1
  },
  { name: 'power cut of everything', fault: createClusterPowerCutFault, servingWithinMs: 60_000 }
]

export const scenario: LabScenario = {
  number: 'nothing-lost-pg',
  title: 'Nothing lost on PostgreSQL behind pgpool-II',
  source: 'Not measured in any of the documents',
  run: context =>
    runFaultTrials(context, trials, async () => {
      await waitForAllPgpoolBackends(context)
      // A primary that was cut off must not remain primary alongside its replacement.
      await waitForSinglePostgresPrimary(context)
      // pgpool also reports a standby as up if it does not follow the primary.
      for (const host of POSTGRES_HOSTS) await context.lab.waitUntilHealthy(host)
    })
}
