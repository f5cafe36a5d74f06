import { setTimeout as sleep } from 'node:timers/promises'
import { areHostsHealthy, type FaultFactory } from './fault.ts'
import { freezeHosts } from './freeze.ts'
import { killHosts } from './kill.ts'

/** Longer than evs.suspect_timeout plus evs.inactive_timeout of lab.options: the survivor counts it as gone. Milliseconds. */
const ARBITRATOR_FREEZE_MS = 3_500

/**
 * Two of a cluster's three votes at once: the hosts crash while the arbitrator says nothing. It speaks again after seconds, but
 * then each side is a minority of the last Primary component, and Galera forms a new one only when all its members are back.
 */
export const loseQuorum: FaultFactory = (...hosts) => {
  const arbitratorFreeze = freezeHosts('arbitrator')
  const crash = killHosts(...hosts)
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
