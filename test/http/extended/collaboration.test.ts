import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildTickedItemsFormFields, fetchListPageItemByName, fetchListPageItems } from '../../helper/row-forms.ts'
import {
  acceptInvitationViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  decodeHtmlEntities,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  shareFirstListViaForms,
  type TestCleanupScope,
  type TestClient
} from '../../helper.ts'

forEachEngine('two users on one list', engine => {
  const site = setUpSuiteSite(engine)

  /** Shares Inês's first list, which has milk on it, with Rui. */
  const setUpSharedList = async (t: TestCleanupScope) => {
    const ines = await createSignedInClient(t, site.server, 'Inês')
    const rui = await createSignedInClient(t, site.server, 'Rui Melo')
    await ines.get('/carrinho/')
    await ines.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const base = await shareFirstListViaForms(ines, rui)
    const id = String((await fetchListPageItemByName(ines, 'Leite'))?.id)
    return { ines, rui, base, id }
  }
  const getPageText = async (client: TestClient, path: string) => extractVisibleText((await client.get(path)).text)
  const getHeading = async (client: TestClient, path: string) =>
    extractVisibleText(/<h1[\s\S]*?<\/h1>/.exec((await client.get(path)).text)?.[0] ?? '').trim()
  /** Returns the fields that the form on an item's page would submit. */
  const getEditForm = async (client: TestClient, base: string, id: string) => {
    const { text } = await client.get(`${base}/artigo/${id}`)
    const [form = ''] = /<form method="post" action="[^"]*\/artigo\/[\s\S]*?<\/form>/.exec(text) ?? []
    const [, note = ''] = /<textarea[^>]*>\n?([\s\S]*?)<\/textarea>/.exec(form) ?? []
    const fields = findHtmlTagAttributes(form, 'input').map(({ name = '', value = '' }) => [name, value])
    return { ...Object.fromEntries(fields), note: decodeHtmlEntities(note) } as Record<string, string>
  }
  const submit = async (client: TestClient, path: string, form: Record<string, string>) => {
    const response = await client.post(path, form)
    assert.equal(response.status, 303, extractVisibleText(response.text))
  }
  const tick = (client: TestClient, base: string, id: string) => submit(client, `${base}/marcar`, { done: id })

  test('an unnamed first list is shown to members under its owner’s name', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    assert.match(await getHeading(ines, '/carrinho/'), /^A minha lista/)
    assert.match(await getHeading(rui, '/carrinho/'), /^A minha lista/)
    for (const page of ['/', '/imprimir', '/texto']) {
      assert.match(await getHeading(rui, base + page), /Compras · Inês/, page)
    }
    assert.match((await rui.get(`${base}/partilhar`)).text, /<\/h1>\s*<div class="progress"><bdi[^>]*>Compras · Inês</)
    for (const path of [`${base}/historico`, '/procurar?q=leite'])
      assert.match(await getPageText(rui, path), /Compras · Inês/, path)
    assert.match(await getHeading(rui, await createInvitationLinkViaForm(ines)), /Compras · Inês/)
    await rui.get(`${base}/mover`)
    await submit(rui, `${base}/mover`, { id, to: 'first', do: 'copiar' })
    assert.match(await getPageText(rui, '/carrinho/historico'), /de «Compras · Inês»/)
    assert.match(await getPageText(rui, '/carrinho/mover'), /Compras · Inês/)
    rui.cookies.set('carrinho_lang', 'en')
    assert.match(await getHeading(rui, `${base}/`), /^Inês’s list/)
  })

  test('the overview shows which lists are shared, and with whom', async t => {
    const { ines, rui, base } = await setUpSharedList(t)
    const bea = await createSignedInClient(t, site.server, 'Bea')
    await shareFirstListViaForms(ines, bea)
    assert.match(await getPageText(ines, '/listas/'), /A minha lista 1 por comprar · com Rui Melo, Bea/)
    await rui.addItem()
    const ruiOverview = await getPageText(rui, '/listas/')
    assert.match(ruiOverview, /A minha lista 1 por comprar Opções/)
    assert.match(ruiOverview, /Compras · Inês 1 por comprar · com Inês, Bea/)

    await ines.get('/carrinho/partilhar')
    const [, ruiId = ''] = /name="id" value="(\d+)"/.exec(ines.page) ?? []
    await submit(ines, '/carrinho/partilhar/papel', { id: ruiId, role: 'owner' })
    assert.match(await getHeading(rui, `${base}/`), /^Compras · Rui Melo/, 'the list does not become his first list')
    assert.match(await getPageText(ines, '/listas/'), /Compras · Rui Melo 1 por comprar · com Rui Melo, Bea/)
  })

  test('an item ticked by another member shows that member’s name', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    await rui.get(`${base}/`)
    await tick(rui, base, id)
    assert.match(await getPageText(ines, '/carrinho/'), /Leite Mercado · Rui (?!Melo)/)
    assert.doesNotMatch(await getPageText(rui, `${base}/`), /Mercado · Rui/, 'a user’s own tick is not attributed')

    await ines.addItem({ tipo: 'Pão', local: '' })
    await tick(ines, '/carrinho', String((await fetchListPageItemByName(ines, 'Pão'))?.id))
    assert.match(await getPageText(rui, `${base}/`), /Pão Inês/)
    await submit(ines, '/carrinho/quantidade', { step: `${id}:1000` })
    assert.match(await getPageText(ines, '/carrinho/'), /Mercado · Rui/, 'a later change leaves the name')
  })

  test('the item page shows who added and who edited the item', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    const page = `/carrinho/artigo/${id}`
    assert.match(await getPageText(ines, page), /Adicionado por Inês/)
    await submit(ines, page, { ...(await getEditForm(ines, '/carrinho', id)), note: 'fresco' })
    await tick(rui, base, id)
    assert.doesNotMatch(await getPageText(ines, page), /Editado por/)
    await submit(rui, `${base}/artigo/${id}`, { ...(await getEditForm(rui, base, id)), note: 'do dia' })
    assert.match(await getPageText(ines, page), /Adicionado por Inês · Editado por Rui Melo/)

    const soloUser = await createSignedInClient(t, site.server, 'Eva')
    await soloUser.get('/carrinho/')
    await soloUser.addItem({ tipo: 'Leite' })
    const soloItemId = (await fetchListPageItemByName(soloUser, 'Leite'))?.id
    assert.doesNotMatch(await getPageText(soloUser, `/carrinho/artigo/${soloItemId}`), /Adicionado por/)
  })

  test('the undo message names the member whose change was undone', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    await rui.get(`${base}/`)
    await submit(rui, `${base}/apagar`, { id })
    await tick(ines, '/carrinho', id)
    const pageText = await getPageText(ines, '/carrinho/')
    assert.match(pageText, /Rui Melo apagou «Leite»/)
    await submit(ines, '/carrinho/anular', { version: getUndoVersion(ines.page) })
    assert.match(await getPageText(ines, '/carrinho/'), /Anulado o que Rui Melo fez\. «Leite» voltou à lista/)

    await tick(rui, base, id)
    const { text } = await ines.get('/carrinho/historico')
    const [button] = findHtmlTagAttributes(text, 'button').filter(({ name }) => name === 'from')
    assert.equal(button?.['aria-label'], 'Anular: Rui Melo: Pôs no cesto «Leite».')
    const [, path = ''] = /action="(\/carrinho\/historico\/\d+\/anular)"/.exec(text) ?? []
    await submit(ines, path, { from: button?.value ?? '' })
    assert.match(await getPageText(ines, '/carrinho/historico'), /Anulado o que Rui Melo fez\./)

    await submit(
      ines,
      path.replace(/\d+/, version => String(Number(version) + 1)),
      {}
    )
    assert.match(
      await getPageText(ines, '/carrinho/historico'),
      /Alteração anulada\./,
      'undoing her own change names no one'
    )
  })

  test('only members who can write are offered to restore a deleted item', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    const bea = await createSignedInClient(t, site.server, 'Bea')
    await shareFirstListViaForms(ines, bea, { role: 'reader' })
    await submit(ines, '/carrinho/apagar', { id })
    for (const client of [rui, bea]) {
      await client.get(`${base}/artigo/${id}`)
      assert.match(await getPageText(client, `${base}/`), /Inês apagou «Leite»/)
      assert.equal(client.page.includes(`action="${base}/anular"`), client === rui)
    }
  })

  test('the message reports the unticked item if the ticked one was deleted meanwhile', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    await tick(ines, '/carrinho', id)
    await ines.addItem({ tipo: 'Pão' })
    const form = await buildTickedItemsFormFields(rui, `${base}/`, 'Pão')
    await submit(ines, '/carrinho/apagar', { id: String((await fetchListPageItemByName(ines, 'Pão'))?.id) })
    await rui.postRaw(`${base}/marcar`, form)
    assert.match(await getPageText(rui, `${base}/`), /«Leite» voltou à lista/)
  })

  test('the message counts ticked and unticked items separately', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    await tick(ines, '/carrinho', id)
    await ines.addItem({ tipo: 'Pão' })
    await rui.postRaw(`${base}/marcar`, await buildTickedItemsFormFields(rui, `${base}/`, 'Pão'))
    assert.match(await getPageText(rui, `${base}/`), /1 artigo marcado\. 1 artigo voltou à lista\./)
  })

  test('search results mark an archived list for both owner and member', async t => {
    const { ines, rui } = await setUpSharedList(t)
    const party = String((await ines.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
    await submit(ines, `${party}/`, { entry: 'velas' })
    await acceptInvitationViaForm(rui, await createInvitationLinkViaForm(ines, {}, party))
    await submit(ines, `${party}/guardar`, {})
    for (const client of [ines, rui]) assert.match(await getPageText(client, '/procurar?q=velas'), /Arquivada: Festa/)
  })

  test('concurrent edits of different fields both apply', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    const [inesForm, ruiForm] = [await getEditForm(ines, '/carrinho', id), await getEditForm(rui, base, id)]
    await submit(ines, `/carrinho/artigo/${id}`, { ...inesForm, quantity: '3' })
    await submit(rui, `${base}/artigo/${id}`, { ...ruiForm, note: 'fresco' })
    const row = await fetchListPageItemByName(ines, 'Leite')
    assert.deepEqual([row?.quantidade, row?.note], [3, 'fresco'])
  })

  test('a conflict on one field shows both values and the other member’s name', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    const [inesForm, ruiForm] = [await getEditForm(ines, '/carrinho', id), await getEditForm(rui, base, id)]
    await submit(rui, `${base}/artigo/${id}`, { ...ruiForm, shops: 'Lidl' })
    await tick(ines, '/carrinho', id)
    const conflict = await ines.post(`/carrinho/artigo/${id}`, { ...inesForm, shops: 'Aldi', note: 'fresco' })
    assert.equal(conflict.status, 409)
    const pageText = extractVisibleText(conflict.text)
    assert.ok(pageText.includes('Rui Melo mudou para: Lidl') && pageText.includes('O que escreveu: Aldi'), pageText)
    assert.equal(findHtmlInputByName(conflict.text, 'local')?.value, 'Aldi')
    const row = await fetchListPageItemByName(ines, 'Leite')
    assert.deepEqual([row?.local, row?.note], ['Lidl', 'fresco'])
  })

  test('a raise that has not seen a tick is to buy, and a step in the basket corrects the purchase', async t => {
    const { ines, rui, base, id } = await setUpSharedList(t)
    const inesForm = await getEditForm(ines, '/carrinho', id)
    await rui.get(`${base}/`)
    await tick(rui, base, id)
    await submit(ines, `/carrinho/artigo/${id}`, { ...inesForm, quantity: '3' })
    await submit(ines, '/carrinho/quantidade', { step: `${id}:1000` })
    assert.deepEqual(
      (await fetchListPageItems(ines)).flatMap(({ tipo, quantidade, done }) =>
        tipo === 'Leite' ? [[quantidade, done]] : []
      ),
      [
        [1, false],
        [3, true]
      ]
    )
  })
})

/** Returns the version that the message's undo button reverts. */
const getUndoVersion = (page: string): string => /name="version" value="(\d+)"/.exec(page)?.[1] ?? ''
