import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { fetchListPageItems } from '../helper/row-forms.ts'
import {
  createSignedInClient,
  decodeHtmlEntities,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  SESSION_COOKIE_NAME,
  setUpSuiteSite,
  type TestClient
} from '../helper.ts'

describe('the item edit page', () => {
  const site = setUpSuiteSite('sqlite')
  const openEditForm = async (client: TestClient, id: number | undefined) => {
    const { status, text } = await client.get(`/carrinho/artigo/${id}`)
    assert.equal(status, 200)
    return parseFormFields(text, /<form method="post" action="[^"]*\/artigo\//)
  }
  /** Returns the fields that the form starting with `openingTag` would submit. */
  const parseFormFields = (text: string, openingTag: RegExp) => {
    const [form = ''] = new RegExp(`${openingTag.source}[\\s\\S]*?</form>`).exec(text) ?? []
    const inputs = findHtmlTagAttributes(form, 'input')
      .filter(input => input.type !== 'checkbox' || 'checked' in input)
      .map(({ name = '', value = '' }) => [name, value])
    const [, note = ''] = /<textarea[^>]*name="note"[^>]*>\n?([\s\S]*?)<\/textarea>/.exec(form) ?? []
    return Object.fromEntries([...inputs, ['note', decodeHtmlEntities(note)]]) as Record<string, string>
  }

  test('saves only the changed fields, so edits of different fields from two devices both apply', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const id = (await fetchListPageItems(client))[0]?.id
    const [firstForm, secondForm] = [await openEditForm(client, id), await openEditForm(client, id)]
    assert.equal(
      (await client.postRaw(`/carrinho/artigo/${id}`, { ...firstForm, quantity: '1,5', unit: 'l' })).status,
      303
    )
    assert.equal(
      (await client.postRaw(`/carrinho/artigo/${id}`, { ...secondForm, shops: 'Lidl', note: 'fresco' })).status,
      303
    )
    const [row] = await fetchListPageItems(client)
    assert.deepEqual(
      { ...row, id: 0, version: 0 },
      {
        id: 0,
        version: 0,
        tipo: 'Leite',
        quantidade: 2,
        thousandths: 1500,
        unit: 'l',
        local: 'Lidl',
        note: 'fresco',
        done: false
      }
    )
  })

  test('an expired form preserves the input, and resubmitting it keeps a concurrent edit', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const id = (await fetchListPageItems(client))[0]?.id
    const [firstForm, secondForm] = [await openEditForm(client, id), await openEditForm(client, id)]
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...firstForm, quantity: '4' })).status, 303)
    const input = { note: 'fresco,\nmeio-gordo', unit: 'l', shops: '' }
    const rejected = await client.postRaw(`/carrinho/artigo/${id}`, { ...secondForm, ...input, csrf_token: 'old' })
    assert.equal(rejected.status, 403)
    const returnedForm = parseFormFields(
      rejected.text,
      new RegExp(`<form method="post" action="/carrinho/artigo/${id}"`)
    )
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, returnedForm)).status, 303)
    const [row] = await fetchListPageItems(client)
    assert.deepEqual([row?.thousandths, row?.unit, row?.note, row?.local], [4000, 'l', input.note, ''])
  })

  test('after a login, returns to the edit page with the input preserved', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const id = (await fetchListPageItems(client))[0]?.id
    const [firstForm, secondForm] = [await openEditForm(client, id), await openEditForm(client, id)]
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...firstForm, quantity: '4' })).status, 303)
    client.cookies.delete(SESSION_COOKIE_NAME)
    const response = await client.postRaw(`/carrinho/artigo/${id}`, { ...secondForm, note: 'fresco & frio', unit: 'l' })
    assert.equal(response.status, 302)
    const next = new URL(String(response.headers.location), site.server.url).searchParams.get('next') ?? ''
    assert.match(next, new RegExp(`^/carrinho/artigo/${id}\\?`))
    await client.login(client.account)
    const { text } = await client.get(next)
    const returnedForm = parseFormFields(text, /<form method="post" action="[^"]*\/artigo\//)
    assert.deepEqual(
      [returnedForm.note, returnedForm.unit, returnedForm.quantity, returnedForm.seen_quantity],
      ['fresco & frio', 'l', '2', '2']
    )
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, returnedForm)).status, 303)
    const [row] = await fetchListPageItems(client)
    assert.deepEqual([row?.thousandths, row?.unit, row?.note], [4000, 'l', 'fresco & frio'])
  })

  test('resubmitting after a validation error does not revert a concurrent edit', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const id = (await fetchListPageItems(client))[0]?.id
    const [firstForm, secondForm] = [await openEditForm(client, id), await openEditForm(client, id)]
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...firstForm, quantity: '4' })).status, 303)
    const rejected = await client.postRaw(`/carrinho/artigo/${id}`, { ...secondForm, note: 'fresco', unit: '!' })
    assert.equal(rejected.status, 400)
    const returnedForm = parseFormFields(rejected.text, /<form method="post" action="[^"]*\/artigo\//)
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...returnedForm, unit: 'l' })).status, 303)
    const [row] = await fetchListPageItems(client)
    assert.deepEqual([row?.thousandths, row?.unit, row?.note], [4000, 'l', 'fresco'])
  })

  test('a conflict on one field shows both values, and saves the chosen one', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const id = (await fetchListPageItems(client))[0]?.id
    const [firstForm, secondForm] = [await openEditForm(client, id), await openEditForm(client, id)]
    await client.postRaw(`/carrinho/artigo/${id}`, { ...firstForm, shops: 'Lidl' })
    const conflict = await client.postRaw(`/carrinho/artigo/${id}`, { ...secondForm, shops: 'Aldi', quantity: '7' })
    assert.equal(conflict.status, 409)
    const pageText = extractVisibleText(conflict.text)
    assert.ok(pageText.includes('Agora está: Lidl') && pageText.includes('O que escreveu: Aldi'), pageText)
    assert.deepEqual(
      [(await fetchListPageItems(client))[0]?.local, (await fetchListPageItems(client))[0]?.quantidade],
      ['Lidl', 7]
    )
    const form = {
      ...secondForm,
      operation: findHtmlInputByName(conflict.text, 'operation')?.value ?? '',
      seen_shops: findHtmlInputByName(conflict.text, 'seen_shops')?.value ?? '',
      seen_quantity: findHtmlInputByName(conflict.text, 'seen_quantity')?.value ?? '',
      quantity: '7',
      shops: 'Aldi'
    }
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...form, pick_local: 'theirs' })).status, 303)
    assert.equal((await fetchListPageItems(client))[0]?.local, 'Lidl')
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...form, pick_local: 'yours' })).status, 303)
    assert.equal((await fetchListPageItems(client))[0]?.local, 'Aldi')
  })

  test('resolving a conflict keeps the concurrent edit of an untouched field', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const id = (await fetchListPageItems(client))[0]?.id
    const [firstForm, secondForm] = [await openEditForm(client, id), await openEditForm(client, id)]
    await client.postRaw(`/carrinho/artigo/${id}`, { ...firstForm, shops: 'Lidl', note: 'sem lactose' })
    const conflict = await client.postRaw(`/carrinho/artigo/${id}`, { ...secondForm, shops: 'Aldi', quantity: '7' })
    assert.equal(conflict.status, 409)
    const returnedForm = parseFormFields(conflict.text, /<form method="post" action="[^"]*\/artigo\//)
    assert.equal((await client.postRaw(`/carrinho/artigo/${id}`, { ...returnedForm, pick_local: 'yours' })).status, 303)
    const [row] = await fetchListPageItems(client)
    assert.deepEqual([row?.local, row?.quantidade, row?.note], ['Aldi', 7, 'sem lactose'])
  })

  test('invalid input gets a field error, and a deleted item redirects to the list with a notice', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Leite' })
    const id = (await fetchListPageItems(client))[0]?.id
    const form = await openEditForm(client, id)
    for (const quantity of ['0', '-1', '10000', '1,2,3', '1e3', '1.2345', 'x']) {
      const { status, text } = await client.postRaw(`/carrinho/artigo/${id}`, { ...form, quantity })
      assert.equal(status, 400, quantity)
      assert.equal(findHtmlInputByName(text, 'quantity')?.value, quantity)
      assert.equal(findHtmlInputByName(text, 'quantity')?.['aria-invalid'], 'true')
    }
    const { text } = await client.postRaw(`/carrinho/artigo/${id}`, { ...form, unit: 'uma unidade comprida' })
    assert.equal(findHtmlInputByName(text, 'unit')?.['aria-invalid'], 'true')
    await client.postJson('/apagar_artigo', { id })
    const afterDeletion = await client.postRaw(`/carrinho/artigo/${id}`, { ...form, quantity: '3' })
    assert.equal(afterDeletion.status, 409)
    assert.match(extractVisibleText(afterDeletion.text), /já não está na lista/)
    assert.equal(
      (await client.get(`/carrinho/artigo/${id}`)).status,
      303,
      'a deleted item redirects to the list, which explains what happened'
    )
    assert.equal((await client.get('/carrinho/artigo/999999')).status, 404)
  })
})
