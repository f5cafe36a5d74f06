import { setTimeout as sleep } from 'node:timers/promises'
import type { LabHostName } from '../runner/network.ts'
import { CLUSTER_STATE_WAIT_TIMEOUT_MS } from '../runner/timeouts.ts'
import { pollUntil } from '../runner/waiting.ts'
import { areHostsHealthy, type Fault } from './fault.ts'
import { createHostKillFault } from './host-kill.ts'
import { createSlowDiskFault } from './slow-disk.ts'

/** The time for which the healthy node acknowledges writes that the slow one has not applied. */
const BACKLOG_MS = 3_000

/**
 * Creates a fault that kills the healthy Galera node while the other is out of service with a slow disk. It needs a
 * workload, because an idle node does not fall behind.
 */
export const createSlowSurvivorFault = (slowNode: LabHostName): Fault => {
  const healthyNode: LabHostName = slowNode === 'mariadb01' ? 'mariadb02' : 'mariadb01'
  const slowDisk = createSlowDiskFault(slowNode)
  const crash = createHostKillFault(healthyNode)
  return {
    name: `kill -9 of ${healthyNode} while ${slowNode} is out with a slow disk`,
    inject: async lab => {
      await slowDisk.inject(lab)
      await pollUntil(`${slowNode} out of service`, CLUSTER_STATE_WAIT_TIMEOUT_MS, async () =>
        /^service=out$/m.test(await lab.exec(healthyNode, ['ask', lab.address(slowNode)]).catch(() => ''))
      )
      await sleep(BACKLOG_MS)
      await crash.inject(lab)
    },
    heal: async lab => {
      await slowDisk.heal(lab)
      await crash.heal(lab)
    },
    isHealed: lab => areHostsHealthy(lab, [slowNode, healthyNode, 'arbitrator'])
  }
}
