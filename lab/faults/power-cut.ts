import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { killHosts } from './kill.ts'

/**
 * Returns all hosts except `client`, which runs the workload, and `door`, which forwards this computer's ports to the
 * lab.
 */
const getServerHosts = (lab: Lab): [Host, ...Host[]] =>
  lab.hosts.filter(host => host !== 'client' && host !== 'door') as [Host, ...Host[]]

/** Kills all server hosts at once with SIGKILL. Their disks are preserved. */
export const cutPower = (): Fault => ({
  name: 'power cut of everything',
  inject: lab => killHosts(...getServerHosts(lab)).inject(lab),
  heal: lab => killHosts(...getServerHosts(lab)).heal(lab),
  isHealed: lab => areHostsHealthy(lab, getServerHosts(lab))
})
