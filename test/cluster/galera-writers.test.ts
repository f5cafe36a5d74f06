import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { createConnection } from 'mysql2/promise'
import { createOwnerListAccess, type ListAccess } from '../../src/lists/access.ts'
import type { ItemContent } from '../../src/lists/changes/diff.ts'
import { toItemContent } from '../../src/lists/changes/rows.ts'
import { parseChangeDetail } from '../../src/lists/frozen-formats.ts'
import { createItemService } from '../../src/lists/items/service.ts'
import type { Store } from '../../src/open-store.ts'
import { NOOP_STORE_EVENTS } from '../../src/store/events.ts'
import { startTestGaleraCluster } from '../helper/galera.ts'
import { createSeededTestRandom } from '../helper/seed.ts'
import {
  buildTestItemContent,
  createTestDatabase,
  openTestStore,
  skipUnlessInCi,
  type TestDatabase
} from '../helper.ts'

const LIST_COUNT = 8
const WRITERS_PER_NODE = 2
/** The writers stop once Galera has aborted this many transactions. Set CARRINHO_TEST_ABORTS for a longer run. */
const TARGET_ABORTS = Number(process.env.CARRINHO_TEST_ABORTS ?? 400)
const ITEM_NAMES = ['Leite', 'Pão', 'Sal', 'Alho', 'Figos', 'Arroz']
const TIMEOUT_MS = 60_000

const random = createSeededTestRandom('galera writers')
const pickRandom = <T>(values: readonly T[]): T => values[Math.floor(random() * values.length)] as T

/** Counts this node's transactions that another node's write aborted, either while open or at commit. */
async function countAborts(node: string): Promise<number> {
  const connection = await createConnection(node)
  const [rows] = await connection.query(
    `select sum(variable_value) as aborts from information_schema.global_status
     where variable_name in ('wsrep_local_bf_aborts', 'wsrep_local_cert_failures')`
  )
  await connection.end()
  return Number((rows as { aborts: unknown }[])[0]?.aborts)
}

/**
 * Makes random changes to the list, as its page would. Calls `onAcknowledged` with the idempotency key and version of
 * each applied change.
 */
async function writeRandomly(
  store: Store,
  list: ListAccess,
  onAcknowledged: (key: string, version: number) => void,
  shouldStop: () => boolean
) {
  const itemService = createItemService(store)
  while (!shouldStop()) {
    const key = randomUUID()
    const { items } =
      (await itemService.findListView(store.createSession(TIMEOUT_MS), list)) ?? assert.fail('the list is missing')
    const ids = items.map(({ id }) => id)
    const db = store.createSession(TIMEOUT_MS)
    const chance = random()
    const outcome =
      chance < 0.4 || ids.length === 0
        ? await itemService.addItems(
            db,
            list,
            [
              buildTestItemContent({ name: pickRandom(ITEM_NAMES) }),
              buildTestItemContent({ name: pickRandom(ITEM_NAMES) })
            ],
            {
              key,
              merge: true
            }
          )
        : chance < 0.7
          ? await itemService.tick(db, list, { done: ids.slice(0, 2), open: ids.slice(2) }, key)
          : chance < 0.9
            ? await itemService.adjust(db, list, pickRandom(ids), 1000, key)
            : await itemService.removeItems(db, list, [pickRandom(ids)], key)
    if (outcome.status === 'applied') onAcknowledged(key, (outcome as { version: number }).version)
    // Another writer has removed the item, or its quantity is at the maximum.
    else assert.match(outcome.status, /^(notFound|outOfBounds)$/)
  }
}

/**
 * Replays the list's change log, asserting that each change starts from the state the previous one left. Returns the
 * resulting items.
 */
