/** `npm run bench -- hints`: measures what hints cost one real web server, whose peers are stubs in this process. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { createHintCodec, HINT_PATH } from '../src/cluster/hints/codec.ts'
import { HEARTBEAT_INTERVAL_MS } from '../src/config/heartbeat-intervals.ts'
import { createSignedInClient } from '../test/helper/client.ts'
import { createTestDatabase, TEST_SESSION_SECRET } from '../test/helper/databases.ts'
import { registerTestCleanup, type TestCleanupScope } from '../test/helper/scope.ts'
import { startTestServerProcess } from '../test/helper/servers.ts'
import { getCpuMsBetween, readThreadCpuTimes } from './cpu.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'

const WRITES_PER_SECOND = 40
const SECONDS = 10

export async function benchmarkHintCost(scope: TestCleanupScope): Promise<void> {
  const database = await createTestDatabase(scope, 'mariadb')
  const server = await startTestServerProcess(scope, database.env)
  const pid = server.process.pid as number
  const writer = await createSignedInClient(scope, server)
  await writer.addItem()
  const [item] = await writer.items()
  const tick = async (n: number) => {
    const { status } = await writer.postJson('/carrinho/marcar', { [n % 2 ? 'open' : 'done']: [item?.id] })
    if (status !== 200) throw new Error(`ticking returned ${status}`)
  }

  /** For each peer, the times at which it got a hint. */
  const arrivals: number[][] = []
  const addPeer = async () => {
    const times: number[] = []
    const name = `peer${arrivals.push(times)}`
    const { encode } = createHintCodec([TEST_SESSION_SECRET], name)
    const peer = createServer((_request, response) => {
      times.push(performance.now())
      response.writeHead(204).end()
      // Among equally busy servers, each receives as many hints as it sends.
      fetch(server.url + HINT_PATH, { method: 'POST', body: encode(['list:1', 'account:1']) }).catch(() => {})
    })
    await once(peer.listen(0, '127.0.0.1'), 'listening')
    registerTestCleanup(scope, () => peer.close().closeAllConnections())
    await database.query('insert into servers (id, name, address, release_version, seen_at) values (?)', [
      [name, name, `127.0.0.1:${(peer.address() as AddressInfo).port}`, '1.0.0', Date.now()]
    ])
  }

  for (const serverCount of [1, 2, 10, 100]) {
    while (arrivals.length < serverCount - 1) await addPeer()
    await sleep(1.5 * HEARTBEAT_INTERVAL_MS)
    for (let n = 0; n < 3000; n++) await tick(n)
    await sleep(1000)
    for (const times of arrivals) times.length = 0

    const before = readThreadCpuTimes(pid)
    const startedAt = performance.now()
    const writeTimes: number[] = []
    for (let n = 0; n < SECONDS * WRITES_PER_SECOND; n++) {
      writeTimes.push(performance.now())
      await tick(n)
      await sleep(Math.max(0, startedAt + (1000 * (n + 1)) / WRITES_PER_SECOND - performance.now()))
    }
    const cpuShare = getCpuMsBetween(before, readThreadCpuTimes(pid)) / (performance.now() - startedAt)
    const waits = arrivals.flatMap(times => writeTimes.map(at => (times.find(time => time > at) ?? Infinity) - at))
    const figures = [100 * cpuShare, arrivals.flat().length / SECONDS, median(waits) || 0].map(formatBenchNumber)
    recordBenchResult(
      `${serverCount} servers with ${WRITES_PER_SECOND} ticks a second each: share of a core; hints a second; from a tick's start to a peer's next hint`,
      `${figures[0]} %; ${figures[1]}; ${figures[2]} ms`,
      'no target',
      true
    )
  }
}
