import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from './browser.ts'
import type { Heard } from './history.ts'

/** As long as the site's own page waits for a sign, and before it asks again. */
const SILENT_MS = 8_000
const AGAIN_MS = 600

/** Hears of each change of a list, as its page does while somebody looks at it. */
export async function listen(
  browser: Browser,
  who: string,
  tell: (heard: Heard) => void,
  signal: AbortSignal
): Promise<void> {
  while (!signal.aborted) {
    let text = ''
    const hear = (part: string) => {
      text += part
      const events = text.split('\n\n')
      text = events.pop() ?? ''
      for (const event of events) {
        const [, data] = /^event: list\ndata: (.*)$/s.exec(event) ?? []
        const { version = null } = data ? (JSON.parse(data) as { version: number | null }) : {}
        if (version !== null) tell({ at: performance.timeOrigin + performance.now(), who, heard: version })
      }
    }
    await browser.listen('/eventos', hear, { silentMs: SILENT_MS, signal })
    await sleep(AGAIN_MS, undefined, { signal }).catch(() => {})
  }
}
