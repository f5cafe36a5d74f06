/**
 * `npm run bench -- writes`: measures the CPU time of an addition and a tick, relative to an addition in the guide's
 * Flask application. Each user writes to their own list, with the requests that the page sends. Rounds alternate between
 * the cases, and end when the background work has finished.
 */
import type { TestCleanupScope } from '../test/helper/scope.ts'
import type { CpuCost } from './cpu.ts'
import type { BenchDatabase } from './database.ts'
import { startFlaskBaseline } from './flask-baseline.ts'
import type { BenchServerProcess } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { getMedian, getRatios } from './rounds.ts'
import { WARM_SERVER_LABEL } from './warm-up.ts'
import { addFlaskItem, addItem, createWriteLoad, measureWriteCost, toggleItem, type WriteLoad } from './write-load.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5)
/** The number of concurrent users; by default that of the page's benchmark. */
const USERS = Number(process.env.BENCH_USERS ?? 16)
/** `warmUpServer` covers neither ticks nor the Flask application. */
const WARM_UP_ROUNDS = 4

interface WriteCase extends WriteLoad {
  /** The cost of one write in each round. */
  costs: CpuCost[]
}

/** Reports the median of the rounds' ratios. The target applies to the web server, as the page's does. */
function reportRatio(label: string, measured: WriteCase, reference: WriteCase, maxRatio?: number): void {
  const getRatio = (key: keyof CpuCost) => median(getRatios(key, measured.costs, reference.costs))
  const describe = (key: keyof CpuCost) => {
    const times = [measured, reference].map(({ costs }) => formatBenchNumber(getMedian(key, costs)))
    return `${formatBenchNumber(getRatio(key))} (${times.join(' to ')} ms)`
  }
  recordBenchResult(
    `${label}: CPU time of the web server, ${WARM_SERVER_LABEL}`,
    `${describe('webMs')}; with the database ${describe('totalMs')}`,
    maxRatio === undefined ? 'no target' : `at most ${maxRatio}`,
    maxRatio === undefined || getRatio('webMs') <= maxRatio
  )
}

export async function benchmarkWrites(
  scope: TestCleanupScope,
  app: BenchServerProcess,
  db: BenchDatabase
): Promise<void> {
  const baseline = await startFlaskBaseline(scope, db)
  const createCase = async (
    server: BenchServerProcess,
    itemCount: number,
    write: WriteCase['write']
  ): Promise<WriteCase> => ({ ...(await createWriteLoad({ db, server, write }, USERS, itemCount)), costs: [] })
  const addition = await createCase(app, 30, addItem)
  const longListAddition = await createCase(app, 300, addItem)
  const tick = await createCase(app, 30, toggleItem)
  const flaskAddition = baseline && (await createCase(baseline, 30, addFlaskItem))
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
    for (const writeCase of [longListAddition, addition, ...(flaskAddition ? [flaskAddition] : []), tick]) {
      const cost = await measureWriteCost(writeCase)
      if (round >= 0) writeCase.costs.push(cost)
    }
  }
  if (flaskAddition) {
    reportRatio("an addition to 30 items, relative to the guide's Flask application", addition, flaskAddition, 0.5)
    reportRatio("a tick, relative to that application's addition", tick, flaskAddition)
  } else reportRatio('a tick, relative to an addition', tick, addition)
  reportRatio('an addition to 300 items, relative to 30', longListAddition, addition, 2)
}
