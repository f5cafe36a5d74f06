import type { LabCluster } from '../runner/lab.ts'
import { type LabHostName, UNUSED_MAC_ADDRESS } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'

const DATABASE_HOSTS = /^(mariadb|arbitrator|pg\d)/

const getPeerAddresses = (lab: LabCluster, host: LabHostName) =>
  lab.hosts.filter(other => other !== host && DATABASE_HOSTS.test(other)).map(other => lab.address(other))

const execForEachPeer = (lab: LabCluster, host: LabHostName, command: string) =>
  lab.exec(host, ['sh', '-c', `for ip; do ${command} || exit 1; done`, 'sh', ...getPeerAddresses(lab, host)])

/**
 * Creates a one-way partition: the host's packets to the other database hosts go to an unused MAC address, as with a
 * stale ARP entry. The host still receives their packets, and balancers and web servers still receive its own.
 */
export const createOneWayPartitionFault = (host: LabHostName): Fault => {
  let unacknowledgedBytes = 0
  return {
    name: `${host} unheard by the other database hosts`,
    inject: async lab => {
      unacknowledgedBytes = 0
      await execForEachPeer(lab, host, `ip neigh replace $ip lladdr ${UNUSED_MAC_ADDRESS} nud permanent dev eth0`)
    },
    heal: async lab => {
      // Sum the send queues: bytes that were sent but not acknowledged.
      const sockets = await execForEachPeer(lab, host, 'ss -Htn dst $ip').catch(() => '')
      for (const line of sockets.split('\n')) unacknowledgedBytes += Number(line.trim().split(/\s+/)[2] ?? 0)
      await execForEachPeer(lab, host, 'ip neigh flush to $ip dev eth0 nud permanent')
    },
    isHealed: lab => areHostsHealthy(lab, [host]),
    describeEffect: async () =>
      unacknowledgedBytes > 0 ? `${unacknowledgedBytes} bytes were unacknowledged when it was healed` : undefined
  }
}
