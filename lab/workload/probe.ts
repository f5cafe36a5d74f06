import { SimulatedBrowser, type SimulatedBrowserResponse } from './browser.ts'
import type { RequestRecord, ShopperWorkloadOptions } from './history.ts'
import { sendAndRecordRequest } from './recorder.ts'
import { RecordingBrowserSession } from './session.ts'

/**
 * The maximum number of concurrent probes. During an outage, more would only queue up ahead of the customers' requests.
 */
const MAX_IN_FLIGHT = 50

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

  /** Creates the probe's account. These requests are not recorded in the history. Throws if its list is unreadable. */
  async signUp(): Promise<void> {
    const name = `${this.#options.prefix}probe`
    const session = new RecordingBrowserSession(name, this.#options, () => undefined, this.#browser)
    await session.signUp()
    // Without causal reads, a lagging node may not have the session yet. This read then logs in.
    const { outcome, status, error } = await session.sendWithRetry('probe', {}, () => this.#readList())
    if (outcome !== 'ok') throw new Error(`the probe cannot read its list: ${status ?? error}`)
  }

  #readList(): Promise<SimulatedBrowserResponse> {
    return this.#browser.get('/carrinho/', { accept: 'application/json' })
  }

  async run(signal: AbortSignal): Promise<void> {
    const inFlight = new Set<Promise<unknown>>()
    const startedAt = performance.now()
    for (let count = 0; !signal.aborted; count += 1) {
      if (inFlight.size < MAX_IN_FLIGHT) {
        const pending = sendAndRecordRequest(this.#onRecord, { who: 'probe', what: 'probe' }, () => this.#readList())
        inFlight.add(pending)
        pending.finally(() => inFlight.delete(pending))
      }
      const nextAt = startedAt + (count + 1) * this.#options.probeEveryMs
      await new Promise(resolve => setTimeout(resolve, Math.max(0, nextAt - performance.now())))
    }
    await Promise.allSettled(inFlight)
  }
}
