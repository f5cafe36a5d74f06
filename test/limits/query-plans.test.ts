import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import { readConfig } from '../../src/config/config.ts'
import { GUEST } from '../../src/lists/access.ts'
import { memberChange } from '../../src/lists/changes/diff.ts'
import { historyLimit } from '../../src/lists/changes/history-limit.ts'
import { listRows, type OpenList } from '../../src/lists/changes/list-writer.ts'
import { findUidHolders } from '../../src/lists/items/uids.ts'
import { openDialect, type Store, storeOn } from '../../src/open-store.ts'
import { overdue } from '../../src/pruning.ts'
import type { Run } from '../../src/store/db.ts'
import { DbSession } from '../../src/store/db-session.ts'
import { deleteOverdue, type Prunable } from '../../src/store/delete-expired.ts'
import type { Dialect } from '../../src/store/dialect.ts'
import { noEvents } from '../../src/store/events.ts'
import { migrate } from '../../src/store/migrations/migrate.ts'
import { ofAccount, ofList, traces } from '../../src/store/tables.ts'
import {
  addItem,
  content,
  forEachEngine,
  freshDatabase,
  patiently,
  sessionSecret,
  suiteScope,
  type TestDatabase
} from '../helper.ts'

const ACCOUNTS = 10_000
/** Of each account. Few: to a planner a small table is as well read whole as asked many times. */
const ROWS = 4
/** Whose list and things are asked for. */
const SOMEBODY = 7

/** The tables that grow with the number of people. */
const GROWING = [
  'clientes',
  'compras',
  'lists',
  'changes',
  'history_usage',
  'remembered',
  'shop_orders',
  'pictures',
  'sessions',
  'tokens',
  'openid_logins',
  'login_failures',
  'list_members',
  'invitations',
  'password_resets',
  'mails'
]

