/** Within this, a second signal is the first one again: npm hands on what the terminal has already sent to everyone. */
const DUPLICATE_SIGNAL_WINDOW_MS = 1_500

export interface InterruptListener {
  /** Aborted by the first Ctrl-C, or TERM. */
  readonly signal: AbortSignal
  /** No longer listens. */
  off(): void
}

/** The first Ctrl-C or TERM aborts, so that what is broken is healed; the next one ends the process at once. */
export function listenForInterrupt(messages: { first: string; second: string }): InterruptListener {
  const controller = new AbortController()
  let firstSignalAt = Number.POSITIVE_INFINITY
  const onSignal = () => {
    if (!controller.signal.aborted) {
      firstSignalAt = performance.now()
      console.error(`\n${messages.first} (press Ctrl-C again to exit immediately)`)
      controller.abort()
    } else if (performance.now() - firstSignalAt > DUPLICATE_SIGNAL_WINDOW_MS) {
      console.error(`\n${messages.second}`)
      process.exit(130)
    }
  }
  process.on('SIGINT', onSignal)
  process.on('SIGTERM', onSignal)
  return {
    signal: controller.signal,
    off() {
      process.off('SIGINT', onSignal)
      process.off('SIGTERM', onSignal)
    }
  }
}
