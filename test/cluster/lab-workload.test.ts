import assert from 'node:assert/strict'
import { test } from 'node:test'
import { measureLiveUpdateDelays } from '../../lab/checker/live-updates.ts'
import { checkReadConsistency, describeReadConsistency } from '../../lab/checker/reads.ts'
import { describeWriteCountsByKind, median } from '../../lab/checker/statistics.ts'
import { groupAttemptsIntoWrites } from '../../lab/checker/write-attempts.ts'
import { checkWriteDurability } from '../../lab/checker/write-durability.ts'
import { SimulatedCustomer } from '../../lab/workload/customer.ts'
import { isWorkloadWriteKind, type LiveUpdateRecord, type RequestRecord } from '../../lab/workload/history.ts'
import {
  buildWebHaproxyConfig,
  createTestDatabase,
  eventually,
  forEachEngine,
  skipWithoutHaproxy,
  startTestHaproxy,
  startTestServerProcess,
  TIMEOUTS
} from '../helper.ts'

const WRITES_BEFORE = 40
const WRITES_AFTER = 80

forEachEngine(
  'the lab workload, with all list operations and two customers per list',
  engine => {
    test('lists match the acknowledged writes after a web server is killed', {
      skip: skipWithoutHaproxy() ?? false
    }, async t => {
      const { env } = await createTestDatabase(t, engine)
      const [firstServer, secondServer] = [await startTestServerProcess(t, env), await startTestServerProcess(t, env)]
      const haproxy = await startTestHaproxy(t, buildWebHaproxyConfig([firstServer, secondServer]))
      const history: RequestRecord[] = []
      const options = {
        site: haproxy.url,
        run: 'r1',
        customers: 4,
        perList: 2,
        prefix: 'c',
        probeEveryMs: 0,
        thinkMs: 4,
        lostSignal: { everyMs: 40, maxMs: 40 }
      }
      const lists = [0, 1].map(index => SimulatedCustomer.createHousehold(index, options, line => history.push(line)))
      for (const [first, ...others] of lists) {
        await first?.signUp()
        const link = (await first?.invite()) ?? ''
        for (const other of others) await other.join(link)
      }
      const abortController = new AbortController()
      const liveUpdates: LiveUpdateRecord[] = []
      for (const customer of lists.flat())
        void customer.listen(update => liveUpdates.push(update), abortController.signal)
      const shopping = Promise.all(lists.flat().map(customer => customer.shop(abortController.signal)))
      shopping.catch(() => {})
      const waitForWrites = (count: number) =>
        eventually(
          () => {
            const writes = history.filter(({ what, outcome }) => isWorkloadWriteKind(what) && outcome === 'ok')
            assert.ok(writes.length >= count, `${writes.length} of ${count} writes`)
          },
          { timeoutMs: TIMEOUTS.start }
        )
      try {
        await waitForWrites(WRITES_BEFORE)
        await firstServer.kill()
        await waitForWrites(WRITES_BEFORE + WRITES_AFTER)
      } finally {
        abortController.abort()
        await shopping
      }
      for (const customer of lists.flat()) await customer.readFinalList()
      for (const customer of lists.flat()) customer.close()

      const { ledger, verdict, evidence } = checkWriteDurability(history)
      t.diagnostic(`${describeWriteCountsByKind(history)}; ${evidence.join('; ')}`)
      assert.equal(verdict, 'good', evidence.join('; '))
      assert.equal(ledger.unknown, 0)
      const reads = checkReadConsistency(history)
      t.diagnostic(describeReadConsistency(reads))
      assert.equal(reads.wrong, 0, reads.examples.join('; '))
      const writeKinds = new Set(
        groupAttemptsIntoWrites(history).flatMap(({ what, outcome }) => (outcome === 'ok' ? [what] : []))
      )
      assert.ok(writeKinds.size >= 5, `only ${[...writeKinds].join(', ')}`)
      assert.ok(
        history.some(({ noted }) => noted),
        'at least one write was queued offline'
      )

      const { ms } = measureLiveUpdateDelays(history, liveUpdates, 0, () => true)
      t.diagnostic(`${ms.length} live updates received, median latency ${median(ms)} ms`)
      assert.ok(ms.length > WRITES_AFTER / 2)
      // The last writes may never have been delivered as live updates, so only the median is checked.
      assert.ok(Number.isFinite(median(ms)))
    })
  },
  { only: ['mariadb', 'postgres'] }
)
