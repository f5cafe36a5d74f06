import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import type { ChangeOutcome } from '../../src/lists/changes/results.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { parseChangeDetail } from '../../src/lists/frozen-formats.ts'
import {
  addTestItemViaChangeLog,
  buildTestItemContent,
  forEachEngine,
  reduceCaseCountInQuickRun,
  removeTestItemViaChangeLog,
  setUpSuiteSite
} from '../helper.ts'

const ROUNDS = reduceCaseCountInQuickRun(30)

forEachEngine('the change log', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const milk = buildTestItemContent({ note: 'meio gordo' })
  const changeRequest = (actorId: number, key: string, digest = 'd') => ({ actorId, key, digest, at: Date.now() })
  const summarise = (outcome: ChangeOutcome<{ status: string }>) => ({
    status: outcome.status,
    found: isSuccess(outcome) && outcome.detail.items.length > 0
  })
  const add = async (accountId: number, key: string, item = milk, server: 0 | 1 = 0) =>
    summarise(
      await addTestItemViaChangeLog(site.stores[server], site.dbSessions[server], changeRequest(accountId, key), item)
    )
  const remove = async (accountId: number, key: string, id: number, server: 0 | 1 = 0) =>
    summarise(
      await removeTestItemViaChangeLog(site.stores[server], site.dbSessions[server], changeRequest(accountId, key), id)
    )
  const listItems = (accountId: number) =>
    site.stores[1].items.findNewestOnFirstList(site.dbSessions[1], accountId, 1000)
  const readChangeLog = async (accountId: number) => {
    const rows = await site.database.query(
      `select c.version, c.kind, c.change_key, c.item_id, c.detail, l.version as latest from changes c
       join lists l on l.id = c.list_id where l.first_of = ${accountId} order by c.version`
    )
    return rows.map(row => ({ ...row, version: Number(row.version), latest: Number(row.latest) }))
  }

  test('the first change creates the list, and versions start at 1', async () => {
    const account = await site.addAccount()
    assert.deepEqual(await add(account, 'k1'), { status: 'applied', found: true })
    assert.deepEqual(await add(account, 'k2'), { status: 'applied', found: true })
    const rows = await readChangeLog(account)
    assert.deepEqual(
      rows.map(row => row.version),
      [1, 2]
    )
    assert.equal(rows[0]?.latest, 2)
    const ids = (await listItems(account)).map(item => item.id).reverse()
    assert.deepEqual(
      rows.map(row => Number((row as { item_id?: unknown }).item_id)),
      ids
    )
  })

  test('a replay with the same key and content is applied once and reported as "already"', async () => {
    const account = await site.addAccount()
    await add(account, 'k')
    assert.deepEqual(await add(account, 'k', milk, 1), { status: 'replayed', found: true })
    assert.equal((await listItems(account)).length, 1)
    assert.equal((await readChangeLog(account)).length, 1)
  })

  test('the same key with different content is rejected as "reused"', async () => {
    const account = await site.addAccount()
    await add(account, 'k')
    const other = await addTestItemViaChangeLog(
      site.stores[1],
      site.dbSessions[1],
      changeRequest(account, 'k', 'e'),
      milk
    )
    assert.equal(other.status, 'keyReused')
    assert.equal((await listItems(account)).length, 1)
    assert.equal((await readChangeLog(account))[0]?.latest, 1)
  })

  test('two accounts may use the same idempotency key', async () => {
    const accounts = [await site.addAccount(), await site.addAccount()]
    for (const account of accounts) assert.equal((await add(account, 'k')).status, 'applied')
  })

  test('a removal records the removed item and reports whether it existed', async () => {
    const account = await site.addAccount()
    const trickyItem = buildTestItemContent({
      name: '🥑 "aspas"',
      aisle: 'personal-care',
      thousandths: 9_999_000,
      unit: 'çã',
      shop: '\\',
      note: 'uma\nduas',
      uid: 'u-1'
    })
    await add(account, 'k', trickyItem)
    const [item] = await listItems(account)
    assert.deepEqual(await remove(account, 'r', item?.id ?? 0), { status: 'applied', found: true })
    assert.deepEqual(await remove(account, 'r', item?.id ?? 0, 1), { status: 'replayed', found: true })
    assert.deepEqual(await remove(account, 'again', item?.id ?? 0), { status: 'applied', found: false })
    assert.deepEqual(await listItems(account), [])
    const rows = (await readChangeLog(account)) as unknown as {
      version: number
      kind: string
      item_id: unknown
      detail?: string | null
    }[]
    assert.deepEqual(
      rows.map(row => row.version),
      [1, 2, 3]
    )
    const [added, removed] = rows.map(row =>
      parseChangeDetail({ kind: row.kind, itemId: Number(row.item_id), detail: row.detail ?? null })
    )
    assert.deepEqual(added, { items: [{ id: item?.id, before: null, after: trickyItem }] })
    assert.deepEqual(removed, { items: [{ id: item?.id, before: trickyItem, after: null }] })
    assert.equal(rows[2]?.detail, null)
  })

  test("a removal cannot reach another account's item", async () => {
    const [owner, otherAccount] = [await site.addAccount(), await site.addAccount()]
    await add(owner, 'k')
    const [item] = await listItems(owner)
    assert.deepEqual(await remove(otherAccount, 'r', item?.id ?? 0), { status: 'applied', found: false })
    assert.equal((await listItems(owner)).length, 1)
  })

  test('a failed change uses up neither a version nor its key', async () => {
    const account = await site.addAccount()
    await add(account, 'before')
    await assert.rejects(add(account, 'k', { ...milk, name: null as never }))
    assert.deepEqual(await add(account, 'k'), { status: 'applied', found: true })
    assert.deepEqual(
      (await readChangeLog(account)).map(row => row.version),
      [1, 2]
    )
  })

  test('rows inserted by the legacy application can be read and removed', async () => {
    const account = await site.addAccount()
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${account}, 'Pão', 1, 'Padaria')`
    )
    const [item] = await listItems(account)
    assert.equal(item?.name, 'Pão')
    assert.equal((await remove(account, 'r', item.id)).found, true)
    assert.deepEqual(await listItems(account), [])
  })

  describe('with concurrent writers on two servers', () => {
    test('versions have no gaps and become visible in order', async () => {
      const account = await site.addAccount()
      const versions: number[] = []
      let isWriting = true
      const follower = (async () => {
        for (let isLastRead = false; !isLastRead; ) {
          // Decide before the query: only a query that starts after the last commit is sure to see it.
          isLastRead = !isWriting
          const rows = await site.database.query(
            `select c.version from changes c join lists l on l.id = c.list_id
             where l.first_of = ${account} and c.version > ${versions.at(-1) ?? 0} order by c.version`
          )
          versions.push(...rows.map(row => Number(row.version)))
          // SQLite's queries are synchronous, so this loop would otherwise starve the writers.
          await setImmediate()
        }
      })()
      const writer = async (server: 0 | 1) => {
        for (let i = 0; i < 20; i++) {
          await Promise.all([0, 1, 2].map(n => add(account, `w${server}-${i}-${n}`, milk, server)))
        }
      }
      try {
        await Promise.all([writer(0), writer(1)])
      } finally {
        isWriting = false
        await follower
      }
      assert.deepEqual(
        versions,
        Array.from({ length: 120 }, (_, i) => i + 1)
      )
      assert.equal((await listItems(account)).length, 120)
    })

    test(`requests with one idempotency key make one change, in ${ROUNDS} rounds`, async () => {
      for (let round = 0; round < ROUNDS; round++) {
        const account = await site.addAccount()
        const outcomes = await Promise.all(([0, 1, 0, 1, 0, 1] as const).map(server => add(account, 'k', milk, server)))
        assert.deepEqual(outcomes.map(outcome => outcome.status).sort(), ['applied', ...Array(5).fill('replayed')])
        assert.equal((await listItems(account)).length, 1)
        assert.equal((await readChangeLog(account)).length, 1)
      }
    })

    test(`exactly one of two removals finds the item, in ${ROUNDS} rounds`, async () => {
      const account = await site.addAccount()
      for (let round = 0; round < ROUNDS; round++) {
        await add(account, `k${round}`)
        const [item] = await listItems(account)
        const outcomes = await Promise.all(
          ([0, 1] as const).map(server => remove(account, `r${round}-${server}`, item?.id ?? 0, server))
        )
        assert.deepEqual(outcomes.map(outcome => outcome.found).sort(), [false, true])
      }
      const rows = await readChangeLog(account)
      assert.deepEqual(
        rows.map(row => row.version),
        rows.map((_, i) => i + 1)
      )
      assert.equal(rows.at(-1)?.latest, rows.length)
    })
  })
})
