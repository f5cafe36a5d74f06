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
  setUpSuiteSite
} from '../helper.ts'

forEachEngine('lists', engine => {
  const site = setUpSuiteSite(engine)

  test('a quantity of 1 without a unit is hidden on every page', async t => {
    const client = await createSignedInClient(t, site.server)
    await createListViaForm(client, 'Festa')
    await client.addItem({ tipo: 'Batatas', quantidade: 3, local: '' })
    await client.addItem({ tipo: 'Sumo', quantidade: 1, local: '' })
    for (const path of [
      '/carrinho/',
      '/carrinho/mover',
      '/carrinho/imprimir',
      '/carrinho/historico',
      '/carrinho/historico/2',
      '/procurar?q=Batatas',
      '/procurar?q=Sumo'
    ]) {
      const pageText = extractVisibleText((await client.get(path)).text)
      if (path !== '/procurar?q=Sumo') assert.match(pageText, /Batatas \(?3/, path)
      if (path !== '/procurar?q=Batatas') assert.match(pageText, /Sumo/, path)
      assert.doesNotMatch(pageText, /Sumo \(?1/, path)
    }
  })

  test('a list can be created, renamed, archived, unarchived, deleted and restored with its items', async t => {
    const client = await createSignedInClient(t, site.server)
    const id = await createListViaForm(client, 'Festa da Ana')
    await client.addItem({ tipo: 'Pão' })
    const [bread = ''] = await fetchItemIds(client)
    const moved = await submitForm(
      client,
      '/carrinho/mover',
      { id: bread, to: String(id), do: 'mover' },
      '/carrinho/mover'
    )
    assert.equal(moved.status, 303)
    assert.deepEqual(await queryItemNames(site, client, id), ['Pão'])

    assert.equal((await submitForm(client, `/listas/${id}/nome`, { name: 'Festa do Zé' })).status, 303)
    assert.deepEqual(
      (await fetchListsOverviewJson(client)).lists.map(({ name, open }) => [name, open]),
      [
        ['', 0],
        ['Festa do Zé', 1]
      ]
    )
    assert.equal((await submitForm(client, `/listas/${id}/guardar`)).status, 303)
    let overview = await fetchListsOverviewJson(client)
    assert.deepEqual([overview.lists.length, overview.away.map(({ name }) => name)], [1, ['Festa do Zé']])
    assert.equal((await submitForm(client, `/listas/${id}/repor`)).status, 303)
    assert.equal((await fetchListsOverviewJson(client)).lists.length, 2)

    const removed = await submitForm(client, `/listas/${id}/apagar-lista`)
    assert.equal(removed.headers.location, '/listas/')
    assert.deepEqual(await queryItemNames(site, client, id), [])
    overview = await fetchListsOverviewJson(client)
    assert.deepEqual([overview.lists.length, overview.removed.map(({ id }) => id)], [1, [id]])
    for (const stale of [
      await client.get(`/listas/${id}/`),
      await client.post(`/listas/${id}/`, { entry: 'Leite' }),
      await client.post(`/listas/${id}/marcar`, { done: bread })
    ]) {
      assert.equal(stale.status, 404)
      assert.match(
        extractVisibleText(stale.text),
        /já não está aqui.*30 dias.*recuperá-la/s,
        'a stale tab gets an explanation'
      )
      assert.ok(findHtmlTagAttributes(stale.text, 'a').some(({ href }) => href === '/listas/'))
    }
    const page = await client.get('/listas/')
    assert.ok(page.text.includes(`action="/listas/${id}/recuperar"`), 'the overview offers to restore the list')
    assert.equal((await client.get(`/listas/${id}/opcoes`)).status, 404)
    const restored = await submitForm(client, `/listas/${id}/recuperar`)
    assert.equal(restored.headers.location, `/listas/${id}/`)
    assert.deepEqual(await queryItemNames(site, client, id), ['Pão'])
  })

  test('a double click on restore still names the list in the message', async t => {
    const client = await createSignedInClient(t, site.server)
    const id = await createListViaForm(client, 'Festa')
    await submitForm(client, `/listas/${id}/apagar-lista`)
    for (let click = 0; click < 2; click++) await client.post(`/listas/${id}/recuperar`, { operation: 'restore' })
    assert.match(extractVisibleText((await client.get(`/listas/${id}/`)).text), /«Festa»/)
  })

  test('a double click on delete redirects to the overview, not to an error', async t => {
    const client = await createSignedInClient(t, site.server)
    const id = await createListViaForm(client, 'Festa')
    for (let click = 0; click < 2; click++) {
      const response = await client.post(`/listas/${id}/apagar-lista`, { operation: 'delete' })
      assert.equal(response.headers.location, '/listas/')
    }
    assert.match(extractVisibleText((await client.get('/listas/')).text), /«Festa»/)
  })

  test('a resubmitted form creates one list, and reusing its key for another name returns 409', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get('/listas/')
    const operation = client.hidden('operation') ?? ''
    const responses = [
      await client.post('/listas/', { name: 'Uma', operation }),
      await client.post('/listas/', { name: 'Uma', operation })
    ]
    assert.deepEqual(
      responses.map(({ headers }) => headers.location),
      Array(2).fill(responses[0]?.headers.location)
    )
    const other = await client.post('/listas/', { name: 'Outra', operation })
    assert.equal(other.status, 409)
    assert.equal(findHtmlInputByName(other.text, 'name')?.value, 'Outra', 'the input is preserved')
    assert.notEqual(findHtmlInputByName(other.text, 'operation')?.value, operation)
    assert.equal((await fetchListsOverviewJson(client)).lists.length, 2)
  })

  test('a blank, overlong or invisible name gets a field error', async t => {
    const client = await createSignedInClient(t, site.server)
    const id = await createListViaForm(client, 'x'.repeat(80))
    for (const name of ['', '   ', 'x'.repeat(81), 'a\u0000b', '\u200b']) {
      for (const [path, page] of [
        ['/listas/', '/listas/'],
        [`/listas/${id}/nome`, `/listas/${id}/opcoes`],
        ['/carrinho/nome', '/carrinho/opcoes']
      ] as const) {
        const response = await submitForm(client, path, { name }, page)
        assert.equal(response.status, 400, `${path} ${JSON.stringify(name)}`)
        assert.equal(findHtmlInputByName(response.text, 'name')?.['aria-invalid'], 'true')
      }
    }
    assert.equal((await fetchListsOverviewJson(client)).lists.length, 2)
  })

  test('an account can have at most 200 lists', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    const owner = await queryTestClientAccountId(site, client)
    const rows = Array.from({ length: 199 }, (_, n) => `(${owner}, 'lista ${n}', 1, 1)`)
    await site.database.query(`insert into lists (owner_id, name, version, created_at) values ${rows.join(', ')}`)
    const response = await submitForm(client, '/listas/', { name: 'Mais uma' })
    assert.equal(response.status, 409)
    assert.equal(findHtmlInputByName(response.text, 'name')?.['aria-invalid'], 'true')
    assert.equal(findHtmlInputByName(response.text, 'name')?.value, 'Mais uma')
  })

  test('the first list can be renamed, but not archived or deleted', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    for (const path of ['guardar', 'apagar-lista']) {
      const response = await submitForm(client, `/carrinho/${path}`)
      assert.equal(response.status, 303)
      assert.equal(response.headers.location, '/carrinho/opcoes')
      assert.match(
        extractVisibleText((await client.get('/carrinho/opcoes')).text),
        /primeira lista não se pode arquivar nem apagar/
      )
    }
    assert.equal((await submitForm(client, '/carrinho/nome', { name: 'Semana' })).status, 303)
    const [first] = (await fetchListsOverviewJson(client)).lists
    assert.deepEqual([first?.name, first?.open, first?.isFirst], ['Semana', 1, true])
    // Also when addressed by its id.
    assert.equal((await submitForm(client, `/listas/${first?.id}/nome`, { name: 'Mês' })).status, 303)
    assert.equal((await fetchListsOverviewJson(client)).lists[0]?.name, 'Mês')
  })

  test('the navigation links to the last opened list, and sets aria-current only for the current page', async t => {
    const client = await createSignedInClient(t, site.server)
    const id = await createListViaForm(client, 'Festa')
    const getNavLinks = async (path: string) => {
      const { text } = await client.get(path)
      const nav = text.slice(text.indexOf('<nav'), text.indexOf('</nav>'))
      return findHtmlTagAttributes(nav, 'a').map(({ href, 'aria-current': current }) => [href, current])
    }
    assert.deepEqual(await getNavLinks(`/listas/${id}/`), [
      ['/listas/', undefined],
      ['/conta', undefined]
    ])
    assert.deepEqual(await getNavLinks('/listas/'), [
      ['/listas/', 'page'],
      ['/conta', undefined]
    ])
    for (const page of ['texto', 'mover', 'imprimir']) {
      const [last, all] = await getNavLinks(`/listas/${id}/${page}`)
      assert.deepEqual([last, all].flat(), ['/listas/ultima', undefined, '/listas/', undefined], page)
    }
  })

  test('the print and text views group by shop, and omit ticked items', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Pão <b>', quantidade: 2, local: 'Padaria' })
    await client.addItem({ tipo: 'Leite', quantidade: 1, local: 'Mercado' })
    await client.addItem({ tipo: 'Comprado', quantidade: 1, local: 'Mercado' })
    const done = (await client.items()).find(({ tipo }) => tipo === 'Comprado')
    await site.database.query(`update compras set done_at = ${Date.now()} where id_compras = ${done?.id}`)
    await client.get('/carrinho/')
    const page = await client.get('/carrinho/imprimir')
    const text = extractVisibleText(page.text)
    assert.match(text, /Mercado.*Leite.*Padaria.*Pão <b> 2/)
    assert.ok(!text.includes('Comprado'))
    const plain = await client.get('/carrinho/texto', { accept: 'text/plain' })
    assert.match(plain.headers['content-type'] ?? '', /^text\/plain/)
    assert.equal(plain.text, '🛒 A minha lista\n\n# Mercado\n- Leite\n\n# Padaria\n- 2 Pão <b>\n')
    const html = await client.get('/carrinho/texto')
    // HTML ignores the newline after the opening textarea tag.
    assert.match(
      html.text,
      /<textarea[^>]*>\n🛒 A minha lista\n\n# Mercado\n- Leite\n\n# Padaria\n- 2 Pão &lt;b&gt;<\/textarea>/
    )
  })
})

