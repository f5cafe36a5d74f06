/**
 * `npm run bench -- lists`, or `lists mariadb`: measures on each database engine, in one run,
 * - a page, a tick, an addition and the memory use of a large site, relative to a small one. The large site has 100,000
 * accounts, a million items, a list of 10,000 items, a long history and 500 open streams;
 * - a list with 100,000 changes in its history, relative to a new list;
 * - a list with the maximum number of items.
 * Requests are sequential, and rounds alternate between the two cases being compared. The metric is the CPU time of the
 * web server and the database: other load on the machine hardly affects it, but does affect latency.
 */
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { Agent, request } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
// @ts-expect-error: plain JavaScript, because npm test needs it before any package is installed
import { startTestDependencies } from '../scripts/servers.mjs'
import { UNTICKED_ROWS_PER_PAGE } from '../src/features/items/presenters/list-view.ts'
import { MAX_ITEMS_PER_LIST } from '../src/lists/limits.ts'
import { getCpuMsBetween, readThreadCpuTimes, type ThreadCpuTimes, waitUntilProcessIdle } from './cpu.ts'
import { BENCH_PASSWORD } from './fill.ts'
import { type BenchServerProcess, runCliForBench, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, quantile, recordBenchResult } from './results.ts'
import {
  type BenchDatabaseSeeder,
  getSeededAccountEmail,
  openMariadbSeeder,
  openPostgresSeeder,
  openSqliteSeeder
} from './scale-fill.ts'
import { BENCH_EVENT_STREAM_COUNT, openBenchEventStreams } from './streams.ts'
import { BenchHttpClient } from './visitor.ts'

const ACCOUNTS = Number(process.env.LISTS_ACCOUNTS ?? 100_000)
const ITEMS = Number(process.env.LISTS_ITEMS ?? 1_000_000)
const CHANGES = Number(process.env.LISTS_CHANGES ?? 100_000)
const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 40)
const WARM_UP_ROUNDS = 5
const REQUESTS_PER_ROUND = 12

const ENGINES = ['sqlite', 'mariadb', 'postgres'] as const
type Engine = (typeof ENGINES)[number]
const ENGINE_NAMES: Record<Engine, string> = { sqlite: 'SQLite', mariadb: 'MariaDB', postgres: 'PostgreSQL' }

/**
 * Ids of the measured accounts. Their explicit item ids start high enough to leave room for the other accounts' items.
 */
const SHORT_LIST_ACCOUNT = 1
const LONG_LIST_ACCOUNT = 2
const LONG_HISTORY_ACCOUNT = 3
const SHORT_HISTORY_ACCOUNT = 4
const FIRST_LISTENER_ACCOUNT = 100
const FIRST_ITEM_ID = 500_000_000
const SHOPS = ['Mercearia', 'Padaria', 'Talho', 'Mercado']

/** A web server together with its database. */
interface Deployment {
  app: BenchServerProcess
  db: BenchDatabaseSeeder
  /** The id of the database's main process, if the engine has one. */
  databasePid: number | undefined
}

/**
 * Runs the list benchmarks.
 * @param engines the engines to measure; empty for all
 */
export async function runListBenchmarks(engines: string[]): Promise<void> {
  const wanted = ENGINES.filter(name => engines.length === 0 || engines.includes(name))
  const servers = await startTestDependencies({ wanted: wanted.filter(name => name !== 'sqlite') })
  try {
    for (const engine of wanted) await measureEngine(engine, servers.env[`CARRINHO_TEST_${engine.toUpperCase()}`])
  } finally {
    await servers.stop()
  }
}

async function measureEngine(engine: Engine, server: string | undefined): Promise<void> {
  const cleanups: (() => unknown)[] = []
  try {
    const [smallSite, largeSite] = [
      await startDeployment(engine, server, 'alone', cleanups),
      await startDeployment(engine, server, 'crowded', cleanups)
    ]
    await seedLargeSite(largeSite.db)
    for (const { db } of [smallSite, largeSite]) await db.getTableSizes()
    await waitUntilProcessIdle(largeSite.databasePid)
    await compareSiteSizes(engine, smallSite, largeSite)
    await compareHistories(engine, largeSite)
    await measureLongList(engine, largeSite)
  } finally {
    for (const cleanup of cleanups) await cleanup()
  }
}

