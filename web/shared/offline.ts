/** Registers the service worker. False if the browser offers none: it needs HTTPS or localhost. */
export async function keepListsHere(): Promise<boolean> {
  if (!('serviceWorker' in navigator)) return false
  const { serviceWorker } = navigator
  const hasBegun = new Promise(begin => serviceWorker.addEventListener('controllerchange', begin, { once: true }))
  if (!(await serviceWorker.register('/worker.js'))) return false
  if (!serviceWorker.controller) await hasBegun
  const [page] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (page && page.workerStart > 0) return true
  // This page, and what it uses, came before there was a worker.
  const files = performance.getEntriesByType('resource').map(({ name }) => name)
  const assets = files.filter(name => name.startsWith(`${location.origin}/static/`))
  navigator.serviceWorker.controller?.postMessage({ page: location.href, assets })
  return true
}
