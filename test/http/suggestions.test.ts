import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { readTiles } from '../helper/tiles.ts'
import {
  createSignedInClient,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  needsOwnProcess,
  scaledTimeout,
  setUpSuiteSite,
  startTestServerProcess,
  type TestClient
} from '../helper.ts'

interface Suggestion {
  name: string
  quantity: number
  unit: string
  shop: string
  boughtAt: number
}

const getSuggestions = async (client: TestClient, q = ''): Promise<Suggestion[]> =>
  ((await client.getJson(`/carrinho/sugestoes?q=${encodeURIComponent(q)}`)).json() as { suggestions: Suggestion[] })
    .suggestions

const dismiss = (client: TestClient, entry: unknown, seen: unknown) =>
  client.postJson('/carrinho/habituais/esquecer', { entry, seen: String(seen) })

const waitForNames = (client: TestClient, q: string, names: string[]) =>
  eventually(async () =>
    assert.deepEqual(
      (await getSuggestions(client, q)).map(({ name }) => name),
      names
    )
  )

forEachEngine('suggestions', engine => {
  const site = setUpSuiteSite(engine)

  const page = '/carrinho/habituais'
  /** Returns the entries of the regulars that the page offers to hide. */
  const readCheckboxes = (html: string): string[] =>
    findHtmlTagAttributes(html, 'input').flatMap(({ name, value = '' }) => (name === 'entry' ? value : []))
  /** Submits the current page's form with these checkboxes selected. */
  const submitSelection = (client: TestClient, entries: string[], path = page) => {
    const hidden = ['csrf_token', 'operation', 'seen'].map((name): [string, string] => [
      name,
      client.hidden(name) ?? ''
    ])
    return client.postRaw(path, [...hidden, ...entries.map((entry): [string, string] => ['entry', entry])])
  }
  /** Ticks and then deletes every item of the first list. */
  const buyAll = async (client: TestClient) => {
    const ids = (await client.items()).map(({ id }) => id)
    await client.postJson('/carrinho/marcar', { done: ids, open: [] })
    for (const id of ids) await client.postJson('/apagar_artigo', { id })
  }

  test('an added item is suggested afterwards, with its quantity and shop, as JSON and on the page', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Maçã <b>reineta</b>', quantidade: 3, local: 'Mercado do Bolhão' })
    await waitForNames(client, 'maca', ['Maçã <b>reineta</b>'])
    const [suggestion] = await getSuggestions(client, 'MAÇ')
    assert.equal(suggestion?.quantity, 3)
    assert.equal(suggestion?.shop, 'Mercado do Bolhão')
    await buyAll(client)
    const { text } = await client.get(`${page}?q=maca%20%3Cb`)
    assert.match(text, /&lt;b&gt;reineta/)
    assert.ok(extractVisibleText(text).includes('Mercado do Bolhão'))
    assert.equal((await client.get(`${page}?q=nada`)).status, 200)
    assert.equal((await client.get('/carrinho/sugestoes?q=maca')).headers.location, `${page}?q=maca`)
  })

  test('items on the list are marked, and items deleted unticked are not suggested', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Arroz', 'Manteiga', 'Mantiega']) await client.addItem({ tipo, quantidade: 1 })
    await waitForNames(client, 'm', ['Mantiega', 'Manteiga'])
    const getItemId = async (name: string) => (await client.items()).find(({ tipo }) => tipo === name)?.id
    await client.postJson('/apagar_artigo', { id: await getItemId('Mantiega') })
    await waitForNames(client, 'm', ['Manteiga'])
    const rice = await getItemId('Arroz')
    await client.postJson('/carrinho/marcar', { done: [rice], open: [] })
    const { text } = await client.get(page)
    const marked = readTiles(text).filter(({ isMarked }) => isMarked)
    assert.deepEqual(
      marked.map(({ name }) => name),
      ['Manteiga'],
      'a ticked item is offered again'
    )

    // Undoing a deletion restores the suggestion.
    const removal = (await client.postJson('/apagar_artigo', { id: await getItemId('Manteiga') })).json() as {
      version: number
    }
    await waitForNames(client, 'm', [])
    await client.postJson('/carrinho/anular', { version: removal.version })
    await waitForNames(client, 'm', ['Manteiga'])
  })

  test('dismissed suggestions are deleted unless bought since, and the list is unchanged', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Arroz', 'Salsa', 'Pato']) await client.addItem({ tipo, quantidade: 1 })
    await eventually(async () => assert.equal((await getSuggestions(client)).length, 3))
    const beforePurchase = Date.now()
    await buyAll(client)
    // The purchase is recorded asynchronously. Wait for it, or it would count as bought since.
    await eventually(async () =>
      assert.ok((await getSuggestions(client)).every(({ boughtAt }) => boughtAt >= beforePurchase))
    )
    const offered = readCheckboxes((await client.get(page)).text)
    const selected = offered.filter(entry => !entry.startsWith('Pato'))
    const seen = client.hidden('seen')
    await client.addItem({ tipo: 'Salsa', quantidade: 1 })
    await eventually(async () =>
      assert.ok((await getSuggestions(client, 'salsa')).some(({ boughtAt }) => boughtAt > Number(seen)))
    )
    await client.get(page)
    const form = [
      ['csrf_token', client.hidden('csrf_token')],
      ['seen', seen],
      ...selected.map(entry => ['entry', entry])
    ]
    assert.equal((await client.postRaw(`${page}/esquecer`, form as [string, string][])).headers.location, page)
    assert.deepEqual((await getSuggestions(client)).map(({ name }) => name).sort(), ['Pato', 'Salsa'])
    assert.equal((await client.items()).length, 1)
  })

  test('an empty selection gets an error message, and invalid or too many entries get 400', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get(page)
    for (const path of [page, `${page}/esquecer`]) {
      const empty = await submitSelection(client, [], path)
      assert.equal(empty.status, 400)
      if (path !== page) assert.ok(extractVisibleText(empty.text).includes(getTranslatorForLanguage('pt')('move.none')))
      assert.equal((await submitSelection(client, ['@Lidl'], path)).status, 400)
      assert.equal(
        (
          await submitSelection(
            client,
            Array.from({ length: 61 }, (_, n) => `Artigo ${n}`),
            path
          )
        ).status,
        400
      )
    }
    assert.deepEqual(await client.items(), [])
  })

  test('singular and plural units are one suggestion, inflected for the quantity', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get('/carrinho/')
    await client.post('/carrinho/', { entry: '1 caixa de ovos', operation: 'box' })
    await eventually(async () =>
      assert.deepEqual(
        (await getSuggestions(client)).map(({ unit }) => unit),
        ['caixa']
      )
    )
    const [eggs] = await client.items()
    await client.postJson('/carrinho/quantidade', { step: `${eggs?.id}:2000` })
    await client.postJson('/carrinho/marcar', { done: [eggs?.id], open: [] })
    await client.postJson('/apagar_artigo', { id: eggs?.id })
    await eventually(async () =>
      assert.deepEqual(
        (await getSuggestions(client)).map(({ quantity, unit }) => `${quantity} ${unit}`),
        ['3 caixas']
      )
    )
    const [{ details, entry } = assert.fail('no tile')] = readTiles((await client.get(page)).text)
    assert.equal(details, '3 caixas')
    await submitSelection(client, [entry])
    await client.postJson('/carrinho/', { entry: '1 caixa ovos', operation: 'more' })
    const items = (await client.items()) as unknown as { thousandths: number; unit: string }[]
    assert.deepEqual(
      items.map(({ thousandths, unit }) => `${thousandths} ${unit}`),
      ['4000 caixas']
    )
  })

  test('clearing ticked items counts them as bought, but does not restore a dismissed suggestion', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await client.addItem({ tipo, quantidade: 1 })
    const getScores = async () =>
      (await site.database.query('select name, score from remembered')).filter(({ name }) =>
        ['Leite', 'Pão', 'Sal'].includes(String(name))
      )
    await eventually(async () => assert.equal((await getScores()).length, 3))
    const getScore = async (itemName: string) =>
      Number((await getScores()).find(({ name }) => name === itemName)?.score ?? Number.NaN)
    const initialScore = await getScore('Leite')
    const ids = (await client.items()).map(({ id }) => id)
    await client.postJson('/carrinho/marcar', { done: ids, open: [] })
    const [salt] = await getSuggestions(client, 'Sal')
    assert.deepEqual((await dismiss(client, 'Sal', salt?.boughtAt)).json(), {
      forgotten: 1
    })
    const items = (await client.items()) as unknown as { id: number; version: number }[]
    await client.postJson('/carrinho/limpar', { was: items.map(({ id, version }) => `${id}:${version}`).join() })
    await eventually(async () => {
      for (const name of ['Leite', 'Pão']) assert.ok((await getScore(name)) > 1.9 * initialScore, name)
    })
    assert.deepEqual((await getSuggestions(client)).map(({ name }) => name).sort(), ['Leite', 'Pão'])
  })

  test('dismissing a suggestion also removes its name from every shop’s order and learned trips', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const local of ['Lidl', 'Aldi']) {
      for (const tipo of ['Medicamento', 'Pão']) await client.addItem({ tipo, quantidade: 1, local })
      await client.postJson('/carrinho/lojas/mover', { shop: local, name: 'Medicamento', end: '1' })
    }
    await waitForNames(client, 'med', ['Medicamento'])
    const readShopOrders = async () =>
      JSON.stringify(await site.database.query('select ordered, trips from shop_orders'))
    assert.match(await readShopOrders(), /Medicamento/)
    const [suggestion] = await getSuggestions(client, 'med')
    const forget = () => dismiss(client, 'MEDICAMENTO', suggestion?.boughtAt)
    assert.deepEqual((await forget()).json(), { forgotten: 1 })
    assert.doesNotMatch(await readShopOrders(), /medicamento/i)
    assert.match(await readShopOrders(), /Pão/)
    assert.deepEqual((await forget()).json(), { forgotten: 0 })
  })

  test('an account can neither see nor dismiss another account’s suggestions', async t => {
    const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    await ana.addItem({ tipo: 'Medicamento' })
    await waitForNames(ana, '', ['Medicamento'])
    for (const q of ['', 'm', 'med', 'medicamento']) assert.deepEqual(await getSuggestions(rui, q), [])
    assert.ok(!(await rui.get(page)).text.includes('Medicamento'))
    const [suggestion] = await getSuggestions(ana)
    await rui.get(page)
    const response = await dismiss(rui, 'Medicamento', suggestion?.boughtAt)
    assert.deepEqual(response.json(), { forgotten: 0 })
    await waitForNames(ana, '', ['Medicamento'])
  })

  test('an anonymous client is redirected to the login page, or gets 401 as JSON', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.logout()
    assert.equal((await client.getJson('/carrinho/sugestoes?q=a')).status, 401)
    const page = await client.get('/carrinho/sugestoes?q=a')
    assert.equal(page.headers.location, `/login?next=${encodeURIComponent('/carrinho/sugestoes?q=a')}`)
  })

  test('unusual queries and seen values cause no error', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const q of ['%00', '%', '_', "'", '%F0%9F%A7%80', 'a'.repeat(3000), '&q=a&q=b', '%EF%BF%BF', '%E2%80%8F']) {
      assert.equal((await client.getJson(`/carrinho/sugestoes?q=${q}`)).status, 200, q)
    }
    for (const seen of ['', '-1', '1e3', 'x', '99999999999999999999']) {
      const response = await dismiss(client, 'x', seen)
      assert.deepEqual(response.json(), { forgotten: 0 }, seen)
    }
    assert.equal((await client.postJson('/carrinho/habituais/esquecer', { entry: [{}], seen: 1 })).status, 400)
  })

  test('a server that shuts down first stores its pending suggestions', needsOwnProcess, async t => {
    const stoppingServer = await startTestServerProcess(t, site.database.env)
    const client = await createSignedInClient(t, stoppingServer)
    const names = Array.from({ length: 5 }, (_, n) => `Artigo ${n}`)
    const responses = await Promise.all(names.map((tipo, n) => client.addItem({ tipo }, { operation: `key-${n}` })))
    for (const { status } of responses) assert.equal(status, 303)
    assert.equal(await stoppingServer.stop(), 0, stoppingServer.logs.join('\n'))
    assert.doesNotMatch(stoppingServer.logs.join('\n'), /failed to update suggestions/)
    client.moveTo(site.server)
    assert.deepEqual((await getSuggestions(client)).map(({ name }) => name).sort(), names)
  })
})

