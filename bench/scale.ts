/**
 * `npm run bench -- scale`, or `scale mariadb`, `scale postgres`: measures the CPU time of each operation in a
 * shopper's week, on the web server and in a database filled with other accounts, and prints the table of
 * docs/sizing.md. CPU time is used because other load on the machine affects it much less than latency.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { SimulatedBrowser, type SimulatedBrowserResponse } from '../lab/workload/browser.ts'
import { getHtmlFormByAction } from '../lab/workload/forms.ts'
import { FIRST_LIST_URL_PATH, type PreparedWorkloadWrite, ScrapedListPage } from '../lab/workload/list-page.ts'
// @ts-expect-error: plain JavaScript, because npm test needs it before any package is installed
import { startTestDependencies } from '../scripts/servers.mjs'
import { getCpuMsBetween, readThreadCpuTimes, waitUntilProcessIdle } from './cpu.ts'
import { createBenchDatabase } from './database.ts'
import { BENCH_PASSWORD } from './fill.ts'
import { type BenchServerProcess, startBenchServer } from './processes.ts'
import { median } from './results.ts'
import { type BenchDatabaseSeeder, getSeededAccountEmail, openMariadbSeeder, openPostgresSeeder } from './scale-fill.ts'
import {
  ASSUMED_ITEMS_PER_WEEK,
  BENCH_ITEMS_PER_LIST,
  type BenchOperationName,
  type DatabaseSizingResult,
  type DiskBytesPerRow,
  formatServerSizingTable,
  type OperationCpuCost
} from './scale-model.ts'
import { BENCH_EVENT_STREAM_COUNT, openBenchEventStreams } from './streams.ts'
import { BENCH_ITEM_NAMES } from './visitor.ts'

const ACCOUNTS = Number(process.env.SCALE_ACCOUNTS ?? 50_000)
const ITEMS = Number(process.env.SCALE_ITEMS ?? 1_000_000)
const STREAMS = Number(process.env.SCALE_STREAMS ?? BENCH_EVENT_STREAM_COUNT)
const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3)
const WARM_UP_ROUNDS = 2

/** The number of accounts that send requests. The others only hold a stream open, or fill the database. */
const SHOPPERS = 32
const SIGNED_IN_ACCOUNTS = Math.max(SHOPPERS, STREAMS)
const CONCURRENCY = 8
const READS_PER_SHOPPER = 25
const LOGINS_PER_ROUND = 4
/**
 * The length of one sample of idle streams. It equals their heartbeat interval, so that every sample includes one
 * heartbeat per stream.
 */
const IDLE_SAMPLE_MS = 3_000
const IDLE_SAMPLES = 7

const ENGINES = [
  { key: 'mariadb', name: 'MariaDB', urlVariable: 'CARRINHO_TEST_MARIADB', open: openMariadbSeeder },
  { key: 'postgres', name: 'PostgreSQL', urlVariable: 'CARRINHO_TEST_POSTGRES', open: openPostgresSeeder }
]

interface Deployment {
  app: BenchServerProcess
  /** The id of the database's main process; undefined if it runs on another machine. */
  databasePid: number | undefined
}

type Sample = Partial<Record<BenchOperationName, OperationCpuCost>>

/**
 * Runs the scale benchmarks.
 * @param engineKeys `mariadb`, `postgres`; empty for both
 */
export async function runScaleBenchmarks(engineKeys: string[]): Promise<void> {
  const engines = ENGINES.filter(({ key }) => engineKeys.length === 0 || engineKeys.includes(key))
  if (engines.length === 0) throw new Error(`unknown engine ${engineKeys.join(', ')}: expected mariadb or postgres`)
  const servers = await startTestDependencies({ wanted: engines.map(({ key }) => key) })
  const results: DatabaseSizingResult[] = []
  try {
    for (const { name, urlVariable, open } of engines)
      results.push(await measureEngine(name, servers.env[urlVariable], open))
  } finally {
    await servers.stop()
  }
  console.log(formatServerSizingTable(results, { accounts: ACCOUNTS, items: ITEMS, streams: STREAMS }))
}

