/** `npm run bench -- list others postgres`: measures the CPU time of a signed-in page of 20 items. */
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { measureCpuCost, waitUntilProcessIdle } from './cpu.ts'
import type { BenchDatabase } from './database.ts'
import { BENCH_ACCOUNT_EMAIL, generateAccounts, generateItems } from './fill.ts'
import { startFlaskBaseline } from './flask-baseline.ts'
import { requestListPages } from './page-load.ts'
import type { BenchServerProcess } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { BenchHttpClient } from './visitor.ts'
import { WARM_SERVER_LABEL } from './warm-up.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5)
const PAGES = 2000
const OTHER_ACCOUNTS = 50_000
const OTHER_ACCOUNTS_ITEMS = 1_000_000
const LABEL = 'a signed-in page of 20 items: CPU time of the web server'

/** The client that requests the list page, and the processes whose CPU time is measured. */
interface PageTarget {
  visitor: BenchHttpClient
  webPid: number
  databasePid?: number | undefined
}

/**
 * Returns the CPU time of a signed-in list page for each target: the median of alternating rounds, after one warm-up
 * round.
 */
async function measurePageCpuMs(...targets: PageTarget[]): Promise<number[]> {
  for (const { visitor } of targets) {
    if (!(await visitor.open('/carrinho/')).includes('Produto número 19'))
      throw new Error('the page does not show all 20 items')
  }
  const costs = targets.map((): number[] => [])
  for (let round = 0; round <= ROUNDS; round++) {
    for (const [index, target] of targets.entries()) {
      const { totalMs } = await measureCpuCost(target, PAGES, () => requestListPages(target.visitor, PAGES))
      costs[index]?.push(totalMs)
    }
  }
  return costs.map(samples => median(samples.slice(1)))
}

/** Compares the page with the guide's Flask application on the same database, if that can run here. */
export async function benchmarkListPage(
  scope: TestCleanupScope,
  app: BenchServerProcess,
  visitor: BenchHttpClient,
  db: BenchDatabase
): Promise<void> {
  const label = `${LABEL}, ${WARM_SERVER_LABEL}`
  const appTarget = { visitor, webPid: app.pid }
  const baseline = await startFlaskBaseline(scope, db)
  if (!baseline) {
    const [ms = 0] = await measurePageCpuMs(appTarget)
    return recordBenchResult(label, `${formatBenchNumber(ms)} ms`)
  }
  const baselineVisitor = await new BenchHttpClient(baseline.url).logIn(BENCH_ACCOUNT_EMAIL)
  const [ms = 0, baselineMs = 0] = await measurePageCpuMs(appTarget, { visitor: baselineVisitor, webPid: baseline.pid })
  recordBenchResult(
    label,
    `${formatBenchNumber(ms)} ms; the guide's Flask application ${formatBenchNumber(baselineMs)} ms: ${formatBenchNumber(ms / baselineMs)}`,
    "at most a quarter of the guide's Flask application",
    ms <= baselineMs / 4
  )
}

export async function benchmarkListPageOnPostgres(app: BenchServerProcess, visitor: BenchHttpClient): Promise<void> {
  const [ms = 0] = await measurePageCpuMs({ visitor, webPid: app.pid })
  recordBenchResult(`${LABEL}, on PostgreSQL`, `${formatBenchNumber(ms)} ms`)
}

/** Measures whether the list page costs the web server and the database more when other accounts have many items. */
export async function benchmarkListPageWithOtherAccounts(
  app: BenchServerProcess,
  visitor: BenchHttpClient,
  db: BenchDatabase
): Promise<void> {
  const target = { visitor, webPid: app.pid, databasePid: db.pid }
  const [before = 0] = await measurePageCpuMs(target)
  await generateAccounts(db, 1000, OTHER_ACCOUNTS)
  await generateItems(db, 1000, OTHER_ACCOUNTS, OTHER_ACCOUNTS_ITEMS)
  await waitUntilProcessIdle(db.pid)
  const [after = 0] = await measurePageCpuMs(target)
  recordBenchResult(
    'the same page, database included, with a million items in other accounts: CPU time relative to before',
    `${formatBenchNumber(after / before)} (${formatBenchNumber(after)} to ${formatBenchNumber(before)} ms)`,
    'at most 1.1',
    after / before <= 1.1
  )
}
