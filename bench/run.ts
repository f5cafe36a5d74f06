/**
 * `npm run bench`: produces the numbers in docs/performance.md. The metric is CPU time: other load on the machine
 * hardly affects it, but does affect latency. A ratio always compares two measurements of the same run.
 */
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { startBenchDependencies } from './processes.ts'
import { areAllBenchTargetsMet, printBenchResults } from './results.ts'
import { runWithCleanup } from './scope.ts'

/** The benchmarks that only run alone. Each gets the remaining arguments. */
const STANDALONE_BENCHMARKS = new Map<string, (scope: TestCleanupScope, args: string[]) => Promise<void>>([
  ['routes', async (_, args) => (await import('./routes/run.ts')).benchmarkRoutes(args)],
  ['lists', async (scope, args) => (await import('./lists.ts')).runListBenchmarks(scope, args)],
  ['text', async scope => (await import('./lists.ts')).benchmarkListAsText(scope)],
  ['inputs', async scope => (await import('./inputs.ts')).benchmarkWorstCaseInputs(scope)],
  ['stalls', async (scope, args) => (await import('./stalls.ts')).benchmarkStalls(scope, args)],
  ['caldav', async scope => (await import('./caldav.ts')).benchmarkCalDav(scope)],
  ['archive', async (scope, args) => (await import('./archive.ts')).benchmarkArchive(scope, args)],
  ['outbox', async scope => (await import('./outbox.ts')).benchmarkOutbox(scope)],
  ['live', runLiveBenchmark],
  ['aisles', async (_, args) => (await import('./aisles.ts')).benchmarkAisles(args)],
  ['recipes', async () => (await import('./recipes.ts')).benchmarkRecipeLines()],
  ['recipe-weeks', async (_, [file = '']) => (await import('./recipe-weeks.ts')).benchmarkRecipeWeeks(file)],
  ['flags', async () => (await import('./flags.ts')).benchmarkRuntimeFlags()],
  ['before', async (scope, args) => (await import('./compare-builds.ts')).benchmarkAgainstOlderBuild(scope, args)]
])

async function runLiveBenchmark(scope: TestCleanupScope): Promise<void> {
  // This comes first, because the test helpers read the servers' variables when they are imported.
  await startBenchDependencies(scope, ['mariadb', 'postgres', 'haproxy', 'chromium'])
  await (await import('./live.ts')).benchmarkLiveUpdates()
}

async function runBenchmarks(scope: TestCleanupScope, args: string[]): Promise<void> {
  const runStandalone = STANDALONE_BENCHMARKS.get(args[0] ?? '')
  if (runStandalone) return runStandalone(scope, args.slice(1))
  const { DEFAULT_BENCHMARKS, runDefaultBenchmarks } = await import('./default-run.ts')
  const unknown = args.find(name => !DEFAULT_BENCHMARKS.includes(name))
  if (unknown !== undefined) {
    const standalone = [...STANDALONE_BENCHMARKS.keys()].join(', ')
    throw new Error(
      `unknown benchmark ${unknown}: expected any of ${DEFAULT_BENCHMARKS.join(', ')}, or one of ${standalone}`
    )
  }
  await runDefaultBenchmarks(scope, args.length === 0 ? DEFAULT_BENCHMARKS : args)
}

await runWithCleanup(scope => runBenchmarks(scope, process.argv.slice(2)))
printBenchResults()
process.exit(areAllBenchTargetsMet() ? 0 : 1)
