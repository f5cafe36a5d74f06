// Caches pages for offline use: the overview of lists, and each list without a shop filter and its sheet of tiles, of the
// account that signed in last.

import { buildListUrlWithText, getSharedText, SHARE_TARGET_PATH } from '../../src/shared/share-target.ts'
import { clearPageCaches, PAGE_CACHE_PREFIX } from '../shared/page-cache-eviction.ts'
import { bufferHttpResponse, isOwnAppHtmlResponse } from '../shared/request.ts'
import { handleRevocation, reportsRevocation } from '../shared/revocation.ts'
import { cacheAssetsOfPage } from './asset-cache.ts'

/** The home page, and the manifest's `start_url` and share target. The server redirects them to the list that was open last. */
const START_PATHS = ['/', '/listas/ultima', SHARE_TARGET_PATH]
/** How often the later pages of a long list are fetched again. It must be less than the time that receipts are kept. */
const NEXT_PAGE_MAX_AGE_MS = 24 * 60 * 60_000
const TILE_SHEET_PATH = /\/habituais$/

/** When the latest request began whose response reported a revoked session. */
let revokedAt = 0

const readVersion = (html: string): string | undefined => /<item-list [^>]*(list="\d+" version="\d+")/.exec(html)?.[1]
const readRequestTime = (html: string): number => Number(/<body data-saved="(\d+)"/.exec(html)?.[1] ?? 0)

/** Drops the shop filter, which the page applies itself offline, and any entered text from a URL. */
function toCacheKey(href: string): string {
  const url = new URL(href)
  const page = url.searchParams.get('pagina')
  return url.origin + url.pathname + (page === null ? '' : `?pagina=${page}`)
}

async function findPageCache(): Promise<Cache | undefined> {
  const name = (await caches.keys()).find(cacheName => cacheName.startsWith(PAGE_CACHE_PREFIX))
  return name === undefined ? undefined : caches.open(name)
}

const readCached = async (cache: Cache, key: string): Promise<string> =>
  (await (await cache.match(key, { ignoreVary: true }))?.text()) ?? ''

export async function findCachedPage(url: string): Promise<Response | undefined> {
  const cache = await findPageCache()
  const { pathname, searchParams } = new URL(url)
  // Only a list's script can use the sheet's copy: its marks and its forms are out of date.
  if (TILE_SHEET_PATH.test(pathname)) return undefined
  if (!START_PATHS.includes(pathname)) return cache?.match(toCacheKey(url), { ignoreVary: true })
  // A cache lists its keys in the order in which they were last written.
  const last = ((await cache?.keys()) ?? []).filter(key => /\/(carrinho|listas\/\d+)\/$/.test(key.url)).pop()
  const text = pathname === SHARE_TARGET_PATH && getSharedText(name => searchParams.get(name))
  return last && Response.redirect(text ? buildListUrlWithText(last.url, text) : last.url)
}

/** Deletes the copies of a page and, if it is a list's, of its sheet of tiles. */
async function evictPage(url: string): Promise<void> {
  const cache = await findPageCache()
  const { origin, pathname } = new URL(url)
  for (const key of [url, `${origin}${pathname}habituais`])
    await cache?.delete(key, { ignoreSearch: true, ignoreVary: true })
}

/**
 * Caches a list's page, or evicts the copy of a list that no longer exists. Any signed-in page also evicts the copies
 * of other accounts, and a revoked session evicts all.
 */
export async function updateOfflinePageCache(url: string, response: Response, requestedAt: number): Promise<void> {
  if (reportsRevocation(response)) {
    revokedAt = requestedAt
    await handleRevocation()
  }
  if (!/^text\/html/.test(response.headers.get('content-type') ?? '')) return void response.body?.cancel()
  const page = await bufferHttpResponse(response)
  const [, account] = /<body[^>]* data-user="(\d+)"/.exec(page.text) ?? []
  if (account === undefined || !isOwnAppHtmlResponse(page)) return
  // An earlier session may have installed the worker on what is now a shared computer.
  if (/<body[^>]* data-shared/.test(page.text)) return clearPageCaches()
  await clearPageCaches(PAGE_CACHE_PREFIX + account)
  const { origin, pathname, search } = new URL(url)
  const version = readVersion(page.text)
  if (page.status === 404) await evictPage(url)
  const isTileSheet = TILE_SHEET_PATH.test(pathname) && search === '' && page.text.includes(' id="tiles"')
  if (!page.ok || (version === undefined && pathname !== '/listas/' && !isTileSheet)) return
  // A slow response from before a revocation must not bring the list back.
  if (requestedAt < revokedAt && revokedAt <= Date.now()) return

  const cache = await caches.open(PAGE_CACHE_PREFIX + account)
  const key = origin + pathname + search
  if (key !== toCacheKey(url)) {
    if (readVersion(await readCached(cache, origin + pathname)) !== version) await fetchAndCache(origin + pathname)
    return
  }
  // After an upgrade, a refresh returns a page whose scripts no tab has loaded. Without them the older copy is better.
  const hasAssets = await cacheAssetsOfPage(page.text)
  const cachedAt = readRequestTime(await readCached(cache, key))
  if (cachedAt > 0 && !hasAssets) return
  // Responses can arrive out of order.
  if (cachedAt > requestedAt && cachedAt <= Date.now()) return
  const headers = new Headers(page.headers)
  for (const name of ['content-encoding', 'content-length']) headers.delete(name)
  await cache.put(key, new Response(page.text.replace('<body ', `<body data-saved="${requestedAt}" `), { headers }))

  const next = /<a href="([^"]+)" rel="next"/.exec(page.text)?.[1]
  if (next && Date.now() - readRequestTime(await readCached(cache, origin + next)) > NEXT_PAGE_MAX_AGE_MS) {
    await fetchAndCache(origin + next)
  }
}

async function fetchAndCache(url: string): Promise<void> {
  const requestedAt = Date.now()
  // Without the header, the server would record the list as the one that the user opened last.
  await updateOfflinePageCache(url, await fetch(url, { headers: { purpose: 'prefetch' } }), requestedAt)
}
