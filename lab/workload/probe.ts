import { SimulatedBrowser } from './browser.ts'
import type { RequestRecord, WorkloadOptions } from './history.ts'
import { sendAndRecord } from './recorder.ts'
import { signUpThroughForm } from './sign-up.ts'

/** Under way at most: in an outage more would only queue up before the customers. */
const MAX_IN_FLIGHT = 50
const PASSWORD = 'uma palavra-passe de laboratório'

/** Looks at the list of an account of its own on a fixed rhythm, each time on a new connection and without waiting for earlier answers. */
export class AvailabilityProbe {
  readonly #options: WorkloadOptions
  readonly #onRecord: (record: RequestRecord) => void
  readonly #browser: SimulatedBrowser

  constructor(options: WorkloadOptions, onRecord: (record: RequestRecord) => void) {
    this.#options = options
    this.#onRecord = onRecord
    this.#browser = new SimulatedBrowser(options.site, false)
  }

  /** The account whose list is looked at. Not part of the history. @throws when the site has no answer to it */
  async signUp(): Promise<void> {
    const { prefix, run } = this.#options
    const email = `${prefix}probe.${run}@example.org`
    await signUpThroughForm(this.#browser, { name: `Probe ${run}`, email, password: PASSWORD })
  }

  async run(signal: AbortSignal): Promise<void> {
    const inFlight = new Set<Promise<unknown>>()
    const startedAt = performance.now()
    for (let count = 0; !signal.aborted; count += 1) {
      if (inFlight.size < MAX_IN_FLIGHT) {
        const pending = sendAndRecord(this.#onRecord, { who: 'probe', what: 'probe' }, () =>
          this.#browser.get('/carrinho/', { accept: 'application/json' })
        )
        inFlight.add(pending)
        pending.finally(() => inFlight.delete(pending))
      }
      const nextAt = startedAt + (count + 1) * this.#options.probeEveryMs
      await new Promise(resolve => setTimeout(resolve, Math.max(0, nextAt - performance.now())))
    }
    await Promise.allSettled(inFlight)
  }
}
