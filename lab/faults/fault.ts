import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'

/** A failure that the lab can inject and heal. Healing a healthy host does nothing. */
export interface Fault {
  /** A noun phrase that can be the subject of a sentence, such as "kill -9 of haproxy01". */
  name: string
  inject(lab: Lab): Promise<void>
  heal(lab: Lab): Promise<void>
  isHealed(lab: Lab): Promise<boolean>
  /**
   * Returns evidence that the fault took effect, or undefined if there is none. Called after healing, for faults whose
   * effect is not obvious.
   */
  describeEffect?(lab: Lab): Promise<string | undefined>
}

export type FaultFactory = (...hosts: Host[]) => Fault

export const areHostsHealthy = async (lab: Lab, hosts: readonly Host[]) => {
  for (const host of hosts) if (!(await lab.isHealthy(host))) return false
  return true
}
