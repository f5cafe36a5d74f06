/**
 * `npm run bench -- routes [ENGINE…] [PART…]`: what every route costs on older sites, relative to a fresh one. The parts
 * are `requests`, `commands` and `scripts`, or single activities of round.ts.
 * Each site has its own database and web server, and they take turns.
 */
import { registerTestCleanup, type TestCleanupScope } from '../../test/helper/scope.ts'
import { BENCH_ENGINES, type BenchEngine } from '../database.ts'
import { launchBenchBrowser } from '../phone.ts'
import { startBenchDependencies } from '../processes.ts'
import { runWithCleanup } from '../scope.ts'
import { getFamilyAccount, SITE_AGES } from './aged-site.ts'
import { measureCommands } from './commands.ts'
import { resetItems } from './household.ts'
import type { Sample } from './meter.ts'
import { reportRoutes } from './report.ts'
import { ACTIVITIES, type Activity, FINAL_ACTIVITIES, listUnmeasuredRoutes } from './round.ts'
import { measureScripts } from './scripts.ts'
import { type MeasuredSite, runRound, startSite, startSurroundings } from './site.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 5)
/** A round adds a few hundred changes, so each gets a fresh family. One more warms up, and one serves the other parts. */
const FRESH_FAMILIES = ROUNDS + 2
/** Commands and scripts take seconds each. */
const SLOW_ROUNDS = Math.min(ROUNDS, 3)
const PARTS = ['commands', 'scripts', 'requests']

async function measureRequests(sites: readonly MeasuredSite[], activities: readonly Activity[]): Promise<void> {
  const record = (samples: Sample[][]) => sites.map(({ rounds }, index) => rounds.push(samples[index] ?? []))
  await runRound(sites, 1, activities)
  for (let round = 0; round < ROUNDS; round++) record(await runRound(sites, round + 2, activities))
  if (activities === ACTIVITIES) record(await runRound(sites, 0, FINAL_ACTIVITIES))
}

async function measurePhones(scope: TestCleanupScope, sites: readonly MeasuredSite[]): Promise<void> {
  await startBenchDependencies(scope, ['chromium'])
  const browser = await launchBenchBrowser()
  registerTestCleanup(scope, () => browser.close())
  for (let round = 0; round < SLOW_ROUNDS; round++) {
    for (const { openFamily, server, rounds } of sites) {
      const household = await openFamily(0)
      await resetItems(household)
      rounds.push(await measureScripts(browser, household, server.url))
    }
  }
}

async function measureEngine(scope: TestCleanupScope, engine: BenchEngine, parts: readonly string[]): Promise<void> {
  if (engine !== 'sqlite') await startBenchDependencies(scope, [engine])
  const surroundings = await startSurroundings(scope)
  const sites: MeasuredSite[] = []
  for (const age of SITE_AGES)
    sites.push(await startSite(scope, engine, age, age === SITE_AGES[0] ? FRESH_FAMILIES : 1, surroundings))
  for (let round = 0; parts.includes('commands') && round < SLOW_ROUNDS; round++)
    for (const { db, rounds } of sites) rounds.push(await measureCommands(db, getFamilyAccount('Ana', 0).email))
  // The scripts get the same answers from every engine.
  if (parts.includes('scripts') && engine === 'sqlite') await runWithCleanup(scope => measurePhones(scope, sites))
  const named = ACTIVITIES.filter(({ name }) => parts.includes(name))
  if (named.length > 0) await measureRequests(sites, [resetItems, ...named])
  if (parts.includes('requests')) {
    await measureRequests(sites, ACTIVITIES)
    const missing = listUnmeasuredRoutes(surroundings.routes, sites[0]?.rounds.flat() ?? [])
    if (missing.length > 0) throw new Error(`no activity in bench/routes calls ${missing.join(', ')}`)
  }
  reportRoutes(
    engine,
    sites.map(({ rounds }) => rounds)
  )
}

export async function benchmarkRoutes(args: string[]): Promise<void> {
  const engines = BENCH_ENGINES.filter(engine => args.includes(engine))
  const knownParts = [...PARTS, ...ACTIVITIES.map(({ name }) => name)]
  const parts = knownParts.filter(part => args.includes(part))
  if (engines.length + parts.length < args.length)
    throw new Error(`expected any of ${[...BENCH_ENGINES, ...knownParts].join(', ')}`)
  for (const engine of engines.length > 0 ? engines : BENCH_ENGINES)
    await runWithCleanup(scope => measureEngine(scope, engine, parts.length > 0 ? parts : PARTS))
}
