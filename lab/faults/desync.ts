import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { createSlowDiskFault } from './slow-disk.ts'

/**
 * Creates a fault in which an operator desyncs a Galera node. Its disk is then slowed down, so that its data really is
 * stale.
 */
export const createDesyncFault = (host: LabHostName): Fault => {
  const slowDisk = createSlowDiskFault(host)
  const setDesync = (lab: LabCluster, value: 'on' | 'off'): Promise<string> =>
    lab.exec(host, ['mariadb', '--execute', `set global wsrep_desync = ${value}`])
  let lastStatus = ''
  return {
    name: `wsrep_desync on ${host}`,
    inject: async lab => {
      await setDesync(lab, 'on')
      await slowDisk.inject(lab)
    },
    heal: async lab => {
      lastStatus = await lab.exec('arbitrator', ['ask', lab.address(host)]).catch(() => '')
      await slowDisk.heal(lab)
      await setDesync(lab, 'off')
    },
    isHealed: lab => areHostsHealthy(lab, [host]),
    describeEffect: async () => {
      const backlog = /^wsrep_local_recv_queue=(\d+)$/m.exec(lastStatus)?.[1]
      return /^desynced=yes$/m.test(lastStatus) ? `still desynced at the end, ${backlog} write sets behind` : undefined
    }
  }
}