/** What looks through all accounts, as that is what it is for; no page and no program waits for any of them. */
const LOOK_THROUGH = [
  // `carrinho status`
  /^select count\(\*\) from .clientes.( where \(.clientes.\..password. not like .*)?$/,
  // The pruning, every ten minutes: accounts whose deletion was cut off.
  /^select .* from .clientes. where .clientes.\..password. = /
]

forEachEngine('every statement', engine => {
  const scope = suiteScope()
  let database: TestDatabase
  let dialect: Dialect
  const statements = new Map<string, unknown[]>()
  let untried: string[]
  /** The tables that are read from one end to the other, by rows or by a whole index. */
  const scannedBy = (sql: string, values: unknown[]): Promise<string[]> => {
    if (engine === 'sqlite') return scannedBySqlite(dialect, sql, values)
    return engine === 'mariadb' ? scannedByMariadb(database, sql, values) : scannedByPostgres(database, sql, values)
  }

  before(async () => {
    database = await freshDatabase(scope, engine)
    const config = readConfig({ ...database.env, SESSION_SECRET: sessionSecret })
    dialect = await openDialect(config, noEvents)
    scope.after(() => dialect.close(0))
    await migrate(dialect)
    await fill(database)
    const noted = <R extends Run>(run: R) =>
      ((sql, params, isSelect) => {
        statements.set(sql, params)
        return run(sql, params, isSelect)
      }) as R
    const store = storeOn(
      {
        ...dialect,
        run: (context, ...statement) => noted((...it) => dialect.run(context, ...it))(...statement),
        transaction: (context, unit) => dialect.transaction(context, run => unit(noted(run)))
      },
      config,
      noEvents
    )
    untried = await askAll(store)
  })

  test('finds its rows by an index, however many other people there are', async () => {
    assert.deepEqual(untried, [], 'each function that asks the database is tried')
    const scans: string[] = []
    for (const [sql, params] of statements) {
      if (LOOK_THROUGH.some(it => it.test(sql))) continue
      const scanned = (await scannedBy(sql, params)).filter(table => GROWING.includes(table))
      if (scanned.length > 0) scans.push(`${scanned.join()}: ${sql}`)
    }
    assert.deepEqual(scans, [])
  })

  test('is judged by a plan that would show a scan', async () => {
    for (const [sql, table] of [
      ["select id_compras from compras where tipo = 'Leite'", 'compras'],
      ['select id from lists where version = 3', 'lists'],
      ['select id_compras from compras order by id_compras desc', 'compras'],
      ['select version from changes order by list_id, version', 'changes']
    ] as const) {
      assert.deepEqual(await scannedBy(sql, []), [table], sql)
    }
    assert.deepEqual(await scannedBy('select tipo from compras where id_cliente = 7', []), [])
  })
})

/** Has each function of the store ask the database once. @returns the names of those that were forgotten here */
async function askAll(store: Store): Promise<string[]> {
  const untried = new Set<string>()
  const noting = <S extends object>(name: string, part: S): S =>
    Object.fromEntries(
      Object.entries(part).map(([key, ask]) => {
        untried.add(`${name}.${key}`)
        const noted = (...values: unknown[]) => {
          untried.delete(`${name}.${key}`)
          return ask(...values)
        }
        return [key, noted]
      })
    ) as S
  const accounts = noting('accounts', store.accounts)
  const belongings = noting('belongings', store.belongings)
  const items = noting('items', store.items)
  const search = noting('search', store.search)
  const lists = noting('lists', store.lists)
  const members = noting('members', store.members)
  const history = noting('history', store.history)
  const pictures = noting('pictures', store.pictures)
  const sessions = noting('sessions', store.sessions)
  const remembered = noting('remembered', store.remembered)
  const shopOrders = noting('shopOrders', store.shopOrders)
  const loginFailures = noting('loginFailures', store.loginFailures)
  const servers = noting('servers', store.servers)
  const tokens = noting('tokens', store.tokens)
  const openIdLogins = noting('openIdLogins', store.openIdLogins)
  const resets = noting('resets', store.resets)
  const mails = noting('mails', store.mails)
  const rows = noting('rows', listRows)

  const db = store.begin(Number(patiently(60_000)))
  const now = Date.now()
  const id = SOMEBODY
  const first = { ownerId: id, id: 'first' } as const
  const other = { ownerId: id, id: ACCOUNTS + id }
  const hash = `h${id}`
  const [item] = await items.newest(db, id, 10)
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
  await accounts.setEmail(db, id, 'ana@x.pt')
  await accounts.moveTo(db, id, 'ana@y.pt', 'ana@y.pt')
  await accounts.blank(db, ACCOUNTS)
  await accounts.findLeaving(db)
  await accounts.removeLeaving(db, 0)
  await accounts.count(db)

  await items.newest(db, id, 10, item.id)
  for (const where of [first, other]) {
    await items.onList(db, where)
    await items.onList(db, where, 1)
    await items.list(db, where)
    await items.page(db, where, { before: item.id, limit: 10 })
    await items.some(db, where, [item.id])
    await items.onListWithOrders(db, { ...where, actorId: id, role: 'owner' })
    await items.find(db, where, item.id)
    await items.find(db, where, 'u1')
    await lists.find(db, where)
    await history.page(db, where, { before: 10, limit: 10 })
    await pictures.ofList(db, where, hash)
    await pictures.ofList(db, { ...where, actorId: id + 1 }, hash)
  }
  await items.uidsOf(db, id, [item.id])
  await items.tickedBy(db, other.id, id)
  await items.foreignAmong(db, id, [item.id])
  await search.items(db, id, undefined, 10)
  await search.lists(db, id)

  await lists.all(db, id)
  await lists.findAny(db, id, id)
  await lists.countOfFirst(db, id)
  await lists.removedSince(db, id, now, 10)
  for await (const _ of history.back(db, id, { after: 0, before: 10 })) break
  for await (const _ of history.back(db, id, { after: 0, before: 10, itemId: item.id })) break
  await history.find(db, id, 1)
  await history.fillMemberNames(db, [memberChange(id, null, 'writer')])
  await history.exists(db, id, 1)

  await pictures.touch(db, id, hash)
  await pictures.after(db, hash, 10)
  await pictures.ofAccount(db, id, '', 10)
  await pictures.isNamedByItem(db, id, hash)
  await pictures.isNamedByChange(db, id, hash, now)
  await pictures.some(db, id, [hash])
  await search.shared(db, id, undefined, 10)
  await lists.shared(db, id)
  await lists.versions(db, [id, id + 1])
  await pictures.setUnnamed(db, { accountId: id, hash, unnamedSince: null }, now)
  await pictures.remove(db, { accountId: id, hash, unnamedSince: now })
  await pictures.named(db, [hash])
  await pictures.heartbeat(db, { id: 'a', name: 'web01', unseen: '', seenAt: now })
  await pictures.folders(db, now)
  await pictures.removeFolder(db, 'a')

  const invitation = { id: 'a', hash: 'a', listId: id, role: 'writer', createdAt: now, expiresAt: now + 1 } as const
  const unused = { ...invitation, isReusable: 0, isGuest: 0, usedAt: null, revokedAt: null }
  await members.numberOf(db, first)
  await members.roleOn(db, other.id, id)
  await members.accessTo(db, id, other.id)
  await members.ofList(db, id)
  await members.names(db, [id])
  await members.heirs(db, id)
  await members.openInvitations(db, id, now)
  await members.addInvitation(db, unused)
  await members.findInvitation(db, hash, 0)
  await members.revoke(db, id, 'a', now)
  await members.addInvitation(db, { ...unused, id: 'b', hash: 'b', isGuest: 1, expiresAt: now + 60_000 })

  const session = { idHash: 'a', accountId: id, createdAt: now, lastSeenAt: now, expiresAt: now }
  await sessions.findLive(db, hash, now)
  await sessions.add(db, { ...session, madeOn: 'web01', userAgent: '', address: '' })
  await sessions.touch(db, hash, now, now)
  await sessions.remove(db, hash)
  await sessions.list(db, id, now)
  await sessions.removeAll(db, id, hash)
  await sessions.removeAll(db, id)

  const name = { name: 'Pão', shop: '', unit: '', thousandths: 1000, score: 1, boughtAt: now }
  await remembered.best(db, id, 10)
  await remembered.beginningWith(db, id, 'l', 10)
  await remembered.named(db, id, ['leite', '19 crimes'])
  await remembered.withWordBeginning(db, id, 'l', 10)
  await remembered.add(db, { accountId: id, folded: 'pao', ...name })
  await remembered.addTo(db, { accountId: id, folded: 'pao', ...name })
  await remembered.takeBack(db, id, 'pao')
  await remembered.has(db, id, 'pao')
  await remembered.remove(db, id, 'pao', now)
  await remembered.trim(db, id, 1)

  const order = { name: '', ordered: '[]', byHand: 0, trips: '[]', learns: 1, version: 1 }
  await shopOrders.all(db, id)
  await shopOrders.find(db, id, '')
  await shopOrders.add(db, { accountId: id, shop: '', ...order })
  await shopOrders.replace(db, { accountId: id, shop: '', ...order }, 1)
  await shopOrders.remove(db, id, '')
  await shopOrders.onLists(db, id)
  await shopOrders.fields(db, id)

  await loginFailures.latest(db, ['s1', 's2'], { since: 0, until: now }, 10)
  await loginFailures.add(db, { id: 'a', subject: 'a', failedAt: now })
  await loginFailures.forget(db, 'a')
  await servers.heartbeat(db, { id: 'a', name: 'web01', address: '', release: '', seenAt: now })
  await servers.seenSince(db, now)
  await servers.remove(db, 'a')

  const token = { id: 'a', accountId: id, hash: 'a', name: '', scope: 'read' as const }
  const never = { expiresAt: null, revokedAt: null, lastUsedAt: null }
  await tokens.findByHash(db, hash)
  await tokens.listLive(db, id, now, 10)
  await tokens.add(db, { ...token, ...never, createdAt: now, forgetAt: now })
  await tokens.touch(db, 'a', now, now)
  await tokens.revoke(db, id, 'a', now, now)
  await tokens.revokeAll(db, id, now, now)

  await openIdLogins.findAccount(db, hash)
  await openIdLogins.isJoined(db, id)
  await openIdLogins.add(db, { id: 'a', accountId: id, issuer: '-', subject: '-', joinedAt: now })
  await openIdLogins.removeAll(db, id)
  await resets.add(db, { hash: 'a', accountId: id, createdAt: now, expiresAt: now + 60_000, closedAt: null })
  await resets.find(db, 'a')
  await resets.use(db, 'a', now)
  await resets.closeAll(db, id, now)
  const mail = { id: 'a', accountId: id, kind: 'reset', language: 'pt', address: null, queuedAt: now } as const
  await mails.add(db, { ...mail, dueAt: now, tries: 0 })
  await mails.due(db, now, 10)
  await mails.putOff(db, { ...mail, dueAt: now, tries: 0 }, { dueAt: now + 1, tries: 1 })
  await mails.listUntried(db, mail, 10)
  await mails.remove(db, 'a')
  const slot = { id: 'a', mailId: 'a', takenAt: now }
  await mails.findSlots(db, ['a', 'b', 'c'])
  await mails.takeSlot(db, slot, slot)

  await db.transaction(async tx => {
    const refs = [
      { ownerId: id, id: 'first' as const },
      { ownerId: id, id: other.id }
    ]
    const [list, there] = (await rows.open(tx, refs, now)) as [OpenList, OpenList]
    await rows.open(tx, [{ ...first, actorId: GUEST, guestLink: 'b' }], now)
    const removed = { isTemplate: false, name: '', putAwayAt: null, removedAt: now }
    await lists.count(tx, id, now)
    await lists.countJoined(tx, id)
    await lists.add(tx, { ownerId: id, name: '', isTemplate: false, version: 1, createdAt: now })
    await history.markUndone(tx, list, { after: 0, before: 2 })
    await history.markRedone(tx, list, list.version, { after: 0, before: 2 })
    await pictures.counted(tx, id, { addedBy: id + 1, at: now, limit: 10 })
    await pictures.add(tx, [
      { accountId: id, hash: 'a', smallHash: 'b', bytes: 1, width: 1, height: 1, addedAt: now, addedBy: null }
    ])
    await historyLimit(1)(tx, { actorId: id, ownerId: id, kind: 'add', bytes: 1_000_000, at: now })
    await members.count(tx, id)
    await members.add(tx, { listId: id, accountId: id + 1, role: 'writer', joinedAt: now })
    await members.roleIn(tx, id, id + 1)
    await members.setRole(tx, id, id + 1, 'reader')
    await members.remove(tx, id, id + 1)
    await members.use(tx, 'a', now)
    await members.revokeAll(tx, id, now)
    await rows.ensure(tx, first, now)
    await rows.all(tx, list)
    await rows.some(tx, list, [item.id])
    await rows.count(tx, list)
    await rows.find(tx, list, [item.id, 'u1'])
    await findUidHolders(tx, list, ['u1'])
    await rows.add(tx, list, [content()])
    await rows.add(tx, list, [content(), content()])
    await rows.putBack(tx, list, [{ id: item.id, after: content() }])
    await rows.set(tx, list, item.id, content())
    await rows.tick(tx, list, [item.id], now)
    await rows.tickAll(tx, list, { done: [], open: [item.id], at: now })
    await rows.move(tx, list, there, [item])
    await rows.remove(tx, list, [item.id])
    await rows.removeAll(tx, list, [item])
    await rows.giveTo(tx, there, id, now)
    await rows.setList(tx, there, removed)
    await lists.openRemoved(tx, id, there.id)
  })
  await addItem(store, db, { actorId: id, key: 'a', digest: '-', at: now }, content())
  await store.schema(db)

  for (const what of Object.keys(overdue(now))) await deleteOverdue(db, what as Prunable, 1, 10)
  await belongings.countItems(db, id)
  await history.disown(db, id)
  await pictures.disown(db, id)
  for (const one of [...ofList, ...traces, ...ofAccount]) {
    const { last } = await belongings.read(db, one, id, undefined, 1)
    await belongings.read(db, one, id, last ?? 0, 1)
    await belongings.removeSome(db, one, id, 1)
    await belongings.removeAll(db, one, id)
  }
  return [...untried]
}

async function fill(database: TestDatabase): Promise<void> {
  const { engine } = database
  const series = (count: number) =>
    ({
      sqlite: `(with recursive r(n) as (select 1 union all select n + 1 from r where n < ${count}) select n from r) s`,
      mariadb: `(select seq as n from seq_1_to_${count}) s`,
      postgres: `generate_series(1, ${count}) as s(n)`
    })[engine]
  const named = (word: string, number = 'n') =>
    engine === 'mariadb' ? `concat('${word}', ${number})` : `'${word}' || ${number}`
  const each = series(ACCOUNTS * ROWS)
  const owner = `1 + (n - 1) % ${ACCOUNTS}`
  const place = `${{ sqlite: `(n - 1) / ${ACCOUNTS}`, mariadb: `(n - 1) div ${ACCOUNTS}`, postgres: `(n - 1) / ${ACCOUNTS}` }[engine]} + 1`
  const now = Date.now()
  for (const sql of [
    `insert into clientes (id_cliente, nome, email, password, email_key)
      select n, ${named('Ana ')}, ${named('p')}, '!', ${named('p')} from ${series(ACCOUNTS)}`,
    `insert into lists (id, owner_id, first_of, name, version, created_at)
      select n, ${owner}, case when n <= ${ACCOUNTS} then n end, '', ${ROWS}, ${now} from ${series(2 * ACCOUNTS)}`,
    `insert into compras (id_cliente, tipo, quantidade, local, list_id, uid)
      select ${owner}, ${named('Leite ')}, 1, 'Mercado', 0, ${named('u')} from ${each}`,
    `insert into list_members (list_id, account_id, role, joined_at)
      select ${owner}, ${place} + ${ACCOUNTS}, 'writer', ${now} from ${each}`,
    `insert into invitations (id, token_hash, list_id, role, created_at, expires_at, is_reusable, is_guest)
      select ${named('i')}, ${named('h')}, ${owner}, 'writer', ${now}, ${now} + n, 0, 0 from ${each}`,
    `insert into changes (list_id, version, account_id, change_key, digest, kind, item_id, at)
      select ${owner}, ${place}, ${owner}, ${named('k')}, '-', 'add', n, ${now} + n from ${each}`,
    `insert into history_usage (account_id, id, is_guest, bytes, at) select ${owner}, ${named('u')}, 0, 0, ${now} + n from ${each}`,
    `insert into remembered (account_id, folded, name, shop, unit, thousandths, score, bought_at)
      select ${owner}, ${named('leite ')}, ${named('Leite ')}, '', '', 1000, n, ${now} from ${each}`,
    `insert into shop_orders (account_id, shop, name, ordered, by_hand, trips, learns, version)
      select ${owner}, ${named('lidl ')}, ${named('Lidl ')}, '[]', 0, '[]', 1, 1 from ${each}`,
    `insert into pictures (account_id, hash, small_hash, bytes, width, height, added_at, unnamed_since)
      select ${owner}, ${named('h')}, ${named('s')}, 1000, 100, 100, ${now}, case when n % 100 = 0 then ${now} + n end from ${each}`,
    `insert into sessions (id_hash, customer_id, created_at, last_seen_at, expires_at, made_on, user_agent, address)
      select ${named('h')}, ${owner}, ${now}, ${now}, ${now} + n, 'web01', '-', '-' from ${each}`,
    `insert into tokens (id, account_id, token_hash, name, scope, created_at, forget_at)
      select ${named('t')}, ${owner}, ${named('h')}, '-', 'read', ${now}, ${now} + n from ${each}`,
    `insert into openid_logins (id, account_id, issuer, subject, joined_at)
      select ${named('h')}, ${owner}, '-', '-', ${now} from ${each}`,
    `insert into password_resets (token_hash, account_id, created_at, expires_at)
      select ${named('h')}, ${owner}, ${now}, ${now} + n from ${each}`,
    `insert into mails (id, account_id, kind, language, queued_at, due_at, tries)
      select ${named('m')}, ${owner}, 'reset', 'pt', ${now}, ${now} + n, 0 from ${each}`,
    `insert into login_failures (id, subject, failed_at) select ${named('f')}, ${named('s', owner)}, ${now} + n from ${each}`
  ]) {
    await database.query(sql)
  }
  if (engine === 'postgres') {
    await database.query(
      `select setval('clientes_id_cliente_seq', ${ACCOUNTS}), setval('lists_id_seq', ${2 * ACCOUNTS})`
    )
  }
  if (engine === 'mariadb') await database.query(`analyze table ${GROWING.join()}`)
  if (engine === 'postgres') for (const table of GROWING) await database.query(`vacuum analyze ${table}`)
}

async function scannedBySqlite(dialect: Dialect, sql: string, values: unknown[]): Promise<string[]> {
  const { rows } = await dialect.run(
    new DbSession(dialect, noEvents, 60_000),
    `explain query plan ${sql}`,
    values,
    true
  )
  return rows.flatMap(row => /^SCAN (\w+)/.exec(String(row[3]))?.[1] ?? [])
}

async function scannedByMariadb(database: TestDatabase, sql: string, values: unknown[]): Promise<string[]> {
  // MariaDB does not escape the quotes of a value in its JSON.
  const plain = values.map(value => (typeof value === 'string' ? value.replaceAll('"', '') : value))
  const [row] = await database.query(`explain format=json ${sql}`, plain)
  return nodesOf(JSON.parse(String(Object.values(row ?? {})[0])))
    .filter(({ access_type }) => access_type === 'ALL' || access_type === 'index')
    .map(({ table_name }) => String(table_name))
}

async function scannedByPostgres(database: TestDatabase, sql: string, values: unknown[]): Promise<string[]> {
  const [row] = await database.query(`explain (format json) ${sql}`, values)
  return nodesOf(row?.['QUERY PLAN'])
    .filter(node => {
      const type = String(node['Node Type'])
      return type === 'Seq Scan' || (/^Index (Only )?Scan$/.test(type) && node['Index Cond'] === undefined)
    })
    .map(node => String(node['Relation Name']))
}

/** Each object in it, at any depth. */
function nodesOf(plan: unknown): Record<string, unknown>[] {
  if (Array.isArray(plan)) return plan.flatMap(nodesOf)
  if (typeof plan !== 'object' || plan === null) return []
  return [plan as Record<string, unknown>, ...Object.values(plan).flatMap(nodesOf)]
}
