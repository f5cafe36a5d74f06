import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createListViaForm,
  fetchItemIds,
  fetchListsOverviewJson,
  queryItemNames,
  queryTestClientAccountId,
  submitForm
} from '../helper/list-pages.ts'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  forEachEngine,
  needsManyRows,
  setUpSuiteSite
} from '../helper.ts'

forEachEngine('moving, copying and filling items', engine => {
  const site = setUpSuiteSite(engine)

  test('the undo button in the message reverts a move, copy or fill', async t => {
    const client = await createSignedInClient(t, site.server)
    const party = await createListViaForm(client, 'Festa')
    await client.addItem({ tipo: 'Pão' })
    const [id = ''] = await fetchItemIds(client)
    const countItems = async () => [(await client.items()).length, (await queryItemNames(site, client, party)).length]
    const undo = async () => {
      const [form = ''] =
        /<form method="post" action="[^"]*\/anular">[\s\S]*?<\/form>/.exec((await client.get('/carrinho/')).text) ?? []
      const [, action = ''] = /action="([^"]*)"/.exec(form) ?? []
      const fields = [...findHtmlTagAttributes(form, 'input'), ...findHtmlTagAttributes(form, 'button')]
      const sent = fields.map(({ name = '', value = '' }): [string, string] => [name, value])
      const response = await client.postRaw(action, sent)
      assert.equal(response.status, 303, extractVisibleText(response.text))
    }
    const cases: [string, Record<string, string>, number[]][] = [
      ['/carrinho/mover', { id, to: String(party), do: 'mover' }, [0, 1]],
      ['/carrinho/mover', { id, to: String(party), do: 'copiar' }, [1, 1]],
      ['/listas/encher', { from: 'first', to: String(party) }, [1, 1]]
    ]
    for (const [path, form, expected] of cases) {
      await client.get('/carrinho/')
      assert.equal((await submitForm(client, path, form)).status, 303)
      assert.deepEqual(await countItems(), expected, path)
      await undo()
      assert.deepEqual(await countItems(), [1, 0], `${path} undone`)
    }
  })

  test('an item links to the move page, where select all and select none work without JavaScript', async t => {
    const client = await createSignedInClient(t, site.server)
    const party = await createListViaForm(client, 'Festa')
    for (const tipo of ['Leite', 'Pão', 'Sal']) await client.addItem({ tipo })
    const [id = ''] = await fetchItemIds(client)
    const getSelectedIds = (page: string) =>
      findHtmlTagAttributes(page, 'input').flatMap(box =>
        box.type === 'checkbox' && box.checked !== undefined ? [box.value] : []
      )
    const itemPage = (await client.get(`/carrinho/artigo/${id}`)).text
    const link = findHtmlTagAttributes(itemPage, 'a').find(({ href }) => href?.includes('/mover'))?.href ?? ''
    const page = (await client.get(link)).text
    assert.deepEqual(getSelectedIds(page), [String(id)])
    const form = (...extraFields: [string, string][]): [string, string][] => [
      ['csrf_token', client.csrf() ?? ''],
      ['operation', findHtmlInputByName(page, 'operation')?.value ?? ''],
      ['to', String(party)],
      ...extraFields
    ]
    const selectAll = await client.postRaw('/carrinho/mover', form(['id', String(id)], ['do', 'todos']))
    assert.equal(selectAll.status, 200)
    assert.deepEqual(getSelectedIds(selectAll.text).sort(), (await fetchItemIds(client)).map(String).sort())
    assert.match(selectAll.text, new RegExp(`<option value="${party}" selected`), 'the destination stays selected')
    const selectNone = await client.postRaw('/carrinho/mover', form(['id', String(id)], ['do', 'nenhum']))
    assert.deepEqual(getSelectedIds(selectNone.text), [])
    assert.equal((await client.items()).length, 3, 'selecting moves nothing')
    const ids = getSelectedIds(selectAll.text).map((value = ''): [string, string] => ['id', value])
    assert.equal((await client.postRaw('/carrinho/mover', form(...ids, ['do', 'mover']))).status, 303)
    assert.deepEqual(await queryItemNames(site, client, party), ['Leite', 'Pão', 'Sal'])
  })

  test('an expired move form preserves the selection', async t => {
    const client = await createSignedInClient(t, site.server)
    const party = await createListViaForm(client, 'Festa')
    for (const tipo of ['Leite', 'Pão']) await client.addItem({ tipo })
    const ids = (await fetchItemIds(client)).map((id): [string, string] => ['id', id])
    const form = Object.entries({ csrf_token: 'old', to: String(party), do: 'mover' })
    const expired = await client.postRaw('/carrinho/mover', [...form, ...ids])
    assert.equal(expired.status, 403)
    const [resubmitForm = ''] = /<send-again.*<\/send-again>/s.exec(expired.text) ?? []
    const fields = findHtmlTagAttributes(resubmitForm, 'input').map(({ name = '', value = '' }): [string, string] => [
      name,
      value
    ])
    assert.equal((await client.postRaw('/carrinho/mover', fields)).status, 303)
    assert.deepEqual(await queryItemNames(site, client, party), ['Leite', 'Pão'])
  })

  test(
    'a full list is moved one page at a time, and an item’s link opens the page that contains it',
    needsManyRows,
    async t => {
      const client = await createSignedInClient(t, site.server)
      const party = await createListViaForm(client, 'Festa')
      const owner = await queryTestClientAccountId(site, client)
      const rows = Array.from({ length: 10_000 }, (_, n) => `(${owner}, 'artigo ${n}', 2, 'Lidl')`)
      await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${rows.join()}`)
      const send = (action: string) => {
        const [form = ''] = /<form class="sheet".*?<\/form>/s.exec(client.page) ?? []
        const fields = findHtmlTagAttributes(form, 'input')
          .filter(({ type, checked }) => type === 'hidden' || checked !== undefined)
          .map(({ name = '', value = '' }): [string, string] => [name, value])
        return client.postRaw('/carrinho/mover', [...fields, ['to', String(party)], ['do', action]])
      }
      const { text } = await client.get(`/carrinho/mover?artigo=${(await fetchItemIds(client)).at(-1)}`)
      await send('todos')
      assert.equal((await send('mover')).status, 303)
      const moved = await queryItemNames(site, client, party)
      assert.deepEqual([moved.length, moved[0]], [1000, 'artigo 0'])
      assert.equal(findHtmlTagAttributes(text, 'a').find(({ rel }) => rel === 'prev')?.href, '/carrinho/mover?pagina=9')
    }
  )

  test('a template fills a list, and merges quantities into existing items', async t => {
    const client = await createSignedInClient(t, site.server)
    const template = await createListViaForm(client, 'O costume', { template: '1' })
    for (const tipo of ['Leite', 'Pão']) await client.addItem({ tipo, quantidade: 2 })
    const ids = await fetchItemIds(client)
    await client.get('/carrinho/mover')
    const fields: [string, string][] = [
      ['csrf_token', client.csrf() ?? ''],
      ['operation', client.hidden('operation') ?? ''],
      ['to', String(template)],
      ['do', 'copiar'],
      ...ids.map((id): [string, string] => ['id', id])
    ]
    assert.equal((await client.postRaw('/carrinho/mover', fields)).status, 303)
    assert.deepEqual(await queryItemNames(site, client, template), ['Leite', 'Pão'])
    assert.equal((await client.items()).length, 2, 'copied, not moved')

    const overview = await fetchListsOverviewJson(client)
    assert.deepEqual([overview.lists.length, overview.templates.map(({ name }) => name)], [1, ['O costume']])
    const options = await client.get('/carrinho/opcoes')
    assert.ok(options.text.includes('action="/listas/encher"'), 'the list options offer to fill the list')
    const filled = await client.post('/listas/encher', {
      from: String(template),
      to: 'first',
      operation: client.hidden('operation') ?? ''
    })
    assert.equal(filled.headers.location, '/carrinho/')
    assert.deepEqual((await client.items()).map(({ tipo, quantidade }) => [tipo, quantidade]).sort(), [
      ['Leite', 4],
      ['Pão', 4]
    ])
    assert.equal((await submitForm(client, `/listas/${template}/modelo`, { template: '0' })).status, 303)
    assert.equal((await fetchListsOverviewJson(client)).templates.length, 0)
  })

  test('filling from an empty template or copying an unknown item records no change', async t => {
    const client = await createSignedInClient(t, site.server)
    const template = await createListViaForm(client, 'O costume')
    await client.addItem({ tipo: 'Sal' })
    const [salt = ''] = await fetchItemIds(client)
    const getHistory = async (base: string) => (await client.getJson(`${base}/historico`)).text
    const before = await Promise.all(['/carrinho', `/listas/${template}`].map(getHistory))
    for (const operation of ['a', 'a', 'b']) {
      const fields = { from: String(template), to: 'first', operation }
      await client.get('/listas/')
      const jsonResponse = await client.postJson('/listas/encher', fields)
      assert.deepEqual([jsonResponse.status, jsonResponse.json()], [200, { status: 'done', count: 0 }])
      await client.get('/listas/')
      const filled = await client.post('/listas/encher', fields)
      assert.equal(filled.status, 303)
      const page = await client.get('/carrinho/')
      assert.match(extractVisibleText(page.text), /0 artigos adicionados à lista/)
      assert.doesNotMatch(page.text, /action="\/carrinho\/anular"/)
      const unknownItemForm = { id: '999999', to: String(template), do: 'copiar', operation: `c${operation}` }
      await client.get(`/carrinho/mover?artigo=${salt}`)
      assert.equal((await client.post('/carrinho/mover', unknownItemForm)).status, 303)
    }
    assert.deepEqual(await Promise.all(['/carrinho', `/listas/${template}`].map(getHistory)), before)
    assert.equal((await client.items()).length, 1)
  })

  test('a resubmitted move is applied once, and a rejected form preserves the selection', async t => {
    const client = await createSignedInClient(t, site.server)
    const id = await createListViaForm(client, 'Outra')
    await client.addItem({ tipo: 'Sal' })
    const [salt = ''] = await fetchItemIds(client)
    const page = await client.get(`/carrinho/mover?artigo=${salt}`)
    assert.equal(
      findHtmlTagAttributes(page.text, 'input').find(({ name }) => name === 'id')?.checked,
      '',
      'preselected'
    )
    const operation = client.hidden('operation') ?? ''
    const noTarget = await client.post('/carrinho/mover', { id: salt, to: '', do: 'mover', operation })
    assert.equal(noTarget.status, 400)
    assert.equal(findHtmlTagAttributes(noTarget.text, 'input').find(({ name }) => name === 'id')?.checked, '')
    assert.equal((await client.post('/carrinho/mover', { to: String(id), do: 'mover', operation })).status, 400)
    assert.equal((await client.post('/carrinho/mover', { id: salt, to: 'first', do: 'mover', operation })).status, 409)
    assert.equal(
      (await client.post('/carrinho/mover', { id: salt, to: String(id), do: 'roubar', operation })).status,
      400
    )
    for (let attempt = 0; attempt < 2; attempt++) {
      const response = await client.post('/carrinho/mover', { id: salt, to: String(id), do: 'mover', operation })
      assert.equal(response.status, 303)
    }
    assert.deepEqual(await queryItemNames(site, client, id), ['Sal'])
    assert.deepEqual(await client.items(), [])
  })
})
