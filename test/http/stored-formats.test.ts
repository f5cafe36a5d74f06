// Idempotency keys, digests and `changes.detail` are stored, and servers of two releases share them during an upgrade. If one of
// these values changes, a retry is applied twice or rejected, or old history is misread. Add to the expected values; never edit them.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { createShareTokenViaApi, createTestUser, setUpSuiteSite, type TestResponse, type TestUser } from '../helper.ts'

/** For each request, a line for each row that it wrote to `changes`: kind, key, digest and detail. */
type StoredRows = Record<string, string[]>

const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==',
  'base64'
)

const readExpected = (name: string) =>
  JSON.parse(readFileSync(new URL(`stored-formats/${name}.json`, import.meta.url), 'utf8')) as StoredRows

/** Replaces the values that differ between runs: times, and the hash of a re-encoded picture. */
const maskDetail = (detail: unknown) =>
  String(detail)
    .replace(/\b\d{13}\b/g, 'TIME')
    .replace(/("pictures":")[^"]+/g, '$1HASH')

/** Removes what was added after release 1.0, which older releases ignore. */
const withoutLaterFields = (stored: StoredRows): StoredRows =>
  Object.fromEntries(
    Object.entries(stored).map(([name, rows]) => [
      name,
      rows.map(row => row.replace(/,"later":\{(?:,?"(?:before|after)":\{[^{}]*\})+\}/g, ''))
    ])
  )

