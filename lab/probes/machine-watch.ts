import { createInterface } from 'node:readline'
import type { LabCluster } from '../runner/lab.ts'
import type { MachineStall } from '../workload/machine.ts'

/**
 * Records disk and CPU stalls of the machine that runs all the lab's hosts. A shopper's measured wait is only
 * meaningful together with these stalls.
 */
export class MachineStallMonitor {
  readonly #child: ReturnType<LabCluster['spawnOnHost']>
  readonly #stalls: MachineStall[] = []

  constructor(lab: LabCluster) {
    this.#child = lab.spawnOnHost('client', ['node', '/lab/workload/machine.ts'])
    if (!this.#child.stdout) throw new Error('the machine stall monitor has no stdout')
    createInterface({ input: this.#child.stdout }).on('line', text => {
      const stall = parseStall(text)
      if (stall) this.#stalls.push(stall)
    })
  }

  /**
   * Returns the longest disk stall and CPU stall that overlap the interval, in milliseconds. 0 means that none reached
   * the reporting threshold.
   */
  getLongestStalls(fromMs: number, untilMs: number): Record<MachineStall['what'], number> {
    const longest = { disk: 0, processor: 0 }
    for (const { at, ms, what } of this.#stalls) {
      if (at + ms >= fromMs && at <= untilMs) longest[what] = Math.max(longest[what], ms)
    }
    return longest
  }

  end(): void {
    this.#child.stdin?.end()
  }
}

/** Returns undefined for a line that was truncated because the run was interrupted. */
function parseStall(text: string): MachineStall | undefined {
  try {
    return JSON.parse(text) as MachineStall
  } catch {
    return undefined
  }
}
