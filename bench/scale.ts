/**
 * `npm run bench -- scale`, or `scale mariadb`, `scale postgres`: measures the CPU time of a page, a write and a login
 * on the web server and in the database, with little and with much data in other accounts. Also measures the size of an
 * account, an item and a change. CPU time is used because other load on the machine hardly affects it, but does affect
 * latency.
 */
import { Agent, request } from 'node:http'
// @ts-expect-error: plain JavaScript, because npm test needs it before any package is installed
import { startServers } from '../scripts/servers.mjs'
import { getTotalCpuMs, waitUntilIdle } from './cpu.ts'
import { BENCH_PASSWORD } from './fill.ts'
import { type RunningServer, runCli, startBenchServer } from './processes.ts'
import { type BenchDatabase, getAccountEmail, openMariadb, openPostgres } from './scale-fill.ts'
import { BenchClient } from './visitor.ts'

const ACCOUNTS = Number(process.env.SCALE_ACCOUNTS ?? 100_000)
const ITEMS = Number(process.env.SCALE_ITEMS ?? 2_000_000)
const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5)
const WARM_UP_ROUNDS = 2
const PAGES = 800
const WRITES = 400
const LOGINS = 4
/**
 * Half of the visitors only read their lists of 20 items and the others only write, so that the pages do not change.
 */
const VISITORS = 16
const ITEMS_PER_VISITOR = 20

/** A shopper's assumed requests per week. See docs/operating.md for the reasoning. */
const WEEKLY_USAGE = { pages: 10, adds: 15, removes: 15, logins: 0.25 }
/** The share of a week's requests that falls in its busiest hour, and the CPU utilisation allowed in that hour. */
const PEAK_HOUR_SHARE = 0.05
const MAX_CPU_UTILISATION = 0.5

interface Cost {
  webMs: number
  /** NaN if the database runs on another machine. */
  databaseMs: number
}
type RequestKind = 'page' | 'write' | 'login'
type Costs = Record<RequestKind, Cost>

