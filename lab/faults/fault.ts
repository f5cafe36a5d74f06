import type { LabCluster } from '../runner/lab.ts'
import type { LabHostName } from '../runner/network.ts'

/** A failure that the lab can inject and heal. Healing a healthy host does nothing. */
export interface Fault {
  /** A noun phrase that can be the subject of a sentence, such as "kill -9 of haproxy01". */
  name: string
  inject(lab: LabCluster): Promise<void>
  heal(lab: LabCluster): Promise<void>
  isHealed(lab: LabCluster): Promise<boolean>
  /**
   * Returns evidence that the fault took effect, or undefined if there is none. Called after healing, for faults whose
   * effect is not obvious.
   */
  describeEffect?(lab: LabCluster): Promise<string | undefined>
}

export type FaultFactory = (...hosts: LabHostName[]) => Fault

export const areHostsHealthy = async (lab: LabCluster, hosts: readonly LabHostName[]) => {
  for (const host of hosts) if (!(await lab.isHealthy(host))) return false
  return true
}
