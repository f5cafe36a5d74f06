// A browser freezes a page in the back/forward cache, and may freeze one in the background. Whatever that page holds
// blocks the others: WebKit ends neither its transactions nor its locks.

/** False in the service worker. */
export const isPageVisible = (): boolean => typeof document !== 'undefined' && !document.hidden

let running = new AbortController()
const waitingForResume: (() => void)[] = []

function resume(): void {
  if (running.signal.aborted) running = new AbortController()
  for (const resolve of waitingForResume.splice(0)) resolve()
}

if (typeof document !== 'undefined') {
  addEventListener('pagehide', () => running.abort())
  addEventListener('pageshow', resume)
  // Only Chromium announces that it freezes a background tab.
  document.addEventListener('freeze', () => running.abort())
  document.addEventListener('resume', resume)
}

/**
 * Waits while the page is left or frozen. Returns a signal that aborts just before the page next is, so that the caller
 * can release what it holds. iOS suspends a hidden page without any event.
 */
export async function waitUntilPageRuns(): Promise<AbortSignal> {
  while (running.signal.aborted) await new Promise<void>(resolve => waitingForResume.push(resolve))
  return running.signal
}
