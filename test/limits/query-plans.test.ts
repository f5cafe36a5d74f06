import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { readConfig } from '../../src/config/config.ts'
import { GUEST_ACTOR_ID } from '../../src/lists/access.ts'
import { aisleCorrectionQueries } from '../../src/lists/aisles/corrections.ts'
import { buildMemberChangeDetail } from '../../src/lists/changes/diff.ts'
import { createHistoryQuotaEnforcer } from '../../src/lists/changes/history-limit.ts'
import { listWriter } from '../../src/lists/changes/list-writer.ts'
import type { LockedList } from '../../src/lists/changes/rows.ts'
import { findItemIdsByUid } from '../../src/lists/changes/uids.ts'
import { revertSideEffects } from '../../src/lists/history/undo-side-effects.ts'
import { readListWithCount, readListWithNamesakes } from '../../src/lists/items/add/queries.ts'
import { findNamesakeIds, readNamesakes } from '../../src/lists/items/namesakes.ts'
import { todoExtrasQueries } from '../../src/lists/items/todo-extras.ts'
import { learnAisleOrder } from '../../src/lists/layout/learning.ts'
import { updateLayout } from '../../src/lists/layout/queries.ts'
import { findReadableVersions } from '../../src/lists/live/queries.ts'
import { priceBasisQueries } from '../../src/lists/prices/basis-choices.ts'
import { hasLastPrices, readLastPrices, storeLastPrices } from '../../src/lists/prices/last-price-queries.ts'
import { paymentQueries } from '../../src/lists/purchases/payments.ts'
import { toPastPurchase } from '../../src/lists/purchases/queries.ts'
import { recipeQueries } from '../../src/lists/recipes/queries.ts'
import { todoQueries } from '../../src/lists/todos/queries.ts'
import { sweepRemovedTodos } from '../../src/lists/todos/sweep.ts'
import { createStore, type Store } from '../../src/open-store.ts'
import { getPruneCutoffs } from '../../src/pruning.ts'
import { openDialect } from '../../src/store/database.ts'
import type { SqlRunnerFn } from '../../src/store/db.ts'
import { DbSession } from '../../src/store/db-session.ts'
import { deleteExpiredRows, type PrunableTableName } from '../../src/store/delete-expired.ts'
import type { DatabaseDialect } from '../../src/store/dialect.ts'
import { Rollback } from '../../src/store/errors.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { migrate } from '../../src/store/migrations/migrate.ts'
import { ACCOUNT_TABLES, LIST_TABLES, TABLES_WITH_ROWS_ON_OTHERS_LISTS } from '../../src/store/owned-tables.ts'
import {
  addTestItemViaChangeLog,
  buildTestItemContent,
  createSuiteCleanupScope,
  createTestDatabase,
  forEachEngine,
  scaledTimeout,
  TEST_SESSION_SECRET,
  type TestDatabase
} from '../helper.ts'

const ACCOUNT_COUNT = 10_000
/** Kept small, which is the harder case: a planner may prefer scanning a small table to many index lookups. */
const ROWS_PER_ACCOUNT = 4
/** The account whose data the queries read. */
const ACCOUNT_ID = 7

/** The tables that grow with the number of accounts. */
const GROWING_TABLES = [
  'clientes',
  'compras',
  'lists',
  'changes',
  'history_usage',
  'remembered',
  'aisle_corrections',
  'last_prices',
  'recipes',
  'todo_identities',
  'todo_extras',
  'hidden_suggestions',
  'shop_orders',
  'pictures',
  'sessions',
  'revoked_sessions',
  'tokens',
  'openid_logins',
  'login_failures',
  'list_members',
  'invitations',
  'direct_invitations',
  'last_lists',
  'password_resets',
  'mails',
  'push_subscriptions',
  'gone_push_subscriptions',
  'muted_lists',
  'push_cursors',
  'push_messages'
]

