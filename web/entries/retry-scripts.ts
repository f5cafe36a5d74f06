// Loads again any script of the page that failed to load, which a browser never does. It is a file of its own, because
// the Content Security Policy allows no inline script.

import { sleep } from '../shared/request.ts'

const RETRY_DELAYS_MS = [0, 1_000, 2_000, 4_000, 8_000, 15_000, 30_000]

const isLoaded = (url: string): Promise<boolean> =>
  import(url).then(
    () => true,
    () => false
  )

async function ensureLoaded(url: string): Promise<void> {
  // Importing a script that has loaded neither requests nor runs it again.
  if (await isLoaded(url)) return
  for (const [attempt, delayMs] of RETRY_DELAYS_MS.entries()) {
    await sleep(delayMs)
    // A browser remembers that a URL failed. A fragment makes it another module, but the same request.
    if (await isLoaded(`${url}#${attempt}`)) return
  }
}

for (const { src } of document.querySelectorAll<HTMLScriptElement>('script[type="module"]')) void ensureLoaded(src)