forEachEngine(
  'a slow write of a suggestion',
  engine => {
    const site = setUpSuiteSite(engine, { env: { DB_STATEMENT_MS: scaledTimeout(6000) } })

    test('may take DB_STATEMENT_MS, and a shutdown waits for it', async t => {
      await site.database.query('create trigger slow before insert on remembered for each row do sleep(2.5)')
      const client = await createSignedInClient(t, site.server)
      await client.addItem({ tipo: 'Sal' })
      assert.equal(await site.server.stop(), 0)
      assert.doesNotMatch(site.server.logs.join('\n'), /failed to update suggestions/)
      assert.equal((await site.database.query('select name from remembered')).length, 1)
    })
  },
  { only: ['mariadb'] }
)

forEachEngine('a failure to store a suggestion', engine => {
  const site = setUpSuiteSite(engine)

  test('is logged, and the item is still added', async t => {
    const client = await createSignedInClient(t, site.server)
    await site.database.query('drop table remembered')
    assert.equal((await client.addItem({ tipo: 'Sal' })).status, 303)
    assert.equal((await client.items()).length, 1)
    const { logs } = site.server
    await eventually(() => {
      const isLogged = logs.some(line => line.includes('failed to update suggestions'))
      assert.ok(isLogged, `not in the log:\n${logs.slice(-20).join('\n')}`)
    })
    assert.equal((await client.get('/health/ready')).status, 200)
  })
})
