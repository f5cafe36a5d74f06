import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { test } from 'node:test'
import {
  buildAddItemFormFields,
  buildQuickEntryFormFields,
  createSignedInClient,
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
    test('the list page makes at most 2, adding an item 9 or 10, ticking one 8, and deleting one 9', async t => {
      const database = await createTestDatabase(t, engine)
      const counter = await startDbRoundTripCounter(t, database)
      // Use a single connection, so that the warm-up prepares every statement on it.
      const server = await startTestServerProcess(t, { ...counter.env, DB_POOL: '1' })
      const client = await createSignedInClient(t, server)
      const send = async (form: Record<string, string>) => {
        const operation = randomBytes(16).toString('base64url')
        assert.equal((await client.postRaw('/carrinho/', { ...form, operation })).status, 303)
      }
      let shopCount = 0
      // A known name in a new shop creates a new item. The last round trip updates the suggestions, after the response.
      // A name that is on the list takes one more to read its items.
      const itemInNewShop = () => ({ tipo: 'Leite', local: `Loja ${shopCount++}` })
      const newName = () => `Artigo n${shopCount++}`
      const addForms = {
        'the full form with a new name': [() => buildAddItemFormFields(client, { tipo: newName(), local: 'Lidl' }), 9],
        'quick entry of a new name without a shop': [() => buildQuickEntryFormFields(client, `2 ${newName()}`), 9],
        'the full form': [() => buildAddItemFormFields(client, itemInNewShop()), 10],
        'merging into an existing item': [() => buildAddItemFormFields(client, { tipo: 'Leite', local: 'Loja 0' }), 10],
        'quick entry': [() => buildQuickEntryFormFields(client, `2 Leite @Loja ${shopCount++}`), 10],
        'the legacy form': [() => legacyAddForm(client, itemInNewShop()), 10]
      } as const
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
      const list = await minRoundTrips(() => client.get('/carrinho/'))
      assert.ok(list > 0 && list <= 2, `round trips for the list page: ${list}`)
      const json = await minRoundTrips(() => client.items())
      assert.ok(json > 0 && json <= 2, `round trips for the list as JSON: ${json}`)
      await client.get('/carrinho/')
      for (const [formName, [form, max]] of Object.entries(addForms)) {
        const adding = await minRoundTrips(() => send(form()))
        assert.ok(adding > 0 && adding <= max, `round trips for adding by ${formName}: ${adding}`)
      }
      let tickCount = 0
      const ticking = await minRoundTrips(async () => {
        const fields = { [tickCount++ % 2 === 0 ? 'done' : 'open']: String(items.at(-1)?.id) }
        assert.equal((await client.postJson('/carrinho/marcar', fields)).status, 200)
      })
      assert.ok(ticking > 0 && ticking <= 8, `round trips for ticking: ${ticking}`)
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
