import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkLedger } from '../../lab/checker/ledger.ts'
import { measureHeard } from '../../lab/checker/live-updates.ts'
import { checkReads, describeReads } from '../../lab/checker/reads.ts'
import { describeWrites, median } from '../../lab/checker/statistics.ts'
import { gatherWrites } from '../../lab/checker/writes.ts'
import { Customer } from '../../lab/workload/customer.ts'
import { type Heard, isWrite, type Line } from '../../lab/workload/history.ts'
import {
  eventually,
  forEachEngine,
  freshDatabase,
  skipWithoutHaproxy,
  startHaproxy,
  startServer,
  webBalancer,
  withinMs
} from '../helper.ts'

const WRITES_BEFORE = 40
const WRITES_AFTER = 80

forEachEngine(
  'the lab’s customers, who do all that a list offers, two on each list',
  engine => {
    test('find their lists as they were told, though a web server is killed', {
      skip: skipWithoutHaproxy() ?? false
    }, async t => {
      const { env } = await freshDatabase(t, engine)
      const [one, other] = [await startServer(t, env), await startServer(t, env)]
      const haproxy = await startHaproxy(t, webBalancer([one, other]))
      const history: Line[] = []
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
      const lists = [0, 1].map(index => Customer.open(index, options, line => history.push(line)))
      for (const [first, ...others] of lists) {
        await first?.signUp()
        const link = (await first?.invite()) ?? ''
        for (const other of others) await other.join(link)
      }
      const ending = new AbortController()
      const heard: Heard[] = []
      for (const customer of lists.flat()) void customer.listen(news => heard.push(news), ending.signal)
      const shopping = Promise.all(lists.flat().map(customer => customer.shop(ending.signal)))
      shopping.catch(() => {})
      const written = (count: number) =>
        eventually(
          () => {
            const done = history.filter(({ what, outcome }) => isWrite(what) && outcome === 'ok')
            assert.ok(done.length >= count, `${done.length} of ${count} writes`)
          },
          { withinMs: withinMs.start }
        )
      try {
        await written(WRITES_BEFORE)
        await one.kill()
        await written(WRITES_BEFORE + WRITES_AFTER)
      } finally {
        ending.abort()
        await shopping
      }
      for (const customer of lists.flat()) await customer.readFinalList()
      for (const customer of lists.flat()) customer.close()

      const { ledger, verdict, evidence } = checkLedger(history)
      t.diagnostic(`${describeWrites(history)}; ${evidence.join('; ')}`)
      assert.equal(verdict, 'good', evidence.join('; '))
      assert.equal(ledger.unknown, 0)
      const reads = checkReads(history)
      t.diagnostic(describeReads(reads))
      assert.equal(reads.wrong, 0, reads.examples.join('; '))
      const done = new Set(gatherWrites(history).flatMap(({ what, outcome }) => (outcome === 'ok' ? [what] : [])))
      assert.ok(done.size >= 5, `only ${[...done].join(', ')}`)
      assert.ok(
        history.some(({ noted }) => noted),
        'somebody shopped without a signal'
      )

      const { ms } = measureHeard(history, heard, 0, () => true)
      t.diagnostic(`others heard of ${ms.length} changes, the half within ${median(ms)} ms`)
      assert.ok(ms.length > WRITES_AFTER / 2)
      // What was written last may not have been told any more.
      assert.ok(Number.isFinite(median(ms)))
    })
  },
  ['mariadb', 'postgres']
)
