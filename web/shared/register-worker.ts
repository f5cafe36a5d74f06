import { isSharedComputer } from './account.ts'
import { loadCompleteStylesheet } from './stylesheet.ts'

/**
 * Registers the service worker, if the browser offers one: it needs HTTPS or localhost. A shared computer gets none.
 * @param loadLazyScripts fetches the scripts that the page otherwise loads on demand, so that they are cached too
 */
export async function registerServiceWorker(loadLazyScripts: () => Promise<unknown>): Promise<void> {
  if (!('serviceWorker' in navigator) || isSharedComputer()) return
  const { serviceWorker } = navigator
  const controllerChanged = new Promise(resolve =>
    serviceWorker.addEventListener('controllerchange', resolve, { once: true })
  )
  if (!(await serviceWorker.register('/worker.js'))) return
  if (!serviceWorker.controller) {
    // The worker's own claim misses a page that was still loading then, and a hard reload bypasses the worker.
    const { active } = await serviceWorker.ready
    active?.postMessage('claim')
    await controllerChanged
  }
  // A page that embeds the stylesheet has not fetched the file, which its cached copy links.
  await Promise.all([loadLazyScripts(), loadCompleteStylesheet()])
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (page && page.workerStart > 0) return
  // This page and its assets loaded before there was a worker, so a message makes it cache them.
  const files = performance.getEntriesByType('resource').map(({ name }) => name)
  const assets = files.filter(name => name.startsWith(`${location.origin}/static/`))
  navigator.serviceWorker.controller?.postMessage({ page: location.href, assets })
}
