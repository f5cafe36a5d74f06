import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { test } from 'node:test'
import {
  buildAddItemFormFields,
  buildQuickEntryFormFields,
  createSignedInClient,
  createTestApiToken,
  createTestDatabase,
  eventually,
  forEachEngine,
  legacyAddForm,
  setUpSuiteSite,
  startDbRoundTripCounter,
  startTestServerProcess,
  type TestDatabase
} from '../helper.ts'

const tables = [
  'clientes',
  'compras',
  'lists',
  'changes',
  'remembered',
  'aisle_corrections',
  'last_prices',
  'hidden_suggestions',
  'shop_orders',
  'sessions',
  'login_failures',
  'schema_migrations'
]

/** Reads every row. On PostgreSQL this includes xmin and ctid, which change even on a write that alters no value. */
async function readAllRows(database: TestDatabase): Promise<string[]> {
  const columns = database.engine === 'postgres' ? 'xmin::text as x, ctid::text as c, *' : '*'
  const rows: string[] = []
  for (const table of tables) {
    for (const row of await database.query(`select ${columns} from ${table}`))
      rows.push(`${table} ${JSON.stringify(row)}`)
  }
  return rows.sort()
}

forEachEngine(
  'round trips to the database',
  engine => {
    test('the list page makes at most 2, adding or ticking an item 7, and deleting one 9', async t => {
      const database = await createTestDatabase(t, engine)
      const counter = await startDbRoundTripCounter(t, database)
      // Use a single connection, so that the warm-up prepares every statement on it.
      const server = await startTestServerProcess(t, { ...counter.env, DB_POOL: '1' })
      const client = await createSignedInClient(t, server)
      client.api.token = await createTestApiToken({ database }, client.account.email, 'write')
      const send = async (form: Record<string, string>) => {
        const operation = randomBytes(16).toString('base64url')
        assert.equal((await client.postRaw('/carrinho/', { ...form, operation })).status, 303)
      }
      let shopCount = 0
      // A known name in a new shop creates a new item. A product with several rows takes one more round trip to read them.
      const itemInNewShop = () => ({ tipo: 'Leite', local: `Loja ${shopCount++}` })
      const newName = () => `Artigo n${shopCount++}`
      const addForms = {
        'the full form with a new name': [() => buildAddItemFormFields(client, { tipo: newName(), local: 'Lidl' }), 7],
        'quick entry of a new name without a shop': [() => buildQuickEntryFormFields(client, `2 ${newName()}`), 7],
        'the full form': [() => buildAddItemFormFields(client, itemInNewShop()), 8],
        'quick entry': [() => buildQuickEntryFormFields(client, `2 Leite @Loja ${shopCount++}`), 8],
        'the legacy form': [() => legacyAddForm(client, itemInNewShop()), 8]
      } as const
      // A form that repeats an item causes no suggestion. Its new note changes the row.
      const repeat = (tipo: string, local: string) => ({
        ...buildAddItemFormFields(client, { tipo, local }),
        note: newName()
      })
      const mergeForms = {
        'the only row of its product': [() => repeat('Pão', 'Lidl'), 7],
        'one of several rows': [() => repeat('Leite', 'Loja 0'), 8]
      } as const
      const addByApi = async (body: object, status: number) =>
        assert.equal((await client.api.post('/lists/first/items', body)).status, status)
      const remove = async (id: unknown) => {
        await client.get('/carrinho/')
        counter.take()
        const reply = await client.postJson('/apagar_artigo', { id })
        assert.equal((reply.json() as { deleted: boolean }).deleted, true)
      }
      for (let n = 0; n < 5; n++) for (const [form] of Object.values(addForms)) await send(form())
      const items = await client.items()
      await remove(items[0]?.id)
      await client.get('/conta')

      // Health checks query the database in the background, so the minimum of several runs is the request's own count.
      const minRoundTrips = async (work: () => Promise<unknown>) => {
        const counts: number[] = []
        for (let n = 0; n < 8; n++) {
          counter.take()
          await work()
          counts.push(counter.take())
        }
        return Math.min(...counts)
      }
      const readScores = async () => (await database.query('select sum(score) as n from remembered'))[0]?.n
      /** Waits for each addition's suggestion, which is written after the response, and does not count that write. */
      const minAddingRoundTrips = async (add: () => Promise<unknown>) => {
        const addAndWait = async () => {
          const before = await readScores()
          await add()
          await eventually(async () => assert.notEqual(await readScores(), before))
        }
        return (await minRoundTrips(addAndWait)) - 1
      }
      const list = await minRoundTrips(() => client.get('/carrinho/'))
      assert.ok(list > 0 && list <= 2, `round trips for the list page: ${list}`)
      const json = await minRoundTrips(() => client.items())
      assert.ok(json > 0 && json <= 2, `round trips for the list as JSON: ${json}`)
      await client.get('/carrinho/')
      for (const [formName, [form, max]] of Object.entries(addForms)) {
        const adding = await minAddingRoundTrips(() => send(form()))
        assert.ok(adding > 0 && adding <= max, `round trips for adding by ${formName}: ${adding}`)
      }
      for (const [rowName, [form, max]] of Object.entries(mergeForms)) {
        await send(form())
        const merging = await minRoundTrips(() => send(form()))
        assert.ok(merging > 0 && merging <= max, `round trips for merging into ${rowName}: ${merging}`)
      }
      const apiAdditions = {
        'a new name': () => addByApi({ name: newName() }, 201),
        'a merge': () => addByApi({ name: 'Pão', shop: 'Lidl', merge: true }, 200)
      }
      for (const [label, add] of Object.entries(apiAdditions)) {
        const adding = await minAddingRoundTrips(add)
        assert.ok(adding > 0 && adding <= 7, `round trips for ${label} by the API: ${adding}`)
      }
      const tickedId = String(items.at(-1)?.id)
      const tickers = {
        'its form': (done: boolean) => client.postJson('/carrinho/marcar', { [done ? 'done' : 'open']: tickedId }),
        'the API': (done: boolean) =>
          client.api.patch(`/lists/first/items/${tickedId}`, { done }, { headers: { 'if-match': '*' } })
      }
      for (const [label, setDone] of Object.entries(tickers)) {
        let tickCount = 0
        const ticking = await minRoundTrips(async () =>
          assert.equal((await setDone(tickCount++ % 2 === 0)).status, 200)
        )
        assert.ok(ticking > 0 && ticking <= 7, `round trips for ticking by ${label}: ${ticking}`)
      }
      const deletions: number[] = []
      for (const { id } of items.slice(1, 6)) {
        await remove(id)
        deletions.push(counter.take())
      }
      assert.ok(Math.min(...deletions) <= 9, `round trips for deleting: ${deletions}`)
      assert.equal(await minRoundTrips(() => client.get('/health/live')), 0)
      client.cookies.clear()
      assert.equal(await minRoundTrips(() => client.get('/')), 0, 'an anonymous request makes no query')
      assert.equal(await minRoundTrips(() => client.get('/login')), 0)
      assert.equal(await minRoundTrips(() => client.get('/carrinho/')), 0)
    })
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine('GET requests', engine => {
  const site = setUpSuiteSite(engine)

  test('write nothing to the database', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    // The suggestion is recorded after the response, so wait for it.
    await eventually(async () =>
      assert.equal((await site.database.query('select account_id from remembered')).length, 1)
    )
    const before = await readAllRows(site.database)
    assert.ok(before.length >= 4)
    for (const path of [
      '/',
      '/carrinho/',
      '/carrinho/corredores',
      '/carrinho/habituais',
      '/conta',
      '/login',
      '/signup',
      '/logout',
      '/servidor',
      '/whoami',
      '/metrics'
    ]) {
      for (let n = 0; n < 3; n++) await client.get(path)
    }
    await client.items()
    await client.get('/health/ready')
    assert.deepEqual(await readAllRows(site.database), before)
  })
})
