/** Sends the writes of a page or an API client, and measures their CPU time. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createTestApiToken } from '../test/helper/api.ts'
import { type CpuCost, measureCpuCost } from './cpu.ts'
import type { BenchDatabase } from './database.ts'
import { insertAccount, insertItems } from './fill.ts'
import { BENCH_WERKZEUG_HASH } from './flask-baseline.ts'
import type { BenchServerProcess } from './processes.ts'
import { BENCH_ITEM_NAMES, BenchHttpClient } from './visitor.ts'

/** After this many writes to each list, the added items are deleted, so that the lists keep their size. */
const WRITES_PER_BURST = 8
export const WRITES_PER_ROUND = 640
const BACKGROUND_POLL_INTERVAL_MS = 50

interface User {
  visitor: BenchHttpClient
  email: string
  accountId: number
  itemId: number
  writeCount: number
}

/** Users who write to their own lists at the same time. */
export interface WriteLoad {
  db: BenchDatabase
  server: BenchServerProcess
  users: User[]
  write(user: User): Promise<void>
}

async function post(
  { visitor, accountId }: User,
  path: string,
  fields: Record<string, string>,
  status: number
): Promise<void> {
  const response = await fetch(visitor.url + path, {
    method: 'POST',
    redirect: 'manual',
    headers: { cookie: visitor.cookie, accept: 'application/json', 'x-account': String(accountId) },
    body: new URLSearchParams({ csrf_token: visitor.csrfToken, operation: randomUUID(), ...fields })
  })
  await response.arrayBuffer()
  const isLoginRequired = response.headers.get('location')?.includes('/login')
  if (response.status !== status || isLoginRequired) throw new Error(`${path} returned ${response.status}`)
}

const getNextName = ({ writeCount }: User): string => BENCH_ITEM_NAMES[writeCount % BENCH_ITEM_NAMES.length] ?? ''

export const addItem = (user: User): Promise<void> => post(user, '/carrinho/', { entry: `2 ${getNextName(user)}` }, 201)
export const addFlaskItem = (user: User): Promise<void> =>
  post(user, '/carrinho/', { product_type: getNextName(user), quantity: '2', local: 'Mercado' }, 302)
export const toggleItem = (user: User): Promise<void> =>
  post(user, '/carrinho/marcar', { [user.writeCount % 2 === 0 ? 'done' : 'open']: String(user.itemId) }, 200)

/** Creates a write that adds an item by the API. A user's first write creates their token, so warm up with it. */
export function createApiAddition(database: BenchDatabase): WriteLoad['write'] {
  const tokens = new Map<User, string>()
  return async user => {
    if (!tokens.has(user)) tokens.set(user, await createTestApiToken({ database }, user.email, 'write'))
    const response = await fetch(`${user.visitor.url}/api/v1/lists/first/items`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${tokens.get(user)}`,
        'idempotency-key': randomUUID(),
        'content-type': 'application/json'
      },
      body: JSON.stringify({ name: getNextName(user), quantity: 2 })
    })
    const text = await response.text()
    if (response.status !== 201) throw new Error(`adding returned ${response.status}: ${text}`)
  }
}

/** Creates a signed-in user whose list has `itemCount` items on average during a burst of additions. */
async function createUser(db: BenchDatabase, server: BenchServerProcess, itemCount: number): Promise<User> {
  const email = `${randomUUID()}@example.org`
  const accountId = await insertAccount(db, email, BENCH_WERKZEUG_HASH)
  await insertItems(db, accountId, itemCount - WRITES_PER_BURST / 2, () => ({ quantity: 1, shop: 'Mercado' }))
  const itemId = await db.queryNumber(`select min(id_compras) as n from compras where id_cliente = ${accountId}`)
  return { visitor: await new BenchHttpClient(server.url).logIn(email), email, accountId, itemId, writeCount: 0 }
}

export async function createWriteLoad(
  { db, server, write }: Omit<WriteLoad, 'users'>,
  userCount: number,
  itemCount: number
): Promise<WriteLoad> {
  const users: User[] = []
  while (users.length < userCount) users.push(await createUser(db, server, itemCount))
  return { db, server, users, write }
}

async function waitForSuggestionWrites(db: BenchDatabase): Promise<void> {
  const readScores = () => db.queryNumber('select sum(score) as n from remembered')
  for (;;) {
    const before = await readScores()
    await sleep(BACKGROUND_POLL_INTERVAL_MS)
    if ((await readScores()) === before) return
  }
}

/** Runs one round, until its background work has finished, and returns the cost of one write. */
export async function measureWriteCost({ db, server, users, write }: WriteLoad): Promise<CpuCost> {
  const lastItemId = await db.queryNumber('select max(id_compras) as n from compras')
  const writeBurst = async (user: User) => {
    for (let n = 0; n < WRITES_PER_BURST; n++, user.writeCount++) await write(user)
  }
  const bursts = Math.ceil(WRITES_PER_ROUND / (WRITES_PER_BURST * users.length))
  const writeCount = bursts * WRITES_PER_BURST * users.length
  return measureCpuCost({ webPid: server.pid, databasePid: db.pid }, writeCount, async () => {
    for (let burst = 0; burst < bursts; burst++) {
      await Promise.all(users.map(writeBurst))
      await db.run(`delete from compras where id_compras > ${lastItemId}`)
    }
    await waitForSuggestionWrites(db)
  })
}