async function measureEngine(
  engine: string,
  serverUrl: string,
  open: (url: string) => Promise<BenchDatabaseSeeder>
): Promise<DatabaseSizingResult> {
  const startedAt = performance.now()
  const logProgress = (step: string) =>
    console.error(`${engine}: ${step} after ${Math.round((performance.now() - startedAt) / 1000)} s`)
  const { url, drop } = await createBenchDatabase(serverUrl, 'bench_scale')
  const cleanups = [drop]
  try {
    const db = await open(url)
    cleanups.unshift(() => db.end())
    const seededSizes = await fillDatabase(db)
    const databasePid = await db.findPid()
    await waitUntilProcessIdle(databasePid)
    logProgress('filled')

    const app = await startBenchServer({
      DB_HOST: url,
      SESSION_SECRET: 'only for the bench and never elsewhere',
      DRAIN_MS: '0',
      LOG_LEVEL: 'warn'
    })
    cleanups.unshift(() => app.stop())
    const browsers: SimulatedBrowser[] = []
    // Sequential, because the server rejects a login that waits too long for the CPU.
    while (browsers.length < SIGNED_IN_ACCOUNTS) browsers.push(await logIn(app, browsers.length + 1))
    logProgress('signed in')

    const deployment = { app, databasePid }
    const samples: Sample[] = []
    for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
      const sample = await measureRequests(deployment, browsers.slice(0, SHOPPERS))
      if (round >= 0) samples.push(sample)
    }
    logProgress('requests measured')
    // The database's flushing and vacuuming after the writes would outweigh the cost of idle streams.
    await waitUntilProcessIdle(databasePid)
    for (let round = 0; round < ROUNDS; round++)
      samples.push(await measureStreams(deployment, browsers.slice(0, STREAMS)))
    logProgress('streams measured')
    const change = seededSizes.change + (await measureExtraDetailBytes(db))
    return { engine, sizes: { ...seededSizes, change }, getCost: operation => getMedianCost(samples, operation) }
  } finally {
    for (const cleanup of cleanups) await cleanup()
  }
}

/** Seeds the accounts that sign in and then all others, and returns the disk space that each row of the latter took. */
async function fillDatabase(db: BenchDatabaseSeeder): Promise<DiskBytesPerRow> {
  await db.addAccounts(1, SIGNED_IN_ACCOUNTS)
  await db.addItems(1, SHOPPERS, SHOPPERS * BENCH_ITEMS_PER_LIST)
  const before = await db.getTableSizes()
  await db.addAccounts(SIGNED_IN_ACCOUNTS + 1, ACCOUNTS)
  await db.addItems(SIGNED_IN_ACCOUNTS + 1, ACCOUNTS, ITEMS)
  const after = await db.getTableSizes()
  const getGrowth = (table: string) => (after[table] ?? 0) - (before[table] ?? 0)
  return {
    account: (getGrowth('clientes') + getGrowth('lists') + getGrowth('sessions')) / ACCOUNTS,
    item: getGrowth('compras') / ITEMS,
    change: getGrowth('changes') / ITEMS
  }
}

/** Returns by how many bytes the average change that the server wrote is larger than a seeded one. */
async function measureExtraDetailBytes(db: BenchDatabaseSeeder): Promise<number> {
  const getAverage = (condition: string) =>
    db.queryNumber(`select avg(octet_length(detail)) as n from changes where list_id <= ${SHOPPERS} and ${condition}`)
  return (
    (await getAverage(`version > ${BENCH_ITEMS_PER_LIST}`)) - (await getAverage(`version <= ${BENCH_ITEMS_PER_LIST}`))
  )
}

async function logIn(app: BenchServerProcess, accountId: number): Promise<SimulatedBrowser> {
  const browser = new SimulatedBrowser(app.url)
  const form = getHtmlFormByAction((await browser.get('/login')).body, '/login')
  const response = await browser.post(
    form.buildSubmission({ email: getSeededAccountEmail(accountId), password: BENCH_PASSWORD })
  )
  if (response.status !== 303) throw new Error(`login returned ${response.status}`)
  return browser
}

