/** The requests whose CPU time `npm run bench -- before` compares. Each workload creates its own account. */
import { randomUUID } from 'node:crypto'
import { createTestApiToken } from '../test/helper/api.ts'
import { buildDavXml, DAV_DATA_PROPERTIES, toBasicAuthorization } from '../test/helper/caldav.ts'
import { type CpuCost, measureCpuCost } from './cpu.ts'
import type { BenchDatabase } from './database.ts'
import { getQuantityAndShop } from './fill.ts'
import { requestListPages } from './page-load.ts'
import type { BenchServerProcess } from './processes.ts'
import { buildOrdinaryFile } from './stall-inputs.ts'
import { BenchHttpClient } from './visitor.ts'
import { createApiAddition, createWriteLoad, measureWriteCost, type WriteLoad } from './write-load.ts'

const REQUESTS = Number(process.env.BENCH_REQUESTS ?? 800)
/** The CalDAV lookups of a round, which are slower than other requests. */
const SLOW_REQUESTS = Math.ceil(REQUESTS / 8)
const CONCURRENT_USERS = 4
const ITEMS_PER_WRITER = 30
/** Products from many aisles, so that the page has as many headings as a real one. */
const ITEMS = `laranjas leite pão fiambre frango bacalhau gelado arroz bolachas cerveja
  detergente champô fraldas ração bananas iogurtes azeite café ovos cebolas`.split(/\s+/)

export interface Deployment {
  server: BenchServerProcess
  db: BenchDatabase
}

/** Sends one round of requests, and returns the cost of one. */
export type Workload = () => Promise<CpuCost>

/** Creates a list of `size` items, and returns functions that send requests about it and throw if one fails. */
async function createListClient({ server, db }: Deployment, size: number) {
  const email = `${randomUUID()}@example.org`
  await new BenchHttpClient(server.url).signUp(email)
  const token = await createTestApiToken({ database: db }, email, 'write')

  async function send(path: string, init: RequestInit): Promise<string> {
    const response = await fetch(server.url + path, init)
    const text = await response.text()
    if (!response.ok) throw new Error(`${path} returned ${response.status}: ${text.slice(0, 600)}`)
    return text
  }
  const authorization = `Bearer ${token}`
  const write = (method: string, path: string, body: string, headers: Record<string, string> = {}) =>
    send(`/api/v1${path}`, {
      method,
      body,
      headers: { authorization, 'idempotency-key': randomUUID(), 'content-type': 'application/json', ...headers }
    })

  const { id } = JSON.parse(await write('POST', '/lists', '{"name":"Home"}')) as { id: string }
  await write('POST', `/import?to=${id}`, buildOrdinaryFile(size), { 'content-type': 'application/octet-stream' })
  return {
    getItems: () => send(`/api/v1/lists/${id}/items`, { headers: { authorization } }),
    setDone: (item: string, done: boolean) =>
      write('PATCH', `/lists/${id}/items/${item}`, JSON.stringify({ done }), { 'if-match': '*' }),
    report: (body: string) =>
      send(`/dav/${id}/`, {
        method: 'REPORT',
        body,
        headers: { authorization: toBasicAuthorization(email, token), depth: '1' }
      })
  }
}

/** @param send gets the number of the request, which keeps rising from round to round */
function createWorkload({ server, db }: Deployment, count: number, send: (n: number) => Promise<unknown>): Workload {
  let sent = 0
  return () => {
    const end = sent + count
    const sendUntilEnd = async () => {
      while (sent < end) await send(sent++)
    }
    return measureCpuCost({ webPid: server.pid, databasePid: db.pid }, count, () =>
      Promise.all(Array.from({ length: CONCURRENT_USERS }, sendUntilEnd))
    )
  }
}

/** Ticks all items in turn and then unticks them, so that every request changes its item. */
export async function createApiTickWorkload(deployment: Deployment): Promise<Workload> {
  const { getItems, setDone } = await createListClient(deployment, ITEMS_PER_WRITER)
  const { items } = JSON.parse(await getItems()) as { items: { id: string }[] }
  return createWorkload(deployment, REQUESTS, n =>
    setDone(items[n % items.length]?.id ?? '', Math.floor(n / items.length) % 2 === 0)
  )
}

const FIRST_SYNC = buildDavXml('D:sync-collection', `<D:sync-token/>${DAV_DATA_PROPERTIES}`)

/** Builds the query of python-caldav's `todo_by_uid`. */
const buildUidQuery = (uid: string): string =>
  buildDavXml(
    'C:calendar-query',
    `${DAV_DATA_PROPERTIES}<C:filter><C:comp-filter name="VCALENDAR"><C:comp-filter name="VTODO">
      <C:prop-filter name="UID"><C:text-match collation="i;octet">${uid}</C:text-match></C:prop-filter>
    </C:comp-filter></C:comp-filter></C:filter>`
  )

export async function createUidLookupWorkload(deployment: Deployment, size: number): Promise<Workload> {
  const { report } = await createListClient(deployment, size)
  const uids = [...(await report(FIRST_SYNC)).matchAll(/^UID:([^&\r\n]+)/gm)].map(([, uid = '']) => uid)
  if (uids.length !== size) throw new Error(`synced ${uids.length} of ${size} items`)
  return createWorkload(deployment, SLOW_REQUESTS, async n => {
    const uid = uids[n % size] ?? ''
    if (!(await report(buildUidQuery(uid))).includes(`UID:${uid}`)) throw new Error(`the query did not find ${uid}`)
  })
}

export async function createPageWorkload({ server, db }: Deployment): Promise<Workload> {
  const visitor = await new BenchHttpClient(server.url).signUp(`${randomUUID()}@example.org`)
  for (const [n, name] of ITEMS.entries()) {
    const { quantity, shop } = getQuantityAndShop(n)
    await visitor.add(name, quantity, shop)
  }
  // Consumes the last addition's message, which every measured page would otherwise show.
  await visitor.open('/carrinho/')
  return () =>
    measureCpuCost({ webPid: server.pid, databasePid: db.pid }, REQUESTS, () => requestListPages(visitor, REQUESTS))
}

export async function createWriteWorkload(deployment: Deployment, write: WriteLoad['write']): Promise<Workload> {
  const load = await createWriteLoad({ ...deployment, write }, CONCURRENT_USERS, ITEMS_PER_WRITER)
  return () => measureWriteCost(load)
}

export const createApiAdditionWorkload = (deployment: Deployment): Promise<Workload> =>
  createWriteWorkload(deployment, createApiAddition(deployment.db))
