/** A source of time and timers. Tests inject one that they advance manually. */
export interface Clock {
  /** Returns monotonic milliseconds since an arbitrary origin. */
  now(): number
  after(ms: number, callback: () => void): Timer
}

export interface Timer {
  cancel(): void
  /** Lets the process exit while the timer is pending. */
  unref(): Timer
}

export const realClock: Clock = {
  now: () => performance.now(),
  after(ms, callback) {
    const timeout = setTimeout(callback, ms)
    const timer: Timer = {
      cancel: () => clearTimeout(timeout),
      unref() {
        timeout.unref()
        return timer
      }
    }
    return timer
  }
}
