const ASSET_CACHE_NAME = 'assets'
/**
 * The maximum number of cached assets. It is enough for several releases: a cached page needs the assets of its own
 * release.
 */
const MAX_ASSETS = 80

/** Returns an asset from the cache; undefined if it is not cached or the cache fails. */
export const findCachedAsset = (request: Request | string): Promise<Response | undefined> =>
  caches.match(request, { ignoreVary: true }).catch(() => undefined)

/**
 * Whether a response may be cached as an asset. A proxy may return an HTML page, and a server of another release
 * returns its own file, marked `no-store`.
 */
const isAsset = ({ ok, headers }: Response): boolean =>
  ok && /immutable/.test(headers.get('cache-control') ?? '') && !/html/.test(headers.get('content-type') ?? '')

/**
 * Returns an asset from the cache, or else fetches and caches it; its name contains a hash of its content. Cache errors
 * are ignored.
 */
export async function fetchAssetCacheFirst(request: Request): Promise<Response> {
  const cached = await findCachedAsset(request)
  if (cached && isAsset(cached)) return cached
  const response = await fetch(request)
  if (isAsset(response)) await cacheAsset(request, response.clone()).catch(() => {})
  return response
}

export async function cacheAsset(request: Request | string, response: Response): Promise<void> {
  const cache = await caches.open(ASSET_CACHE_NAME)
  await cache.put(request, response)
  const keys = await cache.keys()
  for (const oldest of keys.slice(0, -MAX_ASSETS)) await cache.delete(oldest)
}
