import { setImmediate as flushPromises } from 'node:timers/promises'
import type { Clock, TimerHandle } from '../../src/store/pool/clock.ts'

/** A fake clock whose time moves only when `advance` is called. */
export class ManualClock implements Clock {
  #now = 1_000_000
  readonly #timers = new Set<{ at: number; callback: () => void }>()

  now(): number {
    return this.#now
  }

  after(ms: number, callback: () => void): TimerHandle {
    const entry = { at: this.#now + Math.max(1, ms), callback }
    this.#timers.add(entry)
    const timer: TimerHandle = { cancel: () => void this.#timers.delete(entry), unref: () => timer }
    return timer
  }

  sleep(ms: number): Promise<void> {
    return new Promise(resolve => this.after(ms, resolve))
  }

  /** Moves time forward by `ms`. Fires each due timer at its own time, and lets promise callbacks run in between. */
  async advance(ms: number): Promise<void> {
    const until = this.#now + ms
    for (;;) {
      await flushPromises()
      const [next] = [...this.#timers].filter(({ at }) => at <= until).sort((a, b) => a.at - b.at)
      if (next === undefined) break
      this.#timers.delete(next)
      this.#now = Math.max(this.#now, next.at)
      next.callback()
    }
    this.#now = until
  }
}
