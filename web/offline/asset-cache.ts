import { withDeadline } from '../shared/deadline.ts'

const ASSET_CACHE_NAME = 'assets'
/**
 * The maximum number of cached assets. It is enough for several releases: a cached page needs the assets of its own
 * release.
 */
const MAX_ASSETS = 80
/** How long the cache may delay a request that the network can serve. */
const DELAY_TIMEOUT_MS = 1_000
/** How long to wait for the cache when nothing else can serve a request. */
const CACHE_TIMEOUT_MS = 10_000

/** Returns undefined if a cache operation fails or hangs. */
export const tryCacheOperation = <T>(operation: Promise<T>, timeoutMs = CACHE_TIMEOUT_MS): Promise<T | undefined> =>
  withDeadline(operation, timeoutMs).catch(() => undefined)

/** Returns an asset from the cache; undefined if it is not cached or the cache fails. */
export const findCachedAsset = (request: Request | string): Promise<Response | undefined> =>
  tryCacheOperation(caches.match(request, { ignoreVary: true }))

/**
 * Whether a response may be cached as an asset. A proxy may return an HTML page, and a server of another release
 * returns its own file, marked `no-store`.
 */
const isAsset = (response: Response | undefined): boolean =>
  response?.ok === true &&
  /immutable/.test(response.headers.get('cache-control') ?? '') &&
  !/html/.test(response.headers.get('content-type') ?? '')

/**
 * Returns an asset from the cache, or else fetches and caches it; its name contains a hash of its content. Cache errors
 * are ignored.
 */
export async function fetchAssetCacheFirst(request: Request): Promise<Response> {
  const lookup = findCachedAsset(request).then(cached => (isAsset(cached) ? cached : undefined))
  const cached = await tryCacheOperation(lookup, DELAY_TIMEOUT_MS)
  if (cached) return cached
  const response = await fetch(request).catch(() => Response.error())
  if (!isAsset(response)) return (await lookup) ?? response
  await tryCacheOperation(cacheAsset(request, response.clone()), DELAY_TIMEOUT_MS)
  return response
}

async function cacheImagesOfStylesheet(asset: Response): Promise<void> {
  if (!/css/.test(asset.headers.get('content-type') ?? '')) return
  for (const url of new Set((await asset.text()).match(/\/static\/[\w.]+\.svg/g)))
    await fetchAssetCacheFirst(new Request(url))
}

/** Caches the scripts and the stylesheet that a page links. Returns false if one of them is not available. */
export async function cacheAssetsOfPage(html: string): Promise<boolean> {
  const links = html.matchAll(/<(?:script type="module" src|link rel="stylesheet" href)="(\/static\/[^"]+)"/g)
  const responses = await Promise.all(Array.from(links, ([, url = '']) => fetchAssetCacheFirst(new Request(url))))
  // Styles load their images only when they are shown, which for a sheet of tiles may first happen offline.
  if (html.includes(' data-picture="')) await Promise.allSettled(responses.map(cacheImagesOfStylesheet))
  return responses.every(isAsset)
}

export async function cacheAsset(request: Request | string, response: Response): Promise<void> {
  const cache = await caches.open(ASSET_CACHE_NAME)
  await cache.put(request, response)
  const keys = await cache.keys()
  for (const oldest of keys.slice(0, -MAX_ASSETS)) await cache.delete(oldest)
}
