import { isPostgresHost, terminatePostgresSessions } from '../probes/postgres-query.ts'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { pollUntil } from '../runner/waiting.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

const DELAY_MS = 2_000
const BALANCERS = ['haproxy03', 'haproxy04'] as const
/** The relay's port and the database server's port, for each engine. */
const PORTS = { mariadb: [3307, 3306], postgres: [5433, 5432] } as const

/**
 * Creates a fault that delays each of the application's statements by two seconds, through a relay on the node. The
 * node still looks healthy: pings and logins are not delayed. MariaDB connections are redirected through the balancers'
 * admin socket. PostgreSQL connections are redirected by the host's packet filter, because pgpool cannot be switched to
 * another port.
 */
export const createSlowDatabaseFault = (...hosts: [LabHostName, ...LabHostName[]]): Fault => ({
  name: `statements on ${hosts.join(' and ')} delayed ${DELAY_MS / 1000} s`,
  inject: async lab => {
    for (const host of hosts) {
      const [port, target] = PORTS[isPostgresHost(host) ? 'postgres' : 'mariadb']
      await lab.exec(host, ['rm', '-f', '/run/lab/slow-relay'])
      const relay = lab.spawnOnHost(host, ['slow-relay', String(port), String(target), String(DELAY_MS)])
      relay.on('error', () => undefined)
      await pollUntil(
        `the relay on ${host}`,
        CLUSTER_STATE_WAIT_TIMEOUT_MS,
        async () => (await countDelayed(lab, host)) !== undefined
      )
      await routeConnections(lab, host, true)
    }
  },
  heal: async lab => {
    for (const host of hosts) {
      await routeConnections(lab, host, false)
      await lab.exec(host, ['pkill', '-f', '^/usr/bin/perl.*slow-relay']).catch(() => '')
    }
  },
  isHealed: lab => areHostsHealthy(lab, hosts),
  describeEffect: async lab => {
    const counts = await Promise.all(hosts.map(host => countDelayed(lab, host)))
    return counts.every(Boolean) ? `statements delayed: ${counts.join(', ')}` : undefined
  }
})

/** Returns how many statements the relay has delayed, or undefined if no relay has started. */
async function countDelayed(lab: LabCluster, host: LabHostName): Promise<number | undefined> {
  const text = await lab.exec(host, ['cat', '/run/lab/slow-relay']).catch(() => '')
  return text.trim() === '' ? undefined : Number(text)
}

/** Routes new connections to the node through the relay or directly, and terminates the open ones. */
async function routeConnections(lab: LabCluster, host: LabHostName, throughRelay: boolean): Promise<void> {
  if (isPostgresHost(host)) {
    const [port, target] = PORTS.postgres
    await lab.exec(host, ['nft', 'delete', 'table', 'ip', 'slow']).catch(() => '')
    if (throughRelay) {
      const chain = 'add chain ip slow in { type nat hook prerouting priority dstnat; }'
      const rule = `add rule ip slow in tcp dport ${target} redirect to :${port}`
      await lab.exec(host, ['nft', `add table ip slow; ${chain}; ${rule}`])
    }
    return terminatePostgresSessions(lab, host)
  }
  const port = PORTS.mariadb[throughRelay ? 0 : 1]
  const server = `galera_cluster_backend/${host}`
  for (const balancer of BALANCERS.filter(candidate => lab.hosts.includes(candidate))) {
    await lab.exec(balancer, ['haproxy-admin', `set server ${server} addr ${lab.address(host)} port ${port}`])
    await lab.exec(balancer, ['haproxy-admin', `shutdown sessions server ${server}`])
  }
}
