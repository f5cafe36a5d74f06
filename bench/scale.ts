/**
 * `npm run bench -- scale`, or `scale mariadb`, `scale postgres`: what a page, a write and a login cost in processor time, on the web server and in the database,
 * beside few other people's data and beside much; and the bytes of an account, an item and a change. Processor time, as other
 * work on the machine makes it little longer, while it makes everything else wait.
 */
import { Agent, request } from 'node:http'
// @ts-expect-error: plain JavaScript, as npm test needs it before anything is installed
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
/** Half of them read lists of 20 items, the others write, so that the pages stay the same. */
const VISITORS = 16
const ITEMS_PER_VISITOR = 20

/** What is supposed of a shopper; docs/operating.md says why. */
const WEEKLY_USAGE = { pages: 10, adds: 15, removes: 15, logins: 0.25 }
/** The part of a week's requests that comes in its busiest hour, and how busy a processor may be then. */
const PEAK_HOUR_SHARE = 0.05
const MAX_CPU_UTILISATION = 0.5

interface Cost {
  webMs: number
  /** NaN where the database is on another machine. */
  databaseMs: number
}
type RequestKind = 'page' | 'write' | 'login'
type Costs = Record<RequestKind, Cost>

const median = (values: number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN

/** @param engines `mariadb`, `postgres`; none: both */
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

/** A database with some visitors in it, and a web server on it. */
interface Deployment {
  db: BenchDatabase
  /** Of the database's first process. */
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

/** One after the other: who waits too long for a turn at the processors is sent away. */
async function logIn(visitors: BenchClient[]): Promise<void> {
  for (const [n, visitor] of visitors.entries()) await visitor.logIn(getAccountEmail(n + 1), BENCH_PASSWORD)
}

const measureByKind: Record<RequestKind, (deployment: Deployment) => Promise<Cost>> = {
  login: deployment => measureCost(deployment, LOGINS, () => logIn(deployment.visitors.slice(0, LOGINS))),
  page: deployment =>
    measureCost(deployment, PAGES, () => spreadRequests(deployment.visitors.slice(0, VISITORS / 2), PAGES, openList)),
  async write(deployment) {
    // So that each round has additions of both kinds: of what is on the list, and of what is not.
    await deployment.db.run(`delete from compras where id_cliente <= ${VISITORS} and tipo not like 'Produto %'`)
    return measureCost(deployment, WRITES, () =>
      spreadRequests(deployment.visitors.slice(VISITORS / 2), WRITES, addItem)
    )
  }
}

/** Rounds alternate between the two, so that what else the machine does befalls both; the medians, after some rounds that warm up. */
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

/** `count` requests, which the visitors make one after the other, all visitors at once. */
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

/** As the page's script does. */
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

/** Takes the answer compressed, as a browser does, and throws it away. */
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

/** How many shoppers one processor of the web servers, and of the database, carries in the busiest hour. */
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
