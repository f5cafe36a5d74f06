/**
 * `npm run bench -- before FOLDER`: compares this build with an older one that was built in FOLDER. Each build has its
 * own database on the same server, filled through its own forms. The builds are measured alternately. The metric is the
 * CPU time of the web server and the database, because other load on the machine hardly affects it.
 */
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import autocannon from 'autocannon'
// @ts-expect-error: plain JavaScript, because npm test needs it before any package is installed
import { startTestDependencies } from '../scripts/servers.mjs'
import { getCpuMsBetween, readThreadCpuTimes } from './cpu.ts'
import { createBenchDatabase } from './database.ts'
import { BENCH_PASSWORD } from './fill.ts'
import { type BenchServerProcess, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { openMariadbSeeder } from './scale-fill.ts'
import { BenchHttpClient } from './visitor.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 20)
const REQUESTS = Number(process.env.BENCH_REQUESTS ?? 1500)
/** The requests of a round that lengthens the list. */
const NEW_ITEMS = 200
const CONNECTIONS = 16
/** Products from many aisles, so that the page has as many headings as a real one. */
const ITEMS = `laranjas leite pão fiambre frango bacalhau gelado arroz bolachas cerveja
  detergente champô fraldas ração bananas iogurtes azeite café ovos cebolas`.split(/\s+/)
const SHOPS = ['Mercearia', 'Padaria', 'Talho', 'Mercado']

interface Deployment {
  app: BenchServerProcess
  visitor: BenchHttpClient
  /** Deletes the items added since the initial fill, because a list holds at most 10,000 items. */
  resetList(): Promise<unknown>
  /** False for release 1.0. */
  hasPrices(): Promise<boolean>
  /** Makes additions look for a last price. */
  setCurrency(): Promise<unknown>
  databasePid: number | undefined
}

/**
 * Compares the CPU cost of this build with the build in `folder`.
 * @throws Error if the folder contains no build
 */
export async function benchmarkAgainstOlderBuild([folder = '']: string[]): Promise<void> {
  const older = resolve(folder)
  if (folder === '' || !existsSync(`${older}/dist/cli.js`)) throw new Error(`no build in ${older}: npm run build there`)
  const servers = await startTestDependencies({ wanted: ['mariadb'] })
  const cleanups: (() => unknown)[] = [() => servers.stop()]
  try {
    const server = servers.env.CARRINHO_TEST_MARIADB
    const deployments: [Deployment, Deployment] = [
      await startDeployment(server, 'now', undefined, cleanups),
      await startDeployment(server, 'older', older, cleanups)
    ]
    await compare('the list page of 20 items', deployments, listPageRequest)
    await compare('adding an item', deployments, addItemRequest)
    await compare('typing a new item', deployments, typeNewItemRequest, NEW_ITEMS)
    if (!(await deployments[1].hasPrices())) return
    for (const { setCurrency } of deployments) await setCurrency()
    await compare('typing a new item on a list with prices', deployments, typeNewItemRequest, NEW_ITEMS)
  } finally {
    for (const cleanup of cleanups) await cleanup()
  }
}

async function startDeployment(server: string, name: string, folder: string | undefined, cleanups: (() => unknown)[]) {
  const { url, drop } = await createBenchDatabase(server, `bench_${name}`, folder)
  cleanups.unshift(drop)
  const db = await openMariadbSeeder(url)
  cleanups.unshift(() => db.end())
  const env = { DB_HOST: url, SESSION_SECRET: 'only for the bench and never elsewhere', DRAIN_MS: '0' }
  const app = await startBenchServer(env, folder)
  cleanups.unshift(() => app.stop())
  const visitor = new BenchHttpClient(app.url)
  await visitor.signUp('Ana Martins', 'bench@example.org', BENCH_PASSWORD)
  for (const [n, name] of ITEMS.entries())
    await visitor.add(`${name} extra`, 1 + (n % 12), SHOPS[n % SHOPS.length] ?? '')
  const resetList = () => db.run(`delete from compras where tipo not like '% extra'`)
  const setCurrency = () => db.run(`update lists set currency = 'EUR'`)
  const hasPrices = async () => (await visitor.open('/carrinho/')).includes('<price-sum')
  return { app, visitor, resetList, hasPrices, setCurrency, databasePid: await db.findPid() }
}

type RequestBuilder = (deployment: Deployment) => autocannon.Request

const listPageRequest: RequestBuilder = ({ visitor }) => ({
  method: 'GET',
  path: '/carrinho/',
  headers: { cookie: visitor.cookie }
})
/**
 * Adds an item with the form that each build's own page sends. A duplicate may be merged by one build and become a new
 * row in the other.
 */
const addItemRequest: RequestBuilder = ({ visitor }) => ({
  method: 'POST',
  path: '/carrinho/',
  headers: { cookie: visitor.cookie, 'content-type': 'application/x-www-form-urlencoded' },
  setupRequest: request => ({
    ...request,
    body: new URLSearchParams(visitor.buildNextAddForm()).toString()
  })
})

const typeNewItemRequest: RequestBuilder = deployment => {
  const names = ITEMS.flatMap(flavour => ITEMS.map(name => `${name} de ${flavour}`))
  return {
    ...addItemRequest(deployment),
    setupRequest: request => {
      const fields = { csrf_token: deployment.visitor.csrfToken, operation: randomUUID(), entry: `2 ${names.pop()}` }
      return { ...request, body: new URLSearchParams(fields).toString() }
    }
  }
}

interface CpuCost {
  webUs: number
  databaseUs: number
}

async function measureCost(deployment: Deployment, buildRequest: RequestBuilder, amount: number): Promise<CpuCost> {
  await deployment.resetList()
  const pids = [deployment.app.pid, deployment.databasePid ?? deployment.app.pid] as const
  const before = pids.map(readThreadCpuTimes)
  const result = await autocannon({
    url: deployment.app.url,
    connections: CONNECTIONS,
    amount,
    requests: [buildRequest(deployment)]
  })
  const [web = 0, database = 0] = pids.map(
    (pid, index) => (1000 * getCpuMsBetween(before[index] ?? new Map(), readThreadCpuTimes(pid))) / amount
  )
  const failed = result.errors + result['4xx'] + result['5xx']
  if (failed > 0) throw new Error(`${failed} of ${amount} requests failed`)
  return { webUs: web, databaseUs: deployment.databasePid === undefined ? 0 : database }
}

async function compare(
  label: string,
  deployments: [Deployment, Deployment],
  buildRequest: RequestBuilder,
  amount = REQUESTS
): Promise<void> {
  for (let sent = 0; sent < 2 * REQUESTS; sent += amount)
    for (const deployment of deployments) await measureCost(deployment, buildRequest, amount)
  const ratios: { web: number; total: number }[] = []
  const costs: [CpuCost[], CpuCost[]] = [[], []]
  for (let round = 0; round < ROUNDS; round++) {
    const order = round % 2 === 0 ? [0, 1] : [1, 0]
    for (const index of order as (0 | 1)[])
      costs[index].push(await measureCost(deployments[index], buildRequest, amount))
    const [current, older] = costs.map(samples => samples.at(-1) as CpuCost) as [CpuCost, CpuCost]
    ratios.push({
      web: current.webUs / older.webUs,
      total: (current.webUs + current.databaseUs) / (older.webUs + older.databaseUs)
    })
  }
  const [current, older] = costs.map(samples => ({
    web: median(samples.map(cost => cost.webUs)),
    database: median(samples.map(cost => cost.databaseUs))
  })) as [{ web: number; database: number }, { web: number; database: number }]
  const ratio = median(ratios.map(({ total }) => total))
  recordBenchResult(
    `${label}: CPU time relative to the older build`,
    `${formatBenchNumber(ratio)} (web server alone ${formatBenchNumber(median(ratios.map(({ web }) => web)))}: ${formatBenchNumber(current.web)} to ${formatBenchNumber(older.web)} µs; database ${formatBenchNumber(current.database)} to ${formatBenchNumber(older.database)} µs)`,
    'at most 1.05',
    ratio <= 1.05
  )
}
