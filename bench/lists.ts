/**
 * `npm run bench -- lists`, or `lists mariadb`: measures on each database engine, in one run,
 * - a page, a tick, an addition and the memory use of a large site, relative to a small one. The large site has 100,000
 * accounts, a million items, a list of 10,000 items, a long history and 500 open streams;
 * - a list with 100,000 changes in its history, relative to a new list;
 * - a list with the maximum number of items.
 * `npm run bench -- text` measures only that list as text, relative to its print page, on SQLite.
 * Requests are sequential, and rounds alternate between the two cases being compared. The metric is the CPU time of the
 * web server and the database: other load on the machine hardly affects it, but does affect latency.
 */
import { randomUUID } from 'node:crypto'
import { Agent, request } from 'node:http'
import { UNTICKED_ROWS_PER_PAGE } from '../src/features/items/presenters/list-view.ts'
import { MAX_ITEMS_PER_LIST } from '../src/model/limits.ts'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { MEASURED_LANGUAGES, type NameKind, readNames } from './aisle-accuracy.ts'
import { measureCpuCost, waitUntilProcessIdle } from './cpu.ts'
import { BENCH_ENGINES, type BenchDatabase, type BenchEngine, createBenchDatabase } from './database.ts'
import {
  analyzeTables,
  generateAccounts,
  generateItems,
  getFirstItemId,
  getGeneratedAccountEmail,
  insertItemsWithHistory
} from './fill.ts'
import { type BenchServerProcess, startBenchDependencies, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, quantile, recordBenchResult } from './results.ts'
import { getMedian, getRatios, measureAlternately } from './rounds.ts'
import { runWithCleanup } from './scope.ts'
import { BENCH_EVENT_STREAM_COUNT, openBenchEventStreams } from './streams.ts'
import { BenchHttpClient } from './visitor.ts'

const ACCOUNTS = Number(process.env.LISTS_ACCOUNTS ?? 100_000)
const ITEMS = Number(process.env.LISTS_ITEMS ?? 1_000_000)
const CHANGES = Number(process.env.LISTS_CHANGES ?? 100_000)
const SHORT_HISTORY_CHANGES = 60
const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 40)
const WARM_UP_ROUNDS = 5
const REQUESTS_PER_ROUND = 12
const TEXT_ROUNDS = Number(process.env.BENCH_ROUNDS ?? 7)

const ENGINE_NAMES: Record<BenchEngine, string> = { sqlite: 'SQLite', mariadb: 'MariaDB', postgres: 'PostgreSQL' }

/** Ids of the measured accounts. */
const SHORT_LIST_ACCOUNT = 1
const LONG_LIST_ACCOUNT = 2
const LONG_HISTORY_ACCOUNT = 3
const SHORT_HISTORY_ACCOUNT = 4
const FIRST_LISTENER_ACCOUNT = 100

/** A web server together with its database. */
interface Deployment {
  app: BenchServerProcess
  db: BenchDatabase
}

/** @param names the engines to measure; empty for all */
export async function runListBenchmarks(scope: TestCleanupScope, names: string[]): Promise<void> {
  const engines = BENCH_ENGINES.filter(name => names.length === 0 || names.includes(name))
  if (engines.length < names.length) throw new Error(`unknown engine: expected any of ${BENCH_ENGINES.join(', ')}`)
  await startBenchDependencies(
    scope,
    engines.filter(name => name !== 'sqlite')
  )
  for (const engine of engines) await runWithCleanup(scope => measureEngine(scope, engine))
}

