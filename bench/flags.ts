/**
 * `npm run bench -- flags`: measures a page's CPU time and the peak memory for each way to start a server. Every round
 * starts a new server for each variant, because V8's decisions last for the life of a process. A round's servers run at
 * the same time, so that other load on the machine affects all alike.
 */
import { createTempFolder, type TestCleanupScope } from '../test/helper/scope.ts'
import { measureCpuCost } from './cpu.ts'
import { BENCH_ACCOUNT_EMAIL } from './fill.ts'
import { requestListPages } from './page-load.ts'
import { PRODUCTION_RUNTIME, type RuntimeSettings, readNpmStartRuntime, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { getMedian, getRatios } from './rounds.ts'
import { runWithCleanup } from './scope.ts'
import { BENCH_ITEM_NAMES, BenchHttpClient } from './visitor.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3)
/** The pages that are measured. As many are requested before, so that V8 has optimised the code. */
const PAGES = Number(process.env.BENCH_REQUESTS ?? 2000)
/** Long, because the servers compete for the CPU. */
const TIMEOUT_SECONDS = 120

const VARIANTS: [label: string, runtime: RuntimeSettings][] = [
  ['the image and the service', PRODUCTION_RUNTIME],
  ['npm start', readNpmStartRuntime()],
  ['carrinho serve', { flags: [], env: {} }],
  ["V8's defaults", { flags: ['--heap-growing-percent=0', '--allocation-site-pretenuring'], env: {} }]
]
const MAX_NPM_START_MEMORY_RATIO = 1.15

interface Cost {
  pageCpuMs: number
  peakMb: number
}

/** Measures the page of 20 items on a new server with the embedded database, which `npm start` uses. */
async function measureCost(scope: TestCleanupScope, runtime: RuntimeSettings): Promise<Cost> {
  const app = await startBenchServer(scope, { DATA_DIR: await createTempFolder(scope) }, undefined, runtime)
  const visitor = await new BenchHttpClient(app.url).signUp(BENCH_ACCOUNT_EMAIL)
  for (const name of BENCH_ITEM_NAMES.slice(0, 20)) await visitor.add(name, 2, 'Mercado')
  const requestPages = () => requestListPages(visitor, PAGES, { timeout: TIMEOUT_SECONDS })
  await requestPages()
  const { webMs } = await measureCpuCost({ webPid: app.pid }, PAGES, requestPages)
  return { pageCpuMs: webMs, peakMb: app.peakMb() }
}

function formatMedianAndRange(values: number[]): string {
  const range = [Math.min(...values), Math.max(...values)].map(formatBenchNumber)
  return `${formatBenchNumber(median(values))} (${range.join(' to ')})`
}

export async function benchmarkRuntimeFlags(): Promise<void> {
  const variants = VARIANTS.map(([label, runtime]) => ({ label, runtime, costs: [] as Cost[] }))
  for (let round = 0; round < ROUNDS; round++) {
    await Promise.all(
      variants.map(({ runtime, costs }) => runWithCleanup(async scope => costs.push(await measureCost(scope, runtime))))
    )
  }
  const imageCosts = variants[0]?.costs ?? []
  for (const { label, costs } of variants) {
    const cpu = formatMedianAndRange(getRatios('pageCpuMs', costs, imageCosts))
    const memoryRatios = getRatios('peakMb', costs, imageCosts)
    const [ms, mb] = [getMedian('pageCpuMs', costs), getMedian('peakMb', costs)].map(formatBenchNumber)
    const hasTarget = label === 'npm start'
    recordBenchResult(
      `Node ${process.versions.node}, ${label}, relative to the image`,
      `a page ${cpu}, ${ms} ms; peak memory ${formatMedianAndRange(memoryRatios)}, ${mb} MB`,
      hasTarget ? `memory at most ${MAX_NPM_START_MEMORY_RATIO}` : undefined,
      !hasTarget || median(memoryRatios) <= MAX_NPM_START_MEMORY_RATIO
    )
  }
}
