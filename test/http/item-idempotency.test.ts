import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { test } from 'node:test'
import {
  buildAddItemFormFields,
  createSignedInClient,
  findHtmlInputByName,
  forEachEngine,
  legacyAddForm,
  setUpSuiteSite,
  type TestClient
} from '../helper.ts'

const acceptJson = { accept: 'application/json' }
const newOperation = () => randomBytes(16).toString('base64url')

const itemForm = (client: TestClient, form: Record<string, string> = {}) => ({
  ...buildAddItemFormFields(client),
  ...form
})

forEachEngine('idempotency of adding an item', engine => {
  const site = setUpSuiteSite(engine)

  test('a JSON client gets 201, and 200 for a retry', async t => {
    const client = await createSignedInClient(t, site.server)
    const form = itemForm(client)
    const first = await client.post('/carrinho/', form, acceptJson)
    assert.equal(first.status, 201)
    assert.equal((first.json() as { status: string }).status, 'added')
    const second = await client.post('/carrinho/', form, acceptJson)
    assert.equal(second.status, 200)
    assert.equal((second.json() as { status: string }).status, 'already')
    assert.equal((await client.items()).length, 1)
  })

  test('concurrent submissions of the same form add the item once', async t => {
    const client = await createSignedInClient(t, site.server)
    const form = legacyAddForm(client)
    const responses = await Promise.all([1, 2, 3, 4].map(() => client.post('/carrinho/', form)))
    assert.deepEqual(
      responses.map(response => response.status),
      [303, 303, 303, 303]
    )
    assert.equal((await client.items()).length, 1)
  })

  test('every page has a new idempotency key, so a deleted item can be added again', async t => {
    const client = await createSignedInClient(t, site.server)
    const first = client.hidden('operation')
    await client.addItem({ tipo: 'Ovos', quantidade: 6 })
    await client.get('/carrinho/')
    assert.notEqual(client.hidden('operation'), first)
    await client.postJson('/apagar_artigo', { id: (await client.items())[0]?.id })
    await client.addItem({ tipo: 'Ovos', quantidade: 6 })
    assert.deepEqual(
      (await client.items()).map(({ tipo, quantidade }) => [tipo, quantidade]),
      [['Ovos', 6]]
    )
  })

  test('the legacy form and JSON clients get one row per addition, and none for a retry with the same key', async t => {
    const client = await createSignedInClient(t, site.server)
    const eggs = { tipo: 'Ovos', quantidade: 6 }
    const send = async (form: Record<string, string>, headers = {}) =>
      (await client.postRaw('/carrinho/', form, headers)).status
    const form = legacyAddForm(client, eggs)
    assert.deepEqual([await send(form), await send(form)], [303, 303])
    await client.get('/carrinho/')
    const jsonForm = legacyAddForm(client, eggs)
    assert.deepEqual([await send(jsonForm, acceptJson), await send(jsonForm, acceptJson)], [201, 200])
    assert.equal(await send({ ...jsonForm, product_type: 'Peras' }, acceptJson), 409)
    const { operation, ...keyless } = jsonForm
    assert.ok(operation)
    assert.deepEqual([await send(keyless), await send(keyless)], [303, 303])
    assert.deepEqual(
      (await client.items()).map(({ tipo, quantidade }) => [tipo, quantidade]),
      Array.from({ length: 4 }, () => ['Ovos', 6])
    )
  })

  test('reusing a key with different content returns 409, and the form again with a new key', async t => {
    const client = await createSignedInClient(t, site.server)
    const form = itemForm(client)
    assert.equal((await client.post('/carrinho/', form)).status, 303)
    const response = await client.post('/carrinho/', { ...form, product_type: 'Peras' })
    assert.equal(response.status, 409)
    assert.equal(findHtmlInputByName(response.text, 'product_type')?.value, 'Peras')
    const newKey = findHtmlInputByName(response.text, 'operation')?.value
    assert.ok(newKey && newKey !== form.operation)
    const asJson = await client.post('/carrinho/', { ...form, product_type: 'Peras' }, acceptJson)
    assert.equal(asJson.status, 409)
    assert.equal((asJson.json() as { error: string }).error, 'operation_reused')
    assert.equal((await client.post('/carrinho/', { ...form, product_type: 'Peras', operation: newKey })).status, 303)
    assert.deepEqual((await client.items()).map(item => item.tipo).sort(), ['Laranjas', 'Peras'])
  })

  test('two accounts can use the same key', async t => {
    const operation = newOperation()
    for (const client of [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]) {
      const response = await client.post('/carrinho/', itemForm(client, { operation }), acceptJson)
      assert.equal(response.status, 201)
      assert.equal((await client.items()).length, 1)
    }
  })

  test('any string is accepted as a key', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const operation of ['x'.repeat(500), '🍊', "' or 1=1", '\u0000', ' ']) {
      const response = await client.post('/carrinho/', { ...legacyAddForm(client), operation }, acceptJson)
      assert.equal(response.status, 201, operation)
    }
  })

  test('the same key with a different note returns 409', async t => {
    const client = await createSignedInClient(t, site.server)
    const form = itemForm(client, { note: 'um' })
    for (const [note, status] of [
      ['um', 201],
      ['um', 200],
      ['dois', 409],
      ['', 409]
    ] as const) {
      assert.equal((await client.post('/carrinho/', { ...form, note }, acceptJson)).status, status, note)
    }
    assert.equal((await client.items()).length, 1)
  })
})