/** Removes what was added after release 1.3, which it ignores. */
const withoutFacts = (stored: StoredRows): StoredRows =>
  Object.fromEntries(
    Object.entries(stored).map(([name, rows]) => [
      name,
      rows.map(row => row.replace(/,"facts":\{(?:,?"(?:before|after)":\{(?:,?"\w+":"(?:[^"\\]|\\.)*")*\})+\}/g, ''))
    ])
  )

/** Drops the details of requests whose effect differs from that in the release which recorded them. */
const withoutDetails = (stored: StoredRows, names = Object.keys(stored)): StoredRows =>
  Object.fromEntries(
    Object.entries(stored).map(([name, rows]) => [
      name,
      names.includes(name) ? rows.map(row => row.split(' ', 3).join(' ')) : rows
    ])
  )

const toSeenFields = (fields: Record<string, string>) =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [`seen_${name}`, value]))

/** Starts a site of its own, so that ids are the same in every run, and records what each request stores. */
function createRecorder() {
  const site = setUpSuiteSite('sqlite', { pictures: true })
  const stored: StoredRows = {}
  const known = new Set<string>()

  const record = async (name: string, request: Promise<TestResponse>, randomColumn?: 'change_key' | 'digest') => {
    const response = await request
    assert.ok(
      response.status < 400 || response.status === 409,
      `${name}: ${response.status} ${response.text.slice(0, 500)}`
    )
    const rows = await site.database.query('select * from changes order by list_id, version')
    const added = rows.filter(row => !known.has(`${row.list_id} ${row.version}`))
    assert.notEqual(added.length, 0, `${name} stored no change`)
    for (const row of added) known.add(`${row.list_id} ${row.version}`)
    stored[name] = added
      .map(row => (randomColumn ? { ...row, [randomColumn]: 'RANDOM' } : row))
      .map(row => [row.kind, row.change_key, row.digest, maskDetail(row.detail)].join(' '))
    return response
  }
  return { site, stored, record }
}

describe('the changes that the API stores', () => {
  const { site, stored, record } = createRecorder()

  test('have the keys, digests and details of earlier releases', async t => {
    const [owner, member] = [await createTestUser(t, site), await createTestUser(t, site)]
    const headers = (name: string, ifMatch?: string) => ({
      'idempotency-key': name.replaceAll(' ', '-'),
      'if-match': ifMatch
    })
    const send = async (name: string, route: string, body?: object, ifMatch?: string, { api }: TestUser = owner) => {
      const [method = '', path = ''] = route.split(' ')
      const response = await record(name, api.call(method, path, { body, headers: headers(name, ifMatch) }))
      return response.json() as { id: string; version: number }
    }
    const milk = { id: 'milk', name: 'Leite', quantity: 1.5, unit: 'l', shop: 'Lidl', note: 'magro' }

    await send('add', 'POST /lists/first/items', milk)
    const list = `/lists/${(await send('create list', 'POST /lists', { name: 'Festa' })).id}`
    const to = list.replace('/lists/', '')
    await send('add with merge', 'POST /lists/first/add', {
      items: [milk, { name: 'Pão' }, { name: 'Ovos' }].map((item, n) => ({ ...item, id: `item-${n}` })),
      merge: true
    })
    await send('adjust', 'POST /lists/first/items/milk/adjust', { by: 2 })
    const edit = { done: true, note: 'gordo', shop: 'Aldi', unit: 'kg', quantity: 2, name: 'Natas' }
    const edited = await send('edit', 'PATCH /lists/first/items/milk', edit, '*')
    await send('clear', 'POST /lists/first/clear', { items: [{ id: 'milk', version: edited.version }] })
    const undone = await send('undo', `POST /lists/first/changes/${edited.version + 1}/undo`)
    await send('redo', `POST /lists/first/changes/${undone.version}/undo`)
    await send('undo since', 'POST /lists/first/undo', { since: 2 })
    await send('move', 'POST /lists/first/move', { items: ['milk'], to })
    await send('copy', 'POST /lists/first/copy', { items: ['item-2'], to, merge: true })
    await send('fill', `POST ${list}/fill`, { from: 'first' })
    await send('remove', 'DELETE /lists/first/items/item-2', undefined, '"2", "9"')

    const pictures = `${list}/items/milk/pictures`
    const upload = { raw: PIXEL, headers: { ...headers('add picture'), 'content-type': 'image/png' } }
    const picture = (await record('add picture', owner.api.post(pictures, undefined, upload))).json()
    const removal = owner.api.delete(`${pictures}/${(picture as { id: string }).id}`, {
      headers: headers('remove picture')
    })
    await record('remove picture', removal, 'digest')

    await send('rename list', `PATCH ${list}`, { name: 'Jantar' }, '*')
    await send('mark as template', `PATCH ${list}`, { isTemplate: true }, '*')
    await send('archive list', `PATCH ${list}`, { isPutAway: true }, '*')
    await send('unarchive list', `PATCH ${list}`, { isPutAway: false }, '*')
    const joining = member.api.post(`/invitations/${await createShareTokenViaApi(owner, to)}/accept`, undefined, {
      headers: headers('join')
    })
    await record('join', joining, 'digest')
    await send('remove member', `DELETE ${list}/members/${member.id}`)
    await send('delete list', `DELETE ${list}`, undefined, '*')
    await send('restore list', `POST ${list}/restore`)
    const raw = 'name,quantity,unit,shop,note,done\nArroz,2,kg,Lidl,agulha,yes\n'
    const file = { raw, headers: { ...headers('import'), 'content-type': 'text/csv' } }
    await record('import', owner.api.post('/import?name=Despensa', undefined, file))

    assert.deepEqual(withoutLaterFields(stored), readExpected('api'))
  })
})

describe('the changes that forms store', () => {
  const { site, stored, record } = createRecorder()

  test('have the keys, digests and details of earlier releases', async t => {
    const [owner, member] = [await createTestUser(t, site), await createTestUser(t, site)]
    const submit = async (name: string, path: string, form: Record<string, string> = {}, client = owner) => {
      await client.get('/listas/')
      return record(name, client.post(path, { operation: name.replaceAll(' ', '-'), ...form }))
    }

    await submit('add with the legacy form', '/carrinho/', { product_type: 'Batatas', quantity: '3', local: 'Feira' })
    const fields = { product_type: 'Leite', quantity: '1,5', unit: 'l', local: 'Lidl', note: 'magro' }
    await submit('add with fields', '/carrinho/', { ...fields, merge: '1' })
    // The recorded release gave `Leite` a second row, so the first has another name during this request.
    const rename = (name: string) => site.database.query(`update compras set tipo = '${name}' where id_compras = 2`)
    await rename('Natas')
    await submit('add with quick entry', '/carrinho/', { entry: '2 kg arroz @Lidl\nLeite @Lidl\nsal\novos' })
    await rename('Leite')
    await submit('tick', '/carrinho/marcar', { done: '1' })
    await submit('tick on a page', '/carrinho/marcar', { done: '3', boxes: '1', was: '1:4' })
    await submit('undo ticks', '/carrinho/historico/5/anular', { from: '4' })
    await submit('adjust', '/carrinho/quantidade', { step: '1:1000', boxes: '1' })
    const edit = { product_type: 'Natas', quantity: '2', unit: 'kg', local: 'Aldi', note: 'gordo' }
    await submit('edit', '/carrinho/artigo/2', { ...edit, ...toSeenFields(fields) })
    await submit('edit with a conflict', '/carrinho/artigo/2', {
      ...edit,
      ...toSeenFields({ ...edit, note: 'magro' }),
      local: 'Feira',
      note: 'meio-gordo'
    })
    await submit('remove', '/carrinho/apagar', { id: '4', boxes: '1' })
    await record('remove with the legacy form', owner.post('/apagar_artigo', { id: '5' }), 'change_key')
    await submit('undo', '/carrinho/anular', { version: '11' })
    await submit('undo from the history', '/carrinho/historico/10/anular')
    await submit('undo since', '/carrinho/historico/5/repor')
    await submit('clear', '/carrinho/limpar', { was: '3:14', boxes: '1', done: '3' })
    await submit('add a duplicate', '/carrinho/', { entry: 'sal\nmel' })

    const created = await submit('create list', '/listas/', { name: 'Festa' })
    const list = (created.headers.location ?? '').replace(/\/$/, '')
    const to = list.replace('/listas/', '')
    await submit('copy', '/carrinho/mover', { id: '1', to, do: 'copiar' })
    await submit('move', '/carrinho/mover', { id: '2', to, do: 'mover' })
    await submit('fill', '/listas/encher', { from: 'first', to })
    await submit('rename list', `${list}/nome`, { name: 'Jantar' })
    await submit('mark as template', `${list}/modelo`, { template: '1' })
    await submit('archive list', `${list}/guardar`)
    await submit('unarchive list', `${list}/repor`)
    await submit('delete list', `${list}/apagar-lista`)
    await submit('restore list', `${list}/recuperar`)

    const invitation = `/convite/${await createShareTokenViaApi(owner, to)}`
    await member.get(invitation)
    await record('join', member.post(invitation, { operation: 'join' }), 'digest')
    await submit('set role', `${list}/partilhar/papel`, { id: String(member.id), role: 'reader' })
    await submit('hand over', `${list}/partilhar/papel`, { id: String(member.id), role: 'owner' })
    await submit('leave', `${list}/partilhar/sair`)

    // The template's items join the list's rows.
    const merging = ['fill', 'delete list', 'restore list']
    assert.deepEqual(
      withoutDetails(withoutLaterFields(stored), merging),
      withoutDetails(readExpected('forms'), merging)
    )
  })
})

describe('the changes that store aisles', () => {
  const { site, stored, record } = createRecorder()

  test('have an item’s aisle under `later`, and the list’s corrections under `aisles`', async t => {
    const client = await createTestUser(t, site)
    const send = (name: string, route: string, body?: object, ifMatch?: string) => {
      const [method = '', path = ''] = route.split(' ')
      const headers = { 'idempotency-key': name.replaceAll(' ', '-'), 'if-match': ifMatch }
      return record(name, client.api.call(method, path, { body, headers }))
    }
    const submit = async (name: string, path: string, form: Record<string, string>) => {
      await client.get('/listas/')
      return record(name, client.post(path, { operation: name.replaceAll(' ', '-'), ...form }))
    }

    await send('add with a guess', 'POST /lists/first/items', { id: 'milk', name: 'Leite' })
    await send('add with an aisle', 'POST /lists/first/items', { id: 'peas', name: 'Ervilhas', aisle: 'frozen' })
    await send('correct', 'PATCH /lists/first/items/peas', { aisle: 'pantry' }, '*')
    await send('undo', 'POST /lists/first/changes/3/undo')
    await send('redo', 'POST /lists/first/changes/4/undo')
    await send('undo since', 'POST /lists/first/undo', { since: 2 })
    await send('rename', 'PATCH /lists/first/items/milk', { name: 'Pão' }, '*')
    await send('remove', 'DELETE /lists/first/items/milk')
    await send('turn aisles off', 'PATCH /lists/first', { hasAisles: false }, '*')
    await submit('turn aisles on with the form', '/carrinho/corredores', { aisles: '1' })
    const fields = { product_type: 'Ervilhas', quantity: '1', aisle: 'frozen' }
    await submit('correct with the form', '/carrinho/artigo/2', {
      ...fields,
      ...toSeenFields(fields),
      aisle: 'produce'
    })
    await submit('add with the form', '/carrinho/', { ...fields, product_type: 'Favas', merge: '1' })

    assert.deepEqual(stored, readExpected('aisles'))
  })
})

describe('the changes that store recipes', () => {
  const { site, stored, record } = createRecorder()

  test('have the recipe under `recipe`', async t => {
    const client = await createTestUser(t, site)
    const submit = async (name: string, path: string, form: Record<string, string>) => {
      await client.get('/listas/')
      return record(name, client.post(`/carrinho/${path}`, { operation: name.replaceAll(' ', '-'), ...form }))
    }
    const recipe = { title: 'Sopa', url: '', servings: 4, ingredients: ['2 cebolas (300 g)', 'sal'] }
    const preview = { recipe: JSON.stringify(recipe), title: 'Sopa', servings: '6', picked: '0' }

    await submit('add by hand', '', { entry: '2 cebolas' })
    await submit('add a recipe', 'receitas/adicionar', preview)
    const headers = { 'idempotency-key': 'keep' }
    const kept = await record('keep', client.api.post('/lists/first/recipes', recipe, { headers }))
    const { id } = kept.json() as { id: string }

    const masked = JSON.stringify(stored).replaceAll(id, 'ID')
    assert.deepEqual(
      withoutDetails(withoutFacts(JSON.parse(masked)), ['add a recipe']),
      withoutDetails(readExpected('recipes'), ['add a recipe'])
    )
  })
})

describe('the changes that store an item’s facts', () => {
  const { site, stored, record } = createRecorder()

  test('have them under `facts`, whose unknown keys do not prevent an undo', async t => {
    const client = await createTestUser(t, site)
    const submit = async (name: string, path: string, form: Record<string, string>) => {
      await client.get('/listas/')
      return record(name, client.post(`/carrinho/${path}`, { operation: name.replaceAll(' ', '-'), ...form }))
    }
    await submit('add a pack', '', { entry: 'farinha 1,20 €' })
    await submit('add a recipe', '', { entry: 'Bolo\nDoses: 4\n25 g farinha\n  > peneirada' })
    await submit('add a count', '', { entry: '1 farinha' })
    assert.deepEqual(withoutDetails(stored), withoutDetails(readExpected('facts')))
    assert.deepEqual(stored, readExpected('needs'))

    await site.database.query(
      `update changes set detail = replace(detail, '"amountFact":', '"future":"x","amountFact":')`
    )
    for (const version of [3, 2, 1]) await submit(`undo ${version}`, 'anular', { version: String(version) })
    assert.deepEqual(await client.api.getItems('first'), [])
  })
})
