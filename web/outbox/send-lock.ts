import { withDeadline } from '../shared/deadline.ts'
import { isPageVisible, waitUntilPageRuns } from '../shared/page-lifecycle.ts'

/** How long a visible page waits for the lock. */
const VISIBLE_TIMEOUT_MS = 2_000
/** A hidden page and the service worker wait longer, because the holder may be uploading a picture. */
const BACKGROUND_TIMEOUT_MS = 16_000

/**
 * Runs `work` in one tab at a time, if the browser has Web Locks. The lock only avoids duplicate requests, which their
 * idempotency key makes harmless. So it is taken from a holder that may be frozen, and released when the page is left.
 */
export async function withSendLock<T>(work: () => Promise<T>): Promise<T> {
  const leaving = await waitUntilPageRuns()
  if (!('locks' in navigator)) return work()
  const request = new AbortController()
  const holding = new AbortController()
  const released = new Promise(resolve => holding.signal.addEventListener('abort', resolve))
  const release = () => {
    request.abort()
    holding.abort()
  }
  const acquire = (options: LockOptions) =>
    new Promise<void>(resolve => {
      const hold = () => {
        resolve()
        return released
      }
      navigator.locks.request('carrinho-outbox', options, hold).catch(() => resolve())
    })

  leaving.addEventListener('abort', release)
  try {
    if (!(await endsInTime(acquire({ signal: request.signal })))) {
      request.abort()
      void acquire({ steal: true })
    }
    return await work()
  } finally {
    leaving.removeEventListener('abort', release)
    release()
  }
}

/** Waits in steps, because a hidden page may become visible meanwhile. */
async function endsInTime(acquiring: Promise<void>): Promise<boolean> {
  for (let waitedMs = 0; waitedMs < BACKGROUND_TIMEOUT_MS; waitedMs += VISIBLE_TIMEOUT_MS) {
    try {
      await withDeadline(acquiring, VISIBLE_TIMEOUT_MS)
      return true
    } catch {
      if (isPageVisible()) break
    }
  }
  return false
}
