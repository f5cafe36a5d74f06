// The service worker. It caches lists with their styles and scripts, and serves them when the site does not answer. It also
// sends the outbox when the connection returns, even if no page is open.

import { Outbox } from './outbox/outbox.ts'
import { storedEntries } from './outbox/storage.ts'
import { endsSession } from './shared/account.ts'
import { isAway, sleep } from './shared/ask.ts'

interface Lasting extends Event {
  waitUntil(done: Promise<unknown>): void
}
interface Fetch extends Lasting {
  request: Request
  respondWith(answer: Promise<Response>): void
}
/** Typed by hand: one TypeScript project cannot use both the DOM's types and a worker's. */
const worker = globalThis as unknown as {
  addEventListener<E extends Event>(type: string, act: (event: E) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void> }
}

/** The name of a page cache is this prefix and the account's id. */
const PAGES = 'pages-'
const ASSETS = 'assets'
const OFFLINE = '/sem-ligacao'
/** The manifest's `start_url`: the server redirects it to the list that was open last. */
const LAST_LIST = '/listas/ultima'
/** Enough for several releases: a cached page needs the assets of its own release. */
const MOST_ASSETS = 80
const slowMs = 3_000

const isList = (html: string, path: string): boolean => html.includes('<item-list ') || path === '/listas/'

/** There is at most one: that of the account that signed in last. */
async function findPageCache(): Promise<Cache | undefined> {
  const name = (await caches.keys()).find(one => one.startsWith(PAGES))
  return name === undefined ? undefined : caches.open(name)
}

async function findKeptPage(request: Request): Promise<Response | undefined> {
  if (!request.url.endsWith(LAST_LIST)) return caches.match(request, { ignoreVary: true })
  // A cache lists its keys in the order in which they were last written.
  const kept = (await (await findPageCache())?.keys()) ?? []
  const last = kept.filter(({ url }) => /\/(carrinho|listas\/\d+)\/$/.test(url)).pop()
  return last && Response.redirect(last.url)
}

async function forgetPages(but = ''): Promise<void> {
  for (const name of await caches.keys()) if (name.startsWith(PAGES) && name !== but) await caches.delete(name)
}

/** Caches a page if it is a list, and deletes the pages of any other account. */
async function keepPage(address: string, answer: Response): Promise<void> {
  const html = await answer.text()
  const [, account] = /<body[^>]* data-user="(\d+)"/.exec(html) ?? []
  if (account === undefined || !isList(html, new URL(address).pathname)) return
  const name = PAGES + account
  await forgetPages(name)
  const headers = new Headers(answer.headers)
  headers.delete('content-encoding')
  headers.delete('content-length')
  const saved = html.replace('<body ', `<body data-saved="${Date.now()}" `)
  const cache = await caches.open(name)
  await cache.put(address, new Response(saved, { headers }))
  // Caches the following pages of a long list, too.
  const next = /<a href="([^"]+)" rel="next"/.exec(html)?.[1]?.replace(/&amp;/g, '&')
  if (next === undefined || (await cache.match(next))) return
  const following = await fetch(next).catch(() => undefined)
  if (following && isPage(following)) await keepPage(new URL(next, address).href, following)
}

const isPage = (answer: Response): boolean => answer.ok && /^text\/html/.test(answer.headers.get('content-type') ?? '')

/** Asks the site, and keeps the list that comes. Undefined: there is no answer. */
async function askForPage(event: Lasting, request: Request | string): Promise<Response | undefined> {
  const answer = await fetch(request).catch(() => undefined)
  if (!answer) return undefined
  const address = typeof request === 'string' ? new URL(request, location.href).href : request.url
  if (isPage(answer)) event.waitUntil(keepPage(address, answer.clone()))
  // The list was deleted, or is no longer shared with this account. A proxy's own 404 does not mean that.
  if (answer.status === 404 && answer.headers.has('x-served-by')) {
    event.waitUntil(findPageCache().then(cache => cache?.delete(address, { ignoreSearch: true, ignoreVary: true })))
  }
  return answer
}

async function pageFor(event: Fetch): Promise<Response> {
  const asked = askForPage(event, event.request)
  // A late answer still updates the cache.
  event.waitUntil(asked)
  const soon = await Promise.race([asked, sleep(slowMs)])
  // The cached list is more useful than a 503 page.
  if (soon && !isAway(soon)) return soon
  return (
    (await findKeptPage(event.request)) ||
    (await asked) ||
    (await caches.match(OFFLINE, { ignoreVary: true })) ||
    fetch(event.request)
  )
}

/** Cache first: an asset's name holds a hash of its content. */
async function assetFor(request: Request): Promise<Response> {
  const kept = await caches.match(request, { ignoreVary: true })
  if (kept) return kept
  const answer = await fetch(request)
  // A server of another release may answer with its own file, marked `no-store`.
  const isToKeep = answer.ok && answer.headers.get('cache-control') !== 'no-store'
  if (isToKeep) await keepAsset(request, answer.clone())
  return answer
}

async function keepAsset(request: Request | string, answer: Response): Promise<void> {
  const cache = await caches.open(ASSETS)
  await cache.put(request, answer)
  const all = await cache.keys()
  for (const oldest of all.slice(0, -MOST_ASSETS)) await cache.delete(oldest)
}

/** Caches the first page and its assets, which loaded before the worker was installed. */
async function keepFirst(event: Lasting, page: string, assets: readonly string[]): Promise<void> {
  for (const address of assets) await assetFor(new Request(address))
  for (const address of [page, '/listas/']) await askForPage(event, address)
  // Without cookies, as all accounts on this device share this page.
  const answer = await fetch(OFFLINE, { credentials: 'omit' })
  if (answer.ok) await keepAsset(OFFLINE, answer)
}

/** Fails where something still waits, so that the browser tries again. */
async function sendAll(): Promise<void> {
  for (const account of new Set((await storedEntries()).map(entry => entry.account))) {
    let token = ''
    const outbox = new Outbox(account, {
      token: () => token,
      takeToken(fresh) {
        if (typeof fresh === 'string') token = fresh
      },
      signedOut() {},
      changed() {}
    })
    await outbox.send()
    if (outbox.isAway) throw new Error('the site does not answer')
  }
}

worker.addEventListener<Lasting>('install', event => event.waitUntil(worker.skipWaiting()))
worker.addEventListener<Lasting>('activate', event => event.waitUntil(worker.clients.claim()))
worker.addEventListener<Lasting & MessageEvent<'claim' | { page: string; assets: string[] }>>('message', event => {
  const { data } = event
  event.waitUntil(data === 'claim' ? worker.clients.claim() : keepFirst(event, data.page, data.assets))
})
worker.addEventListener<Lasting>('sync', event => event.waitUntil(sendAll()))
worker.addEventListener<Fetch>('fetch', event => {
  const { request } = event
  const { origin, pathname } = new URL(request.url)
  if (origin !== location.origin) return
  if (request.method === 'POST' && endsSession(pathname)) event.waitUntil(forgetPages())
  if (request.method !== 'GET') return
  if (pathname.startsWith('/static/')) event.respondWith(assetFor(request))
  else if (request.mode === 'navigate') event.respondWith(pageFor(event))
  // A list that refreshes itself updates the cache, and is never answered from it.
  else if (request.headers.get('accept') === 'text/html') {
    event.respondWith(askForPage(event, request).then(answer => answer ?? Response.error()))
  }
})
