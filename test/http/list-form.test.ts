import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { SimulatedBrowser, SimulatedFormSubmission } from '../../lab/workload/browser.ts'
import { type PreparedWorkloadWrite, ScrapedItemPage, ScrapedListPage } from '../../lab/workload/list-page.ts'
import {
  buildTickedItemsFormFields,
  createSignedInClientWithItems,
  fetchListPageItemByName,
  fetchListPageItems,
  submitRowForm,
  submitUndoForm
} from '../helper/row-forms.ts'
import {
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  setUpSuiteSite,
  type TestCleanupScope,
  type TestClient
} from '../helper.ts'

describe('the list form without JavaScript', () => {
  const site = setUpSuiteSite('sqlite')
  const signInWithItems = (t: TestCleanupScope, ...names: string[]) => createSignedInClientWithItems(t, site, ...names)

  test('the adjust, tick and delete buttons preserve the entry text without adding it', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const { id = 0 } = (await fetchListPageItemByName(client, 'Leite')) ?? {}
    for (const [path, button] of [
      ['/carrinho/quantidade', ['step', `${id}:1000`]],
      ['/carrinho/marcar', ['done', String(id)]],
      ['/apagar_artigo', ['id', String(id)]]
    ] as const) {
      const form = await buildTickedItemsFormFields(client)
      form.push(['entry', '2 kg laranjas & limões'], [...button])
      const { text } = await client.get(String((await submitRowForm(client, path, form)).headers.location))
      assert.match(text, /2 kg laranjas &amp; limões<\/textarea>/, path)
    }
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ tipo }) => tipo),
      ['Pão']
    )
  })

  test('an item’s quantity button saves the ticks and opens the item page, which can adjust and delete', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const id = String((await fetchListPageItemByName(client, 'Leite'))?.id)
    for (const boxes of [['Pão'], ['Pão']]) {
      const form = await buildTickedItemsFormFields(client, '/carrinho/', ...boxes)
      const { headers } = await submitRowForm(client, '/carrinho/marcar', [...form, ['artigo', id]])
      assert.equal(headers.location, `/carrinho/artigo/${id}`)
    }
    assert.equal((await fetchListPageItemByName(client, 'Pão'))?.done, true)
    const openItemPage = async () => new ScrapedItemPage((await client.get(`/carrinho/artigo/${id}`)).text, { id })
    for (const delta of [1000, 1000, -1000]) await submitAsClient(client, (await openItemPage()).adjust(delta))
    assert.equal((await fetchListPageItemByName(client, 'Leite'))?.quantidade, 3)
    await submitAsClient(client, (await openItemPage()).remove())
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ tipo }) => tipo),
      ['Pão']
    )
  })

  test('an empty addition gets an error at the submitted field', async t => {
    const client = await signInWithItems(t, 'Leite')
    for (const [input, field] of [
      [{ entry: '' }, 'entry'],
      [{ product_type: '', quantity: '1', local: '' }, 'product_type']
    ] as const) {
      const rejected = (await client.postJson('/carrinho/', input)).json() as { fields: object }
      assert.deepEqual(Object.keys(rejected.fields), [field])
      const { status, text } = await client.post('/carrinho/', { ...input })
      assert.equal(status, 400)
      assert.match(text, new RegExp(`id="e-${field}">[^<]`))
    }
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ tipo }) => tipo),
      ['Leite']
    )
  })

  test('ticking and unticking keeps what another device ticked meanwhile', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão', 'Sal')
    const form = await buildTickedItemsFormFields(client, '/carrinho/', 'Leite')
    const salt = await fetchListPageItemByName(client, 'Sal')
    await client.postJson('/carrinho/marcar', { done: [salt?.id], open: [] })
    await submitRowForm(client, '/carrinho/marcar', form)
    const tickedNames = (await fetchListPageItems(client)).filter(row => row.done).map(({ tipo }) => tipo)
    assert.deepEqual(tickedNames.sort(), ['Leite', 'Sal'])
    const page = (await client.get('/carrinho/')).text
    assert.ok(extractVisibleText(page).includes('«Leite» está no cesto'))
    assert.ok(page.indexOf('Pão') < page.indexOf('class="items done"'))

    await submitRowForm(client, '/carrinho/marcar', await buildTickedItemsFormFields(client, '/carrinho/', 'Leite'))
    assert.equal((await fetchListPageItemByName(client, 'Sal'))?.done, false)
    assert.equal((await fetchListPageItemByName(client, 'Leite'))?.done, true)
    assert.match(await submitUndoForm(client, /«Sal» voltou à lista/), /Anulado/)
    assert.equal((await fetchListPageItemByName(client, 'Sal'))?.done, true)
  })

  test('the Enter key presses Add, because that is the first button of the rows’ form', async t => {
    const client = await signInWithItems(t, 'Leite')
    for (const state of ['with a message', 'without a message']) {
      const { text } = await client.get('/carrinho/')
      const first = findHtmlTagAttributes(text, 'button').find(({ form }) => form === 'items')
      assert.equal(first?.formaction, '/carrinho/', state)
    }
  })

  test('every button saves the unsaved ticks', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão', 'Sal', 'Café')
    const salt = await fetchListPageItemByName(client, 'Sal')
    const getTickedNames = async () =>
      (await fetchListPageItems(client)).flatMap(row => (row.done ? [row.tipo] : [])).sort()
    await submitRowForm(client, '/carrinho/quantidade', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite')),
      ['step', `${salt?.id}:1000`]
    ])
    assert.deepEqual(await getTickedNames(), ['Leite'])
    assert.equal((await fetchListPageItemByName(client, 'Sal'))?.quantidade, 3)
    await submitRowForm(client, '/carrinho/apagar', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite', 'Pão')),
      ['id', String(salt?.id)]
    ])
    assert.deepEqual(await getTickedNames(), ['Leite', 'Pão'])
    assert.equal(await fetchListPageItemByName(client, 'Sal'), undefined)
    const milk = await fetchListPageItemByName(client, 'Leite')
    await submitRowForm(client, '/apagar_artigo', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite')),
      ['id', String(milk?.id)]
    ])
    assert.deepEqual(await getTickedNames(), [], 'Pão was unticked, and Leite was deleted')
    await submitRowForm(client, '/carrinho/', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Pão')),
      ['entry', 'Chá']
    ])
    assert.deepEqual(await getTickedNames(), ['Pão'])
    assert.ok(await fetchListPageItemByName(client, 'Chá'))
    // Untick and clear in one request: the unticked item stays, and so does the newly ticked one.
    await submitRowForm(client, '/carrinho/limpar', await buildTickedItemsFormFields(client, '/carrinho/', 'Chá'))
    assert.deepEqual((await fetchListPageItems(client)).map(({ tipo, done }) => [tipo, done]).sort(), [
      ['Café', false],
      ['Chá', true],
      ['Pão', false]
    ])
  })

  test('a request with both a text and an item’s fields is rejected, so that neither is dropped', async t => {
    const client = await signInWithItems(t, 'Leite')
    await client.get('/carrinho/')
    assert.equal((await client.post('/carrinho/', { entry: 'arroz', product_type: 'Sal', quantity: '1' })).status, 400)
    assert.equal((await fetchListPageItems(client)).length, 1)
  })

  test('a resubmitted form ticks and adjusts once, and does not revert later changes', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const [milk, bread] = [await fetchListPageItemByName(client, 'Leite'), await fetchListPageItemByName(client, 'Pão')]
    const form: [string, string][] = [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite')),
      ['step', `${bread?.id}:1000`]
    ]
    for (let attempt = 0; attempt < 2; attempt++) await submitRowForm(client, '/carrinho/quantidade', form)
    await client.postJson('/carrinho/marcar', { done: [], open: [milk?.id] })
    await submitRowForm(client, '/carrinho/quantidade', form)
    assert.deepEqual(
      (await fetchListPageItems(client)).map(({ tipo, done, quantidade }) => [tipo, done, quantidade]).sort(),
      [
        ['Leite', false, 2],
        ['Pão', false, 3]
      ]
    )
  })

  test('a request without the boxes field unticks nothing', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão', 'Sal')
    await submitRowForm(
      client,
      '/carrinho/marcar',
      await buildTickedItemsFormFields(client, '/carrinho/', 'Leite', 'Pão')
    )
    const salt = await fetchListPageItemByName(client, 'Sal')
    const formWithoutBoxes = async (): Promise<[string, string][]> =>
      (await buildTickedItemsFormFields(client)).filter(([name]) => name !== 'boxes')
    await submitRowForm(client, '/carrinho/quantidade', [...(await formWithoutBoxes()), ['step', `${salt?.id}:1000`]])
    assert.equal((await client.postRaw('/carrinho/marcar', await formWithoutBoxes())).status, 400)
    await submitRowForm(client, '/carrinho/', [...(await formWithoutBoxes()), ['entry', 'Chá']])
    await submitRowForm(client, '/apagar_artigo', [...(await formWithoutBoxes()), ['id', String(salt?.id)]])
    await client.postJson('/carrinho/marcar', {
      done: [],
      was: (await formWithoutBoxes()).find(([name]) => name === 'was')?.[1]
    })
    assert.deepEqual((await fetchListPageItems(client)).flatMap(({ tipo, done }) => (done ? [tipo] : [])).sort(), [
      'Leite',
      'Pão'
    ])
    assert.equal(await fetchListPageItemByName(client, 'Sal'), undefined)
  })

  test('reports that a ticked item was deleted, also when another button was pressed', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const [milk, bread] = [await fetchListPageItemByName(client, 'Leite'), await fetchListPageItemByName(client, 'Pão')]
    const form = await buildTickedItemsFormFields(client, '/carrinho/', 'Leite')
    await client.postJson('/apagar_artigo', { id: milk?.id })
    await submitRowForm(client, '/carrinho/quantidade', [...form, ['step', `${bread?.id}:1000`]])
    assert.match(
      extractVisibleText((await client.get('/carrinho/')).text),
      /Pão: 3. Outro que tinha marcado já não está/
    )
  })

  test('the lab reads each quantity as the page writes it', async t => {
    const client = await signInWithItems(t, 'Leite')
    const entry = '2,5 melões\n0,75 couve\n1,5 kg arroz'
    await submitRowForm(client, '/carrinho/', [...(await buildTickedItemsFormFields(client)), ['entry', entry]])
    const { rows } = new ScrapedListPage((await client.get('/carrinho/')).text, false)
    assert.deepEqual(Object.fromEntries(rows.map(({ name, thousandths }) => [name, thousandths])), {
      Leite: 2_000,
      melões: 2_500,
      couve: 750,
      arroz: 1_500
    })
  })

  test('redirects back to the same shop filter and page', async t => {
    const client = await signInWithItems(t, 'Leite')
    const id = (await fetchListPageItemByName(client, 'Leite'))?.id
    const form: [string, string][] = [
      ...(await buildTickedItemsFormFields(client)),
      ['loja', 'Pingo Doce'],
      ['pagina', '2']
    ]
    const { headers } = await submitRowForm(client, '/carrinho/quantidade', [...form, ['step', `${id}:1000`]])
    assert.equal(headers.location, '/carrinho/?loja=Pingo+Doce&pagina=2')
    const page = (await client.get('/carrinho/?loja=Mercado')).text
    assert.equal(findHtmlInputByName(page, 'vista')?.value, 'Mercado')
  })
})

/** Sends a submission of the lab's page model through this client instead of the lab's browser. */
async function submitAsClient(client: TestClient, submission: PreparedWorkloadWrite | undefined): Promise<void> {
  const post = async ({ path, form }: SimulatedFormSubmission) =>
    submitRowForm(client, path, Object.entries(form) as [string, string][])
  await (submission ?? assert.fail('the page does not offer it')).send({ post } as unknown as SimulatedBrowser)
}
