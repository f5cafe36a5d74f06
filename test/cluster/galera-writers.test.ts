import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { createConnection } from 'mysql2/promise'
import { readConfig } from '../../src/config/config.ts'
import { type ListAccess, ownList } from '../../src/lists/access.ts'
import { type ItemContent, readDetail } from '../../src/lists/changes/diff.ts'
import { contentOf } from '../../src/lists/changes/list-writer.ts'
import { cartRules } from '../../src/lists/items/service.ts'
import { openStore, type Store } from '../../src/open-store.ts'
import { noEvents } from '../../src/store/events.ts'
import { sessionSecret } from '../helper/databases.ts'
import { skipUnlessInCi } from '../helper/engines.ts'
import { startGalera } from '../helper/galera.ts'
import { defer } from '../helper/scope.ts'
import { createRandom } from '../helper/seed.ts'
import { content, freshDatabase, type TestDatabase } from '../helper.ts'

const LISTS = 8
const WRITERS_PER_NODE = 2
/** Transactions that Galera takes back before the writers stop. CARRINHO_TEST_ABORTS asks for a longer storm. */
const ABORTS = Number(process.env.CARRINHO_TEST_ABORTS ?? 400)
const THINGS = ['Leite', 'Pão', 'Sal', 'Alho', 'Figos', 'Arroz']
const TIME_MS = 60_000

const random = createRandom('galera writers')
const anyOf = <T>(all: readonly T[]): T => all[Math.floor(random() * all.length)] as T

/** Transactions that another node's write ended on this one, while they were open or as they were committed. */
async function countAborts(node: string): Promise<number> {
  const connection = await createConnection(node)
  const [rows] = await connection.query(
    `select sum(variable_value) as aborts from information_schema.global_status
     where variable_name in ('wsrep_local_bf_aborts', 'wsrep_local_cert_failures')`
  )
  await connection.end()
  return Number((rows as { aborts: unknown }[])[0]?.aborts)
}

/** What a page of that list does, one thing after the other. Each key that was told as done is given to `done`, with its number. */
async function write(
  store: Store,
  list: ListAccess,
  done: (key: string, version: number) => void,
  isOver: () => boolean
) {
  const carts = cartRules(store)
  while (!isOver()) {
    const key = randomUUID()
    const { items } = (await carts.view(store.begin(TIME_MS), list)) ?? assert.fail('the list is there')
    const ids = items.map(({ id }) => id)
    const db = store.begin(TIME_MS)
    const chance = random()
    const outcome =
      chance < 0.4 || ids.length === 0
        ? await carts.addItems(db, list, [content({ type: anyOf(THINGS) }), content({ type: anyOf(THINGS) })], {
            key,
            merge: true
          })
        : chance < 0.7
          ? await carts.tick(db, list, { done: ids.slice(0, 2), open: ids.slice(2) }, key)
          : chance < 0.9
            ? await carts.adjust(db, list, anyOf(ids), 1000, key)
            : await carts.removeItems(db, list, [anyOf(ids)], key)
    if (outcome.status === 'done') done(key, (outcome as { version: number }).version)
    // Another one has taken it off meanwhile, or it cannot be more.
    else assert.match(outcome.status, /^(notThere|outOfBounds)$/)
  }
}

/** Carries a list's changes out again, one by one: each must find what the one before it left, and the last what is there now. */
async function replay(database: TestDatabase, accountId: number, acknowledged: ReadonlyMap<string, number>) {
  const [list] = await database.query('select id, version from lists where first_of = ?', [accountId])
  const changes = await database.query('select * from changes where list_id = ? order by version', [list?.id])
  const items = new Map<number, Partial<ItemContent>>()
  const numbers = new Map<unknown, number>()
  for (const [index, { version, change_key, kind, item_id, detail }] of changes.entries()) {
    assert.equal(version, index + 1, 'the changes are numbered without a gap')
    numbers.set(change_key, index + 1)
    const about = { kind: String(kind), itemId: item_id as number | null, detail: detail as string | null }
    for (const { id, before, after } of readDetail(about).items) {
      const was = items.get(id)
      const seen = before && was && Object.fromEntries(Object.keys(before).map(name => [name, was[name as 'type']]))
      assert.deepEqual(before, seen ?? null, `change ${version} finds what the one before it left`)
      if (after) items.set(id, { ...was, ...after })
      else items.delete(id)
    }
  }
  assert.equal(list?.version, changes.length, 'the list has the number of its last change')
  for (const [key, version] of acknowledged) assert.equal(numbers.get(key), version, 'what was told as done is there')
  return items
}

test('two people who write on one list through both nodes of a Galera cluster: each change is whole, or not there at all', async t => {
  const nodes = await startGalera(t)
  const missing = skipUnlessInCi(nodes ? undefined : 'this MariaDB has no Galera')
  if (!nodes) return t.skip(missing)
  const database = await freshDatabase(t, 'mariadb', { server: nodes[0] })
  const retried = new Map<string, number>()
  const events = {
    ...noEvents,
    retried: (cause: string) => void retried.set(cause, (retried.get(cause) ?? 0) + 1)
  }
  const stores = await Promise.all(
    nodes.map(async node => {
      const env = database.envThrough(Number(new URL(node).port))
      const store = await openStore(readConfig({ ...env, SESSION_SECRET: sessionSecret }), events)
      defer(t, () => store.dialect.close(0))
      return store
    })
  )
  const [first] = stores as [Store]
  const lists: { where: ListAccess; acknowledged: Map<string, number> }[] = []
  for (let n = 0; n < LISTS; n++) {
    const email = `ana${n}@example.org`
    await first.accounts.add(first.begin(TIME_MS), { name: 'Ana', email, emailKey: email, password: '!' })
    const account = await first.accounts.findByEmailKey(first.begin(TIME_MS), email)
    assert.ok(account)
    lists.push({ where: ownList(account.id), acknowledged: new Map() })
  }

  let aborts = 0
  const writers = lists.flatMap(({ where, acknowledged }) =>
    stores.flatMap(store =>
      Array.from({ length: WRITERS_PER_NODE }, () =>
        write(
          store,
          where,
          (key, version) => acknowledged.set(key, version),
          () => aborts >= ABORTS
        )
      )
    )
  )
  const counting = (async () => {
    while (aborts < ABORTS) {
      await new Promise(resolve => setTimeout(resolve, 250))
      aborts = (await Promise.all(nodes.map(countAborts))).reduce((sum, each) => sum + each, 0)
    }
  })()
  await Promise.all([...writers, counting])
  const told = lists.reduce((sum, { acknowledged }) => sum + acknowledged.size, 0)
  t.diagnostic(`${told} changes, ${aborts} aborted transactions, run again: ${JSON.stringify([...retried])}`)

  for (const { where, acknowledged } of lists) {
    const items = await replay(database, where.ownerId, acknowledged)
    for (const store of stores) {
      const view = await cartRules(store).view(store.begin(TIME_MS), where)
      const there = (view?.items ?? []).map(item => [item.id, contentOf(item)] as const)
      assert.deepEqual(new Map(there), items, 'the changes lead to what is on the list')
    }
    const next = await cartRules(first).addItems(first.begin(TIME_MS), where, [content()], { merge: true })
    assert.equal(next.status, 'done', 'the list takes the next change')
  }
})
