import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MAX_NOTE_LENGTH } from '../../src/model/limits.ts'
import {
  assertProblemResponse,
  createTestList,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  type TestList
} from '../helper.ts'

forEachEngine('a price that goes to a list with another currency', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  /** Creates a list with the typed items, and one in euros. */
  async function createLists(entry: string): Promise<Record<'source' | 'target', TestList>> {
    const [source, target] = [await createTestList(site.users.ana), await createTestList(site.users.ana)]
    await source.type(entry)
    await target.type('sal 1€')
    return { source, target }
  }
  const readItem = async (list: TestList, name: string) => {
    const { note, price } = await list.getItem(name)
    return { note, price }
  }
  const listIds = async (list: TestList) => (await list.getItems()).map(({ id }) => id)
  const submitMovePage = async (source: TestList, target: TestList, action: string) =>
    source.submit('/mover', '/mover', { id: (await listIds(source))[0] ?? '', to: target.id, do: action })
  const submitFill = async (source: TestList, target: TestList) => {
    await target.getPage('/opcoes')
    return target.user.post('/listas/encher', { from: source.id, to: target.id })
  }

  const pages = {
    'the move page': (source: TestList, target: TestList) => submitMovePage(source, target, 'mover'),
    'the copy page': (source: TestList, target: TestList) => submitMovePage(source, target, 'copiar'),
    'a template': submitFill
  }
  const inEnglish = { headers: { 'accept-language': 'en, de' } }
  const apiRoutes = {
    move: async (source: TestList, target: TestList) =>
      source.user.api.post(`${source.apiPath}/move`, { items: await listIds(source), to: target.id }, inEnglish),
    copy: async (source: TestList, target: TestList) =>
      source.user.api.post(`${source.apiPath}/copy`, { items: await listIds(source), to: target.id }, inEnglish),
    fill: (source: TestList, target: TestList) =>
      source.user.api.post(`${target.apiPath}/fill`, { from: source.id }, inEnglish)
  }

  for (const [route, submit] of Object.entries(pages)) {
    test(`goes into the note through ${route}, which says so, and becomes no last price`, async () => {
      const { source, target } = await createLists('coffee 189 CZK')
      const { headers } = await submit(source, target)
      const { text } = await source.user.get(String(headers.location))
      assert.match(extractVisibleText(text), /1 preço em CZK passou para a nota do artigo, porque .* usa EUR/)
      assert.deepEqual(await readItem(target, 'coffee'), { note: '189,00 CZK', price: null })
      await target.buy('coffee')
      await target.type('coffee')
      assert.equal((await target.getItem('coffee')).price, null)
    })

    test(`is rejected by ${route}, which names the item, if the note has no room`, async () => {
      const { source, target } = await createLists('coffee 189 CZK')
      const note = 'x'.repeat(MAX_NOTE_LENGTH - 5)
      await source.edit('coffee', { note })
      const response = await submit(source, target)
      const { text } = response.status === 303 ? await source.user.get(String(response.headers.location)) : response
      assert.match(extractVisibleText(text), /o preço de «.?coffee.?» não cabe na nota/)
      assert.deepEqual(await readItem(source, 'coffee'), { note, price: 189 })
      assert.equal((await target.getItems()).length, 1)
    })
  }

  for (const [route, send] of Object.entries(apiRoutes)) {
    test(`is noted with what it was for by the API’s ${route}`, async () => {
      const notes = {
        yoghurts: ['3 yoghurts £0.35', '0.35 GBP each'],
        lemons: ['3 lemons for £2', '3 for 2.00 GBP'],
        ham: ['500 g ham £4.50', '4.50 GBP/500 g'],
        cheese: ['250 g cheese £8.99/kg', '8.99 GBP/kg'],
        salmon: ['salmon £20/kg', '20.00 GBP/kg'],
        bread: ['bread', '']
      }
      const { source, target } = await createLists(
        Object.values(notes)
          .map(([entry]) => entry)
          .join('\n')
      )
      await send(source, target)
      for (const [name, [, note]] of Object.entries(notes))
        assert.deepEqual(await readItem(target, name), { note, price: null })
      assert.doesNotMatch(extractVisibleText(await target.getPage()), /€\/kg/)
    })

    test(`is rejected by the API’s ${route} if the note has no room`, async () => {
      const { source, target } = await createLists('coffee 189 CZK')
      await source.edit('coffee', { note: 'x'.repeat(MAX_NOTE_LENGTH) })
      assertProblemResponse(await send(source, target), 409, 'other_currency')
    })
  }

  test('is not mentioned if no moved item has one', async () => {
    const { source, target } = await createLists('coffee 189 CZK')
    await source.type('bread')
    await submitMovePage(source, target, 'mover')
    assert.doesNotMatch(extractVisibleText(await source.getPage()), /EUR/)
  })

  test('returns to its row when the move is undone, and to the note when it is redone', async () => {
    const { source, target } = await createLists('flour £1.20')
    await source.edit('flour', { note: 'wholemeal' })
    const { version: _, ...original } = await source.getItem('flour')
    const undo = await source.undo(await source.post('/move', { items: [original.id], to: target.id }))
    const { version: __, ...returned } = await source.getItem('flour')
    assert.deepEqual(returned, original)
    await source.undo(undo)
    assert.deepEqual(await readItem(target, 'flour'), { note: 'wholemeal\n1,20 GBP', price: null })
  })

  test('joins the note of a row that it merges with, once, and leaves that row’s price and amounts valid', async () => {
    const { source, target } = await createLists('200 g butter £2\n  > salted\n  > ≈ 1 cup\n  > + 3 tbsp')
    await target.type('100 g butter 10 €/kg\n  > Irish\n  > + 1 tbsp')
    for (const _ of [1, 2]) await submitFill(source, target)
    const { quantity, price, note } = await target.getItem('butter')
    assert.deepEqual([quantity, price, note], [500, 10, 'Irish\nsalted\n2,00 GBP/200 g\n≈ 2,5 cups\n+ 7 tbsp'])
  })

  test('gets a row of its own if the listed one has no room in its note', async () => {
    const { source, target } = await createLists('coffee 189 CZK')
    const note = 'x'.repeat(MAX_NOTE_LENGTH)
    await target.add({ name: 'coffee', note })
    await submitMovePage(source, target, 'copiar')
    const notes = (await target.getItems()).map(item => item.note)
    assert.deepEqual(notes, ['189,00 CZK', note, ''])
  })

  test('stays a note when the list is exported and imported again', async () => {
    const { source, target } = await createLists('500 g ham £4.50')
    await submitMovePage(source, target, 'mover')
    const { api } = source.user
    for (const format of ['csv', 'json', 'md']) {
      const copy = await createTestList(site.users.ana)
      const { text } = await api.get(`${target.apiPath}/export?format=${format}`)
      await api.post(`/import?to=${copy.id}`, undefined, { headers: { 'content-type': 'text/plain' }, raw: text })
      assert.deepEqual(await readItem(copy, 'ham'), { note: '4,50 GBP/500 g', price: null }, format)
    }
  })

  test('is rejected when our own export is imported, in each format', async () => {
    for (const entry of ['coffee 189 CZK', 'salmon $20/kg']) {
      const { source, target } = await createLists(entry)
      const { api } = source.user
      for (const format of ['csv', 'json', 'md']) {
        const { text } = await api.get(`${source.apiPath}/export?format=${format}`)
        const file = { headers: { 'content-type': 'text/plain' }, raw: text }
        assertProblemResponse(await api.post(`/import?to=${target.id}`, undefined, file), 409, 'other_currency')
      }
    }
  })
})
