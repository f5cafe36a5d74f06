/** A site of one age, with its own database and web server. */
import { createTempFolder, type TestCleanupScope } from '../../test/helper/scope.ts'
import { waitUntilProcessIdle } from '../cpu.ts'
import { type BenchEngine, createBenchDatabase } from '../database.ts'
import { analyzeTables } from '../fill.ts'
import { runCliForBench, startBenchServer } from '../processes.ts'
import { getAgedSiteArchive, type SiteAge } from './aged-site.ts'
import { openHousehold, type Setting, startOutsideServices } from './household.ts'
import { type Sample, startMeter } from './meter.ts'
import type { Activity } from './round.ts'
import { readRouteTable } from './route-table.ts'

type Surroundings = Pick<Setting, 'outside' | 'routes'>

/** Starts what all sites share. */
export async function startSurroundings(scope: TestCleanupScope): Promise<Surroundings> {
  const outside = await startOutsideServices(scope)
  return { outside, routes: await readRouteTable({ ...outside.env, FILES_DIR: await createTempFolder(scope) }) }
}

export type MeasuredSite = Awaited<ReturnType<typeof startSite>>

export async function startSite(
  scope: TestCleanupScope,
  engine: BenchEngine,
  age: SiteAge,
  families: number,
  { outside, routes }: Surroundings
) {
  const db = await createBenchDatabase(scope, engine, `trips_${age.trips}`)
  Object.assign(db.env, outside.env, { FILES_DIR: await createTempFolder(scope) })
  await runCliForBench(['restore', await getAgedSiteArchive(age, families)], db.env)
  await analyzeTables(db)
  await waitUntilProcessIdle(db.pid)
  const server = await startBenchServer(scope, { ...db.env, TRUST_PROXY: '127.0.0.1' })
  const meter = await startMeter(scope, { url: server.url, webPid: server.pid, databasePid: db.pid }, routes)
  const setting = { scope, site: { url: meter.url, database: db }, meter, routes, outside }
  const rounds: Sample[][] = []
  return { db, server, meter, rounds, openFamily: (index: number) => openHousehold(setting, index % families) }
}

/** Returns the samples of each site. */
export async function runRound(sites: readonly MeasuredSite[], family: number, activities: readonly Activity[]) {
  const households = await Promise.all(sites.map(site => site.openFamily(family)))
  for (const activity of activities) await Promise.all(households.map(activity))
  return sites.map(({ meter }) => meter.take())
}
