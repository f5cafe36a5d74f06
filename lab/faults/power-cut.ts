import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { killHosts } from './kill.ts'

/** Every machine of the lab but the shoppers' own, and the door through which this computer looks in. */
const getServerHosts = (lab: Lab): [Host, ...Host[]] =>
  lab.hosts.filter(host => host !== 'client' && host !== 'door') as [Host, ...Host[]]

/** kill -9 of everything at one moment, disks kept. */
export const cutPower = (): Fault => ({
  name: 'power cut of everything',
  inject: lab => killHosts(...getServerHosts(lab)).inject(lab),
  heal: lab => killHosts(...getServerHosts(lab)).heal(lab),
  isHealed: lab => areHostsHealthy(lab, getServerHosts(lab))
})
