import assert from 'node:assert/strict'
import { test } from 'node:test'
import { translator } from '../../src/i18n/index.ts'
import {
  type Client,
  eventually,
  findTags,
  forEachEngine,
  ownProcess,
  sharedSite,
  signedIn,
  startServer,
  visibleText
} from '../helper.ts'

interface Suggested {
  name: string
  quantity: number
  unit: string
  shop: string
  boughtAt: number
}

const suggested = async (client: Client, q = ''): Promise<Suggested[]> =>
  ((await client.getJson(`/sugestoes?q=${encodeURIComponent(q)}`)).json() as { suggestions: Suggested[] }).suggestions

const seeNames = (client: Client, q: string, names: string[]) =>
  eventually(async () =>
    assert.deepEqual(
      (await suggested(client, q)).map(({ name }) => name),
      names
    )
  )

forEachEngine('suggestions', engine => {
  const site = sharedSite(engine)

  const page = '/carrinho/habituais'
  /** The boxes of the page that can be ticked, by what their labels say, with what each would send. */
  const offeredOn = (html: string): [label: string, entry: string][] =>
    html
      .split('<label')
      .slice(1)
      .flatMap(label => {
        const box = findTags(label, 'input').find(({ name }) => name === 'entry')
        return box ? [[visibleText(`<p${label.split('</label')[0]}`).trim(), box.value ?? '']] : []
      })
  /** Marks boxes of the page that is open, and presses a button. */
  const press = (client: Client, entries: string[], path = page) => {
    const hidden = ['csrf_token', 'operation', 'seen'].map((name): [string, string] => [
      name,
      client.hidden(name) ?? ''
    ])
    return client.postRaw(path, [...hidden, ...entries.map((entry): [string, string] => ['entry', entry])])
  }
  const listOf = async (client: Client) => {
    const items = (await client.items()) as unknown as Record<string, unknown>[]
    return items.map(({ tipo, thousandths, unit, local }) => [tipo, thousandths, unit, local].join('|')).sort()
  }
  /** Buys all that is on the first list. */
  const shop = async (client: Client) => {
    const ids = (await client.items()).map(({ id }) => id)
    await client.postJson('/carrinho/marcar', { done: ids, open: [] })
    for (const id of ids) await client.postJson('/apagar_artigo', { id })
  }

  test('what was added is suggested afterwards, with its quantity and shop, as JSON and on a page', async t => {
    const client = await signedIn(t, site.server)
    await client.addItem({ tipo: 'Maçã <b>reineta</b>', quantidade: 3, local: 'Mercado do Bolhão' })
    await seeNames(client, 'maca', ['Maçã <b>reineta</b>'])
    const [one] = await suggested(client, 'MAÇ')
    assert.equal(one?.quantity, 3)
    assert.equal(one?.shop, 'Mercado do Bolhão')
    await shop(client)
    const { text } = await client.get(`${page}?q=maca%20%3Cb`)
    assert.match(text, /&lt;b&gt;reineta/)
    assert.ok(visibleText(text).includes('Mercado do Bolhão'))
    assert.equal((await client.get(`${page}?q=nada`)).status, 200)
    assert.equal(
      (await client.get('/sugestoes?q=maca')).headers.location,
      `${page}?q=maca`,
      'the address of earlier releases'
    )
  })

  test('all that is marked is put on the list one came from by one button, once however often it is sent, and taken back at once', async t => {
    const client = await signedIn(t, site.server)
    await client.get('/carrinho/')
    await client.post('/carrinho/', {
      entry: '1,5 kg laranjas @Pingo Doce\n2 pacotes de "7up"\nsal',
      operation: 'written'
    })
    const before = await listOf(client)
    await eventually(async () => assert.equal((await suggested(client)).length, 3))
    await shop(client)
    await client.get('/listas/')
    const made = await client.post('/listas/', { name: 'Festa', operation: 'party' })
    const party = (made.headers.location ?? '').replace(/\/$/, '')
    const usual = `${party}/habituais`
    const offered = offeredOn((await client.get(usual)).text)
    assert.equal(offered.length, 3)
    const entries = offered.map(([, entry]) => entry)
    for (let sent = 0; sent < 2; sent++) {
      const added = await press(client, entries, usual)
      assert.equal(added.headers.location, `${party}/`)
    }
    assert.deepEqual(await listOf(client), [], 'not the first list')
    const itemsThere = async () => ((await client.getJson(`${party}/`)).json() as { items: object[] }).items
    assert.equal((await itemsThere()).length, 3)
    const { version } = (await client.getJson(`${party}/historico`)).json() as { version: number }
    assert.equal(version, 2, 'the list was made, and one change')
    await client.get(`${party}/`)
    await client.post(`${party}/anular`, { version: '2', operation: 'back' })
    assert.deepEqual(await itemsThere(), [])
    await client.get(page)
    await press(client, entries)
    assert.deepEqual(await listOf(client), before, 'with their units, decimals and shops')
  })

  test('what is to buy already is marked and not offered, nor what was deleted before anybody bought it', async t => {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Arroz', 'Manteiga', 'Mantiega']) await client.addItem({ tipo, quantidade: 1 })
    await seeNames(client, 'm', ['Mantiega', 'Manteiga'])
    const idOf = async (name: string) => (await client.items()).find(({ tipo }) => tipo === name)?.id
    await client.postJson('/apagar_artigo', { id: await idOf('Mantiega') })
    await seeNames(client, 'm', ['Manteiga'])
    const rice = await idOf('Arroz')
    await client.postJson('/carrinho/marcar', { done: [rice], open: [] })
    const { text } = await client.get(page)
    assert.deepEqual(
      offeredOn(text).map(([, entry]) => entry.split(' ')[0]),
      ['Arroz'],
      'it is in the basket'
    )
    assert.ok(visibleText(text).includes(`Manteiga ${translator('pt')('usual.there')}`))

    // What comes back is wanted after all.
    const removal = (await client.postJson('/apagar_artigo', { id: await idOf('Manteiga') })).json() as {
      version: number
    }
    await seeNames(client, 'm', [])
    await client.postJson('/carrinho/anular', { version: removal.version })
    await seeNames(client, 'm', ['Manteiga'])
  })

  test('what is marked is not suggested again, unless it was bought since, and the list stays as it is', async t => {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Arroz', 'Salsa', 'Pato']) await client.addItem({ tipo, quantidade: 1 })
    await eventually(async () => assert.equal((await suggested(client)).length, 3))
    const at = Date.now()
    await shop(client)
    // That it was bought is remembered a moment later, and would count as bought since.
    await eventually(async () => assert.ok((await suggested(client)).every(({ boughtAt }) => boughtAt >= at)))
    const offered = offeredOn((await client.get(page)).text)
    const marked = offered.map(([, entry]) => entry).filter(entry => !entry.startsWith('Pato'))
    const seen = client.hidden('seen')
    await client.addItem({ tipo: 'Salsa', quantidade: 1 })
    await eventually(async () =>
      assert.ok((await suggested(client, 'salsa')).some(({ boughtAt }) => boughtAt > Number(seen)))
    )
    await client.get(page)
    const sent = [['csrf_token', client.hidden('csrf_token')], ['seen', seen], ...marked.map(entry => ['entry', entry])]
    assert.equal((await client.postRaw(`${page}/esquecer`, sent as [string, string][])).headers.location, page)
    assert.deepEqual((await suggested(client)).map(({ name }) => name).sort(), ['Pato', 'Salsa'])
    assert.equal((await client.items()).length, 1)
  })

  test('a form without a mark says so, and one of no box is refused', async t => {
    const client = await signedIn(t, site.server)
    await client.get(page)
    for (const path of [page, `${page}/esquecer`]) {
      const nothing = await press(client, [], path)
      assert.equal(nothing.status, 400)
      assert.ok(visibleText(nothing.text).includes(translator('pt')('move.none')))
      assert.equal((await press(client, ['@Lidl'], path)).status, 400)
      assert.equal(
        (
          await press(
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

  test('forms of the page that earlier releases had add to the first list, and forget', async t => {
    const client = await signedIn(t, site.server)
    await client.addItem({ tipo: 'Arroz', quantidade: 2, local: 'Mercado' })
    await seeNames(client, '', ['Arroz'])
    const [one] = await suggested(client)
    await shop(client)
    const adding = { entry: '2 Arroz @Mercado', operation: 'a-digest-of-the-page' }
    for (let time = 0; time < 2; time++) assert.equal((await client.post('/carrinho/', adding)).status, 303)
    assert.deepEqual(await listOf(client), ['Arroz|2000||Mercado'])
    await eventually(async () => assert.notEqual((await suggested(client))[0]?.boughtAt, one?.boughtAt))
    await client.post('/sugestoes/esquecer', { name: 'Arroz', seen: String(one?.boughtAt) })
    await seeNames(client, '', ['Arroz'])
    const [now] = await suggested(client)
    await client.post('/sugestoes/esquecer', { name: 'Arroz', seen: String(now?.boughtAt) })
    await seeNames(client, '', [])
  })

  test('one and several of a unit are one, in the form that goes with the quantity', async t => {
    const client = await signedIn(t, site.server)
    await client.get('/carrinho/')
    await client.post('/carrinho/', { entry: '1 caixa de ovos', operation: 'box' })
    await eventually(async () =>
      assert.deepEqual(
        (await suggested(client)).map(({ unit }) => unit),
        ['caixa']
      )
    )
    const [eggs] = await client.items()
    await client.postJson('/carrinho/quantidade', { step: `${eggs?.id}:2000` })
    await client.postJson('/carrinho/marcar', { done: [eggs?.id], open: [] })
    await client.postJson('/apagar_artigo', { id: eggs?.id })
    await eventually(async () =>
      assert.deepEqual(
        (await suggested(client)).map(({ quantity, unit }) => `${quantity} ${unit}`),
        ['3 caixas']
      )
    )
    const [[label, entry] = ['', '']] = offeredOn((await client.get(page)).text)
    assert.ok(label.includes('3 caixas'))
    await press(client, [entry])
    await client.postJson('/carrinho/', { entry: '1 caixa ovos', operation: 'more' })
    const items = (await client.items()) as unknown as { thousandths: number; unit: string }[]
    assert.deepEqual(
      items.map(({ thousandths, unit }) => `${thousandths} ${unit}`),
      ['4000 caixas']
    )
  })

  test('what was ticked off counts as bought when it goes, and what was forgotten meanwhile stays forgotten', async t => {
    const client = await signedIn(t, site.server)
    for (const tipo of ['Leite', 'Pão', 'Sal']) await client.addItem({ tipo, quantidade: 1 })
    const scores = async () =>
      (await site.database.query('select name, score from remembered')).filter(({ name }) =>
        ['Leite', 'Pão', 'Sal'].includes(String(name))
      )
    await eventually(async () => assert.equal((await scores()).length, 3))
    const scoreOfName = async (wanted: string) =>
      Number((await scores()).find(({ name }) => name === wanted)?.score ?? Number.NaN)
    const once = await scoreOfName('Leite')
    const ids = (await client.items()).map(({ id }) => id)
    await client.postJson('/carrinho/marcar', { done: ids, open: [] })
    const [salt] = await suggested(client, 'Sal')
    assert.deepEqual((await client.postJson('/sugestoes/esquecer', { name: 'Sal', seen: salt?.boughtAt })).json(), {
      forgotten: true
    })
    const shown = (await client.items()) as unknown as { id: number; version: number }[]
    await client.postJson('/carrinho/limpar', { was: shown.map(({ id, version }) => `${id}:${version}`).join() })
    await eventually(async () => {
      for (const name of ['Leite', 'Pão']) assert.ok((await scoreOfName(name)) > 1.9 * once, name)
    })
    assert.deepEqual((await suggested(client)).map(({ name }) => name).sort(), ['Leite', 'Pão'])
  })

  test('a name that is forgotten loses its place in every shop, and is nowhere among what was learned', async t => {
    const client = await signedIn(t, site.server)
    for (const local of ['Lidl', 'Aldi']) {
      for (const tipo of ['Medicamento', 'Pão']) await client.addItem({ tipo, quantidade: 1, local })
      await client.postJson('/lojas/mover', { shop: local, name: 'Medicamento', end: '1' })
    }
    await seeNames(client, 'med', ['Medicamento'])
    const kept = async () => JSON.stringify(await site.database.query('select ordered, trips from shop_orders'))
    assert.match(await kept(), /Medicamento/)
    const [one] = await suggested(client, 'med')
    const forget = () => client.postJson('/sugestoes/esquecer', { name: 'MEDICAMENTO', seen: one?.boughtAt })
    assert.deepEqual((await forget()).json(), { forgotten: true })
    assert.doesNotMatch(await kept(), /medicamento/i)
    assert.match(await kept(), /Pão/)
    assert.deepEqual((await forget()).json(), { forgotten: false })
  })

  test("nobody's names are ever another's, nor forgotten by another", async t => {
    const [ana, rui] = [await signedIn(t, site.server), await signedIn(t, site.server)]
    await ana.addItem({ tipo: 'Medicamento' })
    await seeNames(ana, '', ['Medicamento'])
    for (const q of ['', 'm', 'med', 'medicamento']) assert.deepEqual(await suggested(rui, q), [])
    assert.ok(!(await rui.get(page)).text.includes('Medicamento'))
    const [one] = await suggested(ana)
    await rui.get(page)
    const answer = await rui.postJson('/sugestoes/esquecer', { name: 'Medicamento', seen: one?.boughtAt })
    assert.deepEqual(answer.json(), { forgotten: false })
    await seeNames(ana, '', ['Medicamento'])
  })

  test('whoever is signed out is asked to log in, programs with 401', async t => {
    const client = await signedIn(t, site.server)
    await client.logout()
    assert.equal((await client.getJson('/sugestoes?q=a')).status, 401)
    const page = await client.get('/sugestoes?q=a')
    assert.equal(page.headers.location, `/login?next=${encodeURIComponent('/sugestoes?q=a')}`)
  })

  test('a query of anything is answered', async t => {
    const client = await signedIn(t, site.server)
    for (const q of ['%00', '%', '_', "'", '%F0%9F%A7%80', 'a'.repeat(3000), '&q=a&q=b', '%EF%BF%BF', '%E2%80%8F']) {
      assert.equal((await client.getJson(`/sugestoes?q=${q}`)).status, 200, q)
    }
    for (const seen of ['', '-1', '1e3', 'x', '99999999999999999999']) {
      const answer = await client.postJson('/sugestoes/esquecer', { name: 'x', seen })
      assert.deepEqual(answer.json(), { forgotten: false }, seen)
    }
    assert.equal((await client.postJson('/sugestoes/esquecer', { name: ['x'], seen: 1 })).status, 400)
  })

  test('a server that leaves remembers first what was added just before', ownProcess, async t => {
    const leaving = await startServer(t, site.database.env)
    const client = await signedIn(t, leaving)
    const names = Array.from({ length: 5 }, (_, n) => `Artigo ${n}`)
    await Promise.all(names.map((tipo, n) => client.addItem({ tipo }, { operation: `key-${n}` })))
    assert.equal(await leaving.stop(), 0)
    client.moveTo(site.server)
    assert.deepEqual((await suggested(client)).map(({ name }) => name).sort(), names)
  })
})

forEachEngine('what cannot be remembered', engine => {
  const site = sharedSite(engine)

  test('is added to the list all the same, and said in the log', async t => {
    const client = await signedIn(t, site.server)
    await site.database.query('drop table remembered')
    assert.equal((await client.addItem({ tipo: 'Sal' })).status, 303)
    assert.equal((await client.items()).length, 1)
    const { logs } = site.server
    await eventually(() => {
      const isSaid = logs.some(line => line.includes('could not be remembered'))
      assert.ok(isSaid, `not in the log:\n${logs.slice(-20).join('\n')}`)
    })
    assert.equal((await client.get('/health/ready')).status, 200)
  })
})
