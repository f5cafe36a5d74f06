import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertFormValuesPreserved,
  buildAddItemFormFields,
  createSignedInClient,
  extractVisibleText,
  findHtmlInputByName,
  forEachEngine,
  type LegacyJsonItem,
  setUpSuiteSite,
  type TestClient,
  type TestDatabase,
  type TestResponse
} from '../helper.ts'

const ITEM_LIMIT = 10_000
const acceptJson = { accept: 'application/json' }

interface ListResponse {
  items: LegacyJsonItem[]
  server: string
  databaseNode: string
  next: string | null
}

/** SQL for the rows 1 to n, by engine. */
const seriesSql = {
  sqlite: (n: number) =>
    `(with recursive r(i) as (select 1 union all select i + 1 from r where i < ${n}) select i from r) as numbers`,
  mariadb: (n: number) => `(select seq as i from seq_1_to_${n}) as numbers`,
  postgres: (n: number) => `generate_series(1, ${n}) as numbers(i)`
}

/** Inserts items into the list of the account with this e-mail address, as an import would. */
async function fillList(database: TestDatabase, email: string, count: number, type = "'item'"): Promise<void> {
  const placeholder = database.engine === 'postgres' ? '$1' : '?'
  await database.query(
    `insert into compras (id_cliente, tipo, quantidade, local)
     select (select id_cliente from clientes where email = ${placeholder}), ${type}, 1, 'Mercado' from ${seriesSql[database.engine](count)}`,
    [email]
  )
}

async function countItems(database: TestDatabase, email: string): Promise<number> {
  const placeholder = database.engine === 'postgres' ? '$1' : '?'
  const [row] = await database.query(
    `select count(*) as n from compras where id_cliente = (select id_cliente from clientes where email = ${placeholder})`,
    [email]
  )
  return Number(row?.n)
}

const buildAddForm = (client: TestClient, operation: string) => ({
  ...buildAddItemFormFields(client, { tipo: `Laranjas ${operation}` }),
  operation
})

function assertListFull(reply: TestResponse): void {
  assert.equal(reply.status, 409)
  const { error, fields } = reply.json() as { error: string; fields: Record<string, string> }
  assert.equal(error, 'list_full')
  assert.match(fields.product_type ?? '', /10.?000/)
}

forEachEngine('a long list', engine => {
  const site = setUpSuiteSite(engine, { server: 'own-process' })

  test('returns 409 with a field error when full, and accepts the same idempotency key once there is space', async t => {
    const { database, server } = site
    const client = await createSignedInClient(t, server)
    await fillList(database, client.account.email, ITEM_LIMIT - 1)
    const last = buildAddForm(client, 'the-last')
    assert.equal((await client.postRaw('/carrinho/', last, acceptJson)).status, 201)
    const replay = await client.postRaw('/carrinho/', last, acceptJson)
    assert.equal(replay.status, 200, 'a replay succeeds on a full list')
    assert.equal((replay.json() as { status: string }).status, 'already')

    const form = buildAddForm(client, 'one-too-many')
    const page = await client.postRaw('/carrinho/', form, { 'accept-language': 'en' })
    assert.equal(page.status, 409)
    assert.match(extractVisibleText(page.text), /its limit of 10.?000 items/)
    assert.equal(findHtmlInputByName(page.text, 'product_type')?.['aria-invalid'], 'true')
    assertFormValuesPreserved(client, { ...form, local: '', shops: 'Mercado', price_basis: 'auto' })
    assertListFull(await client.postRaw('/carrinho/', form, acceptJson))
    const { operation, ...keyless } = form
    assertListFull(await client.postRaw('/carrinho/', keyless, acceptJson))
    const reused = await client.postRaw('/carrinho/', { ...form, operation: 'the-last' }, acceptJson)
    assert.equal((reused.json() as { error: string }).error, 'operation_reused')

    const [, id] = /data-item="(\d+)"/.exec((await client.get('/carrinho/')).text) ?? []
    await client.postJson('/apagar_artigo', { id })
    assert.equal((await client.postRaw('/carrinho/', form, acceptJson)).status, 201, operation)
    assert.equal(await countItems(database, client.account.email), ITEM_LIMIT)
  })

  test('is returned as JSON in pages of 10,000 items, with a link to the next page', async t => {
    const { database, server } = site
    const client = await createSignedInClient(t, server)
    const { email } = client.account
    const readFrom = async (path: string) => (await client.getJson(path)).json() as ListResponse
    assert.deepEqual((await readFrom('/carrinho/')).items, [])
    for (const count of [1, 499, 1, 499, 1, 9000]) {
      await fillList(database, email, count)
      const { items, next, ...rest } = await readFrom('/carrinho/')
      const total = await countItems(database, email)
      assert.equal(items.length, Math.min(total, ITEM_LIMIT), `${total} items`)
      assert.equal(next === null, total <= ITEM_LIMIT)
      assert.equal(rest.server, server.name)
      assert.ok(rest.databaseNode)
    }
    await fillList(database, email, 12_345)
    const ids: number[] = []
    for (let path: string | null = '/carrinho/'; path !== null; ) {
      const { items, next }: ListResponse = await readFrom(path)
      assert.ok(items.length > 0 && items.length <= ITEM_LIMIT)
      ids.push(...items.map(item => Number(item.id)))
      path = next
    }
    assert.equal(ids.length, 22_346)
    assert.deepEqual(
      ids,
      [...new Set(ids)].sort((a, b) => b - a),
      'no duplicates, newest first'
    )
    assertListFull(await client.postRaw('/carrinho/', buildAddForm(client, 'more'), acceptJson))
  })
})

/**
 * Large enough for the chunks that ten clients are being sent at one time, and much smaller than ten whole responses.
 * Near the limit all garbage is collected, however slow the machine is, so only retained memory can end the process.
 */
const smallHeap = { NODE_OPTIONS: '--max-old-space-size=96' }

forEachEngine('ten clients that read 20,000 long items concurrently', engine => {
  const site = setUpSuiteSite(engine, { server: 'own-process', env: smallHeap })

  test('all get complete responses from a server whose heap cannot hold ten such lists', async t => {
    const client = await createSignedInClient(t, site.server)
    await fillList(site.database, client.account.email, 20_000, `'${'🥖'.repeat(255)}'`)
    const readers = await Promise.all(Array.from({ length: 10 }, () => createSignedInClient(t, site.server)))
    for (const reader of readers) for (const [name, value] of client.cookies) reader.cookies.set(name, value)
    await Promise.all(
      readers.map(async reader => {
        let count = 0
        for (let path: string | null = '/carrinho/'; path !== null; ) {
          const reply = await reader.getJson(path)
          assert.equal(reply.status, 200)
          const { items, next } = reply.json() as ListResponse
          count += items.length
          path = next
        }
        assert.equal(count, 20_000)
      })
    )
    assert.equal(site.server.process.exitCode, null, site.server.logs.slice(-20).join('\n'))
  })
})