async function startDeployment(
  engine: Engine,
  server: string | undefined,
  name: string,
  cleanups: (() => unknown)[]
): Promise<Deployment> {
  const env: Record<string, string> = { SESSION_SECRET: 'only for the bench and never elsewhere', DRAIN_MS: '0' }
  const openDatabase = async (): Promise<BenchDatabaseSeeder> => {
    if (server === undefined) {
      const folder = mkdtempSync(join(tmpdir(), `carrinho-bench-${name}-`))
      cleanups.unshift(() => rmSync(folder, { recursive: true }))
      env.DATA_DIR = folder
      await runCliForBench(['migrate'], env)
      return openSqliteSeeder(folder)
    }
    const connect = engine === 'mariadb' ? openMariadbSeeder : openPostgresSeeder
    const admin = await connect(server)
    await admin.run(`drop database if exists bench_${name}`)
    await admin.run(`create database bench_${name}`)
    cleanups.unshift(async () => {
      await admin.run(`drop database bench_${name}`)
      await admin.end()
    })
    const url = new URL(server)
    url.pathname = `/bench_${name}`
    env.DB_HOST = url.href
    await runCliForBench(['migrate'], env)
    return connect(url.href)
  }
  const db = await openDatabase()
  cleanups.unshift(() => db.end())
  await db.addAccounts(SHORT_LIST_ACCOUNT, SHORT_HISTORY_ACCOUNT - SHORT_LIST_ACCOUNT + 1)
  await fillList(db, SHORT_LIST_ACCOUNT, 20, 20)
  await db.addAccounts(FIRST_LISTENER_ACCOUNT, BENCH_EVENT_STREAM_COUNT)
  const app = await startBenchServer(env)
  cleanups.unshift(() => app.stop())
  return { app, db, databasePid: await db.findPid() }
}

async function seedLargeSite(db: BenchDatabaseSeeder): Promise<void> {
  await fillList(db, LONG_LIST_ACCOUNT, MAX_ITEMS_PER_LIST, MAX_ITEMS_PER_LIST)
  await fillList(db, LONG_HISTORY_ACCOUNT, 30, CHANGES)
  await fillList(db, SHORT_HISTORY_ACCOUNT, 30, 60)
  // The page that moves items needs a second list.
  await db.run(
    `insert into lists (id, owner_id, name, version, created_at) values (900, ${LONG_LIST_ACCOUNT}, 'Festa', 0, 0)`
  )
  await db.addAccounts(1000, ACCOUNTS)
  await db.addItems(1000, ACCOUNTS, ITEMS)
}

/**
 * Inserts `items` items spread over shops and a history of `changes` changes. The changes after the additions tick and
 * untick the items.
 */
async function fillList(db: BenchDatabaseSeeder, account: number, items: number, changes: number): Promise<void> {
  const first = FIRST_ITEM_ID + account * 1_000_000
  const now = Date.now()
  const contents = Array.from({ length: items }, (_, n) => ({
    uid: null,
    type: `Produto número ${n}`,
    thousandths: (1 + (n % 12)) * 1000,
    unit: n % 3 === 0 ? 'kg' : '',
    shop: SHOPS[n % SHOPS.length],
    note: '',
    doneAt: null
  }))
  await insertInBatches(
    items,
    n => {
      const { type, thousandths, unit, shop } = contents[n] as (typeof contents)[number]
      return `(${first + n}, ${account}, '${type}', ${thousandths / 1000}, '${shop}', '${unit}', ${thousandths})`
    },
    values =>
      db.run(
        `insert into compras (id_compras, id_cliente, tipo, quantidade, local, unit, thousandths) values ${values}`
      )
  )
  await insertInBatches(
    changes,
    n => {
      const id = first + (n % items)
      const at = now - (changes - n) * 1000
      const isTick = Math.floor(n / items) % 2 === 1
      const [before, after] = isTick ? [{ doneAt: null }, { doneAt: at }] : [{ doneAt: at - 1000 }, { doneAt: null }]
      const change = n < items ? { id, before: null, after: contents[n] } : { id, before, after }
      const detail = JSON.stringify({ items: [change] })
      return `(${account}, ${n + 1}, ${account}, '${randomUUID()}', '-', '${n < items ? 'add' : 'tick'}', ${id}, '${detail}', ${at})`
    },
    values =>
      db.run(
        `insert into changes (list_id, version, account_id, change_key, digest, kind, item_id, detail, at) values ${values}`
      )
  )
  await db.run(`update lists set version = ${changes} where id = ${account}`)
}