export async function benchmarkListAsText(scope: TestCleanupScope): Promise<void> {
  const deployment = await startDeployment(scope, 'sqlite', 'bench_text')
  const readAllNames = (kind: NameKind) =>
    MEASURED_LANGUAGES.flatMap(language => readNames('development', language, kind))
  const namesByLabel = {
    'numbered names': undefined,
    "shoppers' names": readAllNames('list'),
    "products' full names": readAllNames('products')
  }
  for (const [index, [label, names]] of Object.entries(namesByLabel).entries()) {
    const account = LONG_LIST_ACCOUNT + index
    await insertItemsWithHistory(deployment.db, account, MAX_ITEMS_PER_LIST, 0, names)
    const user = await logInAs(deployment, account)
    const actions = [openPage(user, '/carrinho/imprimir'), openPage(user, '/carrinho/texto')] as const
    const measure = (action: Action) => measureCost(action, 1)
    await measureAlternately(2, actions, measure)
    const [print, text] = await measureAlternately(TEXT_ROUNDS, actions, measure)
    const ratio = median(getRatios('cpuMs', text, print))
    const times = [text, print].map(costs => formatBenchNumber(getMedian('cpuMs', costs))).join(' and ')
    recordBenchResult(
      `${formatBenchNumber(MAX_ITEMS_PER_LIST)} items as text, relative to the print page: ${label}`,
      `${formatBenchNumber(ratio)} (${times} ms)`,
      'at most 2',
      ratio <= 2
    )
  }
}

async function measureEngine(scope: TestCleanupScope, engine: BenchEngine): Promise<void> {
  const smallSite = await startDeployment(scope, engine, 'bench_small')
  const largeSite = await startDeployment(scope, engine, 'bench_large')
  await fillLargeSite(largeSite.db)
  for (const { db } of [smallSite, largeSite]) await analyzeTables(db)
  await waitUntilProcessIdle(largeSite.db.pid)
  await compareSiteSizes(engine, smallSite, largeSite)
  await compareHistories(engine, largeSite)
  await measureLongList(engine, largeSite)
}

async function startDeployment(
  scope: TestCleanupScope,
  engine: BenchEngine,
  databaseName: string
): Promise<Deployment> {
  const db = await createBenchDatabase(scope, engine, databaseName)
  await generateAccounts(db, SHORT_LIST_ACCOUNT, SHORT_HISTORY_ACCOUNT - SHORT_LIST_ACCOUNT + 1)
  await insertItemsWithHistory(db, SHORT_LIST_ACCOUNT, 20, 20)
  await generateAccounts(db, FIRST_LISTENER_ACCOUNT, BENCH_EVENT_STREAM_COUNT)
  return { app: await startBenchServer(scope, db.env), db }
}

async function fillLargeSite(db: BenchDatabase): Promise<void> {
  await insertItemsWithHistory(db, LONG_LIST_ACCOUNT, MAX_ITEMS_PER_LIST, MAX_ITEMS_PER_LIST)
  await insertItemsWithHistory(db, LONG_HISTORY_ACCOUNT, 30, CHANGES)
  await insertItemsWithHistory(db, SHORT_HISTORY_ACCOUNT, 30, SHORT_HISTORY_CHANGES)
  // The page that moves items needs a second list.
  await db.run(
    `insert into lists (id, owner_id, name, version, created_at) values (900, ${LONG_LIST_ACCOUNT}, 'Festa', 0, 0)`
  )
  await generateAccounts(db, 1000, ACCOUNTS)
  await generateItems(db, 1000, ACCOUNTS, ITEMS)
}

interface Cost {
  /** CPU time of the web server and the database per request. */
  cpuMs: number
  /** Median time from request to response. */
  waitMs: number
}

/** A signed-in user of a deployment. */
interface User extends Deployment {
  account: number
  visitor: BenchHttpClient
}

/** A request that is measured, and the user who sends it. */
interface Action {
  user: User
  perform(): Promise<void>
}

async function measureCost({ user: { app, db }, perform }: Action, count: number): Promise<Cost> {
  const latencies: number[] = []
  const { totalMs } = await measureCpuCost({ webPid: app.pid, databasePid: db.pid }, count, async () => {
    for (let n = 0; n < count; n++) {
      const startedAt = performance.now()
      await perform()
      latencies.push(performance.now() - startedAt)
    }
  })
  return { cpuMs: totalMs, waitMs: median(latencies) }
}

