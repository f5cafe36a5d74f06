import { setImmediate as nextTurn } from 'node:timers/promises'

export const SIMULATION_START_EPOCH_MS = Date.UTC(2030, 0, 1)

interface Timer {
  id: number
  at: number
  callback: () => unknown
}

/**
 * A clock with virtual time. Timers run one at a time, in a fixed order, and each runs to completion before the next.
 */
export class VirtualClock {
  now = SIMULATION_START_EPOCH_MS
  /** The time at which the devices last woke from `suspend`. */
  wokeAt = SIMULATION_START_EPOCH_MS
  private timers: Timer[] = []
  private lastId = 0

  /**
   * Schedules a callback. The clock awaits a promise that it returns, so that promise must not depend on another timer.
   */
  schedule(delayMs: number, callback: () => unknown): number {
    const timer = { id: ++this.lastId, at: this.now + Math.max(0, Math.ceil(delayMs)), callback }
    this.timers.splice(this.timers.findLastIndex(({ at }) => at <= timer.at) + 1, 0, timer)
    return timer.id
  }

  cancel(id: number | undefined): void {
    this.timers = this.timers.filter(timer => timer.id !== id)
  }

  async advance(durationMs: number): Promise<void> {
    const end = this.now + durationMs
    await drainEventLoop()
    while (this.timers[0] && this.timers[0].at <= end) {
      const { at, callback } = this.timers.shift() as Timer
      this.now = Math.max(this.now, at)
      await callback()
      await drainEventLoop()
    }
    this.now = end
  }

  /** Lets time pass while all devices sleep. Their timers resume where they were. */
  suspend(durationMs: number): void {
    this.now += durationMs
    this.wokeAt = this.now
    for (const timer of this.timers) timer.at += durationMs
  }
}

/** Waits for pending promises and for fake-indexeddb, which schedules its work with `setImmediate`. */
export async function drainEventLoop(): Promise<void> {
  do await nextTurn()
  while (process.getActiveResourcesInfo().includes('Immediate'))
}
