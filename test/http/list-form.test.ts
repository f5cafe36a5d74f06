import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { SimulatedBrowser, SimulatedFormSubmission } from '../../lab/workload/browser.ts'
import { type PreparedWorkloadWrite, ScrapedItemPage } from '../../lab/workload/list-page.ts'
import {
  buildTickedItemsFormFields,
  createSignedInClientWithItems,
  fetchListPageItemByName,
  fetchListPageItems,
  fetchSecondListId,
  type ListPageJsonItem,
  submitRowForm,
  submitUndoForm
} from '../helper/row-forms.ts'
import {
  createSignedInClient,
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
      for (const entryFields of [
        [['entry', '2 kg laranjas & limões']],
        [
          ['product_type', 'Açúcar'],
          ['quantity', '1,5'],
          ['local', 'Praça']
        ]
      ] as [string, string][][]) {
        const form = [...(await buildTickedItemsFormFields(client)), ...entryFields, [...button] as [string, string]]
        const { text } = await client.get(String((await submitRowForm(client, path, form)).headers.location))
        for (const [name, value] of entryFields) {
          if (name === 'entry') assert.match(text, /2 kg laranjas &amp; limões<\/textarea>/, path)
          else assert.equal(findHtmlInputByName(text, name)?.value, value, path)
        }
      }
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

  test('the language and logout buttons of release 0.3 pages save the ticks, on any list', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    await client.get('/listas/')
    await client.post('/listas/', { name: 'Festa', operation: client.hidden('operation') ?? '' })
    const other = `/listas/${await fetchSecondListId(client)}/`
    await client.get(other)
    await client.post(other, { entry: 'gelado\nbolo', operation: client.hidden('operation') ?? '' })
    const getTickedNames = async (path: string) => {
      const { items } = (await client.getJson(path)).json() as { items: ListPageJsonItem[] }
      return items.filter(row => row.done).map(({ tipo }) => tipo)
    }
    for (const [path, name] of [
      ['/carrinho/', 'Leite'],
      [other, 'bolo']
    ] as const) {
      const form = [
        ...(await buildTickedItemsFormFields(client, path, name)),
        ['entry', '2 kg arroz'],
        ['lang', 'en']
      ] as [string, string][]
      const response = await submitRowForm(client, `${path}idioma`, form)
      assert.equal(response.headers.location, `${path}?entry=2+kg+arroz`)
      assert.deepEqual(await getTickedNames(path), [name])
      const page = (await client.get(path)).text
      assert.match(page, /<html lang="en/)
      await submitRowForm(client, `${path}idioma`, [
        ...(await buildTickedItemsFormFields(client, path, name)),
        ['lang', 'xx']
      ])
      await submitRowForm(client, `${path}idioma`, [
        ...(await buildTickedItemsFormFields(client, path, name)),
        ['lang', 'pt']
      ])
      assert.match((await client.get(path)).text, /<html lang="pt/)
    }
    // A deleted item is reported, and another account's list is not written to.
    const form = await buildTickedItemsFormFields(client, '/carrinho/', 'Leite', 'Pão')
    await client.postJson('/apagar_artigo', { id: (await fetchListPageItemByName(client, 'Pão'))?.id })
    await submitRowForm(client, '/carrinho/idioma', [...form, ['lang', 'pt']])
    assert.match(
      extractVisibleText((await client.get('/carrinho/')).text),
      /Outro que tinha marcado já não está na lista/
    )
    const otherUser = await createSignedInClient(t, site.server)
    await otherUser.get('/carrinho/')
    assert.equal((await otherUser.post(`${other}idioma`, { boxes: '1', was: '', lang: 'en' })).status, 303)

    const logoutForm = await buildTickedItemsFormFields(client, other, 'bolo', 'gelado')
    const loggedOut = await submitRowForm(client, `${other}sair`, logoutForm)
    assert.equal(loggedOut.headers.location, '/')
    assert.ok(!(await client.isSignedIn()))
    await client.login(client.account)
    assert.deepEqual((await getTickedNames(other)).sort(), ['bolo', 'gelado'])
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

  test('a release 0.3 page submits both add forms at once, and no input is lost', async t => {
    const client = await signInWithItems(t, 'Leite')
    const buildFields = (type: string, quantity = '1'): [string, string][] => [
      ['product_type', type],
      ['quantity', quantity],
      ['unit', ''],
      ['local', 'Mercado'],
      ['note', '']
    ]
    const getNames = async () => (await fetchListPageItems(client)).map(({ tipo }) => tipo).sort()
    await submitRowForm(client, '/carrinho/', [
      ...(await buildTickedItemsFormFields(client)),
      ['entry', ''],
      ...buildFields('Pão')
    ])
    await submitRowForm(client, '/carrinho/', [
      ...(await buildTickedItemsFormFields(client)),
      ['entry', '2 kg laranjas'],
      ...buildFields('Sal')
    ])
    assert.deepEqual(await getNames(), ['Leite', 'Pão', 'Sal', 'laranjas'])
    const invalid = await client.postRaw('/carrinho/', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite')),
      ['entry', 'arroz'],
      ...buildFields('Ovos', '0')
    ])
    assert.equal(invalid.status, 400)
    assert.equal(findHtmlInputByName(invalid.text, 'product_type')?.value, 'Ovos')
    assert.equal(findHtmlInputByName(invalid.text, 'entry')?.value, 'arroz')
    assert.deepEqual(await getNames(), ['Leite', 'Pão', 'Sal', 'laranjas'])
    assert.equal((await fetchListPageItemByName(client, 'Leite'))?.done, true, 'the tick was saved too')
    // Pressing Enter on a checkbox.
    await submitRowForm(client, '/carrinho/', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite', 'Sal')),
      ['entry', ''],
      ...buildFields('')
    ])
    assert.equal((await fetchListPageItemByName(client, 'Sal'))?.done, true)
    const empty = await client.postRaw('/carrinho/', [
      ...(await buildTickedItemsFormFields(client, '/carrinho/', 'Leite', 'Sal')),
      ['entry', ''],
      ...buildFields('')
    ])
    assert.equal(empty.status, 400, 'no text and no new tick')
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
      [...(await buildTickedItemsFormFields(client)), ['seen', String(salt?.id)] as [string, string]].filter(
        ([name]) => name !== 'boxes'
      )
    await submitRowForm(client, '/carrinho/quantidade', [...(await formWithoutBoxes()), ['step', `${salt?.id}:1000`]])
    await submitRowForm(client, '/carrinho/marcar', await formWithoutBoxes())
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
