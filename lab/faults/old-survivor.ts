import { setTimeout as sleep } from 'node:timers/promises'
import type { LabHostName } from '../runner/network.ts'
import { areHostsHealthy, type FaultFactory } from './fault.ts'
import { createHostKillFault } from './host-kill.ts'
import { createNetworkCutFault } from './network-cut.ts'

/** The time for which the node is cut off, while the other node and the arbitrator acknowledge writes without it. */
const PARTITION_MS = 6_000

/**
 * Creates a fault that leaves only a Galera node with stale data: the node is cut off, and the up-to-date node crashes
 * just as it reconnects. The writes acknowledged in between exist only on the dead node, so no node may serve until
 * that one returns.
 */
export const createStaleSurvivorNodeFault: FaultFactory = (staleNode = 'mariadb02') => {
  const currentNode: LabHostName = staleNode === 'mariadb01' ? 'mariadb02' : 'mariadb01'
  const partition = createNetworkCutFault(staleNode)
  const crash = createHostKillFault(currentNode)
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
