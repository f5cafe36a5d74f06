import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { createHostKillFault } from './host-kill.ts'

/**
 * Returns all hosts except `client`, which runs the workload, and `door`, which forwards this computer's ports to the
 * lab.
 */
const getServerHosts = (lab: LabCluster): [LabHostName, ...LabHostName[]] =>
  lab.hosts.filter(host => host !== 'client' && host !== 'door') as [LabHostName, ...LabHostName[]]

/** Creates a fault that kills all server hosts at once with SIGKILL. Their disks are preserved. */
export const createClusterPowerCutFault = (): Fault => ({
  name: 'power cut of everything',
  inject: lab => createHostKillFault(...getServerHosts(lab)).inject(lab),
  heal: lab => createHostKillFault(...getServerHosts(lab)).heal(lab),
  isHealed: lab => areHostsHealthy(lab, getServerHosts(lab))
})
