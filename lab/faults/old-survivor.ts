import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../runner/network.ts'
import { cutNetwork } from './cut.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'
import { killHosts } from './kill.ts'

/** Cut off, while the other node and the arbitrator go on and acknowledge what it does not have. Milliseconds. */
const PARTITION_MS = 6_000

/**
 * The Galera node that is left has an old copy: it was cut off, and as it comes back the one that went on without it crashes. What
 * was acknowledged meanwhile is on the dead one alone, so nobody may serve until that has returned.
 */
export const leaveStaleSurvivor: FaultFactory = (staleNode = 'mariadb02') => {
  const currentNode: Host = staleNode === 'mariadb01' ? 'mariadb02' : 'mariadb01'
  const partition = cutNetwork(staleNode)
  const crash = killHosts(currentNode)
  return {
    name: `kill -9 of ${currentNode} as ${staleNode} comes back with an old copy`,
    inject: async lab => {
      await partition.inject(lab)
      await sleep(PARTITION_MS)
      await crash.inject(lab)
      await partition.heal(lab)
    },
    heal: async lab => {
      await partition.heal(lab)
      await crash.heal(lab)
    },
    isHealed: lab => areHostsHealthy(lab, [staleNode, currentNode, 'arbitrator'])
  }
}
