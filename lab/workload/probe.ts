import { SimulatedBrowser } from './browser.ts'
import type { RequestRecord, ShopperWorkloadOptions } from './history.ts'
import { sendAndRecordRequest } from './recorder.ts'
import { signUpSimulatedBrowser } from './sign-up.ts'

/**
 * The maximum number of concurrent probes. During an outage, more would only queue up ahead of the customers' requests.
 */
const MAX_IN_FLIGHT = 50
const PASSWORD = 'uma palavra-passe de laboratório'

/**
 * Requests its own account's list at a fixed interval, each time on a new connection and without waiting for earlier
 * responses.
 */
export class AvailabilityProbe {
  readonly #options: ShopperWorkloadOptions
  readonly #onRecord: (record: RequestRecord) => void
  readonly #browser: SimulatedBrowser

  constructor(options: ShopperWorkloadOptions, onRecord: (record: RequestRecord) => void) {
    this.#options = options
    this.#onRecord = onRecord
    this.#browser = new SimulatedBrowser(options.site, false)
  }

  /** Creates the probe's account. These requests are not recorded in the history. Throws if the sign-up fails. */
  async signUp(): Promise<void> {
    const { prefix, run } = this.#options
    const email = `${prefix}probe.${run}@example.org`
    await signUpSimulatedBrowser(this.#browser, { name: `Probe ${run}`, email, password: PASSWORD })
  }

  async run(signal: AbortSignal): Promise<void> {
    const inFlight = new Set<Promise<unknown>>()
    const startedAt = performance.now()
    for (let count = 0; !signal.aborted; count += 1) {
      if (inFlight.size < MAX_IN_FLIGHT) {
        const pending = sendAndRecordRequest(this.#onRecord, { who: 'probe', what: 'probe' }, () =>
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