const median = (values: number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN

/**
 * Runs the scale benchmarks.
 * @param engines `mariadb`, `postgres`; empty for both
 */
export async function measureScale(engines: string[]): Promise<void> {
  const wanted = ['mariadb', 'postgres'].filter(name => engines.length === 0 || engines.includes(name))
  const servers = await startServers({ wanted })
  try {
    if (wanted.includes('mariadb')) await measureEngine('MariaDB', servers.env.CARRINHO_TEST_MARIADB, openMariadb)
    if (wanted.includes('postgres')) await measureEngine('PostgreSQL', servers.env.CARRINHO_TEST_POSTGRES, openPostgres)
  } finally {
    await servers.stop()
  }
}

/** A web server, its database, and the visitors who have accounts in it. */
interface Deployment {
  db: BenchDatabase
  /** The id of the database's main process. */
  pid: number | undefined
  app: RunningServer
  visitors: BenchClient[]
}

async function measureEngine(
  engine: string,
  server: string,
  open: (url: string) => Promise<BenchDatabase>
): Promise<void> {
  const admin = await open(server)
  const cleanups: (() => Promise<unknown>)[] = [() => admin.end()]
  const startDeployment = async (name: string): Promise<Deployment> => {
    await admin.run(`drop database if exists ${name}`)
    await admin.run(`create database ${name}`)
    cleanups.unshift(() => admin.run(`drop database ${name}`))
    const url = new URL(server)
    url.pathname = `/${name}`
    await runCli(['migrate'], { DB_HOST: url.href })
    const db = await open(url.href)
    cleanups.unshift(() => db.end())
    const env = { DB_HOST: url.href, SESSION_SECRET: 'only for the bench and never elsewhere', DRAIN_MS: '0' }
    const app = await startBenchServer(env)
    cleanups.unshift(() => app.stop())
    await db.addAccounts(1, VISITORS)
    await db.addItems(1, VISITORS, VISITORS * ITEMS_PER_VISITOR)
    return {
      db,
      pid: await db.findPid(),
      app,
      visitors: Array.from({ length: VISITORS }, () => new BenchClient(app.url))
    }
  }
  try {
    const [small, filled] = [await startDeployment('bench_scale_small'), await startDeployment('bench_scale')]
    const empty = await filled.db.getTableSizes()
    const startedAt = performance.now()
    await filled.db.addAccounts(1000, ACCOUNTS)
    await filled.db.addItems(1000, ACCOUNTS, ITEMS)
    const full = await filled.db.getTableSizes()
    console.error(`${engine}: filled in ${Math.round((performance.now() - startedAt) / 1000)} s`)
    await waitUntilIdle(filled.pid)
    const costs = await measureAlternately(small, filled)
    printCosts(engine, costs)
    printSizes(engine, empty, full)
    printCapacity(engine, costs[1])
  } finally {
    for (const cleanup of cleanups) await cleanup()
  }
}

/** Logs the visitors in sequentially, because the server rejects a login that waits too long for the CPU. */
async function logIn(visitors: BenchClient[]): Promise<void> {
  for (const [n, visitor] of visitors.entries()) await visitor.logIn(getAccountEmail(n + 1), BENCH_PASSWORD)
}

const measureByKind: Record<RequestKind, (deployment: Deployment) => Promise<Cost>> = {
  login: deployment => measureCost(deployment, LOGINS, () => logIn(deployment.visitors.slice(0, LOGINS))),
  page: deployment =>
    measureCost(deployment, PAGES, () => spreadRequests(deployment.visitors.slice(0, VISITORS / 2), PAGES, openList)),
  async write(deployment) {
    // Delete earlier additions, so that each round adds both new items and duplicates.
    await deployment.db.run(`delete from compras where id_cliente <= ${VISITORS} and tipo not like 'Produto %'`)
    return measureCost(deployment, WRITES, () =>
      spreadRequests(deployment.visitors.slice(VISITORS / 2), WRITES, addItem)
    )
  }
}

/**
 * Returns the median costs after the warm-up rounds. Rounds alternate between the deployments, so that other load on
 * the machine affects both.
 */
async function measureAlternately(...deployments: [Deployment, Deployment]): Promise<[Costs, Costs]> {
  const samples = deployments.map((): Record<RequestKind, Cost[]> => ({ login: [], page: [], write: [] }))
  for (const deployment of deployments) await logIn(deployment.visitors)
  for (let round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
    for (const kind of ['login', 'page', 'write'] as const) {
      for (const [n, deployment] of deployments.entries()) {
        const cost = await measureByKind[kind](deployment)
        if (round >= WARM_UP_ROUNDS) samples[n]?.[kind].push(cost)
      }
    }
  }
  const getMedianCost = (costs: Cost[]): Cost => ({
    webMs: median(costs.map(cost => cost.webMs)),
    databaseMs: median(costs.map(cost => cost.databaseMs))
  })
  return samples.map(({ login, page, write }) => ({
    login: getMedianCost(login),
    page: getMedianCost(page),
    write: getMedianCost(write)
  })) as [Costs, Costs]
}

async function measureCost({ app, pid }: Deployment, count: number, action: () => Promise<unknown>): Promise<Cost> {
  const readCpuMs = () => ({
    web: getTotalCpuMs(app.pid),
    database: pid === undefined ? Number.NaN : getTotalCpuMs(pid)
  })
  const start = readCpuMs()
  await action()
  const end = readCpuMs()
  return { webMs: (end.web - start.web) / count, databaseMs: (end.database - start.database) / count }
}

/** Sends `count` requests in total. The visitors run concurrently, and each sends its share sequentially. */
const spreadRequests = (
  visitors: BenchClient[],
  count: number,
  action: (visitor: BenchClient) => Promise<void>
): Promise<unknown> =>
  Promise.all(
    visitors.map(async visitor => {
      for (let n = 0; n < count / visitors.length; n++) await action(visitor)
    })
  )

const openList = (visitor: BenchClient) => send(visitor, 'GET', 200, { accept: 'text/html' })

/** Adds an item the way the page's script does. */
const addItem = (visitor: BenchClient) =>
  send(
    visitor,
    'POST',
    201,
    {
      accept: 'application/json',
      'content-type': 'application/x-www-form-urlencoded',
      'sec-fetch-site': 'same-origin'
    },
    new URLSearchParams(visitor.buildNextAddForm()).toString()
  )

const agent = new Agent({ keepAlive: true })

/** Sends a request that accepts compression, as a browser does, and discards the response body. */
function send(
  visitor: BenchClient,
  method: string,
  expected: number,
  headers: Record<string, string>,
  body?: string
): Promise<void> {
  return new Promise((resolve, reject) => {
    const allHeaders = { cookie: visitor.cookie, 'accept-encoding': 'gzip, deflate, br', ...headers }
    const outgoing = request(`${visitor.url}/carrinho/`, { method, headers: allHeaders, agent }, response => {
      response.on('end', () =>
        response.statusCode === expected ? resolve() : reject(new Error(`${method} returned ${response.statusCode}`))
      )
      response.on('error', reject)
      response.resume()
    })
    outgoing.on('error', reject)
    outgoing.end(body)
  })
}

const formatMs = (value: number) => (Number.isNaN(value) ? '–' : value.toFixed(2))
const formatInteger = (value: number) => Math.round(value).toLocaleString('en')

function printCosts(engine: string, [small, filled]: [Costs, Costs]): void {
  console.log(
    `\n| ${engine}, CPU ms | web, small | web, filled | database, small | database, filled |\n|---|---|---|---|---|`
  )
  for (const kind of ['page', 'write', 'login'] as const) {
    const values = [small[kind].webMs, filled[kind].webMs, small[kind].databaseMs, filled[kind].databaseMs]
    console.log(`| ${kind} | ${values.map(formatMs).join(' | ')} |`)
  }
}

function printSizes(engine: string, empty: Record<string, number>, full: Record<string, number>): void {
  const getGrowth = (...tables: string[]) =>
    tables.reduce((sum, name) => sum + (full[name] ?? 0) - (empty[name] ?? 0), 0)
  console.log(`\n| ${engine} | bytes each |\n|---|---|`)
  console.log(`| account with its list | ${formatInteger(getGrowth('clientes', 'lists') / ACCOUNTS)} |`)
  console.log(`| session | ${formatInteger(getGrowth('sessions') / ACCOUNTS)} |`)
  console.log(`| item | ${formatInteger(getGrowth('compras') / ITEMS)} |`)
  console.log(`| change | ${formatInteger(getGrowth('changes') / ITEMS)} |`)
}

/** Prints how many shoppers one web server CPU and one database CPU can serve in the busiest hour. */
function printCapacity(engine: string, costs: Costs): void {
  const weekMs = (metric: keyof Cost) =>
    // After each addition the page fetches the list.
    (WEEKLY_USAGE.pages + WEEKLY_USAGE.adds) * costs.page[metric] +
    (WEEKLY_USAGE.adds + WEEKLY_USAGE.removes) * costs.write[metric] +
    WEEKLY_USAGE.logins * costs.login[metric]
  const getShoppersPerCpu = (metric: keyof Cost) =>
    (MAX_CPU_UTILISATION * 3_600_000) / (PEAK_HOUR_SHARE * weekMs(metric))
  console.log(`\n| ${engine} | CPU ms per shopper and week | shoppers per CPU |\n|---|---|---|`)
  for (const [name, metric] of [
    ['web server', 'webMs'],
    ['database', 'databaseMs']
  ] as const) {
    console.log(
      `| ${name} | ${formatMs(weekMs(metric))} | ${Number.isNaN(getShoppersPerCpu(metric)) ? '–' : formatInteger(getShoppersPerCpu(metric))} |`
    )
  }
}
