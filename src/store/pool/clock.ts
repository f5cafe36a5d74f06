/** A source of time and timers. Tests inject one that they advance manually. */
export interface Clock {
  /** Returns monotonic milliseconds since an arbitrary origin. */
  now(): number
  after(ms: number, callback: () => void): TimerHandle
}

export interface TimerHandle {
  cancel(): void
  /** Lets the process exit while the timer is pending. */
  unref(): TimerHandle
}

export const realClock: Clock = {
  now: () => performance.now(),
  after(ms, callback) {
    const timeout = setTimeout(callback, ms)
    const timer: TimerHandle = {
      cancel: () => clearTimeout(timeout),
      unref() {
        timeout.unref()
        return timer
      }
    }
    return timer
  }
}
