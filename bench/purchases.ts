/** `npm run bench -- purchases`: how the cost of a shared list's suggestions and tiles grows with its age. */

import { DAY_MS } from '../src/shared/time.ts'
import { createTestDatabase, type TestDatabase } from '../test/helper/databases.ts'
import { createTestList, type TestList } from '../test/helper/lists.ts'
import type { TestCleanupScope } from '../test/helper/scope.ts'
import { shareListViaApi } from '../test/helper/sharing.ts'
import { createTestHousehold, type TestHousehold } from '../test/helper/users.ts'
import { measureCpuCost } from './cpu.ts'
import { startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'

const PRODUCT_COUNT = 120
const TRIP_SIZE = 40
/** A month, in which every product has been bought, and five years. */
const [FEW_TRIPS, MANY_TRIPS] = [4, 260]
const ROUNDS = 5
const REQUESTS = 200
const MAX_GROWTH = 1.2
const WEEK_MS = 7 * DAY_MS
const PAGES = [
  { label: 'suggestions', path: '/sugestoes?q=pro', accept: 'application/json' },
  { label: 'Pick', path: '/habituais', accept: 'text/html' }
]

const toName = (index: number): string =>
  `product ${(index % PRODUCT_COUNT).toString(26).replace(/\d/g, digit => 'qrstuvwxyz'.charAt(Number(digit)))}x`

async function createListAfterTrips(
  { ana, rui }: TestHousehold,
  database: TestDatabase,
  trips: number
): Promise<TestList> {
  const list = await createTestList(ana)
  await shareListViaApi(ana, list.id, rui)
  for (let trip = 0; trip < trips; trip++) {
    await list.add(...Array.from({ length: TRIP_SIZE }, (_, index) => toName(trip * TRIP_SIZE + index)))
    await database.query(
      `update compras set done_at = ${Date.now() - (trips - trip) * WEEK_MS} where list_id = ${list.id}`
    )
    await list.buy()
  }
  return list
}

export async function benchmarkPurchases(scope: TestCleanupScope): Promise<void> {
  const database = await createTestDatabase(scope, 'sqlite')
  const server = await startBenchServer(scope, { ...database.env, API_LIMIT: '1000000' })
  const users = await createTestHousehold(scope, { server, database })
  const young = await createListAfterTrips(users, database, FEW_TRIPS)
  const old = await createListAfterTrips(users, database, MANY_TRIPS)
  for (const { label, path, accept } of PAGES) {
    const measureMs = async (list: TestList) => {
      const requestAll = async () => {
        for (let count = 0; count < REQUESTS; count++) await list.getPage(path, { accept })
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