async function insertInBatches(
  count: number,
  buildRow: (n: number) => string,
  insert: (values: string) => Promise<unknown>
) {
  for (let from = 0; from < count; from += 1000) {
    const rows = Array.from({ length: Math.min(1000, count - from) }, (_, n) => buildRow(from + n))
    await insert(rows.join(', '))
  }
}

interface Cost {
  /** CPU time of the web server and the database per request. */
  cpuMs: number
  /** Median time from request to response. */
  waitMs: number
}
type Action = () => Promise<unknown>

async function measureCost({ app, databasePid }: Deployment, action: Action, count: number): Promise<Cost> {
  const pids = databasePid === undefined ? [app.pid] : [app.pid, databasePid]
  const latencies: number[] = []
  const before = pids.map(readThreadCpuTimes)
  for (let n = 0; n < count; n++) {
    const startedAt = performance.now()
    await action()
    latencies.push(performance.now() - startedAt)
  }
  const used = pids.reduce(
    (sum, pid, n) => sum + getCpuMsBetween(before[n] as ThreadCpuTimes, readThreadCpuTimes(pid)),
    0
  )
  return { cpuMs: used / count, waitMs: median(latencies) }
}

/** Reports the cost of the second action relative to the first, as the median of the per-round ratios. */
async function compare(
  label: string,
  [a, b]: [Deployment, Deployment],
  [first, second]: [Action, Action],
  count = REQUESTS_PER_ROUND
) {
  const samples: [Cost[], Cost[]] = [[], []]
  for (let round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
    const order = [
      [a, first, 0],
      [b, second, 1]
    ] as const
    for (const [deployment, action, index] of round % 2 === 0 ? order : order.toReversed()) {
      const cost = await measureCost(deployment, action, count)
      if (round >= WARM_UP_ROUNDS) samples[index].push(cost)
    }
  }
  const ratios = (metric: keyof Cost) =>
    samples[0].map((cost, n) => (samples[1][n]?.[metric] ?? Number.NaN) / cost[metric])
  const cpu = ratios('cpuMs')
  const spread = `${formatBenchNumber(quantile(cpu, 0.25))} to ${formatBenchNumber(quantile(cpu, 0.75))}`
  const formatMedian = (index: 0 | 1, metric: keyof Cost) =>
    formatBenchNumber(median(samples[index].map(cost => cost[metric])))
  recordBenchResult(
    label,
    `${formatBenchNumber(median(cpu))} (interquartile range: ${spread}; ${formatMedian(0, 'cpuMs')} and ${formatMedian(1, 'cpuMs')} ms; latency: ${formatBenchNumber(median(ratios('waitMs')))}, ${formatMedian(0, 'waitMs')} and ${formatMedian(1, 'waitMs')} ms)`,
    'at most 1.10',
    median(cpu) <= 1.1
  )
}

async function logInAs({ app }: Deployment, account: number): Promise<BenchHttpClient> {
  const visitor = new BenchHttpClient(app.url)
  await visitor.logIn(getSeededAccountEmail(account), BENCH_PASSWORD)
  return visitor
}

const openPage = (visitor: BenchHttpClient, path: string): Action => {
  return () => send(visitor, path, 'text/html')
}
const toggleItem = (visitor: BenchHttpClient, account: number): Action => {
  let isDone = false
  return () => {
    isDone = !isDone
    return send(visitor, '/carrinho/marcar', 'application/json', {
      [isDone ? 'done' : 'open']: String(FIRST_ITEM_ID + account * 1_000_000)
    })
  }
}
const addItem =
  (visitor: BenchHttpClient): Action =>
  () =>
    send(visitor, '/carrinho/', 'application/json', visitor.buildNextAddForm())

