const ASSET_CACHE_NAME = 'assets'
/** Enough for several releases: a cached page needs the assets of its own release. */
const MAX_ASSETS = 80

/** Undefined also if the cache fails. */
export const findCachedAsset = (request: Request | string): Promise<Response | undefined> =>
  caches.match(request, { ignoreVary: true }).catch(() => undefined)

/** A proxy's page is no asset, and a server of another release responds with its own file, marked `no-store`. */
const isAsset = ({ ok, headers }: Response): boolean =>
  ok && /immutable/.test(headers.get('cache-control') ?? '') && !/html/.test(headers.get('content-type') ?? '')

/** Cache first, as an asset's name holds a hash of its content. It does not fail when the cache does. */
export async function loadAsset(request: Request): Promise<Response> {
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
