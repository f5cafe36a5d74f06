// Monitors the machine that all the lab's hosts share, and prints one JSON line per stall. `disk` means that a 4 KB
// write was slow; `processor` means that a timer fired late. Exits when standard input closes.

import { open, unlink } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'

/** One stall of the machine's disk or CPU: its start in Unix time and its duration, both in milliseconds. */
export interface MachineStall {
  at: number
  ms: number
  what: 'disk' | 'processor'
}

/** The shortest delay that is reported as a stall. Shorter delays are normal on any machine. */
const MIN_STALL_MS = 20
const TIMER_MS = 20
/** The pause between the writes that test the disk: long enough that they add no significant load. */
const WRITE_INTERVAL_MS = 50
const FILE = '/var/tmp/standstill'

const reportStall = (stall: MachineStall) => {
  if (stall.ms >= MIN_STALL_MS) process.stdout.write(`${JSON.stringify(stall)}\n`)
}

let isStopped = false
process.stdin.resume()
for (const event of ['end', 'error']) process.stdin.on(event, () => (isStopped = true))

async function watchCpu(): Promise<void> {
  while (!isStopped) {
    const at = Date.now()
    const before = performance.now()
    await sleep(TIMER_MS)
    reportStall({ at, ms: Math.round(performance.now() - before - TIMER_MS), what: 'processor' })
  }
}

async function watchDisk(): Promise<void> {
  const file = await open(FILE, 'w')
  const block = Buffer.alloc(4096, 1)
  while (!isStopped) {
    const at = Date.now()
    const before = performance.now()
    await file.write(block, 0, block.length, 0)
    await file.datasync()
    reportStall({ at, ms: Math.round(performance.now() - before), what: 'disk' })
    await sleep(WRITE_INTERVAL_MS)
  }
  await file.close()
  await unlink(FILE)
}

await Promise.all([watchCpu(), watchDisk()])