/** Reports the cost of an action for the second user relative to the first, as the median of the per-round ratios. */
async function compare(
  label: string,
  [first, second]: [User, User],
  createAction: (user: User) => Action
): Promise<void> {
  const actions = [createAction(first), createAction(second)] as const
  const measure = (action: Action) => measureCost(action, REQUESTS_PER_ROUND)
  await measureAlternately(WARM_UP_ROUNDS, actions, measure)
  const [reference, measured] = await measureAlternately(ROUNDS, actions, measure)
  const cpu = getRatios('cpuMs', measured, reference)
  const latency = median(getRatios('waitMs', measured, reference))
  const spread = `${formatBenchNumber(quantile(cpu, 0.25))} to ${formatBenchNumber(quantile(cpu, 0.75))}`
  const formatTimes = (metric: keyof Cost) =>
    `${[reference, measured].map(costs => formatBenchNumber(getMedian(metric, costs))).join(' and ')} ms`
  recordBenchResult(
    label,
    `${formatBenchNumber(median(cpu))} (interquartile range: ${spread}; ${formatTimes('cpuMs')}; latency: ${formatBenchNumber(latency)}, ${formatTimes('waitMs')})`,
    'at most 1.10',
    median(cpu) <= 1.1
  )
}

async function logInAs(deployment: Deployment, account: number): Promise<User> {
  const visitor = await new BenchHttpClient(deployment.app.url).logIn(getGeneratedAccountEmail(account))
  return { ...deployment, account, visitor }
}

function openPage(user: User, path = '/carrinho/'): Action {
  return { user, perform: () => send(user.visitor, path, 'text/html') }
}

function toggleItem(user: User): Action {
  let isDone = false
  const perform = () => {
    isDone = !isDone
    const form = { [isDone ? 'done' : 'open']: String(getFirstItemId(user.account)) }
    return send(user.visitor, '/carrinho/marcar', 'application/json', form)
  }
  return { user, perform }
}

function addItem(user: User): Action {
  return { user, perform: () => send(user.visitor, '/carrinho/', 'application/json', user.visitor.buildNextAddForm()) }
}

async function compareSiteSizes(engine: BenchEngine, smallSite: Deployment, largeSite: Deployment): Promise<void> {
  const users: [User, User] = [
    await logInAs(smallSite, SHORT_LIST_ACCOUNT),
    await logInAs(largeSite, SHORT_LIST_ACCOUNT)
  ]
  // The listeners log in on both sites, so that both web servers have done the same work.
  const cookies: string[] = []
  for (let account = FIRST_LISTENER_ACCOUNT; account < FIRST_LISTENER_ACCOUNT + BENCH_EVENT_STREAM_COUNT; account++) {
    const [, listener] = await Promise.all([logInAs(smallSite, account), logInAs(largeSite, account)])
    cookies.push(listener.visitor.cookie)
  }
  const close = await openBenchEventStreams(largeSite.app.url, cookies)
  const labelPrefix = `${ENGINE_NAMES[engine]}, beside ${formatBenchNumber(ITEMS)} items, ${formatBenchNumber(ACCOUNTS)} accounts and ${BENCH_EVENT_STREAM_COUNT} streams`
  await compare(`${labelPrefix}: the list page`, users, openPage)
  await compare(`${labelPrefix}: a tick`, users, toggleItem)
  await compare(`${labelPrefix}: an addition`, users, addItem)
  const [small, grown] = [smallSite.app.residentMb(), largeSite.app.residentMb()]
  close()
  recordBenchResult(
    `${labelPrefix}: the web server's memory`,
    `${formatBenchNumber(grown / small)} (${formatBenchNumber(small)} and ${formatBenchNumber(grown)} MB)`,
    'at most 1.10',
    grown / small <= 1.1
  )
}

