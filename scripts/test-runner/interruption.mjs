// @ts-check

import { constants } from 'node:os'

/**
 * The time within which a second signal counts as a duplicate: npm forwards the signal that the terminal already sent
 * to the whole process group.
 */
const DUPLICATE_SIGNAL_MS = 1000

/** Returns an AbortSignal that Ctrl-C or a termination aborts, with the exit code as reason. A second one exits. */
export function createInterruptionSignal() {
  const controller = new AbortController()
  let interruptedAt = 0
  for (const name of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
    const exitCode = 128 + constants.signals[name]
    process.on(name, () => {
      if (!controller.signal.aborted) {
        interruptedAt = performance.now()
        controller.abort(exitCode)
      } else if (performance.now() - interruptedAt > DUPLICATE_SIGNAL_MS) {
        process.exit(exitCode)
      }
    })
  }
  return controller.signal
}
