// The worker behind all pages of this site: keeps the lists as they were last shown, with their styles and scripts, and has them where
// the site does not answer. What was done meanwhile it sends, once there is a connection, also when no page is open.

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
/** Of a worker's own objects what is used here: TypeScript knows either those of pages, or those of workers. */
const worker = globalThis as unknown as {
  addEventListener<E extends Event>(type: string, act: (event: E) => void): void
  skipWaiting(): Promise<void>
  clients: { claim(): Promise<void> }
}

/** Of an account: it has the number of the account in its name. */
const PAGES = 'pages-'
const ASSETS = 'assets'
const OFFLINE = '/sem-ligacao'
/** The manifest's `start_url`: the server redirects it to the list that was open last. */
const LAST_LIST = '/listas/ultima'
/** Of some releases, as a page that was kept needs those of its own. */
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

/** Keeps a page if it is a list of whoever is signed in. Nothing of another account stays beside it. */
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
  // A long list has several pages, and who has the first may go on to the next one without a signal, too.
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
  // It may come after the page that was kept, and is kept then.
  event.waitUntil(asked)
  const soon = await Promise.race([asked, sleep(slowMs)])
  // A server that cannot look says less than the list as it was.
  if (soon && !isAway(soon)) return soon
  return (
    (await findKeptPage(event.request)) ||
    (await asked) ||
    (await caches.match(OFFLINE, { ignoreVary: true })) ||
    fetch(event.request)
  )
}

/** Their names change with what is in them. */
async function assetFor(request: Request): Promise<Response> {
  const kept = await caches.match(request, { ignoreVary: true })
  if (kept) return kept
  const answer = await fetch(request)
  // Of another release there may be something else under that name, which nobody is to keep.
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

/** The first page, and what it uses, came before there was a worker. */
async function keepFirst(event: Lasting, page: string, assets: readonly string[]): Promise<void> {
  for (const address of assets) await assetFor(new Request(address))
  for (const address of [page, '/listas/']) await askForPage(event, address)
  // For everybody on this device.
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
worker.addEventListener<Lasting & MessageEvent<{ page: string; assets: string[] }>>('message', event => {
  event.waitUntil(keepFirst(event, event.data.page, event.data.assets))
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
  // The list asks for its page itself, too, and waits for an answer.
  else if (request.headers.get('accept') === 'text/html') {
    event.respondWith(askForPage(event, request).then(answer => answer ?? Response.error()))
  }
})