async function compareSiteSizes(engine: Engine, smallSite: Deployment, largeSite: Deployment): Promise<void> {
  const deployments: [Deployment, Deployment] = [smallSite, largeSite]
  const [smallVisitor, largeVisitor] = [
    await logInAs(smallSite, SHORT_LIST_ACCOUNT),
    await logInAs(largeSite, SHORT_LIST_ACCOUNT)
  ]
  // The listeners log in on both sites, so that both web servers have done the same work.
  const cookies: string[] = []
  for (let account = FIRST_LISTENER_ACCOUNT; account < FIRST_LISTENER_ACCOUNT + BENCH_EVENT_STREAM_COUNT; account++) {
    const [, listener] = await Promise.all([logInAs(smallSite, account), logInAs(largeSite, account)])
    cookies.push(listener.cookie)
  }
  const close = await openBenchEventStreams(largeSite.app.url, cookies)
  const labelPrefix = `${ENGINE_NAMES[engine]}, beside ${formatBenchNumber(ITEMS)} items, ${formatBenchNumber(ACCOUNTS)} accounts and ${BENCH_EVENT_STREAM_COUNT} streams`
  const page = '/carrinho/'
  await compare(`${labelPrefix}: the list page`, deployments, [
    openPage(smallVisitor, page),
    openPage(largeVisitor, page)
  ])
  await compare(`${labelPrefix}: a tick`, deployments, [
    toggleItem(smallVisitor, SHORT_LIST_ACCOUNT),
    toggleItem(largeVisitor, SHORT_LIST_ACCOUNT)
  ])
  await compare(`${labelPrefix}: an addition`, deployments, [addItem(smallVisitor), addItem(largeVisitor)])
  const [small, grown] = [smallSite.app.residentMb(), largeSite.app.residentMb()]
  close()
  recordBenchResult(
    `${labelPrefix}: the web server's memory`,
    `${formatBenchNumber(grown / small)} (${formatBenchNumber(small)} and ${formatBenchNumber(grown)} MB)`,
    'at most 1.10',
    grown / small <= 1.1
  )
}

async function compareHistories(engine: Engine, deployment: Deployment): Promise<void> {
  const [fresh, old] = [
    await logInAs(deployment, SHORT_HISTORY_ACCOUNT),
    await logInAs(deployment, LONG_HISTORY_ACCOUNT)
  ]
  const labelPrefix = `${ENGINE_NAMES[engine]}, ${formatBenchNumber(CHANGES)} changes in the history`
  const pair = (path: (changes: number) => string): [Action, Action] => [
    openPage(fresh, path(60)),
    openPage(old, path(CHANGES))
  ]
  const deployments: [Deployment, Deployment] = [deployment, deployment]
  await compare(
    `${labelPrefix}: the list page`,
    deployments,
    pair(() => '/carrinho/')
  )
  await compare(
    `${labelPrefix}: its history`,
    deployments,
    pair(() => '/carrinho/historico')
  )
  await compare(
    `${labelPrefix}: as it was ten changes ago`,
    deployments,
    pair(changes => `/carrinho/historico/${changes - 10}`)
  )
  for (const ago of [1000, 10_000, CHANGES - 1]) {
    if (ago >= CHANGES) continue
    const { cpuMs, waitMs } = await measureCost(deployment, openPage(old, `/carrinho/historico/${CHANGES - ago}`), 3)
    recordBenchResult(
      `${labelPrefix}: as it was ${formatBenchNumber(ago)} changes ago`,
      `${formatBenchNumber(cpuMs)} ms (latency: ${formatBenchNumber(waitMs)} ms)`,
      'no target',
      true
    )
  }
  await compare(`${labelPrefix}: a tick`, deployments, [
    toggleItem(fresh, SHORT_HISTORY_ACCOUNT),
    toggleItem(old, LONG_HISTORY_ACCOUNT)
  ])
  await compare(`${labelPrefix}: an addition`, deployments, [addItem(fresh), addItem(old)])
}

async function measureLongList(engine: Engine, deployment: Deployment): Promise<void> {
  const visitor = await logInAs(deployment, LONG_LIST_ACCOUNT)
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
    const action = openPage(visitor, path)
    await measureCost(deployment, action, 10)
    const costs: Cost[] = []
    for (let round = 0; round < ROUNDS; round++) costs.push(await measureCost(deployment, action, 1))
    const latencies = costs.map(cost => cost.waitMs)
    const cpuMs = median(costs.map(cost => cost.cpuMs))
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