/** Statements whose purpose is to scan all accounts. No request waits for them. */
const ALLOWED_SCANS = [
  // `carrinho status`
  /^select count\(\*\) from .clientes.( where \(.clientes.\..password. not like .*)?$/,
  // The notification worker: reads one subscription if there is any, and counts the waiting messages.
  /^select .id. from .push_subscriptions. limit /,
  /^select count\(\*\) from .push_messages.$/,
  /^select count\(\*\), min\(.*\) from .mails.$/,
  // The check of the picture folder: reads one picture if there is any.
  /^select .hash. from .pictures. limit /,
  // Pruning, every ten minutes: deletes the subscriptions that have ended.
  /^delete from .push_subscriptions. where (?!.*.account_id. = )/,
  // Pruning, every ten minutes: finds accounts whose deletion was interrupted.
  /^select .* from .clientes. where .clientes.\..password. = /
]

forEachEngine('query plans', engine => {
  const scope = createSuiteCleanupScope()
  let database: TestDatabase
  let dialect: DatabaseDialect
  const statements = new Map<string, unknown[]>()
  let uncalled: string[]
  /** Returns the tables that the statement reads in full, by a table scan or a full index scan. */
  const findScannedTables = (sql: string, values: unknown[]): Promise<string[]> => {
    if (engine === 'sqlite') return findSqliteScans(dialect, sql, values)
    return engine === 'mariadb' ? findMariadbScans(database, sql, values) : findPostgresScans(database, sql, values)
  }

  before(async () => {
    database = await createTestDatabase(scope, engine)
    const config = readConfig({ ...database.env, SESSION_SECRET: TEST_SESSION_SECRET })
    dialect = await openDialect(config, NOOP_STORE_EVENTS)
    scope.after(() => dialect.close(0))
    await migrate(dialect)
    const seededAt = Date.now()
    await seedDatabase(database, seededAt)
    const recording = <R extends SqlRunnerFn>(run: R) =>
      ((sql, params, isSelect) => {
        statements.set(sql, params)
        return run(sql, params, isSelect)
      }) as R
    const store = createStore(
      {
        ...dialect,
        run: (context, ...statement) => recording((...args) => dialect.run(context, ...args))(...statement),
        transaction: (context, unit) => dialect.transaction(context, run => unit(recording(run)))
      },
      config,
      NOOP_STORE_EVENTS
    )
    uncalled = await callEveryQuery(store, seededAt)
  })

  test('every statement uses an index on the tables that grow with the number of accounts', async () => {
    assert.deepEqual(uncalled, [], 'every store function is called')
    const scans: string[] = []
    for (const [sql, params] of statements) {
      if (ALLOWED_SCANS.some(pattern => pattern.test(sql))) continue
      const scanned = (await findScannedTables(sql, params)).filter(table => GROWING_TABLES.includes(table))
      if (scanned.length > 0) scans.push(`${scanned.join()}: ${sql}`)
    }
    assert.deepEqual(scans, [])
  })

  test('the scan detector reports known full scans, and no indexed lookup', async () => {
    for (const [sql, table] of [
      ["select id_compras from compras where tipo = 'Leite'", 'compras'],
      ['select id from lists where version = 3', 'lists'],
      ['select id_compras from compras order by id_compras desc', 'compras'],
      ['select version from changes order by list_id, version', 'changes']
    ] as const) {
      assert.deepEqual(await findScannedTables(sql, []), [table], sql)
    }
    assert.deepEqual(await findScannedTables('select tipo from compras where id_cliente = 7', []), [])
  })
})

/** Calls each store function, and returns the names of any that this test has missed. */
async function callEveryQuery(store: Store, seededAt: number): Promise<string[]> {
  const uncalled = new Set<string>()
  const trackCalls = <S extends object>(name: string, queries: S): S =>
    Object.fromEntries(
      Object.entries(queries).map(([key, query]) => {
        uncalled.add(`${name}.${key}`)
        const tracked = (...values: unknown[]) => {
          uncalled.delete(`${name}.${key}`)
          return query(...values)
        }
        return [key, tracked]
      })
    ) as S
  const accounts = trackCalls('accounts', store.accounts)
  const belongings = trackCalls('belongings', store.accountData)
  const items = trackCalls('items', store.items)
  const search = trackCalls('search', store.search)
  const lists = trackCalls('lists', store.lists)
  const members = trackCalls('members', store.members)
  const directInvitations = trackCalls('directInvitations', store.directInvitations)
  const lastLists = trackCalls('lastLists', store.lastLists)
  const history = trackCalls('history', store.history)
  const pictures = trackCalls('pictures', store.pictures)
  const sessions = trackCalls('sessions', store.sessions)
  const remembered = trackCalls('remembered', store.suggestions)
  const hiddenSuggestions = trackCalls('hiddenSuggestions', store.hiddenSuggestions)
  const purchases = trackCalls('purchases', store.purchases)
  const payments = trackCalls('payments', paymentQueries)
  const aisleCorrections = trackCalls('aisleCorrections', aisleCorrectionQueries)
  const recipes = trackCalls('recipes', recipeQueries)
  const todos = trackCalls('todos', todoQueries)
  const todoExtras = trackCalls('todoExtras', todoExtrasQueries)
  const shopOrders = trackCalls('shopOrders', store.shopOrders)
  const loginFailures = trackCalls('loginFailures', store.loginFailures)
  const servers = trackCalls('servers', store.servers)
  const tokens = trackCalls('tokens', store.tokens)
  const openIdLogins = trackCalls('openIdLogins', store.openIdLogins)
  const resets = trackCalls('resets', store.resets)
  const mails = trackCalls('mails', store.mails)
  const pushSubscriptions = trackCalls('pushSubscriptions', store.pushSubscriptions)
  const pushQueue = trackCalls('pushQueue', store.pushQueue)
  const rows = trackCalls('rows', listWriter)

  const db = store.createSession(Number(scaledTimeout(60_000)))
  const now = Date.now()
  const id = ACCOUNT_ID
  const first = { ownerId: id, id: 'first' } as const
  const other = { ownerId: id, id: ACCOUNT_COUNT + id }
  const hash = `h${id}`
  const [item] = await items.findNewestOnFirstList(db, id, 10)
  assert.ok(item)

  await accounts.findByEmailKey(db, `p${id}`)
  await accounts.findUnadopted(db, '-')
  await accounts.findPassword(db, id)
  await accounts.add(db, { name: 'Rui', email: 'rui@x.pt', emailKey: 'rui@x.pt', password: '!' })
  await accounts.setPassword(db, id, '!')
  await accounts.upgradePassword(db, id, '!', '?')
  await accounts.setEmailKey(db, id, 'ana@x.pt')
  await accounts.findIdentity(db, id)
  await accounts.setName(db, id, 'Ana')
  await accounts.setEmailSpelling(db, id, 'ana@x.pt')
  await accounts.changeEmail(db, id, 'ana@y.pt', 'ana@y.pt')
  await accounts.close(db, ACCOUNT_COUNT)
  await accounts.findClosed(db)
  await accounts.removeClosed(db, 0)
  await accounts.count(db)

  await items.findNewestOnFirstList(db, id, 10, item.id)
  for (const where of [first, other]) {
    await items.findListWithItems(db, where)
    await items.findListWithItems(db, where, 1)
    await items.findList(db, where)
    await items.findShopFields(db, where)
    await items.findPage(db, where, { before: item.id, limit: 10 })
    await items.findByIds(db, where, [item.id])
    const access = { ...where, actorId: id, role: 'owner', historyStart: 1 } as const
    await items.findListWithOrders(db, access)
    await members.findWithoutHistory(db, access)
    await items.findTickAuthors(db, other.id, access)
    await items.find(db, where, item.id)
    await items.find(db, where, 'u1')
    await lists.find(db, where)
    await history.findPage(db, access, { before: 10, limit: 10 })
    await pictures.findForList(db, access, hash)
  }
  await items.findUids(db, id, [item.id])
  await items.findForeignIds(db, id, [item.id])
  await search.findOwnItems(db, id, undefined, 10)
  await search.findOwnLists(db, id)

  await lists.findOwned(db, id)
  await lists.findIncludingRemoved(db, id, id)
  await lists.countFirstListItems(db, id)
  await lists.findRemovedSince(db, id, now, 10)
  for await (const _ of history.iterateBackwards(db, id, { after: 0, before: 10 })) break
  for await (const _ of history.iterateBackwards(db, id, { after: 0, before: 10, itemId: item.id })) break
  const filters = { kinds: ['add' as const, 'clear' as const], maxChangeSize: 1000 }
  for await (const _ of history.iterateBackwards(db, id, { after: 0, before: 10, ...filters })) break
  await history.findEarlierVersion(db, id, 20_000, 10_000)
  await history.find(db, id, 1)
  await history.findWhole(db, id, 1)
  await history.fillMemberNames(db, [buildMemberChangeDetail(id, null, 'writer')])
  await history.exists(db, id, 1)
  await history.findTime(db, id, 10)

  await pictures.touch(db, id, hash)
  await pictures.findBatchAfter(db, hash, 10)
  await pictures.hasAny(db)
  await pictures.findByAccount(db, id, '', 10)
  await pictures.isReferencedByItem(db, id, hash)
  await pictures.isReferencedByChange(db, id, hash, now)
  await pictures.isVisibleToOwner(db, id, hash)
  await pictures.findByHashes(db, id, [hash])
  await search.findSharedItems(db, id, undefined, 10)
  await lists.findShared(db, id)
  await findReadableVersions(db, [id, id + 1, 'link'])
  await pictures.setUnusedSince(db, { accountId: id, hash, unnamedSince: null }, now)
  await pictures.remove(db, { accountId: id, hash, unnamedSince: now })
  await pictures.findReferencedHashes(db, [hash])
  await pictures.heartbeat(db, { id: 'a', name: 'web01', unseen: '', seenAt: now })
  await pictures.confirmSiteId(db, (await pictures.getSite(db)).siteId)
  await pictures.findFolders(db, now)
  await pictures.removeFolder(db, 'a')

  const invitation = { id: 'a', hash: 'a', listId: id, role: 'writer', createdAt: now, expiresAt: now + 1 } as const
  const terms = { historyStart: null, createdBy: id, signedUpAt: null }
  const unused = { ...invitation, ...terms, isReusable: 0, isGuest: 0, usedAt: null, revokedAt: null }
  await members.findListId(db, first)
  await members.findAccess(db, other.id, id)
  await members.resolveAccess(db, id, other.id)
  await members.findByList(db, id)
  await members.findNames(db, [id])
  await members.findHeirs(db, id)
  await members.findValidInvitations(db, id, now)
  await members.addInvitation(db, unused)
  await members.findInvitation(db, hash, 0)
  await members.revoke(db, id, 'a', now)
  await members.addInvitation(db, { ...unused, id: 'b', hash: 'b', isGuest: 1, expiresAt: now + 60_000 })

  const direct = { listId: id, accountId: id, id: 'a', role: 'writer', createdAt: now, expiresAt: now + 1 } as const
  await directInvitations.findContacts(db, id)
  await directInvitations.findByList(db, id, now)
  await directInvitations.findOpenReceived(db, id, now, 3)
  await directInvitations.findReceived(db, id, 'a')
  await directInvitations.replace(db, { ...direct, status: 'open', historyStart: null })
  await directInvitations.end(db, direct, 'declined', now)
  await directInvitations.closeAll(db, id)
  await directInvitations.closeAll(db, id, id)
  await lastLists.find(db, id)
  await lastLists.findFirstJoined(db, id)
  await lastLists.findOldestOwned(db, id)
  await lastLists.set(db, id, other.id)

  const session = { idHash: 'a', accountId: id, createdAt: now, lastSeenAt: now, expiresAt: now }
  await sessions.findLive(db, hash, now)
  await sessions.add(db, { ...session, madeOn: 'web01', userAgent: '', address: '' })
  await sessions.touch(db, hash, now, now)
  await sessions.remove(db, hash)
  await sessions.list(db, id, now)
  await sessions.removeAll(db, id, hash)
  await sessions.removeAll(db, id)
  await sessions.findRevoked(db, [hash, 'a'])

  const suggestion = {
    name: 'Pão',
    shop: '',
    listId: id,
    listShop: '',
    unit: '',
    thousandths: 1000,
    score: 1,
    boughtAt: now
  }
  await remembered.findTop(db, id, 10)
  await remembered.findByPrefix(db, id, 'l', 10)
  await remembered.findByNames(db, id, ['leite', '19 crimes'])
  await remembered.findByWordPrefix(db, id, 'l', 10)
  await remembered.add(db, [{ accountId: id, folded: 'pao', ...suggestion }])
  await remembered.addIfExists(db, { accountId: id, folded: 'pao', ...suggestion })
  await remembered.removeUse(db, id, 'pao', () => true)
  await remembered.findUsesSince(db, id, now)
  await remembered.remove(db, id, 'pao', now)
  await remembered.trim(db, id, 1)
  await members.isVisibleToOthers(db, { id, ownerId: id }, id)
  await members.findVisibleToOthers(db, [id, id + 1, id + 2])
  await hiddenSuggestions.findAll(db, id)
  const purchase = toPastPurchase(item.id, { ...item, doneAt: now }, 1)
  const { cursor } = await purchases.findCursor(db, id)
  const update = { after: 0, purchases: [purchase], deletedIds: new Set<string>() }
  await db.transaction(tx => purchases.advance(tx, id, cursor, { version: cursor.version + 1, changedIn: 1 }, update))
  await purchases.findLatest(db, id, { after: 0, upTo: 10, beforeId: purchase.id, limit: 10 })
  await purchases.findVersion(db, id, purchase.id)
  await purchases.listTickTimes(db, id, 1)
  await payments.findBetween(db, id, 0, 1, 2)
  await payments.find(db, id, 't')
  await payments.hasAny(db, id)
  await payments.write(db, id, { id: 't', before: null, after: null })
  await payments.revert(db, id, [])
  await aisleCorrections.findByStems(db, id, ['leite'])

  const order = { name: '', ordered: '[]', byHand: 0, trips: '[]', learns: 1, version: 1 }
  await shopOrders.findAll(db, id)
  await shopOrders.find(db, id, '')
  await shopOrders.add(db, { accountId: id, shop: '', ...order })
  await shopOrders.replace(db, { accountId: id, shop: '', ...order }, 1)
  await shopOrders.remove(db, id, '')
  await shopOrders.findItemShops(db, id)
  await shopOrders.findShopFields(db, id)
  await shopOrders.findPastShopFields(db, [id, id + 1], { id, historyStart: 1 }, 8)

  await loginFailures.listRecent(db, ['s1', 's2'], { since: 0, until: now }, 10)
  await loginFailures.add(db, { id: 'a', subject: 'a', failedAt: now })
  await loginFailures.removeAll(db, 'a')
  await servers.heartbeat(db, { id: 'a', name: 'web01', address: '', release: '', seenAt: now })
  await servers.findSeenSince(db, now)
  await servers.findDetailsSeenSince(db, now)
  await servers.findLastSeenBetween(db, now - 1, now)
  await servers.removeSeenBefore(db, now, 'web01')
  await servers.remove(db, 'a')

  const token = { id: 'a', accountId: id, hash: 'a', name: '', scope: 'read' as const }
  const noTimestamps = { expiresAt: null, revokedAt: null, lastUsedAt: null }
  await tokens.findByHash(db, hash)
  await tokens.listValid(db, id, now, 10)
  await tokens.add(db, { ...token, ...noTimestamps, createdAt: now, forgetAt: now })
  await tokens.touch(db, 'a', now, now)
  await tokens.revoke(db, id, 'a', now, now)
  await tokens.revokeAll(db, id, now, now)

  await openIdLogins.findAccount(db, hash)
  await openIdLogins.isLinked(db, id)
  await openIdLogins.add(db, { id: 'a', accountId: id, issuer: '-', subject: '-', joinedAt: now })
  await openIdLogins.removeAll(db, id)
  await resets.add(db, { hash: 'a', accountId: id, createdAt: now, expiresAt: now + 60_000, closedAt: null })
  await resets.find(db, 'a')
  await resets.consume(db, 'a', now)
  await resets.invalidateAll(db, id, now)
  const mail = {
    id: 'a',
    accountId: id,
    kind: 'reset',
    language: 'pt',
    languageTag: null,
    address: null,
    queuedAt: now
  } as const
  await mails.add(db, { ...mail, dueAt: now, tries: 0 })
  await mails.summarize(db, now)
  await mails.listDue(db, now, 10)
  await mails.reschedule(db, { ...mail, dueAt: now, tries: 0 }, { dueAt: now + 1, tries: 1 })
  await mails.listUntried(db, mail, 10)
  await mails.remove(db, 'a')
  const slot = { id: 'a', mailId: 'a', takenAt: now }
  await mails.findSlots(db, ['a', 'b', 'c'])
  await mails.takeSlot(db, slot, slot)
  await loginFailures.addIfAbsent(db, { id: 'b', subject: 's', failedAt: now })

  const device = { accountId: id, id: 'a' }
  const browser = { endpoint: '-', p256dh: '-', auth: '-', language: 'pt', languageTag: null, origin: '-' } as const
  await pushSubscriptions.addKeys(db, { publicKey: '-', privateKey: '-' })
  await pushSubscriptions.findKeys(db)
  await pushSubscriptions.hasAny(db)
  await pushSubscriptions.add(db, { ...device, ...browser, credential: hash, createdAt: now })
  await pushSubscriptions.findLive(db, device, now)
  await pushSubscriptions.listByAccount(db, id)
  await pushSubscriptions.listByDevice(db, browser)
  await pushSubscriptions.recordGone(db, browser, now)
  await pushSubscriptions.isGone(db, browser)
  await pushSubscriptions.listRecipients(db, id, [id, id + 1], now)
  await pushSubscriptions.setCredential(db, device, '-')
  await pushSubscriptions.remove(db, device)
  await pushSubscriptions.removeByCredential(db, id, '-')
  for (const owner of [id, undefined]) await pushSubscriptions.removeEnded(db, now, 10, owner)
  for (const isMuted of [true, false]) await pushSubscriptions.setMuted(db, { accountId: id, listId: id }, isMuted)
  await pushSubscriptions.isMuted(db, { accountId: id, listId: id })
  const event = { listId: id, kind: 'additions', senderId: 0, afterVersion: 0, lastVersion: 1, at: now } as const
  const message = { ...event, id: 'a', accountId: id, subscriptionId: 'a', dueAt: now, tries: 0, isUrgent: 0 }
  await pushQueue.findBursts(db, { from: seededAt, to: seededAt + 100 }, 10)
  await pushQueue.findList(db, id)
  await pushQueue.findCursor(db, id)
  for (const from of [0, 1]) await pushQueue.moveCursor(db, id, from, 2)
  await pushQueue.add(db, [message])
  await pushQueue.listDue(db, seededAt + 10, 10)
  await pushQueue.count(db)
  await pushQueue.reschedule(db, message, { dueAt: now + 1, tries: 1 })
  await pushQueue.remove(db, 'a')
  await todoExtras.saveExtras(db, { accountId: id, listId: id, itemId: 0, extras: '{}', checkedAt: 0 })
  await sweepRemovedTodos(store, now)

  await db.transaction(async tx => {
    const refs = [
      { ownerId: id, id: 'first' as const },
      { ownerId: id, id: other.id }
    ]
    const [list, otherList] = (await rows.lock(tx, refs, now)) as [LockedList, LockedList]
    await rows.lock(tx, [{ ...first, actorId: GUEST_ACTOR_ID, guestLink: 'b' }], now)
    const removed = { isTemplate: false, name: '', putAwayAt: null, removedAt: now }
    await lists.count(tx, id, now)
    await lists.countJoined(tx, id)
    await lists.add(tx, { ownerId: id, name: '', isTemplate: false, version: 1, createdAt: now })
    await history.markUndone(tx, list, { after: 0, before: 2 })
    await history.markRedone(tx, list, list.version, { after: 0, before: 2 })
    await pictures.findQuotaHashes(tx, id, { addedBy: id + 1, at: now, limit: 10 })
    await pictures.add(tx, [
      { accountId: id, hash: 'a', smallHash: 'b', bytes: 1, width: 1, height: 1, addedAt: now, addedBy: null }
    ])
    await createHistoryQuotaEnforcer(1)(tx, { actorId: id, ownerId: id, kind: 'add', bytes: 1_000_000, at: now })
    await members.count(tx, id)
    await members.add(tx, { listId: id, accountId: id + 1, role: 'writer', joinedAt: now, historyStart: 1 })
    await members.setHistoryStart(tx, id, id + 1, 0)
    await members.setMissingLinkCreators(tx, list)
    await members.revokeCreatedBy(tx, id + 1, now)
    await members.findMemberRole(tx, id, id + 1)
    await members.setRole(tx, id, id + 1, 'reader')
    await members.remove(tx, id, id + 1)
    await members.markSignedUp(tx, 'a', now)
    await members.markInvitationUsed(tx, 'a', now)
    await members.revokeAll(tx, id, now)
    await rows.lockWithoutChange(tx, first, now)
    await rows.lockForWriter(tx, { ...other, actorId: id + 1 }).catch(error => assert.ok(error instanceof Rollback))
    await hiddenSuggestions.set(tx, { listId: id, stem: 'pao', boughtAt: now })
    await aisleCorrections.revert(tx, list, await aisleCorrections.set(tx, list, ['Pão', 'pan'], 'frozen'))
    await aisleCorrections.setAll(tx, list, Object.entries({ pao: 'frozen', leite: 'other' }))
    const priced = { ...item, price: 100 }
    await storeLastPrices(tx, { ...list, currency: 'EUR' }, [priced])
    await readLastPrices(tx, list, Array(100).fill(priced))
    await hasLastPrices(tx, list)
    await priceBasisQueries.set(tx, list, ['count: ovo'], 'all')
    for (const after of [priced, null])
      await revertSideEffects(tx, { ...otherList, currency: 'EUR' }, { first: 1, last: 2 }, [{ id, before: {}, after }])
    await readNamesakes(tx, list, ['Leite', 'Pão'])
    for (const ref of [first, other]) {
      await rows.lockWithoutReading(tx, ref, now)
      await rows.lockWithItems(tx, ref, now, [item.id])
      await readListWithCount(tx, ref, ['Leite'], 'pt')
      await readListWithNamesakes(tx, ref, ['Leite'], { accountId: id, names: ['leite', 'leites'] }, 'pt')
    }
    // An index that does not match its count makes it read a row for each name.
    await findNamesakeIds(tx, list, ['Leite'], 'pt', { itemCount: 1, nameLines: null })
    await rows.findAll(tx, list)
    await rows.findByIds(tx, list, [item.id])
    await rows.count(tx, list)
    await rows.advanceVersion(tx, list, 1)
    await rows.find(tx, list, [item.id, 'u1'])
    await findItemIdsByUid(tx, list, ['u1'])
    await rows.add(tx, list, [buildTestItemContent()])
    await rows.add(tx, list, [buildTestItemContent(), buildTestItemContent()])
    await rows.restore(tx, list, [{ id: item.id, after: buildTestItemContent() }])
    await rows.update(tx, list, item.id, buildTestItemContent())
    await rows.replace(tx, list, item, { ...item, note: 'replaced' })
    await rows.tick(tx, list, [item.id], now)
    await rows.tickAll(tx, list, [item], { done: [item.id], at: now })
    await rows.setAisles(tx, list, [{ id: item.id, before: {}, after: { aisle: 'dairy' } }])
    await updateLayout(tx, list, ({ names }) => names.set('dairy', 'Frio'))
    const ticked = [4, 3, 2, 1, 0].map(ageMs => ({ ...item, doneAt: now - ageMs }))
    await learnAisleOrder(tx, list, ticked, { actorId: id, shop: 'Lidl' })
    const choices = { chosenServings: null, unchecked: [] }
    const recipe = { id: 'soup', title: 'Sopa', url: '', servings: 4, ingredients: ['sal'], ...choices }
    await recipes.insert(tx, list, recipe)
    await recipes.update(tx, list, recipe)
    await recipes.recordUse(tx, list, recipe.id, choices)
    await recipes.find(tx, list, recipe.id)
    await recipes.findAll(tx, list)
    await recipes.findByIds(tx, list, [recipe.id])
    await recipes.findSummaries(tx, list)
    await recipes.remove(tx, list, recipe.id)
    const todo = { listId: list.id, itemId: item.id, checkedAt: now }
    await todos.saveIdentity(tx, { ...todo, name: 'a', uid: 'a' })
    await todoExtras.saveExtras(tx, { ...todo, accountId: id, extras: '{}' })
    for (const key of await todoExtras.findExtrasKeys(tx, [item.id])) await todoExtras.getExtras(tx, key)
    await todos.findLists(tx, id)
    await todos.findByIds(tx, list, id, await todos.findItemIds(tx, list))
    await todos.getIdentities(tx, list, [item.id])
    for (const field of ['name', 'uid'] as const) await todos.findHolders(tx, list, field, ['a', 'b'])
    await rows.move(tx, list, otherList, [item], [item])
    await rows.remove(tx, list, [item.id])
    await rows.removeAll(tx, list, [item])
    await rows.transferOwnership(tx, otherList, { id, historyStart: 0 }, now)
    await rows.updateList(tx, otherList, removed)
    await lists.lockRemoved(tx, id, otherList.id)
  })
  await addTestItemViaChangeLog(store, db, { actorId: id, key: 'a', digest: '-', at: now }, buildTestItemContent())
  await store.readSchemaVersion(db)

  for (const kind of Object.keys(getPruneCutoffs(now))) await deleteExpiredRows(db, kind as PrunableTableName, 1, 10)
  await belongings.countItems(db, id)
  await belongings.findHistoryStarts(db, id)
  await belongings.findJoinedLists(db, id)
  await accounts.readBatch(db, id, 10)
  await history.anonymize(db, id)
  await pictures.anonymize(db, id)
  for (const table of [...LIST_TABLES, ...TABLES_WITH_ROWS_ON_OTHERS_LISTS, ...ACCOUNT_TABLES]) {
    const { last } = await belongings.readBatch(db, table, id, undefined, 1)
    await belongings.readBatch(db, table, id, last ?? 0, 1)
    await belongings.removeBatch(db, table, id, 1)
    await belongings.removeAll(db, table, id)
  }
  return [...uncalled]
}

async function seedDatabase(database: TestDatabase, now: number): Promise<void> {
  const { engine } = database
  const series = (count: number) =>
    ({
      sqlite: `(with recursive r(n) as (select 1 union all select n + 1 from r where n < ${count}) select n from r) s`,
      mariadb: `(select seq as n from seq_1_to_${count}) s`,
      postgres: `generate_series(1, ${count}) as s(n)`
    })[engine]
  const concatSql = (word: string, number = 'n') =>
    engine === 'mariadb' ? `concat('${word}', ${number})` : `'${word}' || ${number}`
  const allRows = series(ACCOUNT_COUNT * ROWS_PER_ACCOUNT)
  const owner = `1 + (n - 1) % ${ACCOUNT_COUNT}`
  const position = `${{ sqlite: `(n - 1) / ${ACCOUNT_COUNT}`, mariadb: `(n - 1) div ${ACCOUNT_COUNT}`, postgres: `(n - 1) / ${ACCOUNT_COUNT}` }[engine]} + 1`
  for (const sql of [
    `insert into clientes (id_cliente, nome, email, password, email_key)
      select n, ${concatSql('Ana ')}, ${concatSql('p')}, '!', ${concatSql('p')} from ${series(ACCOUNT_COUNT)}`,
    `insert into lists (id, owner_id, first_of, name, version, created_at)
      select n, ${owner}, case when n <= ${ACCOUNT_COUNT} then n end, '', ${ROWS_PER_ACCOUNT}, ${now} from ${series(2 * ACCOUNT_COUNT)}`,
    `insert into compras (id_cliente, tipo, quantidade, local, list_id, uid)
      select ${owner}, ${concatSql('Leite ')}, 1, 'Mercado', 0, ${concatSql('u')} from ${allRows}`,
    `insert into list_members (list_id, account_id, role, joined_at)
      select ${owner}, ${position} + ${ACCOUNT_COUNT}, 'writer', ${now} from ${allRows}`,
    `insert into invitations (id, token_hash, list_id, role, created_at, expires_at, is_reusable, is_guest)
      select ${concatSql('i')}, ${concatSql('h')}, ${owner}, 'writer', ${now}, ${now} + n, 0, 0 from ${allRows}`,
    `insert into direct_invitations (list_id, account_id, id, role, status, created_at, expires_at)
      select n, ${owner}, ${concatSql('d')}, 'writer', 'open', ${now}, ${now} + n from ${allRows}`,
    `insert into last_lists (account_id, list_id) select n, n from ${series(ACCOUNT_COUNT)}`,
    `insert into changes (list_id, version, account_id, change_key, digest, kind, item_id, at)
      select ${owner}, ${position}, ${owner}, ${concatSql('k')}, '-', 'add', n, ${now} + n from ${allRows}`,
    `insert into history_usage (account_id, id, is_guest, bytes, at) select ${owner}, ${concatSql('u')}, 0, 0, ${now} + n from ${allRows}`,
    `insert into remembered (account_id, folded, name, shop, unit, thousandths, score, bought_at)
      select ${owner}, ${concatSql('leite ')}, ${concatSql('Leite ')}, '', '', 1000, n, ${now} from ${allRows}`,
    `insert into aisle_corrections (list_id, stem, aisle, version)
      select ${owner}, ${concatSql('leite ')}, 'drinks', ${position} from ${allRows}`,
    `insert into last_prices (list_id, item_key, name, unit, shop, price, version)
      select ${owner}, ${concatSql('k')}, 'Leite', '', '', 100, ${position} from ${allRows}`,
    `insert into recipes (list_id, id, title, url, ingredients, unchecked, version)
      select ${owner}, ${concatSql('r')}, 'Sopa', '', '["sal"]', '[]', ${position} from ${allRows}`,
    `insert into todo_identities (list_id, item_id, name, uid, checked_at)
      select ${owner}, n, ${concatSql('n')}, ${concatSql('u')}, ${now} + n from ${allRows}`,
    `insert into todo_extras (account_id, item_id, list_id, extras, checked_at)
      select ${owner}, n, ${owner}, '{}', ${now} + n from ${allRows}`,
    `insert into hidden_suggestions (list_id, stem, bought_at)
      select ${owner}, ${concatSql('leite ')}, ${now} + n from ${allRows}`,
    `insert into shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version)
      select ${owner}, ${concatSql('lidl ')}, ${concatSql('Lidl ')}, '[]', 0, '[]', 1, 1 from ${allRows}`,
    `insert into pictures (account_id, hash, small_hash, bytes, width, height, added_at, unnamed_since)
      select ${owner}, ${concatSql('h')}, ${concatSql('s')}, 1000, 100, 100, ${now}, case when n % 100 = 0 then ${now} + n end from ${allRows}`,
    `insert into sessions (id_hash, customer_id, created_at, last_seen_at, expires_at, made_on, user_agent, address)
      select ${concatSql('h')}, ${owner}, ${now}, ${now}, ${now} + n, 'web01', '-', '-' from ${allRows}`,
    `insert into revoked_sessions (id_hash, expires_at) select ${concatSql('r')}, ${now} + n from ${allRows}`,
    `insert into tokens (id, account_id, token_hash, name, scope, created_at, forget_at)
      select ${concatSql('t')}, ${owner}, ${concatSql('h')}, '-', 'read', ${now}, ${now} + n from ${allRows}`,
    `insert into openid_logins (id, account_id, issuer, subject, joined_at)
      select ${concatSql('h')}, ${owner}, '-', '-', ${now} from ${allRows}`,
    `insert into password_resets (token_hash, account_id, created_at, expires_at)
      select ${concatSql('h')}, ${owner}, ${now}, ${now} + n from ${allRows}`,
    `insert into mails (id, account_id, kind, language, queued_at, due_at, tries)
      select ${concatSql('m')}, ${owner}, 'reset', 'pt', ${now}, ${now} + n, 0 from ${allRows}`,
    `insert into push_subscriptions (account_id, id, credential, endpoint, p256dh, auth, language, origin, created_at)
      select ${owner}, ${concatSql('s')}, ${concatSql('t')}, '-', '-', ${concatSql('a')}, 'pt', '-', ${now} from ${allRows}`,
    `insert into gone_push_subscriptions (digest, gone_at) select ${concatSql('d')}, ${now} + n from ${allRows}`,
    `insert into muted_lists (account_id, list_id) select ${owner}, n from ${allRows}`,
    `insert into push_cursors (list_id, version) select n, 1 from ${allRows}`,
    `insert into push_messages (id, account_id, subscription_id, list_id, kind, sender_id, after_version, last_version, at, due_at, tries)
      select ${concatSql('m')}, ${owner}, ${concatSql('s')}, n, 'additions', 0, 0, 1, ${now}, ${now} + n, 0 from ${allRows}`,
    `insert into login_failures (id, subject, failed_at) select ${concatSql('f')}, ${concatSql('s', owner)}, ${now} + n from ${allRows}`
  ]) {
    await database.query(sql)
  }
  if (engine === 'postgres') {
    await database.query(
      `select setval('clientes_id_cliente_seq', ${ACCOUNT_COUNT}), setval('lists_id_seq', ${2 * ACCOUNT_COUNT})`
    )
  }
  if (engine === 'mariadb') await database.query(`analyze table ${GROWING_TABLES.join()}`)
  if (engine === 'postgres') for (const table of GROWING_TABLES) await database.query(`vacuum analyze ${table}`)
}

async function findSqliteScans(dialect: DatabaseDialect, sql: string, values: unknown[]): Promise<string[]> {
  const { rows } = await dialect.run(
    new DbSession(dialect, NOOP_STORE_EVENTS, 60_000),
    `explain query plan ${sql}`,
    values,
    true
  )
  return rows.flatMap(row => /^SCAN (\w+)/.exec(String(row[3]))?.[1] ?? [])
}

async function findMariadbScans(database: TestDatabase, sql: string, values: unknown[]): Promise<string[]> {
  // MariaDB does not escape the quotes of a value in its JSON.
  const unquoted = values.map(value => (typeof value === 'string' ? value.replaceAll('"', '') : value))
  const [row] = await database.query(`explain format=json ${sql}`, unquoted)
  return flattenPlan(JSON.parse(String(Object.values(row ?? {})[0])))
    .filter(({ access_type }) => access_type === 'ALL' || access_type === 'index')
    .map(({ table_name }) => String(table_name))
}

async function findPostgresScans(database: TestDatabase, sql: string, values: unknown[]): Promise<string[]> {
  const [row] = await database.query(`explain (format json) ${sql}`, values)
  return flattenPlan(row?.['QUERY PLAN'])
    .filter(node => {
      const type = String(node['Node Type'])
      return type === 'Seq Scan' || (/^Index (Only )?Scan$/.test(type) && node['Index Cond'] === undefined)
    })
    .map(node => String(node['Relation Name']))
}

/** Returns every object in the plan, at any depth. */
function flattenPlan(plan: unknown): Record<string, unknown>[] {
  if (Array.isArray(plan)) return plan.flatMap(flattenPlan)
  if (typeof plan !== 'object' || plan === null) return []
  return [plan as Record<string, unknown>, ...Object.values(plan).flatMap(flattenPlan)]
}
