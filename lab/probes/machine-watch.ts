import { createInterface } from 'node:readline'
import type { Lab } from '../runner/lab.ts'
import type { MachineStall } from '../workload/machine.ts'

/**
 * Watches the one machine under all the lab's hosts while they are broken: what a shopper waited is only as good as the disk
 * and the processor that everybody shared meanwhile.
 */
export class MachineStallMonitor {
  readonly #child: ReturnType<Lab['spawnOnHost']>
  readonly #stalls: MachineStall[] = []

  constructor(lab: Lab) {
    this.#child = lab.spawnOnHost('client', ['node', '/lab/workload/machine.ts'])
    if (!this.#child.stdout) throw new Error('the machine stall monitor has no stdout')
    createInterface({ input: this.#child.stdout }).on('line', text => {
      const stall = parseStall(text)
      if (stall) this.#stalls.push(stall)
    })
  }

  /** The longest moments of disk and of processor that touch the time between, in milliseconds; 0 when none was worth telling. */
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

/** Undefined for what was cut off in the middle, because the run was. */
function parseStall(text: string): MachineStall | undefined {
  try {
    return JSON.parse(text) as MachineStall
  } catch {
    return undefined
  }
}
