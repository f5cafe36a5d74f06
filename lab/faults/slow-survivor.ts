import { setTimeout as sleep } from 'node:timers/promises'
import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { pollUntil } from '../runner/waiting.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { createHostKillFault } from './host-kill.ts'
import { createSlowDiskFault } from './slow-disk.ts'

/** How long the slow node is out first. With a flush at each commit, it would need far longer than that to catch up. */
const OUT_OF_SERVICE_MS = 120_000

/**
 * Creates a fault that kills the healthy Galera node while the other is out of service with a slow disk. It needs a
 * workload, because an idle node does not fall behind.
 */
export const createSlowSurvivorFault = (slowNode: LabHostName): Fault => {
  const healthyNode: LabHostName = slowNode === 'mariadb01' ? 'mariadb02' : 'mariadb01'
  const slowDisk = createSlowDiskFault(slowNode)
  const crash = createHostKillFault(healthyNode)
  const readStatus = (lab: LabCluster): Promise<string> =>
    lab.exec(healthyNode, ['ask', lab.address(slowNode)]).catch(() => '')
  const isOut = (status: string): boolean => /^service=out$/m.test(status)
  let lastStatus = ''
  return {
    name: `kill -9 of ${healthyNode} while ${slowNode} is out with a slow disk`,
    inject: async lab => {
      await slowDisk.inject(lab)
      await pollUntil(`${slowNode} out of service`, CLUSTER_STATE_WAIT_TIMEOUT_MS, async () =>
        isOut(await readStatus(lab))
      )
      await sleep(OUT_OF_SERVICE_MS)
      lastStatus = await readStatus(lab)
      await crash.inject(lab)
    },
    heal: async lab => {
      await slowDisk.heal(lab)
      await crash.heal(lab)
    },
    isHealed: lab => areHostsHealthy(lab, [slowNode, healthyNode, 'arbitrator']),
    describeEffect: async () => {
      const backlog = /^wsrep_local_recv_queue=(\d+)$/m.exec(lastStatus)?.[1]
      return isOut(lastStatus) ? `out for ${OUT_OF_SERVICE_MS / 1000} s, then ${backlog} write sets behind` : undefined
    }
  }
}
