import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { before, describe, test } from 'node:test'
import { buildNoPasswordMarker } from '../../src/accounts/queries.ts'
import { listWriter } from '../../src/lists/changes/list-writer.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import type { LockedList } from '../../src/lists/changes/rows.ts'
import type { Store } from '../../src/open-store.ts'
import { getPruneCutoffs, pruneExpiredData } from '../../src/pruning.ts'
import type { Db, DbSession } from '../../src/store/db-session.ts'
import { migrate } from '../../src/store/migrations/migrate.ts'
import {
  addTestItemViaChangeLog,
  buildTestItemContent,
  createTestDatabase,
  forEachEngine,
  openTestStore,
  removeTestItemViaChangeLog,
  scaledTimeout,
  setUpSuiteSite
} from '../helper.ts'

const DAY_MS = 86_400_000

/** The store's contract, which must hold on all three engines. */
forEachEngine('the store', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  let store: Store
  let db: DbSession
  before(() => {
    store = site.stores[0]
    db = site.dbSessions[0]
  })
  const milk = (accountId: number) => ({ accountId, ...buildTestItemContent() })
  const listItems = (accountId: number) => store.items.findNewestOnFirstList(db, accountId, 1000)
  const changeRequest = (actorId: number, key: string = randomUUID(), at = Date.now()) => ({
    actorId,
    key,
    digest: 'd',
    at
  })
  const add = ({ accountId, ...item }: ReturnType<typeof milk>) =>
    addTestItemViaChangeLog(store, db, changeRequest(accountId), item)
  const remove = async (accountId: number, id: number) => {
    const outcome = await removeTestItemViaChangeLog(store, db, changeRequest(accountId), id)
    return isSuccess(outcome) && outcome.detail.items.length > 0
  }

  describe('the schema', () => {
    test("is at this release's version after migrating, and a second migration applies nothing", async () => {
      const { found, known } = await store.readSchemaVersion(db)
      assert.equal(found, known)
      assert.deepEqual((await migrate(store.dialect)).applied, [])
    })

    test('is at version 0 in an empty database', async t => {
      const { env } = await createTestDatabase(t, engine, { migrate: false })
      const empty = await openTestStore(t, env)
      assert.equal((await empty.readSchemaVersion(empty.createSession())).found, 0)
    })
  })

  describe('accounts', () => {
    test('are found by an exact match of the login key', async () => {
      await store.accounts.add(db, { name: 'Rui', email: 'Rui@x.pt', emailKey: 'rui@x.pt', password: 'h' })
      const found = await store.accounts.findByEmailKey(db, 'rui@x.pt')
      assert.equal(found?.email, 'Rui@x.pt')
      assert.equal(found?.name, 'Rui')
      assert.equal(await store.accounts.findByEmailKey(db, 'RUI@x.pt'), undefined)
      assert.equal(await store.accounts.findByEmailKey(db, 'rui@x.pt '), undefined)
    })

    test('cannot share a login key', async () => {
      const account = { name: 'Eva', email: 'eva@x.pt', emailKey: 'eva@x.pt', password: 'h' }
      await store.accounts.add(db, account)
      await assert.rejects(store.accounts.add(db, account), error => db.isDuplicate(error))
    })

    test('upgrade a password hash only if it is still the verified one', async () => {
      const id = await site.addAccount()
      assert.equal(await store.accounts.upgradePassword(db, id, 'another', 'new'), false)
      assert.equal(await store.accounts.findPassword(db, id), '!')
      assert.equal(await store.accounts.upgradePassword(db, id, '!', 'new'), true)
      assert.equal(await store.accounts.findPassword(db, id), 'new')
    })

    test('are counted, along with those that have a plaintext password', async () => {
      const before = await store.accounts.count(db)
      await store.accounts.add(db, { name: 'P', email: 'p@x.pt', emailKey: 'p@x.pt', password: 'plain' })
      await store.accounts.add(db, {
        name: 'O',
        email: 'o@x.pt',
        emailKey: 'o@x.pt',
        password: buildNoPasswordMarker('a')
      })
      const after = await store.accounts.count(db)
      assert.equal(after.accounts, before.accounts + 2)
      assert.equal(after.plaintext, before.plaintext + 1)
    })
  })

  describe('OpenID Connect logins', () => {
    test('belong to one account each, and are removed per account', async () => {
      const [ana, rui] = [await site.addAccount(), await site.addAccount()]
      const row = { accountId: ana, issuer: 'https://id.example', subject: 'ana', joinedAt: Date.now() }
      await store.openIdLogins.add(db, { ...row, id: 'a' })
      await store.openIdLogins.add(db, { ...row, id: 'A', accountId: rui })
      await assert.rejects(store.openIdLogins.add(db, { ...row, id: 'a', accountId: rui }), error =>
        db.isDuplicate(error)
      )
      assert.equal((await store.openIdLogins.findAccount(db, 'a'))?.id, ana)
      assert.equal((await store.openIdLogins.findAccount(db, 'A'))?.id, rui)
      await store.openIdLogins.removeAll(db, ana)
      assert.equal(await store.openIdLogins.findAccount(db, 'a'), undefined)
      assert.deepEqual(
        [await store.openIdLogins.isLinked(db, ana), await store.openIdLogins.isLinked(db, rui)],
        [false, true]
      )
    })
  })

  describe('items', () => {
    test('round-trip special characters unchanged', async () => {
      const accountId = await site.addAccount()
      for (const name of [`"; drop table compras; --`, '<script>', '🥑🇵🇹👩‍🍳', 'מלפפון', "L'eau", '\\', '100%_', 'ñ́']) {
        const trickyItem = buildTestItemContent({
          name,
          thousandths: 9_999_000,
          shop: name,
          note: name,
          aisle: 'personal-care',
          unit: [...name].slice(0, 12).join('')
        })
        await add({ accountId, ...trickyItem })
        const [item] = await store.items.findNewestOnFirstList(db, accountId, 1)
        assert.deepEqual({ ...item, id: 0, version: 0 }, { id: 0, version: 0, quantity: 9999, ...trickyItem })
      }
    })

    test('can hold 140 characters outside the Basic Multilingual Plane', async () => {
      const accountId = await site.addAccount()
      const name = '🥑'.repeat(140)
      await add({
        accountId,
        ...buildTestItemContent({ name, shop: name, note: '🥑'.repeat(500), unit: '🥑'.repeat(12) })
      })
      assert.equal((await listItems(accountId))[0]?.name, name)
    })

    test('are paginated newest first, without duplicates', async () => {
      const accountId = await site.addAccount()
      for (let i = 0; i < 25; i++) await add({ ...milk(accountId), thousandths: 1000 * i + 1 })
      const everything = await listItems(accountId)
      assert.deepEqual(
        everything.map(item => item.quantity),
        Array.from({ length: 25 }, (_, i) => 25 - i)
      )
      const first = await store.items.findNewestOnFirstList(db, accountId, 10)
      const second = await store.items.findNewestOnFirstList(db, accountId, 10, first.at(-1)?.id ?? 0)
      assert.deepEqual([...first, ...second], everything.slice(0, 20))
    })

    test('are removed by their owner only', async () => {
      const [owner, otherAccount] = [await site.addAccount(), await site.addAccount()]
      await add(milk(owner))
      const [item] = await listItems(owner)
      assert.ok(item)
      assert.equal(await remove(otherAccount, item.id), false)
      assert.equal((await listItems(owner)).length, 1)
      assert.equal(await remove(owner, item.id), true)
      assert.equal(await remove(owner, item.id), false)
    })
  })

  describe('sessions', () => {
    const session = (accountId: number, idHash: string, expiresAt = Date.now() + DAY_MS) => ({
      idHash,
      accountId,
      createdAt: 1,
      lastSeenAt: 2,
      expiresAt,
      madeOn: 'web01',
      userAgent: 'Mozilla/5.0',
      address: '::1'
    })

    test('are found with their account until they expire', async () => {
      const accountId = await site.addAccount()
      const now = Date.now()
      await store.sessions.add(db, session(accountId, 'until', now + 1000))
      const live = await store.sessions.findLive(db, 'until', now)
      assert.equal(live?.accountId, accountId)
      assert.equal(live?.name, 'Ana')
      assert.equal(live?.createdAt, 1)
      assert.equal(live?.madeOn, 'web01')
      assert.equal(await store.sessions.findLive(db, 'until', now + 1000), undefined)
      assert.equal(await store.sessions.findLive(db, 'UNTIL', now), undefined)
    })

    test('are touched and removed', async () => {
      const accountId = await site.addAccount()
      const now = Date.now()
      await store.sessions.add(db, session(accountId, 'touched'))
      await store.sessions.touch(db, 'touched', now, now + 5 * DAY_MS)
      assert.equal((await store.sessions.findLive(db, 'touched', now + 4 * DAY_MS))?.lastSeenAt, now)
      await store.sessions.remove(db, 'touched')
      assert.equal(await store.sessions.findLive(db, 'touched', now), undefined)
    })

    test('can be ended for one account, with or without an exception', async () => {
      const [account, other] = [await site.addAccount(), await site.addAccount()]
      for (const id of ['a', 'b', 'c']) await store.sessions.add(db, session(account, `mine-${id}`))
      await store.sessions.add(db, session(other, 'other-a'))
      assert.equal(await store.sessions.removeAll(db, account, 'mine-b'), 2)
      const remaining = await store.sessions.list(db, account, Date.now())
      assert.deepEqual(
        remaining.map(row => row.idHash),
        ['mine-b']
      )
      assert.equal(await store.sessions.removeAll(db, account), 1)
      assert.equal((await store.sessions.list(db, other, Date.now())).length, 1)
    })
  })

  describe('login failures', () => {
    test('are listed by subject and time range, newest first', async () => {
      for (const [id, failedAt] of [
        ['1', 100],
        ['2', 300],
        ['3', 200]
      ] as const) {
        await store.loginFailures.add(db, { id: `f${id}`, subject: 's', failedAt })
      }
      await store.loginFailures.add(db, { id: 'f4', subject: 'S', failedAt: 400 })
      const failureTimes = async (subjects: [string, string?], since: number, limit: number) =>
        (await store.loginFailures.listRecent(db, subjects, { since, until: 400 }, limit)).map(
          ({ failedAt }) => failedAt
        )
      assert.deepEqual(await failureTimes(['s'], 100, 10), [300, 200])
      assert.deepEqual(await failureTimes(['s'], 0, 1), [300])
      assert.deepEqual(await failureTimes(['s', 'S'], 0, 10), [400, 300, 200, 100])
      await store.loginFailures.add(db, { id: 'f5', subject: 's', failedAt: 401 })
      assert.deepEqual(await failureTimes(['s'], 0, 10), [300, 200, 100], 'none after the end of the range')
    })
  })

  describe('servers', () => {
    const row = (id: string, seenAt: number, overrides = {}) => ({
      id,
      name: 'web01',
      address: '',
      release: '1.0.0',
      seenAt,
      ...overrides
    })

    test('have one row each, which a heartbeat updates and remove deletes', async () => {
      const since = 5_000_000
      await store.servers.heartbeat(db, row('b', since, { name: 'web02' }))
      await store.servers.heartbeat(db, row('a', since))
      // Two servers may share a name, and ids are case-sensitive.
      await store.servers.heartbeat(db, row('A', since))
      await store.servers.heartbeat(db, row('gone', since - 1))
      await store.servers.heartbeat(db, row('b', since + 1, { name: 'web02', address: '[::1]:5000' }))
      assert.deepEqual((await store.servers.findSeenSince(db, since)).map(({ id }) => id).sort(), ['A', 'a', 'b'])
      assert.deepEqual((await store.servers.findSeenSince(db, since))[0], {
        id: 'b',
        name: 'web02',
        address: '[::1]:5000',
        release: '1.0.0',
        seenAt: since + 1
      })
      await store.servers.remove(db, 'b')
      await store.servers.remove(db, 'b')
      assert.equal((await store.servers.findSeenSince(db, since)).length, 2)
    })
  })

  describe('pruning', () => {
    test('deletes expired rows in batches, and nothing else', async () => {
      const now = Date.now() + 100 * DAY_MS
      const limits = getPruneCutoffs(now)
      const accountId = await site.addAccount()
      const session = { accountId, createdAt: 1, lastSeenAt: 2, madeOn: 'w', userAgent: '', address: '' }
      for (let i = 0; i < 250; i++) {
        await store.sessions.add(db, { ...session, idHash: `old-${i}`, expiresAt: limits.sessions - 1 })
      }
      await store.sessions.add(db, { ...session, idHash: 'kept', expiresAt: limits.sessions })
      for (const [key, createdAt] of [
        ['old', limits.changes - 1],
        ['kept', limits.changes]
      ] as const) {
        await addTestItemViaChangeLog(store, db, changeRequest(accountId, key, createdAt), buildTestItemContent())
      }
      await store.loginFailures.add(db, { id: 'old', subject: 'p', failedAt: limits.loginFailures - 1 })
      await store.loginFailures.add(db, { id: 'kept', subject: 'p', failedAt: limits.loginFailures })
      const server = { name: 'w', address: '', release: '1' }
      await store.servers.heartbeat(db, { ...server, id: 'old-server', seenAt: limits.servers - 1 })
      await store.servers.heartbeat(db, { ...server, id: 'kept-server', seenAt: limits.servers })
      const token = { accountId, name: 't', scope: 'read' as const, createdAt: 1, expiresAt: null, revokedAt: null }
      for (const [id, forgetAt] of [
        ['old-token', limits.tokens - 1],
        ['kept-token', limits.tokens]
      ] as const) {
        await store.tokens.add(db, { ...token, id, hash: id, lastUsedAt: null, forgetAt })
      }

      assert.ok((await pruneExpiredData(store, now)) >= 253)
      assert.equal(await pruneExpiredData(store, now), 0)
      assert.equal(await store.sessions.findLive(db, 'old-0', 0), undefined)
      assert.ok(await store.sessions.findLive(db, 'kept', 0))
      const replay = async (key: string) =>
        (await addTestItemViaChangeLog(store, db, changeRequest(accountId, key), buildTestItemContent())).status
      assert.equal(await replay('kept'), 'replayed')
      assert.equal(await replay('old'), 'applied')
      assert.equal(await store.tokens.findByHash(db, 'old-token'), undefined)
      assert.ok(await store.tokens.findByHash(db, 'kept-token'))
      const ids = (await store.servers.findSeenSince(db, limits.servers - 1)).map(({ id }) => id)
      assert.deepEqual(ids, ['kept-server'])
      assert.deepEqual(
        await store.loginFailures.listRecent(db, ['p'], { since: 0, until: Number.MAX_SAFE_INTEGER }, 10),
        [{ id: 'kept', subject: 'p', failedAt: limits.loginFailures }]
      )
      assert.equal((await listItems(accountId)).length, 3)
    })
  })

  describe('transactions', () => {
    test('are atomic', async () => {
      const id = await site.addAccount()
      const failure = new Error('on purpose')
      await assert.rejects(
        db.transaction(async tx => {
          await store.accounts.setPassword(tx, id, 'changed')
          throw failure
        }),
        failure
      )
      assert.equal(await store.accounts.findPassword(db, id), '!')
      await db.transaction(async tx => {
        await store.accounts.setPassword(tx, id, 'changed')
        assert.equal(await store.accounts.upgradePassword(tx, id, 'changed', 'and changed again'), true)
      })
      assert.equal(await store.accounts.findPassword(db, id), 'and changed again')
    })

    test('hide uncommitted writes from other readers', async () => {
      const id = await site.addAccount()
      await db.transaction(async tx => {
        await store.accounts.setPassword(tx, id, 'half done')
        assert.equal(await store.accounts.findPassword(db, id), '!')
      })
    })

    test('release their connection when they fail', async () => {
      const failure = new Error('on purpose')
      const fail = () =>
        db.transaction(async tx => {
          await store.accounts.setPassword(tx, 1, 'x')
          throw failure
        })
      for (let attempt = 0; attempt < 30; attempt++) await assert.rejects(fail(), failure)
    })

    // The embedded database has one writer at a time.
    if (engine === 'sqlite') return
    test('on different lists do not block each other, in a table of a few hundred rows', async () => {
      const change = (session: DbSession, actorId: number, apply: (tx: Db, list: LockedList) => Promise<unknown>) =>
        store.changes.applyToList(
          session,
          changeRequest(actorId),
          { ownerId: actorId, id: 'first' },
          async (tx, list) => {
            await apply(tx, list)
            return { kind: 'tick', detail: { items: [] } }
          }
        )
      const accounts: number[] = []
      for (let n = 0; n < 10; n++) accounts.push(await site.addAccount())
      for (const id of accounts) {
        await change(db, id, async (tx, list) => {
          await listWriter.add(
            tx,
            list,
            Array.from({ length: 20 }, () => buildTestItemContent())
          )
        })
      }
      const [ana, rui] = accounts as [number, number]
      const touchAll = async (tx: Db, list: LockedList) => {
        const items = await listWriter.findAll(tx, list)
        assert.equal(items.length, 20)
        await listWriter.tick(
          tx,
          list,
          items.map(({ id }) => id),
          1
        )
      }
      await change(db, ana, async (tx, list) => {
        await touchAll(tx, list)
        const { status } = await change(store.createSession(Number(scaledTimeout(5000))), rui, touchAll)
        assert.equal(status, 'applied', 'while the other list is locked')
      })
    })
  })

  describe('a database session', () => {
    test('counts round trips and names the node', async () => {
      const session = store.createSession()
      await store.items.findNewestOnFirstList(session, 1, 1)
      await store.items.findNewestOnFirstList(session, 1, 1)
      assert.equal(session.roundTrips, 2)
      assert.ok(session.node)
      assert.ok(session.databaseMs > 0)
      const info = await store.dialect.fetchNodeInfo(20_000)
      assert.equal(info.node, session.node)
      assert.equal(info.role, 'primary')
    })

    // The embedded database responds at once or is busy, so no deadline applies.
    if (engine === 'sqlite') return
    test('rejects work after its deadline as unavailable, without running it', async () => {
      const accountId = await site.addAccount()
      const expired = store.createSession(0)
      await assert.rejects(addTestItemViaChangeLog(store, expired, changeRequest(accountId), buildTestItemContent()), {
        code: 'database_unavailable'
      })
      assert.deepEqual(await listItems(accountId), [])
    })
  })
})
