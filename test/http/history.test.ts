import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { getTranslatorForLanguage } from '../../src/i18n/index.ts'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import {
  createSignedInClient,
  extractVisibleText,
  findHtmlTagAttributes,
  openTestStore,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

interface HistoryEntry {
  version: number
  kind: string
  text: string
  who: string
  at: string
  canUndo: boolean
  undoneBy: number | null
}
interface HistoryPage {
  version: number
  changes: HistoryEntry[]
  older: number | null
}

describe('the history page', () => {
  const site = setUpSuiteSite('sqlite')

  const getHistory = async (client: TestClient, query = ''): Promise<HistoryPage> => {
    const response = await client.getJson(`/carrinho/historico${query}`)
    assert.equal(response.status, 200, response.text)
    return response.json() as HistoryPage
  }
  const getTexts = async (client: TestClient) => (await getHistory(client)).changes.map(({ text }) => text)
  const getItemNames = async (client: TestClient) => (await client.items()).map(({ tipo }) => tipo).sort()
  const submitAction = async (client: TestClient, path: string) => {
    await client.get('/carrinho/historico')
    return client.post(`/carrinho/historico/${path}`, { operation: client.hidden('operation') ?? '' })
  }
  /** Opens the item service on the site's database, to make changes as other pages do. */
  const openItemService = async (t: { after(cleanup: () => Promise<unknown>): void }) => {
    const { createItemService } = await import('../../src/lists/items/service.ts')
    const store = await openTestStore(t, site.database.env)
    return { itemService: createItemService(store), createSession: () => store.createSession() }
  }
  const getAccountId = async (client: { account: { email: string } }) => {
    const [row] = await site.database.query(`select id_cliente from clientes where email = '${client.account.email}'`)
    return Number(row?.id_cliente)
  }

  test('describes each change with its author and time, newest first, in the reader’s language', async t => {
    const client = await createSignedInClient(t, site.server)
    const listRef = createOwnerListAccess(await getAccountId(client))
    await client.addItem({ tipo: 'Laranjas', quantidade: 2, local: 'Mercado' })
    await client.addItem({ tipo: 'Pão', quantidade: 1, local: 'Padaria' })
    const ids = new Map((await client.items()).map(({ tipo, id }) => [tipo, Number(id)]))
    const [oranges, bread] = [ids.get('Laranjas') ?? 0, ids.get('Pão') ?? 0]
    const { itemService, createSession } = await openItemService(t)
    await itemService.tick(createSession(), listRef, { done: [bread] })
    await itemService.adjust(createSession(), listRef, oranges, 1000)
    await itemService.edit(createSession(), listRef, oranges, {
      name: { value: 'Laranjas doces' },
      shop: { value: 'Praça' },
      unit: { value: 'kg' }
    })
    await itemService.tick(createSession(), listRef, { open: [bread] })
    await itemService.tick(createSession(), listRef, { open: [bread] })
    await itemService.removeItems(createSession(), listRef, [bread])
    const { version, changes } = await getHistory(client)
    assert.equal(version, 8)
    assert.deepEqual(
      changes.map(({ text }) => text),
      [
        'Apagou «Pão».',
        'Sem alterações.',
        'Devolveu «Pão» à lista.',
        'Editou «Laranjas» (quantidade: 3 → 3 kg; nome: Laranjas → Laranjas doces; loja: Mercado → Praça).',
        'Editou «Laranjas» (quantidade: 2 → 3).',
        'Pôs no cesto «Pão».',
        'Adicionou «Pão (Padaria)».',
        'Adicionou «Laranjas (2, Mercado)».'
      ]
    )
    for (const change of changes) {
      assert.equal(change.who, client.account.name)
      assert.ok(Math.abs(Date.parse(change.at) - Date.now()) < 10 * 60_000)
    }
    const page = extractVisibleText((await client.get('/carrinho/historico')).text)
    assert.ok(page.includes('Pôs no cesto «Pão».') && page.includes(client.account.name))
    assert.match(page, /um ano e depois apagam-se/, 'the page states the retention period')

    for (const [language, expected] of [
      ['en', 'Put “Pão” in the basket.'],
      ['es', 'Puso en la cesta «Pão».']
    ] as const) {
      const response = await client.get('/carrinho/historico', {
        'accept-language': language,
        accept: 'application/json'
      })
      assert.ok(
        (response.json() as HistoryPage).changes.some(({ text }) => text === expected),
        language
      )
    }
  })

  test('groups consecutive ticks into one entry with one undo, and hides no-op changes', async t => {
    const client = await createSignedInClient(t, site.server)
    const listRef = createOwnerListAccess(await getAccountId(client))
    const { itemService, createSession } = await openItemService(t)
    for (const tipo of ['Arroz', 'Leite', 'Pão', 'Sal']) await client.addItem({ tipo })
    const ids = (await client.items()).map(({ id }) => Number(id))
    for (const id of ids) await itemService.tick(createSession(), listRef, { done: [id] })
    await itemService.tick(createSession(), listRef, { done: ids })
    const splitEntries = (html: string) => html.split('<li id="c-').slice(1)
    const { text } = await client.get('/carrinho/historico')
    const lines = splitEntries(text)
    assert.equal(lines.length, 5, 'four additions, and the ticks')
    const [ticks = ''] = lines
    assert.match(extractVisibleText(ticks), /4 artigos/)
    const [link] = findHtmlTagAttributes(ticks, 'a')
    assert.equal(link?.href, '/carrinho/historico/8', 'the entry links to the list at that version')
    const [button] = findHtmlTagAttributes(ticks, 'button')
    assert.match(button?.['aria-label'] ?? '', /^Anular: .*4 artigos/, 'the label names the change')
    assert.doesNotMatch(extractVisibleText(text), /altera[^ ]+ \d/i, 'no version numbers')
    assert.equal(
      findHtmlTagAttributes(text, 'h2').filter(heading => heading.class === 'day' && heading.hidden === undefined)
        .length,
      1,
      'one heading per day'
    )
    const form = { operation: client.hidden('operation') ?? '', from: button?.value ?? '' }
    assert.equal((await client.post('/carrinho/historico/8/anular', form)).status, 303)
    const rows = (await client.items()) as unknown as { done: boolean }[]
    assert.ok(rows.every(({ done }) => !done))
    const [undo = '', undone = ''] = splitEntries((await client.get('/carrinho/historico')).text)
    assert.match(extractVisibleText(undo), /Anulou a marcação de «/)
    assert.match(undone, /class="undone"/)
  })

  test('shows the list as of any version, including version 0', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['um', 'dois', 'três']) await client.addItem({ tipo })
    const [item] = (await client.items()).filter(({ tipo }) => tipo === 'dois')
    await client.post('/apagar_artigo', { id: String(item?.id) })
    const getNamesAt = async (version: number) => {
      const response = await client.getJson(`/carrinho/historico/${version}`)
      assert.equal(response.status, 200, String(version))
      return (response.json() as { items: { type: string }[] }).items.map(({ type }) => type).sort()
    }
    assert.deepEqual(await getNamesAt(0), [])
    assert.deepEqual(await getNamesAt(1), ['um'])
    assert.deepEqual(await getNamesAt(3), ['dois', 'três', 'um'])
    assert.deepEqual(await getNamesAt(4), ['três', 'um'])
    const page = await client.get('/carrinho/historico/2')
    assert.match(extractVisibleText(page.text), /dois.*um/)
    assert.ok(findHtmlTagAttributes(page.text, 'form').some(({ action }) => action === '/carrinho/historico/2/repor'))
    const currentPage = await client.get('/carrinho/historico/4')
    assert.ok(!findHtmlTagAttributes(currentPage.text, 'form').some(({ action }) => action?.endsWith('/repor')))
    for (const version of ['5', '999999999', '-1', 'x', '1.5']) {
      assert.equal((await client.get(`/carrinho/historico/${version}`)).status, 404, version)
    }
  })

  test('a change can be undone once, and the undo can itself be undone', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['fica', 'sai']) await client.addItem({ tipo })
    assert.equal((await submitAction(client, '2/anular')).status, 303)
    assert.deepEqual(await getItemNames(client), ['fica'])
    let { changes } = await getHistory(client)
    assert.match(changes[0]?.text ?? '', /^Anulou a adição de «sai/)
    assert.deepEqual([changes[1]?.undoneBy, changes[1]?.canUndo], [3, false])
    const secondUndo = await submitAction(client, '2/anular')
    assert.equal(secondUndo.headers.location, '/carrinho/historico')
    assert.match(extractVisibleText((await client.get('/carrinho/historico')).text), /já tinha sido anulada/)
    assert.equal((await submitAction(client, '3/anular')).status, 303)
    assert.deepEqual(await getItemNames(client), ['fica', 'sai'])
    changes = (await getHistory(client)).changes
    assert.equal(changes.find(({ version }) => version === 2)?.canUndo, true)
    assert.equal(changes[0]?.text, 'Outra vez: Adicionou «sai (5, Mercado)».')
    assert.equal((await submitAction(client, '4/anular')).status, 303)
    assert.equal((await getHistory(client)).changes[0]?.text, 'Anulou a adição de «sai (5)».')
  })

  test('undo is rejected with a reason if the item has changed since, or the change is too old', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'leite' })
    const [milk] = await client.items()
    const listRef = createOwnerListAccess(await getAccountId(client))
    const { itemService, createSession } = await openItemService(t)
    await itemService.edit(createSession(), listRef, Number(milk?.id), { shop: { value: 'um' } })
    await itemService.edit(createSession(), listRef, Number(milk?.id), { shop: { value: 'dois' } })
    await submitAction(client, '2/anular')
    assert.match(
      extractVisibleText((await client.get('/carrinho/historico')).text),
      /Nada foi anulado: o artigo foi alterado outra vez/
    )
    const [list] = await site.database.query(`select id from lists where first_of = ${listRef.ownerId}`)
    const monthAgo = Date.now() - 31 * 24 * 60 * 60_000
    await site.database.query(`update changes set at = ${monthAgo} where list_id = ${list?.id} and version = 3`)
    assert.equal((await getHistory(client)).changes[0]?.canUndo, false)
    await submitAction(client, '3/anular')
    assert.match(extractVisibleText((await client.get('/carrinho/historico')).text), /mais de 30 dias/)
    assert.equal((await client.items())[0]?.local, 'dois')
  })

  test('restoring a version is idempotent, and can be undone', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['um', 'dois', 'três']) await client.addItem({ tipo })
    const [item] = (await client.items()).filter(({ tipo }) => tipo === 'um')
    await client.post('/apagar_artigo', { id: String(item?.id) })
    await client.get('/carrinho/historico/2')
    const operation = client.hidden('operation') ?? ''
    for (let attempt = 0; attempt < 2; attempt++) {
      assert.equal((await client.post('/carrinho/historico/2/repor', { operation })).status, 303)
    }
    assert.deepEqual(await getItemNames(client), ['dois', 'um'])
    const [latest] = await getTexts(client)
    assert.equal(latest, getTranslatorForLanguage('pt')('history.restoredVersion'))
    assert.equal((await getHistory(client)).version, 5, 'sent twice, applied once')
    assert.equal((await submitAction(client, '5/anular')).status, 303)
    assert.deepEqual(await getItemNames(client), ['dois', 'três'])
  })

  test('is paginated, and names items that have since been deleted', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Sal', quantidade: 1 })
    const [salt] = await client.items()
    const listRef = createOwnerListAccess(await getAccountId(client))
    const { itemService, createSession } = await openItemService(t)
    for (let n = 0; n < 60; n++) {
      await itemService.tick(
        createSession(),
        listRef,
        n % 2 === 0 ? { done: [Number(salt?.id)] } : { open: [Number(salt?.id)] }
      )
    }
    await itemService.removeItems(createSession(), listRef, [Number(salt?.id)])
    const first = await getHistory(client)
    assert.equal(first.changes.length, 50)
    const second = await getHistory(client, `?antes=${first.older}`)
    assert.equal(second.changes.length, 12)
    assert.equal(second.older, null)
    for (const { text } of [...first.changes, ...second.changes]) assert.match(text, /«Sal\b/)
    const page = await client.get('/carrinho/historico')
    assert.ok(page.text.includes(`href="/carrinho/historico?antes=${first.older}"`))
  })

  test('another account’s changes and unknown versions can be neither seen nor undone', async t => {
    const other = await createSignedInClient(t, site.server)
    await other.addItem({ tipo: 'segredo' })
    const client = await createSignedInClient(t, site.server)
    assert.deepEqual((await getHistory(client)).changes, [])
    for (const path of ['1/anular', '0/anular', '99/anular', '7/repor', 'x/anular', '-1/repor']) {
      assert.equal((await submitAction(client, path)).status, 404, path)
    }
    assert.equal((await other.items()).length, 1)
    const anonymous = new TestClient(t, site.server)
    assert.match((await anonymous.get('/carrinho/historico')).headers.location ?? '', /^\/login\?next=/)
  })
})
