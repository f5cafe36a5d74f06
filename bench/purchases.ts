/** `npm run bench -- purchases`: how the cost of a shared list's suggestions and tiles grows with its age. */

import type { TestDatabase } from '../test/helper/databases.ts'
import { createTestList, type TestList } from '../test/helper/lists.ts'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { shareListViaApi } from '../test/helper/sharing.ts'
import { createTestHousehold, type TestHousehold } from '../test/helper/users.ts'
import { measureCpuCost } from './cpu.ts'
import { createBenchDatabase } from './database.ts'
import { startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'

const PRODUCT_COUNT = 120
const TRIP_SIZE = 40
/** A month, in which every product has been bought, and five years. */
const [FEW_TRIPS, MANY_TRIPS] = [4, 260]
const ROUNDS = 5
const REQUESTS = 200
const MAX_GROWTH = 1.2
const WEEK_MS = 7 * 24 * 3_600_000

const toName = (index: number): string =>
  `product ${(index % PRODUCT_COUNT).toString(26).replace(/\d/g, digit => 'qrstuvwxyz'.charAt(Number(digit)))}x`

async function createListAfterTrips(
  { ana, rui }: TestHousehold,
  run: (sql: string) => Promise<unknown>,
  trips: number
): Promise<TestList> {
  const list = await createTestList(ana)
  await shareListViaApi(ana, list.id, rui)
  for (let trip = 0; trip < trips; trip++) {
    await list.add(...Array.from({ length: TRIP_SIZE }, (_, index) => toName(trip * TRIP_SIZE + index)))
    await run(`update compras set done_at = ${Date.now() - (trips - trip) * WEEK_MS} where list_id = ${list.id}`)
    await list.buy()
  }
  return list
}

export async function benchmarkPurchases(scope: TestCleanupScope): Promise<void> {
  const database = await createBenchDatabase(scope, 'sqlite', 'purchases')
  const server = await startBenchServer(scope, database.env)
  const users = await createTestHousehold(scope, {
    server,
    database: { env: database.env, query: database.run } as TestDatabase
  })
  const young = await createListAfterTrips(users, database.run, FEW_TRIPS)
  const old = await createListAfterTrips(users, database.run, MANY_TRIPS)
  for (const [label, path] of Object.entries({ suggestions: '/sugestoes?q=pro', Pick: '/habituais' })) {
    const measureMs = async (list: TestList) => {
      const requestAll = async () => {
        for (let count = 0; count < REQUESTS; count++) await list.getPage(path)
      }
      return (await measureCpuCost({ webPid: server.pid }, REQUESTS, requestAll)).webMs
    }
    const ratios: number[] = []
    while (ratios.length < ROUNDS) ratios.push((await measureMs(old)) / (await measureMs(young)))
    const ratio = median(ratios)
    recordBenchResult(
      `${label} after ${MANY_TRIPS} trips, relative to ${FEW_TRIPS}`,
      formatBenchNumber(ratio),
      `at most ${MAX_GROWTH}`,
      ratio <= MAX_GROWTH
    )
  }
}
