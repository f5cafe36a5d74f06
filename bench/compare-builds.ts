/**
 * `npm run bench -- before FOLDER [RATIO]`: compares this build with an older one that was built in FOLDER. RATIO is the
 * target for the web server's CPU time. Each build runs as its `npm start` does, with its own database on the same server.
 * The builds are measured alternately.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { type CpuCost, measureCpuCost } from './cpu.ts'
import { type BenchDatabase, createBenchDatabase } from './database.ts'
import { BENCH_ACCOUNT_EMAIL, getQuantityAndShop } from './fill.ts'
import { requestListPages } from './page-load.ts'
import { type BenchServerProcess, readNpmStartRuntime, startBenchDependencies, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { getMedian, getRatios, measureAlternately } from './rounds.ts'
import { BenchHttpClient } from './visitor.ts'
import { addItem, createWriteLoad, measureWriteCost, type WriteLoad } from './write-load.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 15)
const PAGES = Number(process.env.BENCH_REQUESTS ?? 800)
/** V8 takes some thousand requests to optimise the code. */
const WARM_UP_ROUNDS = 5
const WRITING_USERS = 4
const ITEMS_PER_WRITER = 30
/** Products from many aisles, so that the page has as many headings as a real one. */
const ITEMS = `laranjas leite pão fiambre frango bacalhau gelado arroz bolachas cerveja
  detergente champô fraldas ração bananas iogurtes azeite café ovos cebolas`.split(/\s+/)

interface Deployment {
  app: BenchServerProcess
  db: BenchDatabase
  visitor: BenchHttpClient
  additions: WriteLoad
}

/**
 * Compares the CPU cost of this build with the build in `folder`.
 * @throws Error if the folder contains no build, or the ratio is no positive number
 */
export async function benchmarkAgainstOlderBuild(
  scope: TestCleanupScope,
  [folder = '', ratio = '1.05']: string[]
): Promise<void> {
  const older = resolve(folder)
  if (folder === '' || !existsSync(`${older}/dist/cli.js`)) throw new Error(`no build in ${older}: npm run build there`)
  const maxRatio = Number(ratio)
  if (!(maxRatio > 0)) throw new Error(`the target must be a ratio such as 0.75, not ${ratio}`)
  await startBenchDependencies(scope, ['mariadb'])
  const deployments: [Deployment, Deployment] = [
    await startDeployment(scope, 'bench_now'),
    await startDeployment(scope, 'bench_older', older)
  ]
  await compare('the list page of 20 items', deployments, measurePageCost, maxRatio)
  await compare('an addition, four users', deployments, ({ additions }) => measureWriteCost(additions), maxRatio)
}

async function startDeployment(scope: TestCleanupScope, databaseName: string, folder?: string): Promise<Deployment> {
  const db = await createBenchDatabase(scope, 'mariadb', databaseName, folder)
  const app = await startBenchServer(scope, db.env, folder, readNpmStartRuntime(folder))
  const visitor = await new BenchHttpClient(app.url).signUp(BENCH_ACCOUNT_EMAIL)
  for (const [n, name] of ITEMS.entries()) {
    const { quantity, shop } = getQuantityAndShop(n)
    await visitor.add(name, quantity, shop)
  }
  // Consumes the last addition's message, which every measured page would otherwise show.
  await visitor.open('/carrinho/')
  const additions = await createWriteLoad({ db, server: app, write: addItem }, WRITING_USERS, ITEMS_PER_WRITER)
  return { app, db, visitor, additions }
}

const measurePageCost = ({ app, db, visitor }: Deployment): Promise<CpuCost> =>
  measureCpuCost({ webPid: app.pid, databasePid: db.pid }, PAGES, () => requestListPages(visitor, PAGES))

async function compare(
  label: string,
  deployments: [Deployment, Deployment],
  measure: (deployment: Deployment) => Promise<CpuCost>,
  maxRatio: number
): Promise<void> {
  await measureAlternately(WARM_UP_ROUNDS, deployments, measure)
  const [current, older] = await measureAlternately(ROUNDS, deployments, measure)
  const getRatio = (metric: keyof CpuCost) => median(getRatios(metric, current, older))
  const describe = (metric: keyof CpuCost) => {
    const times = [current, older].map(costs => formatBenchNumber(getMedian(metric, costs)))
    return `${formatBenchNumber(getRatio(metric))} (${times.join(' to ')} ms)`
  }
  recordBenchResult(
    `${label}: the web server's CPU time relative to the older build`,
    `${describe('webMs')}; with the database ${describe('totalMs')}`,
    `at most ${maxRatio}`,
    getRatio('webMs') <= maxRatio
  )
}
