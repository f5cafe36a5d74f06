import { parseHtmlPage } from '../../shared/dom.ts'
import { generateIdempotencyKey } from '../../shared/idempotency-key.ts'
import { fetchOwnAppResponse, sleep } from '../../shared/request.ts'

const TIMEOUT_MS = 8_000
const ATTEMPT_DELAYS_MS = [0, 500, 1500]

/**
 * Sends a row's move, and returns the page that the server redirects to. Returns undefined if the site is unavailable.
 * @param before the name of the row that now follows it; undefined at the end
 */
export async function sendMove(form: HTMLFormElement, before: string | undefined): Promise<Document | undefined> {
  const body = new URLSearchParams(before === undefined ? { end: '1' } : { before })
  for (const { name, value } of form.querySelectorAll('input')) body.set(name, value)
  // The same move may be made again on this page, and is then no retry.
  body.set('operation', generateIdempotencyKey())
  for (const delayMs of ATTEMPT_DELAYS_MS) {
    if (delayMs > 0) await sleep(delayMs)
    const request = { method: 'POST', body, headers: { accept: 'text/html' }, keepalive: true, timeoutMs: TIMEOUT_MS }
    const response = await fetchOwnAppResponse(form.action, request)
    if (response) return parseHtmlPage(response.text)
  }
  return undefined
}
