import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { areHealthy, type Fault } from './fault.ts'

const DATABASE_HOSTS = /^(mariadb|arbitrator|pg\d)/
const NOBODY = '02:00:00:00:00:01'

const othersOf = (lab: Lab, host: Host) =>
  lab.hosts.filter(other => other !== host && DATABASE_HOSTS.test(other)).map(other => lab.address(other))

const forOthers = (lab: Lab, host: Host, command: string) =>
  lab.exec(host, ['sh', '-c', `for ip; do ${command} || exit 1; done`, 'sh', ...othersOf(lab, host)])

/**
 * A cut in one direction: what the host sends to the other database hosts goes to a network card that nobody has, as with an
 * outdated ARP entry. It still hears them, and balancers and web servers still hear it.
 */
export const mute = (host: Host): Fault => {
  let unheard = 0
  return {
    name: `${host} unheard by the other database hosts`,
    inject: async lab => {
      unheard = 0
      await forOthers(lab, host, `ip neigh replace $ip lladdr ${NOBODY} nud permanent dev eth0`)
    },
    heal: async lab => {
      // What it has sent and nobody has acknowledged, in bytes.
      const waiting = await forOthers(lab, host, 'ss -Htn dst $ip').catch(() => '')
      for (const line of waiting.split('\n')) unheard += Number(line.trim().split(/\s+/)[2] ?? 0)
      await forOthers(lab, host, 'ip neigh flush to $ip dev eth0 nud permanent')
    },
    isHealed: lab => areHealthy(lab, [host]),
    effect: async () => (unheard > 0 ? `${unheard} bytes sent and unheard as it was healed` : undefined)
  }
}