forEachEngine('access to other accounts’ lists', engine => {
  const site = setUpSuiteSite(engine)

  test('every route returns the same 404 as for an unknown list, and changes nothing', async t => {
    const owner = await createSignedInClient(t, site.server)
    const foreignList = await createListViaForm(owner, 'Segredo')
    await owner.addItem({ tipo: 'segredo' })
    const [item] = (await owner.items()).map(({ id }) => String(id))
    await owner.get('/carrinho/mover')
    const copy = { id: item ?? '', to: String(foreignList), do: 'copiar', operation: owner.hidden('operation') ?? '' }
    assert.equal((await owner.post('/carrinho/mover', copy)).status, 303)
    const deletedList = await createListViaForm(owner, 'Apagada')
    await owner.get('/listas/')
    await owner.post(`/listas/${deletedList}/apagar-lista`)
    const [copied] = await site.database.query(`select id_compras from compras where list_id = ${foreignList}`)

    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'meu' })
    const [ownItem = ''] = (await client.items()).map(({ id }) => String(id))
    const ownList = await createListViaForm(client, 'Minha')
    const unknownList = 2_000_000_000
    const snapshot = async () => ({
      items: await site.database.query('select * from compras order by id_compras'),
      lists: await site.database.query('select * from lists order by id'),
      changes: await site.database.query('select * from changes order by list_id, version')
    })
    const before = await snapshot()

    for (const path of ['opcoes', 'mover', 'imprimir', 'texto', 'historico', 'historico/1', 'historico/0']) {
      const [foreign, missing] = [
        await client.get(`/listas/${foreignList}/${path}`),
        await client.get(`/listas/${unknownList}/${path}`)
      ]
      assert.equal(foreign.status, 404, path)
      assert.ok(!foreign.text.includes('egredo'), path)
      const normalise = (text: string) => extractVisibleText(text.replace(/<footer.*/s, '')).replace(/Pedido \S+/, '')
      assert.equal(normalise(foreign.text), normalise(missing.text), path)
    }

    const posts: [string, (list: number, id: string) => Record<string, string>][] = [
      ['nome', () => ({ name: 'Roubada' })],
      ['modelo', () => ({ template: '1' })],
      ['guardar', () => ({})],
      ['repor', () => ({})],
      ['apagar-lista', () => ({})],
      ['recuperar', () => ({})],
      ['mover', (_list, id) => ({ id, to: 'first', do: 'mover' })],
      ['mover', (_list, id) => ({ id, to: String(ownList), do: 'copiar' })],
      ['historico/1/anular', () => ({})],
      ['historico/1/repor', () => ({})],
      ['historico/0/repor', () => ({})]
    ]
    for (const [path, form] of posts) {
      for (const list of [foreignList, deletedList]) {
        await client.get('/listas/')
        const fields = form(list, String(copied?.id_compras))
        const foreign = await client.post(`/listas/${list}/${path}`, {
          ...fields,
          operation: `a-${path}-${list}`.replace(/\W/g, '-')
        })
        const missing = await client.post(`/listas/${unknownList}/${path}`, {
          ...fields,
          operation: `b-${path}-${list}`.replace(/\W/g, '-')
        })
        assert.deepEqual([foreign.status, missing.status], [404, 404], path)
      }
    }
    for (const [path, form] of [
      ['/carrinho/mover', { id: ownItem, to: String(foreignList), do: 'mover' }],
      ['/carrinho/mover', { id: ownItem, to: String(foreignList), do: 'copiar' }],
      ['/carrinho/mover', { id: ownItem, to: String(unknownList), do: 'mover' }],
      ['/listas/encher', { from: String(foreignList), to: 'first' }],
      ['/listas/encher', { from: 'first', to: String(foreignList) }],
      ['/listas/encher', { from: String(unknownList), to: 'first' }],
      ['/listas/encher', { from: 'x', to: 'first' }],
      ['/listas/encher', {}]
    ] as [string, Record<string, string>][]) {
      const response = await client.post(path, form)
      assert.equal(response.status, 404, `${path} ${JSON.stringify(form)}`)
    }
    assert.deepEqual(await snapshot(), before)

    // Another account's item id is ignored on the caller's own list.
    await client.get('/carrinho/mover')
    const foreignItem = { id: String(copied?.id_compras), to: String(ownList), do: 'mover' }
    assert.equal((await client.post('/carrinho/mover', foreignItem)).status, 303)
    const after = await snapshot()
    assert.deepEqual(after.items, before.items)
  })

  test('a malformed list id returns 404', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const list of ['0', '-1', '1.5', 'abc', '99999999999999', '%00', '1%20or%201']) {
      for (const path of ['opcoes', 'historico', 'imprimir', 'texto', 'mover']) {
        assert.equal((await client.get(`/listas/${list}/${path}`)).status, 404, `${list}/${path}`)
      }
    }
  })
})
