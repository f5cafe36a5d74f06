import { orUndefined, type ScenarioContext } from '../runner/context.ts'
import { runDocker } from '../runner/docker.ts'
import { HOST_POLL_INTERVAL_MS, type Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { HEAL_TIMEOUT_MS, STATE_TIMEOUT_MS } from '../runner/timeouts.ts'

export const POSTGRES_HOSTS: readonly Host[] = ['pg01', 'pg02', 'pg03']
export const PGPOOL_HOSTS: readonly Host[] = ['pgpool01', 'pgpool02', 'pgpool03']

export const isPostgresHost = (host: Host): boolean => POSTGRES_HOSTS.includes(host)

/** As a superuser, for whom PostgreSQL keeps places: gets in although the table is full. @throws CommandError */
export const queryPostgres = async (lab: Lab, host: Host, sql: string): Promise<string> =>
  (await lab.exec(host, ['psql', '-U', 'postgres', '-h', '127.0.0.1', '-AXtqc', sql])).trim()

/** The answer of one host to one query; empty when it does not answer. */
export const tryQueryPostgres = ({ lab }: ScenarioContext, host: Host, sql: string): Promise<string> =>
  queryPostgres(lab, host, sql).catch(() => '')

/** Ends the application's sessions on the host, as an administrator would. @throws CommandError */
export const terminatePostgresSessions = async (lab: Lab, host: Host): Promise<void> => {
  await queryPostgres(lab, host, "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'carrinho'")
}

export async function findPostgresPrimaries(context: ScenarioContext, hosts = POSTGRES_HOSTS): Promise<Host[]> {
  const primaries: Host[] = []
  for (const host of hosts)
    if ((await tryQueryPostgres(context, host, 'select pg_is_in_recovery()')) === 'f') primaries.push(host)
  return primaries
}

/** Waits until there is one primary. @throws when there is none in time */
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

/** Waits until pgpool sends queries to all three hosts again; how long that took, in milliseconds. */
export const waitForAllPgpoolBackends = (context: ScenarioContext): Promise<number> =>
  context.waitFor(
    'pgpool sends queries to all three again',
    HEAL_TIMEOUT_MS,
    async () => {
      const [holder] = await context.lab.findAddressHolders(context.lab.databaseVirtualAddress, PGPOOL_HOSTS)
      if (!holder) return false
      const nodes = await tryQueryPostgres(context, holder, 'show pool_nodes')
      // The fourth field is pgpool's own view; the next one only says that the host answers.
      return nodes.split('\n').filter(line => line.split('|')[3] === 'up').length === POSTGRES_HOSTS.length
    },
    3 * HOST_POLL_INTERVAL_MS
  )

/** Waits for the pgpools to hear each other's heartbeats, before which none misses a silent one; those that do, as their logs say. */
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
