import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { runDocker } from '../runner/docker.ts'
import { HOST_POLL_INTERVAL_MS } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { HEAL_TIMEOUT_MS, STATE_TIMEOUT_MS } from '../runner/timeouts.ts'
import { PGPOOL_HOSTS, POSTGRES_HOSTS, queryPostgres } from './postgres-query.ts'

/** Runs a query on one host. Returns an empty string if it fails. */
export const tryQueryPostgres = ({ lab }: ScenarioContext, host: Host, sql: string): Promise<string> =>
  queryPostgres(lab, host, sql).catch(() => '')

export async function findPostgresPrimaries(context: ScenarioContext, hosts = POSTGRES_HOSTS): Promise<Host[]> {
  const primaries: Host[] = []
  for (const host of hosts)
    if ((await tryQueryPostgres(context, host, 'select pg_is_in_recovery()')) === 'f') primaries.push(host)
  return primaries
}

/** Waits until exactly one PostgreSQL host is primary, and returns it with the standbys. Throws on timeout. */
export async function waitForPostgresRoles(context: ScenarioContext): Promise<{ primary: Host; standbys: Host[] }> {
  let primaries: Host[] = []
  await context.waitFor(
    'one PostgreSQL host is primary',
    STATE_TIMEOUT_MS,
    async () => {
      primaries = await findPostgresPrimaries(context)
      return primaries.length === 1
    },
    HOST_POLL_INTERVAL_MS
  )
  const [primary] = primaries as [Host]
  return { primary, standbys: POSTGRES_HOSTS.filter(host => host !== primary) }
}

/** Waits until pgpool sends queries to all three PostgreSQL hosts again. Returns the wait in milliseconds. */
export const waitForAllPgpoolBackends = (context: ScenarioContext): Promise<number> =>
  context.waitFor(
    'pgpool sends queries to all three again',
    HEAL_TIMEOUT_MS,
    async () => {
      const [holder] = await context.lab.findAddressHolders(context.lab.databaseVirtualAddress, PGPOOL_HOSTS)
      if (!holder) return false
      const nodes = await tryQueryPostgres(context, holder, 'show pool_nodes')
      // The fourth field is pgpool's own view of the host. The fifth only shows that the host responds.
      return nodes.split('\n').filter(line => line.split('|')[3] === 'up').length === POSTGRES_HOSTS.length
    },
    3 * HOST_POLL_INTERVAL_MS
  )

/**
 * Waits until the pgpools receive each other's heartbeats; before that, none would detect an unresponsive peer. Returns
 * the pgpools whose log confirms it, even on timeout.
 */
export async function waitForPgpoolHeartbeats(context: ScenarioContext): Promise<Host[]> {
  let readyHosts: Host[] = []
  await orUndefined(
    context.waitFor(
      'each pgpool receives heartbeats',
      STATE_TIMEOUT_MS,
      async () => {
        readyHosts = []
        for (const host of PGPOOL_HOSTS) {
          const log = await runDocker(['logs', context.lab.container(host)], { withStderr: true })
          if (log.includes('watchdog: lifecheck started')) readyHosts.push(host)
        }
        return readyHosts.length === PGPOOL_HOSTS.length
      },
      HOST_POLL_INTERVAL_MS
    )
  )
  return readyHosts
}
