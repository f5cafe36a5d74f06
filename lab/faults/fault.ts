import type { Lab } from '../runner/lab.ts'
import type { Host } from '../runner/network.ts'

/** Something that breaks, with its heal. Healing what is well does nothing. */
export interface Fault {
  /** As a sentence's subject: "kill -9 of haproxy01". */
  name: string
  inject(lab: Lab): Promise<void>
  heal(lab: Lab): Promise<void>
  isHealed(lab: Lab): Promise<boolean>
  /** Where its effect is not plain to see: asked after the heal, what shows that it struck. Undefined: nothing does. */
  describeEffect?(lab: Lab): Promise<string | undefined>
}

export type FaultFactory = (...hosts: Host[]) => Fault

export const areHostsHealthy = async (lab: Lab, hosts: readonly Host[]) => {
  for (const host of hosts) if (!(await lab.isHealthy(host))) return false
  return true
}
