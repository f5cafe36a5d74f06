import { runDocker } from '../runner/docker.ts'
import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'

/** The hosts that can hold the database's virtual IP address. */
const DATABASE_BALANCERS: readonly Host[] = ['haproxy03', 'haproxy04', 'pgpool01', 'pgpool02', 'pgpool03']
const getDatabaseBalancers = (lab: Lab) => DATABASE_BALANCERS.filter(host => lab.hosts.includes(host))

const setBlackholeRoutes = (lab: Lab, action: 'replace' | 'del', hosts: readonly Host[]) =>
  Promise.all(
    getDatabaseBalancers(lab).flatMap(balancer =>
      hosts.map(host => lab.exec(balancer, ['ip', 'route', action, 'blackhole', `${lab.address(host)}/32`]))
    )
  )

/**
 * Drops all packets from the database's address to these web servers. The other web servers and the web balancers are
 * unaffected.
 */
export const cutOffFromDatabase: FaultFactory = (...hosts) => {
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
