import { runDocker } from '../runner/docker.ts'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/** The hosts that can hold the database's virtual IP address. */
const DATABASE_BALANCERS: readonly LabHostName[] = ['haproxy03', 'haproxy04', 'pgpool01', 'pgpool02', 'pgpool03']
const getDatabaseBalancers = (lab: LabCluster) => DATABASE_BALANCERS.filter(host => lab.hosts.includes(host))

const setBlackholeRoutes = (lab: LabCluster, action: 'replace' | 'del', hosts: readonly LabHostName[]) =>
  Promise.all(
    getDatabaseBalancers(lab).flatMap(balancer =>
      hosts.map(host => lab.exec(balancer, ['ip', 'route', action, 'blackhole', `${lab.address(host)}/32`]))
    )
  )

/**
 * Creates a fault that drops all packets from the database's address to these web servers. The other web servers and
 * the web balancers are unaffected.
 */
export const createDatabaseUnreachableFault: FaultFactory = (...hosts) => {
  let since = new Date()
  return {
    name: `loss of the database on ${hosts.join(' and ')} alone`,
    inject: async lab => {
      since = new Date()
      await setBlackholeRoutes(lab, 'replace', hosts)
    },
    heal: async lab => void (await setBlackholeRoutes(lab, 'del', hosts).catch(() => undefined)),
    isHealed: lab => areHostsHealthy(lab, hosts),
    describeEffect: async lab => {
      const logs = await Promise.all(
        hosts.map(host => runDocker(['logs', '--since', since.toISOString(), lab.container(host)]))
      )
      return logs.every(log => /database unreachable/.test(log)) ? `${hosts.join(' and ')} logged the loss` : undefined
    }
  }
}
