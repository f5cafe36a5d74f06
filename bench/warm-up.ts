/** Warms up a server for the comparisons with the Flask application, which has no compiler to wait for. */
import type { BenchDatabase } from './database.ts'
import type { BenchServerProcess } from './processes.ts'
import { formatBenchNumber } from './results.ts'
import { addItem, createWriteLoad, measureWriteCost, WRITES_PER_ROUND } from './write-load.ts'

/** After 1,600 additions, V8's compiler still takes a fifth of the server's time on Node 20. */
const ADDITIONS = 9000
const USERS = 16
const ITEMS_PER_LIST = 30

/** States the conditions of a result. The server runs on the same Node as the benchmark. */
export const WARM_SERVER_LABEL = `on Node ${process.versions.node} after ${formatBenchNumber(ADDITIONS)} additions`

export async function warmUpServer(server: BenchServerProcess, db: BenchDatabase): Promise<void> {
  const load = await createWriteLoad({ db, server, write: addItem }, USERS, ITEMS_PER_LIST)
  for (let added = 0; added < ADDITIONS; added += WRITES_PER_ROUND) await measureWriteCost(load)
}