/** Takes every shopper through one week: add items, tick them, clear them. The lists end as they began. */
async function measureRequests(deployment: Deployment, shoppers: SimulatedBrowser[]): Promise<Sample> {
  /** Prepares each shopper's requests from their current page, outside the measurement, and measures sending them. */
  const measure = async (
    prepare: (page: ScrapedListPage) => (Pick<PreparedWorkloadWrite, 'send'> | undefined)[]
  ): Promise<OperationCpuCost> => {
    const queue: { browser: SimulatedBrowser; requests: ReturnType<typeof prepare> }[] = []
    for (const browser of shoppers) {
      const page = new ScrapedListPage(assertSuccess(await browser.get(FIRST_LIST_URL_PATH)).body, true)
      queue.push({ browser, requests: prepare(page) })
    }
    const count = queue.flatMap(({ requests }) => requests).length
    const drainQueue = async () => {
      for (let next = queue.pop(); next; next = queue.pop()) {
        for (const request of next.requests) {
          if (!request) throw new Error('the list page does not offer the action')
          assertSuccess(await request.send(next.browser))
        }
      }
    }
    return measureCost(deployment, count, async () => {
      await Promise.all(Array.from({ length: CONCURRENCY }, drainQueue))
      await waitForBackgroundJobs(deployment.app)
    })
  }
  const measureReads = (path: string, accept: string) => {
    const options = { accept, headers: { 'accept-encoding': 'gzip, deflate, br' } }
    return measure(() =>
      Array(READS_PER_SHOPPER).fill({ send: (browser: SimulatedBrowser) => browser.get(path, options) })
    )
  }
  const names = BENCH_ITEM_NAMES.slice(0, ASSUMED_ITEMS_PER_WEEK)
  return {
    page: await measureReads(FIRST_LIST_URL_PATH, 'text/html'),
    add: await measure(page =>
      names.map(name => page.add({ name, quantity: 2, unit: '', shop: 'Mercado' }, true, randomUUID()))
    ),
    tick: await measure(page => {
      const added = page.rows.filter(({ name }) => names.includes(name))
      if (added.length !== names.length) throw new Error(`the page shows ${added.length} of the added items`)
      return added.map(row => page.tick(row, true))
    }),
    clear: await measure(page => [page.clear()]),
    suggestion: await measureReads('/sugestoes?q=le', 'application/json'),
    login: await measureCost(deployment, LOGINS_PER_ROUND, async () => {
      for (let accountId = 1; accountId <= LOGINS_PER_ROUND; accountId++) await logIn(deployment.app, accountId)
    })
  }
}

/** Measures opening a stream and keeping it open, which costs heartbeats and a share of the poll for list versions. */
async function measureStreams(deployment: Deployment, browsers: SimulatedBrowser[]): Promise<Sample> {
  const streamMinutes = (browsers.length * IDLE_SAMPLE_MS) / 60_000
  // The median of several samples, because one garbage collection costs more than the streams do.
  const measureIdle = async (): Promise<OperationCpuCost> => {
    const costs: OperationCpuCost[] = []
    while (costs.length < IDLE_SAMPLES)
      costs.push(await measureCost(deployment, streamMinutes, () => sleep(IDLE_SAMPLE_MS)))
    return { webMs: median(costs.map(cost => cost.webMs)), databaseMs: median(costs.map(cost => cost.databaseMs)) }
  }
  const baseline = await measureIdle()
  const cookies = browsers.map(({ cookie }) => cookie)
  let closeStreams = () => {}
  const streamOpen = await measureCost(deployment, browsers.length, async () => {
    closeStreams = await openBenchEventStreams(deployment.app.url, cookies)
    // The first events follow the next poll, within a second.
    await sleep(1100)
  })
  const withStreams = await measureIdle()
  closeStreams()
  return {
    streamOpen,
    streamMinute: {
      webMs: Math.max(0, withStreams.webMs - baseline.webMs),
      databaseMs: Math.max(0, withStreams.databaseMs - baseline.databaseMs)
    }
  }
}

/** Returns the CPU time that `action` causes, divided by `count`. */
async function measureCost(
  { app, databasePid }: Deployment,
  count: number,
  action: () => Promise<unknown>
): Promise<OperationCpuCost> {
  const startMeter = (pid: number | undefined) => {
    if (pid === undefined) return () => Number.NaN
    const before = readThreadCpuTimes(pid)
    return () => getCpuMsBetween(before, readThreadCpuTimes(pid)) / count
  }
  const [readWebMs, readDatabaseMs] = [startMeter(app.pid), startMeter(databasePid)]
  await action()
  return { webMs: readWebMs(), databaseMs: readDatabaseMs() }
}

/** Waits, for at most 10 s, for the jobs that follow a write: updating suggestions and the order of shops. */
async function waitForBackgroundJobs(app: BenchServerProcess): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt++) {
    const before = readThreadCpuTimes(app.pid)
    await sleep(100)
    if (getCpuMsBetween(before, readThreadCpuTimes(app.pid)) < 2) return
  }
}

function assertSuccess(response: SimulatedBrowserResponse): SimulatedBrowserResponse {
  if (response.status >= 300) throw new Error(`a request returned ${response.status}: ${response.body.slice(0, 200)}`)
  return response
}

function getMedianCost(samples: Sample[], operation: BenchOperationName): OperationCpuCost {
  const costs = samples.flatMap(sample => sample[operation] ?? [])
  return { webMs: median(costs.map(cost => cost.webMs)), databaseMs: median(costs.map(cost => cost.databaseMs)) }
}
