/**
 * `npm run bench -- before FOLDER [ENGINE] [WORD…]`: compares the web server's CPU time with that of an older build in
 * FOLDER, by default on SQLite. Words select the rows by their labels. Each build runs as its `npm start` does, with its own database, and
 * the two are measured alternately.
 */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import {
  createApiAdditionWorkload,
  createApiTickWorkload,
  createPageWorkload,
  createUidLookupWorkload,
  createWriteWorkload,
  type Deployment,
  type Workload
} from './build-workloads.ts'
import { BENCH_ENGINES, type BenchEngine, createBenchDatabase } from './database.ts'
import { readNpmStartRuntime, startBenchDependencies, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { getMedian, getRatios, measureAlternately } from './rounds.ts'
import { addItem, toggleItem } from './write-load.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 15)
/** V8 takes some thousand requests to optimise the code. */
const WARM_UP_ROUNDS = 5

interface Comparison {
  label: string
  maxRatio: number
  /** Returns the measured workload and its reference. */
  prepare(current: Deployment, older: Deployment): Promise<[Workload, Workload]>
}

const compareWithOlder = (
  label: string,
  maxRatio: number,
  create: (deployment: Deployment) => Promise<Workload>
): Comparison => ({
  label: `${label}, relative to the older build`,
  maxRatio,
  prepare: async (current, older) => [await create(current), await create(older)]
})

/** The targets are relative to release 1.4. */
const COMPARISONS: Comparison[] = [
  compareWithOlder('the list page of 20 items', 1, createPageWorkload),
  compareWithOlder('a tick by its form', 1, deployment => createWriteWorkload(deployment, toggleItem)),
  compareWithOlder('a tick by the API', 1, createApiTickWorkload),
  compareWithOlder('an addition by its form', 1, deployment => createWriteWorkload(deployment, addItem)),
  compareWithOlder('an addition by the API', 0.85, createApiAdditionWorkload),
  {
    label: 'a CalDAV lookup by UID among 1,000 items, relative to 20',
    maxRatio: 2,
    prepare: async current => [await createUidLookupWorkload(current, 1000), await createUidLookupWorkload(current, 20)]
  }
]

/** @throws Error if the folder contains no build, or the words select no row */
export async function benchmarkAgainstOlderBuild(
  scope: TestCleanupScope,
  [folder = '', ...args]: string[]
): Promise<void> {
  const olderFolder = resolve(folder)
  if (folder === '' || !existsSync(`${olderFolder}/dist/cli.js`))
    throw new Error(`no build in ${olderFolder}: npm run build there`)
  const engine = BENCH_ENGINES.find(name => args.includes(name)) ?? 'sqlite'
  const words = args.filter(arg => arg !== engine)
  const selected = COMPARISONS.filter(({ label }) => words.length === 0 || words.some(word => label.includes(word)))
  if (selected.length === 0) throw new Error(`no label contains ${words.join(' or ')}`)
  if (engine !== 'sqlite') await startBenchDependencies(scope, [engine])
  const current = await startDeployment(scope, engine)
  const older = await startDeployment(scope, engine, olderFolder)
  for (const comparison of selected) await compare(comparison, await comparison.prepare(current, older))
}

async function startDeployment(scope: TestCleanupScope, engine: BenchEngine, folder?: string): Promise<Deployment> {
  const db = await createBenchDatabase(scope, engine, folder ? 'older_build' : 'this_build', folder)
  return { db, server: await startBenchServer(scope, db.env, folder, readNpmStartRuntime(folder)) }
}

async function compare({ label, maxRatio }: Comparison, workloads: [Workload, Workload]): Promise<void> {
  await measureAlternately(WARM_UP_ROUNDS, workloads, measure => measure())
  const [measured, reference] = await measureAlternately(ROUNDS, workloads, measure => measure())
  const ratio = median(getRatios('webMs', measured, reference))
  const times = [measured, reference].map(costs => formatBenchNumber(getMedian('webMs', costs)))
  const total = formatBenchNumber(median(getRatios('totalMs', measured, reference)))
  const withDatabase = getMedian('databaseMs', measured) > 0 ? `; with the database ${total}` : ''
  recordBenchResult(
    label,
    `${formatBenchNumber(ratio)} (${times.join(' to ')} ms)${withDatabase}`,
    `at most ${maxRatio}`,
    ratio <= maxRatio
  )
}
