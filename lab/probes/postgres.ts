import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { runDocker } from '../runner/docker.ts'
import { LAB_HOST_POLL_INTERVAL_MS } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS, HOST_RECOVERY_TIMEOUT_MS } from '../runner/timeouts.ts'
import { PGPOOL_HOSTS, POSTGRES_HOSTS, queryLabPostgresHost } from './postgres-query.ts'

/** Runs a query on one host. Returns an empty string if it fails. */
export const tryQueryLabPostgresHost = ({ lab }: ScenarioContext, host: LabHostName, sql: string): Promise<string> =>
  queryLabPostgresHost(lab, host, sql).catch(() => '')

export async function findPostgresPrimaries(context: ScenarioContext, hosts = POSTGRES_HOSTS): Promise<LabHostName[]> {
  const primaries: LabHostName[] = []
  for (const host of hosts)
    if ((await tryQueryLabPostgresHost(context, host, 'select pg_is_in_recovery()')) === 'f') primaries.push(host)
  return primaries
}

/** Waits until exactly one PostgreSQL host is primary, and returns it with the standbys. Throws on timeout. */
export async function waitForSinglePostgresPrimary(
  context: ScenarioContext
): Promise<{ primary: LabHostName; standbys: LabHostName[] }> {
  let primaries: LabHostName[] = []
  await context.waitFor(
    'one PostgreSQL host is primary',
    CLUSTER_STATE_WAIT_TIMEOUT_MS,
    async () => {
      primaries = await findPostgresPrimaries(context)
      return primaries.length === 1
    },
    LAB_HOST_POLL_INTERVAL_MS
  )
  const [primary] = primaries as [LabHostName]
  return { primary, standbys: POSTGRES_HOSTS.filter(host => host !== primary) }
}

/** Waits until pgpool sends queries to all three PostgreSQL hosts again. Returns the wait in milliseconds. */
export const waitForAllPgpoolBackends = (context: ScenarioContext): Promise<number> =>
  context.waitFor(
    'pgpool sends queries to all three again',
    HOST_RECOVERY_TIMEOUT_MS,
    async () => {
      const [holder] = await context.lab.findAddressHolders(context.lab.databaseVirtualAddress, PGPOOL_HOSTS)
      if (!holder) return false
      const nodes = await tryQueryLabPostgresHost(context, holder, 'show pool_nodes')
      // The fourth field is pgpool's own view of the host. The fifth only shows that the host responds.
      return nodes.split('\n').filter(line => line.split('|')[3] === 'up').length === POSTGRES_HOSTS.length
    },
    3 * LAB_HOST_POLL_INTERVAL_MS
  )

/**
 * Waits until the pgpools receive each other's heartbeats; before that, none would detect an unresponsive peer. Returns
 * the pgpools whose log confirms it, even on timeout.
 */
export async function waitForPgpoolHeartbeats(context: ScenarioContext): Promise<LabHostName[]> {
  let readyHosts: LabHostName[] = []
  await orUndefined(
    context.waitFor(
      'each pgpool receives heartbeats',
      CLUSTER_STATE_WAIT_TIMEOUT_MS,
      async () => {
        readyHosts = []
        for (const host of PGPOOL_HOSTS) {
          const log = await runDocker(['logs', context.lab.container(host)], { withStderr: true })
          if (log.includes('watchdog: lifecheck started')) readyHosts.push(host)
        }
        return readyHosts.length === PGPOOL_HOSTS.length
      },
      LAB_HOST_POLL_INTERVAL_MS
    )
  )
  return readyHosts
}