async function replayChanges(database: TestDatabase, accountId: number, acknowledged: ReadonlyMap<string, number>) {
  const [list] = await database.query('select id, version from lists where first_of = ?', [accountId])
  const changes = await database.query('select * from changes where list_id = ? order by version', [list?.id])
  const items = new Map<number, Partial<ItemContent>>()
  const versionsByKey = new Map<unknown, number>()
  for (const [index, { version, change_key, kind, item_id, detail }] of changes.entries()) {
    assert.equal(version, index + 1, 'versions have no gap')
    versionsByKey.set(change_key, index + 1)
    const storedChange = { kind: String(kind), itemId: item_id as number | null, detail: detail as string | null }
    for (const { id, before, after } of parseChangeDetail(storedChange).items) {
      const current = items.get(id)
      const expectedBefore =
        before && current && Object.fromEntries(Object.keys(before).map(name => [name, current[name as 'name']]))
      assert.deepEqual(before, expectedBefore ?? null, `change ${version} starts from the previous state`)
      if (after) items.set(id, { ...current, ...after })
      else items.delete(id)
    }
  }
  assert.equal(list?.version, changes.length, 'the list has the version of its last change')
  for (const [key, version] of acknowledged)
    assert.equal(versionsByKey.get(key), version, 'the acknowledged change is in the log')
  return items
}

test('concurrent changes to a list through two Galera nodes are atomic', async t => {
  const nodes = await startTestGaleraCluster(t)
  const skipReason = skipUnlessInCi(nodes ? undefined : 'this MariaDB has no Galera')
  if (!nodes) return t.skip(skipReason)
  const database = await createTestDatabase(t, 'mariadb', { server: nodes[0] })
  const retried = new Map<string, number>()
  const events = {
    ...NOOP_STORE_EVENTS,
    retried: (cause: string) => void retried.set(cause, (retried.get(cause) ?? 0) + 1)
  }
  const stores = await Promise.all(
    nodes.map(async node => {
      const env = database.envWithPort(Number(new URL(node).port))
      const store = await openTestStore(t, env, events)
      return store
    })
  )
  const [first] = stores as [Store]
  const lists: { access: ListAccess; acknowledged: Map<string, number> }[] = []
  for (let n = 0; n < LIST_COUNT; n++) {
    const email = `ana${n}@example.org`
    await first.accounts.add(first.createSession(TIMEOUT_MS), { name: 'Ana', email, emailKey: email, password: '!' })
    const account = await first.accounts.findByEmailKey(first.createSession(TIMEOUT_MS), email)
    assert.ok(account)
    lists.push({ access: createOwnerListAccess(account.id), acknowledged: new Map() })
  }

  let aborts = 0
  const writers = lists.flatMap(({ access, acknowledged }) =>
    stores.flatMap(store =>
      Array.from({ length: WRITERS_PER_NODE }, () =>
        writeRandomly(
          store,
          access,
          (key, version) => acknowledged.set(key, version),
          () => aborts >= TARGET_ABORTS
        )
      )
    )
  )
  const counting = (async () => {
    while (aborts < TARGET_ABORTS) {
      await new Promise(resolve => setTimeout(resolve, 250))
      aborts = (await Promise.all(nodes.map(countAborts))).reduce((sum, count) => sum + count, 0)
    }
  })()
  await Promise.all([...writers, counting])
  const acknowledgedCount = lists.reduce((sum, { acknowledged }) => sum + acknowledged.size, 0)
  t.diagnostic(`${acknowledgedCount} changes, ${aborts} aborted transactions, retries: ${JSON.stringify([...retried])}`)

  for (const { access, acknowledged } of lists) {
    const items = await replayChanges(database, access.ownerId, acknowledged)
    for (const store of stores) {
      const view = await createItemService(store).findListView(store.createSession(TIMEOUT_MS), access)
      const listed = (view?.items ?? []).map(item => [item.id, toItemContent(item)] as const)
      assert.deepEqual(new Map(listed), items, 'replaying the changes yields the list')
    }
    const next = await createItemService(first).addItems(
      first.createSession(TIMEOUT_MS),
      access,
      [buildTestItemContent()],
      { merge: true }
    )
    assert.equal(next.status, 'applied', 'the list accepts another change')
  }
})
