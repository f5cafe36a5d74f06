// The service worker. It caches lists with their styles and scripts, and serves them when the site is unavailable. It also
// sends the outbox when the connection returns, even if no page is open, and shows notifications.

import { fetchAssetCacheFirst, tryCacheOperation } from './offline/asset-cache.ts'
import { cacheOfflinePage, cacheOfflinePageIfMissing, findCachedOfflinePage } from './offline/offline-page.ts'
import { findCachedPage, updateOfflinePageCache } from './offline/page-cache.ts'
import { isPendingOutboxEntry } from './outbox/entry.ts'
import { OfflineOutbox } from './outbox/outbox.ts'
import { isStuckOutboxEntry } from './outbox/send-order-and-retries.ts'
import { OutboxStore } from './outbox/storage.ts'
import { openNotifiedList, showPushedMessage, type WindowClients } from './push/notifications.ts'
import { disableWorkerRenewal, renewSubscriptionInWorker } from './push/worker-renewal.ts'
import { isSessionEndingPath } from './shared/account.ts'
import { clearPageCaches } from './shared/page-cache-eviction.ts'
import { bufferHttpResponse, isOutageResponse, sleep } from './shared/request.ts'

interface ExtendableEvent extends Event {
  waitUntil(done: Promise<unknown>): void
}
interface FetchEvent extends ExtendableEvent {
  request: Request
  respondWith(response: Promise<Response>): void
}
/** Typed by hand: one TypeScript project cannot use both the DOM's types and a worker's. */
const worker = globalThis as unknown as {
  addEventListener<E extends Event>(type: string, listener: (event: E) => void): void
  skipWaiting(): Promise<void>
  clients: WindowClients & { claim(): Promise<void> }
  registration: ServiceWorkerRegistration
}

const CACHE_FALLBACK_AFTER_MS = 3_000
/** An update of the page cache includes downloading the page, its assets and the list's further pages. */
const CACHE_UPDATE_TIMEOUT_MS = 120_000

const ignoreFailure = <T>(operation: Promise<T>): Promise<T | undefined> => operation.catch(() => undefined)

/** Fetches a page, and updates the cache with it. Returns undefined if there is no response. */
async function fetchPage(event: ExtendableEvent, request: Request): Promise<Response | undefined> {
  const requestedAt = Date.now()
  const response = await ignoreFailure(fetch(request))
  if (response)
    event.waitUntil(
      tryCacheOperation(updateOfflinePageCache(request.url, response.clone(), requestedAt), CACHE_UPDATE_TIMEOUT_MS)
    )
  return response
}

/**
 * Whether to show a response instead of the cached page. Anything but an outage is shown, so that a reload reaches a
 * proxy's login.
 */
async function isUsable(response: Response | undefined): Promise<boolean> {
  if (!response) return false
  const error = response.status >= 400 && (await ignoreFailure(bufferHttpResponse(response.clone())))
  return error === false || (error !== undefined && !isOutageResponse(error))
}

async function navigate(event: FetchEvent): Promise<Response> {
  const fetching = fetchPage(event, event.request)
  // A late response still updates the cache.
  event.waitUntil(fetching)
  const isFresh = await Promise.race([fetching.then(isUsable), sleep(CACHE_FALLBACK_AFTER_MS)])
  if (isFresh && (await fetching)?.ok) event.waitUntil(tryCacheOperation(cacheOfflinePageIfMissing()))
  return (
    (!isFresh && (await tryCacheOperation(findCachedPage(event.request.url)))) ||
    (await fetching) ||
    (await findCachedOfflinePage()) ||
    fetch(event.request)
  )
}

/** Caches the first page and its assets, which loaded before the worker was installed. */
async function cacheFirstPage(event: ExtendableEvent, page: string, assets: readonly string[]): Promise<void> {
  for (const url of assets) await fetchAssetCacheFirst(new Request(url))
  for (const url of [page, '/listas/']) await fetchPage(event, new Request(url))
  await tryCacheOperation(cacheOfflinePage(), CACHE_UPDATE_TIMEOUT_MS)
}

const outboxes = new Map<string, OfflineOutbox>()
const store = new OutboxStore()

function getOutbox(account: string): OfflineOutbox {
  let token = ''
  const host = {
    getToken: () => token,
    setToken(fresh: string) {
      token = fresh
    },
    onSignedOut() {},
    onChange() {}
  }
  const outbox = outboxes.get(account) ?? new OfflineOutbox(account, store, host)
  outboxes.set(account, outbox)
  return outbox
}

/**
 * Sends the outboxes of all accounts. Throws if an entry may still be waiting, so that the browser retries the sync.
 */
async function sendAll(): Promise<void> {
  await store.read()
  const senders = Array.from(
    new Set(store.entries.filter(isPendingOutboxEntry).map(({ account }) => account)),
    getOutbox
  )
  for (const outbox of senders) await outbox.send()
  if (store.needsRetry || senders.some(({ isOffline, pending }) => isOffline || pending.some(isStuckOutboxEntry)))
    throw new Error('the outbox was not sent')
}

worker.addEventListener<ExtendableEvent>('install', event => event.waitUntil(worker.skipWaiting()))
worker.addEventListener<ExtendableEvent>('activate', event => event.waitUntil(worker.clients.claim()))
worker.addEventListener<ExtendableEvent & MessageEvent<'claim' | { page: string; assets: string[] }>>(
  'message',
  event => {
    const { data } = event
    event.waitUntil(data === 'claim' ? worker.clients.claim() : cacheFirstPage(event, data.page, data.assets))
  }
)
worker.addEventListener<ExtendableEvent>('sync', event => event.waitUntil(sendAll()))
worker.addEventListener<ExtendableEvent & { data: { text(): string } | null }>('push', event =>
  event.waitUntil(showPushedMessage(worker.registration, event.data?.text() ?? ''))
)
worker.addEventListener<ExtendableEvent & { notification: Notification }>('notificationclick', event =>
  event.waitUntil(openNotifiedList(worker.clients, event.notification))
)
// After a failure, the next visit to a shared list renews it.
worker.addEventListener<ExtendableEvent>('pushsubscriptionchange', event =>
  event.waitUntil(ignoreFailure(renewSubscriptionInWorker(worker.registration.pushManager)))
)
worker.addEventListener<FetchEvent>('fetch', event => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (origin !== location.origin) return
  if (request.method === 'POST' && isSessionEndingPath(pathname))
    event.waitUntil(Promise.all([tryCacheOperation(clearPageCaches()), disableWorkerRenewal()]))
  if (request.method !== 'GET') return
  if (pathname.startsWith('/static/')) event.respondWith(fetchAssetCacheFirst(request))
  else if (request.mode === 'navigate') event.respondWith(navigate(event))
  // A list that refreshes itself updates the cache, and is never served from it.
  else if (request.headers.get('accept') === 'text/html') {
    event.respondWith(fetchPage(event, request).then(response => response ?? Response.error()))
  }
})
