import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { FormSubmission, SimulatedBrowser } from '../../lab/workload/browser.ts'
import { ItemPage, type WriteRequest } from '../../lab/workload/list-page.ts'
import {
  buildRowForm,
  findItemRow,
  getItemRows,
  getOtherListId,
  type ItemRow,
  signedInWithItems,
  submitRowForm,
  submitUndo
} from '../helper/row-forms.ts'
import { type Client, findInput, type Scope, sharedSite, signedIn, visibleText } from '../helper.ts'

describe('the list form without JavaScript', () => {
  const site = sharedSite('sqlite')
  const signInWithItems = (t: Scope, ...names: string[]) => signedInWithItems(t, site, ...names)

  test('the adjust, tick and delete buttons preserve the entry text without adding it', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const { id = 0 } = (await findItemRow(client, 'Leite')) ?? {}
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
          ['local', 'Mercado']
        ]
      ] as [string, string][][]) {
        const form = [...(await buildRowForm(client)), ...entryFields, [...button] as [string, string]]
        const { text } = await client.get(String((await submitRowForm(client, path, form)).headers.location))
        for (const [name, value] of entryFields) {
          if (name === 'entry') assert.match(text, /2 kg laranjas &amp; limões<\/textarea>/, path)
          else assert.equal(findInput(text, name)?.value, value, path)
        }
      }
    }
    assert.deepEqual(
      (await getItemRows(client)).map(({ tipo }) => tipo),
      ['Pão']
    )
  })

  test('an item’s quantity button saves the ticks and opens the item page, which can adjust and delete', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const id = String((await findItemRow(client, 'Leite'))?.id)
    for (const boxes of [['Pão'], ['Pão']]) {
      const form = await buildRowForm(client, '/carrinho/', ...boxes)
      const { headers } = await submitRowForm(client, '/carrinho/marcar', [...form, ['artigo', id]])
      assert.equal(headers.location, `/carrinho/artigo/${id}`)
    }
    assert.equal((await findItemRow(client, 'Pão'))?.done, true)
    const openItemPage = async () => new ItemPage((await client.get(`/carrinho/artigo/${id}`)).text, { id })
    for (const delta of [1000, 1000, -1000]) await submitAsClient(client, (await openItemPage()).adjust(delta))
    assert.equal((await findItemRow(client, 'Leite'))?.quantidade, 3)
    await submitAsClient(client, (await openItemPage()).remove())
    assert.deepEqual(
      (await getItemRows(client)).map(({ tipo }) => tipo),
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
      (await getItemRows(client)).map(({ tipo }) => tipo),
      ['Leite']
    )
  })

  test('the language and logout buttons of release 0.3 pages save the ticks, on any list', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    await client.get('/listas/')
    await client.post('/listas/', { name: 'Festa', operation: client.hidden('operation') ?? '' })
    const other = `/listas/${await getOtherListId(client)}/`
    await client.get(other)
    await client.post(other, { entry: 'gelado\nbolo', operation: client.hidden('operation') ?? '' })
    const getTickedNames = async (path: string) => {
      const { items } = (await client.getJson(path)).json() as { items: ItemRow[] }
      return items.filter(row => row.done).map(({ tipo }) => tipo)
    }
    for (const [path, name] of [
      ['/carrinho/', 'Leite'],
      [other, 'bolo']
    ] as const) {
      const form = [...(await buildRowForm(client, path, name)), ['entry', '2 kg arroz'], ['lang', 'en']] as [
        string,
        string
      ][]
      const response = await submitRowForm(client, `${path}idioma`, form)
      assert.equal(response.headers.location, `${path}?entry=2+kg+arroz`)
      assert.deepEqual(await getTickedNames(path), [name])
      const page = (await client.get(path)).text
      assert.match(page, /<html lang="en/)
      await submitRowForm(client, `${path}idioma`, [...(await buildRowForm(client, path, name)), ['lang', 'xx']])
      await submitRowForm(client, `${path}idioma`, [...(await buildRowForm(client, path, name)), ['lang', 'pt']])
      assert.match((await client.get(path)).text, /<html lang="pt/)
    }
    // A deleted item is reported, and another account's list is not written to.
    const form = await buildRowForm(client, '/carrinho/', 'Leite', 'Pão')
    await client.postJson('/apagar_artigo', { id: (await findItemRow(client, 'Pão'))?.id })
    await submitRowForm(client, '/carrinho/idioma', [...form, ['lang', 'pt']])
    assert.match(visibleText((await client.get('/carrinho/')).text), /Outro que tinha marcado já não está na lista/)
    const otherUser = await signedIn(t, site.server)
    await otherUser.get('/carrinho/')
    assert.equal((await otherUser.post(`${other}idioma`, { boxes: '1', was: '', lang: 'en' })).status, 303)

    const logoutForm = await buildRowForm(client, other, 'bolo', 'gelado')
    const loggedOut = await submitRowForm(client, `${other}sair`, logoutForm)
    assert.equal(loggedOut.headers.location, '/')
    assert.ok(!(await client.isSignedIn()))
    await client.login(client.account)
    assert.deepEqual((await getTickedNames(other)).sort(), ['bolo', 'gelado'])
  })

  test('ticking and unticking keeps what another device ticked meanwhile', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão', 'Sal')
    const form = await buildRowForm(client, '/carrinho/', 'Leite')
    const salt = await findItemRow(client, 'Sal')
    await client.postJson('/carrinho/marcar', { done: [salt?.id], open: [] })
    await submitRowForm(client, '/carrinho/marcar', form)
    const tickedNames = (await getItemRows(client)).filter(row => row.done).map(({ tipo }) => tipo)
    assert.deepEqual(tickedNames.sort(), ['Leite', 'Sal'])
    const page = (await client.get('/carrinho/')).text
    assert.ok(visibleText(page).includes('«Leite» está no cesto'))
    assert.ok(page.indexOf('Pão') < page.indexOf('class="items done"'))

    await submitRowForm(client, '/carrinho/marcar', await buildRowForm(client, '/carrinho/', 'Leite'))
    assert.equal((await findItemRow(client, 'Sal'))?.done, false)
    assert.equal((await findItemRow(client, 'Leite'))?.done, true)
    assert.match(await submitUndo(client), /Anulado/)
    assert.equal((await findItemRow(client, 'Sal'))?.done, true)
  })

  test('every button saves the unsaved ticks', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão', 'Sal', 'Café')
    const salt = await findItemRow(client, 'Sal')
    const getTickedNames = async () => (await getItemRows(client)).flatMap(row => (row.done ? [row.tipo] : [])).sort()
    await submitRowForm(client, '/carrinho/quantidade', [
      ...(await buildRowForm(client, '/carrinho/', 'Leite')),
      ['step', `${salt?.id}:1000`]
    ])
    assert.deepEqual(await getTickedNames(), ['Leite'])
    assert.equal((await findItemRow(client, 'Sal'))?.quantidade, 3)
    await submitRowForm(client, '/carrinho/apagar', [
      ...(await buildRowForm(client, '/carrinho/', 'Leite', 'Pão')),
      ['id', String(salt?.id)]
    ])
    assert.deepEqual(await getTickedNames(), ['Leite', 'Pão'])
    assert.equal(await findItemRow(client, 'Sal'), undefined)
    const milk = await findItemRow(client, 'Leite')
    await submitRowForm(client, '/apagar_artigo', [
      ...(await buildRowForm(client, '/carrinho/', 'Leite')),
      ['id', String(milk?.id)]
    ])
    assert.deepEqual(await getTickedNames(), [], 'Pão was unticked, and Leite was deleted')
    await submitRowForm(client, '/carrinho/', [...(await buildRowForm(client, '/carrinho/', 'Pão')), ['entry', 'Chá']])
    assert.deepEqual(await getTickedNames(), ['Pão'])
    assert.ok(await findItemRow(client, 'Chá'))
    // Untick and clear in one request: the unticked item stays, and so does the newly ticked one.
    await submitRowForm(client, '/carrinho/limpar', await buildRowForm(client, '/carrinho/', 'Chá'))
    assert.deepEqual((await getItemRows(client)).map(({ tipo, done }) => [tipo, done]).sort(), [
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
    const getNames = async () => (await getItemRows(client)).map(({ tipo }) => tipo).sort()
    await submitRowForm(client, '/carrinho/', [...(await buildRowForm(client)), ['entry', ''], ...buildFields('Pão')])
    await submitRowForm(client, '/carrinho/', [
      ...(await buildRowForm(client)),
      ['entry', '2 kg laranjas'],
      ...buildFields('Sal')
    ])
    assert.deepEqual(await getNames(), ['Leite', 'Pão', 'Sal', 'laranjas'])
    const invalid = await client.postRaw('/carrinho/', [
      ...(await buildRowForm(client, '/carrinho/', 'Leite')),
      ['entry', 'arroz'],
      ...buildFields('Ovos', '0')
    ])
    assert.equal(invalid.status, 400)
    assert.equal(findInput(invalid.text, 'product_type')?.value, 'Ovos')
    assert.equal(findInput(invalid.text, 'entry')?.value, 'arroz')
    assert.deepEqual(await getNames(), ['Leite', 'Pão', 'Sal', 'laranjas'])
    assert.equal((await findItemRow(client, 'Leite'))?.done, true, 'the tick was saved too')
    // Pressing Enter on a checkbox.
    await submitRowForm(client, '/carrinho/', [
      ...(await buildRowForm(client, '/carrinho/', 'Leite', 'Sal')),
      ['entry', ''],
      ...buildFields('')
    ])
    assert.equal((await findItemRow(client, 'Sal'))?.done, true)
    const empty = await client.postRaw('/carrinho/', [
      ...(await buildRowForm(client, '/carrinho/', 'Leite', 'Sal')),
      ['entry', ''],
      ...buildFields('')
    ])
    assert.equal(empty.status, 400, 'no text and no new tick')
  })

  test('a resubmitted form ticks and adjusts once, and does not revert later changes', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const [milk, bread] = [await findItemRow(client, 'Leite'), await findItemRow(client, 'Pão')]
    const form: [string, string][] = [
      ...(await buildRowForm(client, '/carrinho/', 'Leite')),
      ['step', `${bread?.id}:1000`]
    ]
    for (let attempt = 0; attempt < 2; attempt++) await submitRowForm(client, '/carrinho/quantidade', form)
    await client.postJson('/carrinho/marcar', { done: [], open: [milk?.id] })
    await submitRowForm(client, '/carrinho/quantidade', form)
    assert.deepEqual((await getItemRows(client)).map(({ tipo, done, quantidade }) => [tipo, done, quantidade]).sort(), [
      ['Leite', false, 2],
      ['Pão', false, 3]
    ])
  })

  test('a request without the boxes field unticks nothing', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão', 'Sal')
    await submitRowForm(client, '/carrinho/marcar', await buildRowForm(client, '/carrinho/', 'Leite', 'Pão'))
    const salt = await findItemRow(client, 'Sal')
    const formWithoutBoxes = async (): Promise<[string, string][]> =>
      [...(await buildRowForm(client)), ['seen', String(salt?.id)] as [string, string]].filter(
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
    assert.deepEqual((await getItemRows(client)).flatMap(({ tipo, done }) => (done ? [tipo] : [])).sort(), [
      'Leite',
      'Pão'
    ])
    assert.equal(await findItemRow(client, 'Sal'), undefined)
  })

  test('reports that a ticked item was deleted, also when another button was pressed', async t => {
    const client = await signInWithItems(t, 'Leite', 'Pão')
    const [milk, bread] = [await findItemRow(client, 'Leite'), await findItemRow(client, 'Pão')]
    const form = await buildRowForm(client, '/carrinho/', 'Leite')
    await client.postJson('/apagar_artigo', { id: milk?.id })
    await submitRowForm(client, '/carrinho/quantidade', [...form, ['step', `${bread?.id}:1000`]])
    assert.match(visibleText((await client.get('/carrinho/')).text), /Pão: 3. Outro que tinha marcado já não está/)
  })

  test('redirects back to the same shop filter and page', async t => {
    const client = await signInWithItems(t, 'Leite')
    const id = (await findItemRow(client, 'Leite'))?.id
    const form: [string, string][] = [...(await buildRowForm(client)), ['loja', 'Pingo Doce'], ['pagina', '2']]
    const { headers } = await submitRowForm(client, '/carrinho/quantidade', [...form, ['step', `${id}:1000`]])
    assert.equal(headers.location, '/carrinho/?loja=Pingo+Doce&pagina=2')
    const page = (await client.get('/carrinho/?loja=Mercado')).text
    assert.equal(findInput(page, 'loja')?.value, 'Mercado')
  })
})

/** Sends a submission of the lab's page model through this client instead of the lab's browser. */
async function submitAsClient(client: Client, submission: WriteRequest | undefined): Promise<void> {
  const post = async ({ path, form }: FormSubmission) =>
    submitRowForm(client, path, Object.entries(form) as [string, string][])
  await (submission ?? assert.fail('the page does not offer it')).send({ post } as unknown as SimulatedBrowser)
}
