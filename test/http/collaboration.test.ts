import assert from 'node:assert/strict'
import { test } from 'node:test'
import { accept, invite, join, signedInAs } from '../helper/invitations.ts'
import { rowForm, rowOf } from '../helper/row-forms.ts'
import {
  type Client,
  decodeHtml,
  findInput,
  findTags,
  forEachEngine,
  type Scope,
  sharedSite,
  visibleText
} from '../helper.ts'

forEachEngine('two people on one list', engine => {
  const site = sharedSite(engine)

  /** Inês, whose first list has milk on it, and Rui, who uses it too. */
  const two = async (t: Scope) => {
    const ines = await signedInAs(t, site.server, 'Inês')
    const rui = await signedInAs(t, site.server, 'Rui Melo')
    await ines.get('/carrinho/')
    await ines.addItem({ tipo: 'Leite', quantidade: 2, local: 'Mercado' })
    const base = await join(ines, rui)
    const id = String((await rowOf(ines, 'Leite'))?.id)
    return { ines, rui, base, id }
  }
  const textAt = async (client: Client, path: string) => visibleText((await client.get(path)).text)
  const h1At = async (client: Client, path: string) =>
    visibleText(/<h1[\s\S]*?<\/h1>/.exec((await client.get(path)).text)?.[0] ?? '').trim()
  /** What the form on an item's page would send. */
  const formOf = async (client: Client, base: string, id: string) => {
    const { text } = await client.get(`${base}/artigo/${id}`)
    const [form = ''] = /<form method="post" action="[^"]*\/artigo\/[\s\S]*?<\/form>/.exec(text) ?? []
    const [, note = ''] = /<textarea[^>]*>\n?([\s\S]*?)<\/textarea>/.exec(form) ?? []
    const fields = findTags(form, 'input').map(({ name = '', value = '' }) => [name, value])
    return { ...Object.fromEntries(fields), note: decodeHtml(note) } as Record<string, string>
  }
  const press = async (client: Client, path: string, form: Record<string, string>) => {
    const reply = await client.post(path, form)
    assert.equal(reply.status, 303, visibleText(reply.text))
  }
  const tick = (client: Client, base: string, id: string) => press(client, `${base}/marcar`, { done: id })

  test('know a first list without a name by whose it is', async t => {
    const { ines, rui, base, id } = await two(t)
    assert.match(await h1At(ines, '/carrinho/'), /^A minha lista/)
    assert.match(await h1At(rui, '/carrinho/'), /^A minha lista/)
    for (const page of ['/', '/historico', '/partilhar', '/imprimir', '/texto']) {
      assert.match(await h1At(rui, base + page), /Lista de Inês/, page)
    }
    assert.match(await textAt(rui, '/procurar?q=leite'), /Lista de Inês/)
    assert.match(await h1At(rui, await invite(ines)), /Lista de Inês/)
    await rui.get(`${base}/mover`)
    await press(rui, `${base}/mover`, { id, to: 'first', do: 'copiar' })
    assert.match(await textAt(rui, '/carrinho/historico'), /de «Lista de Inês»/)
    assert.match(await textAt(rui, '/carrinho/mover'), /Lista de Inês/)
    rui.cookies.set('carrinho_lang', 'en')
    assert.match(await h1At(rui, `${base}/`), /^Inês’s list/)
  })

  test('see on the page of their lists which ones are shared, and with whom', async t => {
    const { ines, rui, base } = await two(t)
    const bea = await signedInAs(t, site.server, 'Bea')
    await join(ines, bea)
    assert.match(await textAt(ines, '/listas/'), /A minha lista 1 por comprar · com Rui Melo, Bea/)
    const his = await textAt(rui, '/listas/')
    assert.match(his, /A minha lista 0 por comprar Opções/)
    assert.match(his, /Lista de Inês 1 por comprar · com Inês, Bea/)

    await ines.get('/carrinho/partilhar')
    const [, ruisId = ''] = /name="id" value="(\d+)"/.exec(ines.page) ?? []
    await press(ines, '/carrinho/partilhar/papel', { id: ruisId, role: 'owner' })
    assert.match(await h1At(rui, `${base}/`), /^Lista de Rui Melo/, 'his own first list is another one')
    assert.match(await textAt(ines, '/listas/'), /Lista de Rui Melo 1 por comprar · com Rui Melo, Bea/)
  })

  test('see who ticked what the other did', async t => {
    const { ines, rui, base, id } = await two(t)
    await rui.get(`${base}/`)
    await tick(rui, base, id)
    assert.match(await textAt(ines, '/carrinho/'), /Leite Mercado · Rui (?!Melo)/)
    assert.doesNotMatch(await textAt(rui, `${base}/`), /Mercado · Rui/, 'he knows')

    await ines.addItem({ tipo: 'Pão', local: '' })
    await tick(ines, '/carrinho', String((await rowOf(ines, 'Pão'))?.id))
    assert.match(await textAt(rui, `${base}/`), /Pão Inês/)
    await press(ines, '/carrinho/quantidade', { step: `${id}:1000` })
    assert.doesNotMatch(await textAt(ines, '/carrinho/'), /· (Rui|Inês)/, 'nobody is taken for who ticked it')
  })

  test('see on an item’s page who put it there, and who changed it', async t => {
    const { ines, rui, base, id } = await two(t)
    const page = `/carrinho/artigo/${id}`
    assert.match(await textAt(ines, page), /Adicionado por Inês/)
    await press(ines, page, { ...(await formOf(ines, '/carrinho', id)), note: 'fresco' })
    await tick(rui, base, id)
    assert.doesNotMatch(await textAt(ines, page), /Editado por/)
    await press(rui, `${base}/artigo/${id}`, { ...(await formOf(rui, base, id)), note: 'do dia' })
    assert.match(await textAt(ines, page), /Adicionado por Inês · Editado por Rui Melo/)

    const alone = await signedInAs(t, site.server, 'Eva')
    await alone.get('/carrinho/')
    await alone.addItem({ tipo: 'Leite' })
    const own = (await rowOf(alone, 'Leite'))?.id
    assert.doesNotMatch(await textAt(alone, `/carrinho/artigo/${own}`), /Adicionado por/)
  })

  test('are told whose change they take back', async t => {
    const { ines, rui, base, id } = await two(t)
    await rui.get(`${base}/`)
    await press(rui, `${base}/apagar`, { id })
    await tick(ines, '/carrinho', id)
    const gone = await textAt(ines, '/carrinho/')
    assert.match(gone, /«Leite» já não está na lista: foi apagado entretanto por Rui Melo/)
    await press(ines, '/carrinho/anular', { version: versionIn(ines.page) })
    assert.match(await textAt(ines, '/carrinho/'), /Anulado o que Rui Melo fez\. «Leite» voltou à lista/)

    await tick(rui, base, id)
    const { text } = await ines.get('/carrinho/historico')
    const [button] = findTags(text, 'button').filter(({ name }) => name === 'from')
    assert.equal(button?.['aria-label'], 'Anular: Rui Melo: Pôs no cesto «Leite».')
    const [, path = ''] = /action="(\/carrinho\/historico\/\d+\/anular)"/.exec(text) ?? []
    await press(ines, path, { from: button?.value ?? '' })
    assert.match(await textAt(ines, '/carrinho/historico'), /Anulado o que Rui Melo fez\./)

    await press(
      ines,
      path.replace(/\d+/, version => String(Number(version) + 1)),
      {}
    )
    assert.match(await textAt(ines, '/carrinho/historico'), /Alteração anulada\./, 'that was her own')
  })

  test('are offered to bring back a deleted item only if they may change the list', async t => {
    const { ines, rui, base, id } = await two(t)
    const bea = await signedInAs(t, site.server, 'Bea')
    await join(ines, bea, { role: 'reader' })
    await press(ines, '/carrinho/apagar', { id })
    for (const client of [rui, bea]) {
      await client.get(`${base}/artigo/${id}`)
      assert.match(await textAt(client, `${base}/`), /foi apagado entretanto por Inês/)
      assert.equal(client.page.includes(`action="${base}/anular"`), client === rui)
    }
  })

  test('are told what became of the box that they unticked, when the item that they ticked was deleted', async t => {
    const { ines, rui, base, id } = await two(t)
    await tick(ines, '/carrinho', id)
    await ines.addItem({ tipo: 'Pão' })
    const form = await rowForm(rui, `${base}/`, 'Pão')
    await press(ines, '/carrinho/apagar', { id: String((await rowOf(ines, 'Pão'))?.id) })
    await rui.postRaw(`${base}/marcar`, form)
    assert.match(await textAt(rui, `${base}/`), /«Leite» voltou à lista/)
  })

  test('are told of ticked and unticked boxes separately', async t => {
    const { ines, rui, base, id } = await two(t)
    await tick(ines, '/carrinho', id)
    await ines.addItem({ tipo: 'Pão' })
    await rui.postRaw(`${base}/marcar`, await rowForm(rui, `${base}/`, 'Pão'))
    assert.match(await textAt(rui, `${base}/`), /1 artigo marcado\. 1 artigo voltou à lista\./)
  })

  test('both read in a search that an item is on an archived list', async t => {
    const { ines, rui } = await two(t)
    const party = String((await ines.post('/listas/', { name: 'Festa' })).headers.location).slice(0, -1)
    await press(ines, `${party}/`, { entry: 'velas' })
    await accept(rui, await invite(ines, {}, party))
    await press(ines, `${party}/guardar`, {})
    for (const client of [ines, rui]) assert.match(await textAt(client, '/procurar?q=velas'), /lista arquivada/)
  })

  test('change two fields of one item, and both hold', async t => {
    const { ines, rui, base, id } = await two(t)
    const [hers, his] = [await formOf(ines, '/carrinho', id), await formOf(rui, base, id)]
    await press(ines, `/carrinho/artigo/${id}`, { ...hers, quantity: '3' })
    await press(rui, `${base}/artigo/${id}`, { ...his, note: 'fresco' })
    const row = await rowOf(ines, 'Leite')
    assert.deepEqual([row?.quantidade, row?.note], [3, 'fresco'])
  })

  test('are shown both values of a field that both changed, whose the other one is, and what they wrote', async t => {
    const { ines, rui, base, id } = await two(t)
    const [hers, his] = [await formOf(ines, '/carrinho', id), await formOf(rui, base, id)]
    await press(rui, `${base}/artigo/${id}`, { ...his, local: 'Lidl' })
    await tick(ines, '/carrinho', id)
    const conflict = await ines.post(`/carrinho/artigo/${id}`, { ...hers, local: 'Aldi', note: 'fresco' })
    assert.equal(conflict.status, 409)
    const said = visibleText(conflict.text)
    assert.ok(said.includes('Rui Melo mudou para: Lidl') && said.includes('O que escreveu: Aldi'), said)
    assert.equal(findInput(conflict.text, 'local')?.value, 'Aldi')
    const now = await rowOf(ines, 'Leite')
    assert.deepEqual([now?.local, now?.note], ['Lidl', 'fresco'])
  })

  test('tick and count one item at once, and neither refuses the other', async t => {
    const { ines, rui, base, id } = await two(t)
    const hers = await formOf(ines, '/carrinho', id)
    await rui.get(`${base}/`)
    await tick(rui, base, id)
    await press(ines, `/carrinho/artigo/${id}`, { ...hers, quantity: '3' })
    await press(ines, '/carrinho/quantidade', { step: `${id}:1000` })
    assert.deepEqual([(await rowOf(ines, 'Leite'))?.quantidade, (await rowOf(ines, 'Leite'))?.done], [4, true])

    await Promise.all([
      press(rui, `${base}/marcar`, { open: id }),
      press(ines, '/carrinho/quantidade', { step: `${id}:1000` })
    ])
    assert.deepEqual([(await rowOf(ines, 'Leite'))?.quantidade, (await rowOf(ines, 'Leite'))?.done], [5, false])
  })
})

/** The change that a message's button takes back. */
const versionIn = (page: string): string => /name="version" value="(\d+)"/.exec(page)?.[1] ?? ''