async function compareHistories(engine: BenchEngine, deployment: Deployment): Promise<void> {
  const fresh = await logInAs(deployment, SHORT_HISTORY_ACCOUNT)
  const old = await logInAs(deployment, LONG_HISTORY_ACCOUNT)
  const users: [User, User] = [fresh, old]
  const openEarlierVersion = (user: User, changesAgo: number) =>
    openPage(user, `/carrinho/historico/${(user === old ? CHANGES : SHORT_HISTORY_CHANGES) - changesAgo}`)
  const labelPrefix = `${ENGINE_NAMES[engine]}, ${formatBenchNumber(CHANGES)} changes in the history`
  await compare(`${labelPrefix}: the list page`, users, openPage)
  await compare(`${labelPrefix}: its history`, users, user => openPage(user, '/carrinho/historico'))
  await compare(`${labelPrefix}: as it was ten changes ago`, users, user => openEarlierVersion(user, 10))
  for (const ago of [1000, 10_000, CHANGES - 1]) {
    if (ago >= CHANGES) continue
    const { cpuMs, waitMs } = await measureCost(openEarlierVersion(old, ago), 3)
    recordBenchResult(
      `${labelPrefix}: as it was ${formatBenchNumber(ago)} changes ago`,
      `${formatBenchNumber(cpuMs)} ms (latency: ${formatBenchNumber(waitMs)} ms)`
    )
  }
  await compare(`${labelPrefix}: a tick`, users, toggleItem)
  await compare(`${labelPrefix}: an addition`, users, addItem)
}

async function measureLongList(engine: BenchEngine, deployment: Deployment): Promise<void> {
  const user = await logInAs(deployment, LONG_LIST_ACCOUNT)
  for (const [label, path] of [
    ['the list page', '/carrinho/'],
    ['its last page', `/carrinho/?pagina=${MAX_ITEMS_PER_LIST / UNTICKED_ROWS_PER_PAGE}`],
    ['as text', '/carrinho/texto'],
    ['to print', '/carrinho/imprimir'],
    ['to move items', '/carrinho/mover'],
    ['a search with one hit', '/procurar?q=1999'],
    ['a search with 100 hits', '/procurar?q=produto'],
    ['a search without hits', '/procurar?q=abacate']
  ] as const) {
    const action = openPage(user, path)
    await measureCost(action, 10)
    const costs: Cost[] = []
    for (let round = 0; round < ROUNDS; round++) costs.push(await measureCost(action, 1))
    const latencies = costs.map(cost => cost.waitMs)
    const cpuMs = getMedian('cpuMs', costs)
    recordBenchResult(
      `${ENGINE_NAMES[engine]}, ${formatBenchNumber(MAX_ITEMS_PER_LIST)} items: ${label}`,
      `${formatBenchNumber(cpuMs)} ms (latency: ${formatBenchNumber(median(latencies))}, p90 ${formatBenchNumber(quantile(latencies, 0.9))} ms)`,
      'under 100 ms',
      cpuMs < 100
    )
  }
}

const agent = new Agent({ keepAlive: true, maxSockets: 1 })

/** Sends a request that accepts compression, as a browser does, and discards the response body. */
function send(visitor: BenchHttpClient, path: string, accept: string, form?: Record<string, string>): Promise<void> {
  const body =
    form && new URLSearchParams({ ...form, operation: randomUUID(), csrf_token: visitor.csrfToken }).toString()
  return new Promise((resolve, reject) => {
    const headers = {
      cookie: visitor.cookie,
      accept,
      'accept-encoding': 'gzip, deflate, br',
      ...(body === undefined
        ? {}
        : { 'content-type': 'application/x-www-form-urlencoded', 'sec-fetch-site': 'same-origin' })
    }
    const outgoing = request(visitor.url + path, { method: form ? 'POST' : 'GET', headers, agent }, response => {
      const isSuccess = response.statusCode === 200 || response.statusCode === 201
      response.on('end', () => (isSuccess ? resolve() : reject(new Error(`${path} returned ${response.statusCode}`))))
      response.on('error', reject)
      response.resume()
    })
    outgoing.on('error', reject)
    outgoing.end(body)
  })
}
