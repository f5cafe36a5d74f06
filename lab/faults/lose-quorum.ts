import { setTimeout as sleep } from 'node:timers/promises'
import { areHostsHealthy, type FaultFactory } from './fault.ts'
import { createHostFreezeFault } from './host-freeze.ts'
import { createHostKillFault } from './host-kill.ts'

/**
 * The time for which the arbitrator is frozen: longer than evs.suspect_timeout plus evs.inactive_timeout in
 * galera.options, so that the surviving node evicts it.
 */
const ARBITRATOR_FREEZE_MS = 3_500

/**
 * Creates a fault that removes two of the cluster's three votes at once: the hosts crash while the arbitrator is
 * frozen. The arbitrator resumes after a few seconds, but each side is then a minority of the last Primary component,
 * and Galera forms a new one only when all its members are back.
 */
export const createQuorumLossFault: FaultFactory = (...hosts) => {
  const arbitratorFreeze = createHostFreezeFault('arbitrator')
  const crash = createHostKillFault(...hosts)
  return {
    name: `${crash.name} while the arbitrator is silent`,
    inject: async lab => {
      await arbitratorFreeze.inject(lab)
      await crash.inject(lab)
      await sleep(ARBITRATOR_FREEZE_MS)
      await arbitratorFreeze.heal(lab)
    },
    heal: async lab => {
      await arbitratorFreeze.heal(lab)
      await crash.heal(lab)
    },
    isHealed: lab => areHostsHealthy(lab, [...hosts, 'arbitrator'])
  }
}
