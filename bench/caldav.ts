/** `npm run bench -- caldav`: how a sync grows with its list, and how long it delays other requests. */

import { NO_EXTRAS } from '../src/lists/items/todo-extras.ts'
import { MAX_ITEMS_PER_LIST } from '../src/model/limits.ts'
import { buildDavXml, DAV_DATA_PROPERTIES } from '../test/helper/caldav.ts'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { BENCH_ENGINES, type BenchDatabase, type BenchEngine, createBenchDatabase } from './database.ts'
import { measureLongestHealthCheck } from './health-checks.ts'
import { type BenchServerProcess, startBenchDependencies, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { createStallClient, type StallClient } from './stall-client.ts'
import { buildOrdinaryFile } from './stall-inputs.ts'

const ROUNDS = 7
const POLLS_PER_ROUND = 20
const MAX_GROWTH = { 'first sync': 12, 'multiget of all': 12, poll: 1.5 }

type Step = keyof typeof MAX_GROWTH

const buildSync = (token = ''): string =>
  buildDavXml('D:sync-collection', `<D:sync-token>${token}</D:sync-token>${DAV_DATA_PROPERTIES}`)

async function prepareList(database: BenchDatabase, app: BenchServerProcess, client: StallClient, size: number) {
  const [list, file] = [await client.createList(), buildOrdinaryFile(size)]
  const importDelayMs = await measureLongestHealthCheck(app, () => client.post(`/import?to=${list}`, file))
  // Half of the items look as if an app had added them.
  const half = `${Date.now()} from compras where list_id = ${list} and id_compras % 2 = 0`
  await database.run(`insert into todo_identities select list_id, id_compras, id_compras, id_compras, ${half}`)
  await database.run(
    `insert into todo_extras select id_cliente, id_compras, list_id, '${JSON.stringify(NO_EXTRAS)}', ${half}`
  )
  const synced = String(await client.report(list, buildSync()))
  const hrefs = [...synced.matchAll(/<d:href>(.*?)</g)].map(([, href]) => `<D:href>${href}</D:href>`)
  if (hrefs.length !== size) throw new Error(`synced ${hrefs.length} of ${size} items`)
  const bodies: Record<Step, string[]> = {
    'first sync': [buildSync()],
    'multiget of all': [buildDavXml('C:calendar-multiget', DAV_DATA_PROPERTIES + hrefs.join(''))],
    poll: Array(POLLS_PER_ROUND).fill(buildSync(/<d:sync-token>(.*?)</.exec(synced)?.[1]))
  }
  async function measureMs(step: Step): Promise<number> {
    const startedAt = performance.now()
    for (const body of bodies[step]) await client.report(list, body)
    return performance.now() - startedAt
  }
  return { importDelayMs, measureMs }
}

async function benchmarkEngine(scope: TestCleanupScope, engine: BenchEngine): Promise<void> {
  const database = await createBenchDatabase(scope, engine, 'caldav')
  const { env } = database
  const app = await startBenchServer(scope, env)
  const client = await createStallClient(app.url, env)
  const short = await prepareList(database, app, client, MAX_ITEMS_PER_LIST / 10)
  const full = await prepareList(database, app, client, MAX_ITEMS_PER_LIST)
  const record = (label: string, ratio: number, max: number) =>
    recordBenchResult(`${engine}: ${label}`, formatBenchNumber(ratio), `at most ${max}`, ratio <= max)

  let delayMs = 0
  for (const step of Object.keys(MAX_GROWTH) as Step[]) {
    const ratios: number[] = []
    while (ratios.length < ROUNDS) ratios.push((await full.measureMs(step)) / (await short.measureMs(step)))
    record(`${step}, 10,000 items relative to 1,000`, median(ratios), MAX_GROWTH[step])
    delayMs = Math.max(delayMs, await measureLongestHealthCheck(app, () => full.measureMs(step)))
  }
  record('longest delay of another request, relative to that during the import', delayMs / full.importDelayMs, 1)
}

export async function benchmarkCalDav(scope: TestCleanupScope): Promise<void> {
  await startBenchDependencies(scope, ['mariadb', 'postgres'])
  for (const engine of BENCH_ENGINES) await benchmarkEngine(scope, engine)
}
