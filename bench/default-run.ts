/**
 * The benchmarks that `npm run bench` runs by default, on one web server and always in the same order.
 * `npm run bench -- list login` runs only the named ones. Every run reports the start-up time.
 */
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { createBenchDatabase } from './database.ts'
import { BENCH_ACCOUNT_EMAIL, getAccountId, insertAccount, insertItems } from './fill.ts'
import { benchmarkFirstVisit } from './first-visit.ts'
import { benchmarkFileImports } from './imports.ts'
import { benchmarkListPage, benchmarkListPageOnPostgres, benchmarkListPageWithOtherAccounts } from './list-page.ts'
import { benchmarkLogins } from './login.ts'
import { benchmarkPhonePageLoads } from './phone.ts'
import { type BenchServerProcess, startBenchDependencies, startBenchServer } from './processes.ts'
import { formatBenchNumber, recordBenchResult } from './results.ts'
import { runWithCleanup } from './scope.ts'
import { benchmarkSharedLists } from './shared-lists.ts'
import { BenchHttpClient } from './visitor.ts'
import { warmUpServer } from './warm-up.ts'
import { benchmarkWrites } from './writes.ts'

export const DEFAULT_BENCHMARKS = [
  'list',
  'writes',
  'together',
  'imports',
  'login',
  'memory',
  'visit',
  'phone',
  'others',
  'postgres'
]

function reportStartUp({ readyMs }: BenchServerProcess): void {
  recordBenchResult(
    'start to ready, schema in place',
    `${formatBenchNumber(readyMs)} ms`,
    'at most 800 ms',
    readyMs <= 800
  )
}

function reportMemory(app: BenchServerProcess, engine: string): void {
  const mb = app.residentMb()
  recordBenchResult(
    `resident memory after this load, ${engine}`,
    `${formatBenchNumber(mb)} MB`,
    'at most 150 MB',
    mb <= 150
  )
}

async function benchmarkPostgres(scope: TestCleanupScope): Promise<void> {
  await startBenchDependencies(scope, ['postgres'])
  const db = await createBenchDatabase(scope, 'postgres', 'bench')
  const app = await startBenchServer(scope, db.env)
  const visitor = await new BenchHttpClient(app.url).signUp(BENCH_ACCOUNT_EMAIL)
  await insertItems(db, await getAccountId(db, BENCH_ACCOUNT_EMAIL), 20)
  await benchmarkListPageOnPostgres(app, visitor)
  reportMemory(app, 'PostgreSQL')
}

export async function runDefaultBenchmarks(scope: TestCleanupScope, names: string[]): Promise<void> {
  await startBenchDependencies(scope, names.includes('phone') ? ['mariadb', 'chromium'] : ['mariadb'])
  const db = await createBenchDatabase(scope, 'mariadb', 'bench')
  await insertItems(db, await insertAccount(db, BENCH_ACCOUNT_EMAIL), 20)
  const env = { ...db.env, SIGNUP_LIMIT: '1000' }
  const app = await startBenchServer(scope, env)
  reportStartUp(app)

  const visitor = await new BenchHttpClient(app.url).logIn(BENCH_ACCOUNT_EMAIL)
  if (names.includes('list') || names.includes('writes')) await warmUpServer(app, db)
  if (names.includes('list')) await runWithCleanup(scope => benchmarkListPage(scope, app, visitor, db))
  if (names.includes('writes')) await runWithCleanup(scope => benchmarkWrites(scope, app, db))
  if (names.includes('together')) await benchmarkSharedLists(app, await startBenchServer(scope, env))
  if (names.includes('imports')) await benchmarkFileImports(env)
  if (names.includes('login')) await benchmarkLogins(visitor, db)
  if (names.includes('memory')) reportMemory(app, 'MariaDB')
  if (names.includes('visit')) await benchmarkFirstVisit(visitor)
  if (names.includes('phone')) await benchmarkPhonePageLoads(app.url, db)
  if (names.includes('others')) await benchmarkListPageWithOtherAccounts(app, visitor, db)
  if (names.includes('postgres')) await benchmarkPostgres(scope)
}
