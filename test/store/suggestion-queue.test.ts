import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { getPurchaseRecencyScore, suggestionQueries } from '../../src/lists/suggestions/queries.ts'
import { createSuggestionService } from '../../src/lists/suggestions/service.ts'
import { databaseUnavailableError } from '../../src/shared/errors.ts'
import { StatementTimeout } from '../../src/store/pool/errors.ts'
import { buildAdditionEvent } from '../helper/change-events.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

const now = Date.UTC(2026, 10, 27)
const purchase = (name: string) => ({ name, shop: '', unit: '', thousandths: 1000 })
const buildPurchases = (length: number) => Array.from({ length }, (_, n) => purchase(`Artigo ${n}`))

forEachEngine('the queue of suggestion updates', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  let lastAccount = 0

  /** Creates a service with some of its queries replaced. */
  function setUp(queries: Partial<typeof suggestionQueries> = {}) {
    const failures: unknown[] = []
    const store = { ...site.stores[0], suggestions: { ...suggestionQueries, ...queries } }
    const service = createSuggestionService(store, error => failures.push(error))
    return { service, failures, ana: ++lastAccount, rui: ++lastAccount }
  }

  /** Returns each name with the number of times that it was counted. */
  async function readCounts(account: number) {
    const rows = await suggestionQueries.findTop(site.stores[0].createSession(), account, 1000)
    return rows.map(({ name, score }) => `${score / getPurchaseRecencyScore(now)} ${name}`).sort()
  }

  test('drops only the row that the database rejects, and writes the rest of its batch once', async () => {
    const { service, failures, ana, rui } = setUp()
    // The first write starts at once, so the next three form a batch.
    service.listen(buildAdditionEvent(ana, [purchase('Sal')], now))
    service.listen(
      buildAdditionEvent(ana, [purchase('Mel'), { ...purchase('Alho'), shop: null as unknown as string }], now)
    )
    service.listen(buildAdditionEvent(rui, [purchase('Pão'), purchase('Pão')], now))
    await service.whenIdle()
    assert.deepEqual([await readCounts(ana), await readCounts(rui)], [['1 Mel', '1 Sal'], ['2 Pão']])
    assert.equal(failures.length, 1)
  })

  test('continues after an outage, and reports consecutive failures once', async () => {
    let writes = 0
    const { service, failures, ana } = setUp({
      add: (db, rows) => (++writes <= 2 ? Promise.reject(databaseUnavailableError()) : suggestionQueries.add(db, rows))
    })
    service.listen(buildAdditionEvent(ana, Array(4).fill(purchase('Sal')), now))
    await service.whenIdle()
    assert.deepEqual(await readCounts(ana), ['2 Sal'])
    assert.equal(failures.length, 1)
  })

  test('does not write a batch again when the trim after it fails', async t => {
    t.mock.method(Math, 'random', () => 0)
    const { service, ana } = setUp({ trim: () => Promise.reject(new Error('trim failed')) })
    service.listen(buildAdditionEvent(ana, ['Sal', 'Mel', 'Sal'].map(purchase), now))
    await service.whenIdle()
    assert.deepEqual(await readCounts(ana), ['1 Mel', '2 Sal'])
  })

  test('does not repeat a write whose response was lost', {
    skip: engine === 'sqlite' && 'SQLite has no connection to lose'
  }, async () => {
    let writes = 0
    const { service, ana } = setUp({
      async add(db, rows) {
        await suggestionQueries.add(db, rows)
        if (++writes === 1) throw new StatementTimeout(1)
      }
    })
    service.listen(buildAdditionEvent(ana, ['Sal', 'Mel'].map(purchase), now))
    await service.whenIdle()
    assert.deepEqual(await readCounts(ana), ['1 Mel', '1 Sal'])
  })

  test('is dropped at the first outage during a shutdown', async () => {
    let writes = 0
    const { service, failures, ana } = setUp({
      async add() {
        writes += 1
        throw databaseUnavailableError()
      }
    })
    service.listen(buildAdditionEvent(ana, buildPurchases(500), now))
    await service.close()
    assert.deepEqual([writes, failures.length], [1, 1])
  })

  test('pauses during an outage, until a shutdown', async () => {
    let writes = 0
    const { service, ana } = setUp({
      async add() {
        writes += 1
        throw databaseUnavailableError()
      }
    })
    service.listen(buildAdditionEvent(ana, buildPurchases(500), now))
    await sleep(100)
    assert.equal(writes, 1)
    await service.close()
    assert.equal(writes, 2)
  })

  test('holds at most 500 updates, which a shutdown writes', async () => {
    const { service, ana } = setUp()
    service.listen(buildAdditionEvent(ana, buildPurchases(600), now))
    await service.close()
    assert.equal((await readCounts(ana)).length, 500)
  })
})
