import { setTimeout as sleep } from 'node:timers/promises'
import type { SimulatedBrowser } from './browser.ts'
import type { LiveUpdateRecord } from './history.ts'

/**
 * The silence after which a stream is reconnected. This timeout and the reconnect delay match those of the site's own
 * page.
 */
const IDLE_TIMEOUT_MS = 8_000
const RECONNECT_DELAY_MS = 600

/** Receives a customer's live updates as an open list page does, reconnecting until `signal` aborts. */
export async function simulateLiveUpdateListener(
  browser: SimulatedBrowser,
  who: string,
  onUpdate: (update: LiveUpdateRecord) => void,
  signal: AbortSignal
): Promise<void> {
  while (!signal.aborted) {
    let buffer = ''
    const onData = (chunk: string) => {
      buffer += chunk
      const events = buffer.split('\n\n')
      buffer = events.pop() ?? ''
      for (const event of events) {
        const [, data] = /^event: list\ndata: (.*)$/s.exec(event) ?? []
        const { version = null } = data ? (JSON.parse(data) as { version: number | null }) : {}
        if (version !== null) onUpdate({ at: performance.timeOrigin + performance.now(), who, heard: version })
      }
    }
    await browser.readEventStream('/eventos', onData, { idleTimeoutMs: IDLE_TIMEOUT_MS, signal })
    await sleep(RECONNECT_DELAY_MS, undefined, { signal }).catch(() => {})
  }
}
