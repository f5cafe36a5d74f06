import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import {
  buildMultipartForm,
  createSignedInClient,
  extractVisibleText,
  findHtmlTagAttributes,
  REPO_ROOT,
  SESSION_COOKIE_NAME,
  setUpSuiteSite,
  type TestClient,
  type TestResponse,
  type TestUploadFile
} from '../helper.ts'

const IMPORT_PATH = '/listas/importar'

interface ImportForm {
  text?: string
  file?: Omit<TestUploadFile, 'field'>
  name?: string
  do?: string
  to?: string
  columns?: string
  operation?: string
}

/** Submits the import form as a browser without JavaScript does. */
async function submitImport(client: TestClient, { file, ...fields }: ImportForm, headers: Record<string, string> = {}) {
  await client.get(IMPORT_PATH)
  const hidden = { csrf_token: client.csrf() ?? '', operation: client.hidden('operation') ?? '' }
  const files = [{ ...(file ?? { bytes: Buffer.alloc(0), name: '' }), field: 'file' }]
  const { type, body } = buildMultipartForm({ ...hidden, do: 'look', ...fields }, files)
  return client.send('POST', IMPORT_PATH, { headers: { 'content-type': type, ...headers }, body })
}

const getListNames = async (client: TestClient) =>
  ((await client.getJson('/listas/')).json() as { lists: { name: string; isFirst: boolean }[] }).lists
    .filter(({ isFirst }) => !isFirst)
    .map(({ name }) => name)

const getQuantities = async (client: TestClient) =>
  (await client.items()).map(({ tipo, quantidade }) => `${quantidade} ${tipo}`)

const getTargets = ({ text }: TestResponse) => [...text.matchAll(/<option value="(\w+)"/g)].map(([, id]) => id)

/** Makes `member` a member of the owner's first list, and returns the list's id. */
async function shareFirstList(owner: TestClient, member: TestClient, role: string): Promise<string> {
  await owner.get('/carrinho/partilhar')
  const invited = await owner.post('/carrinho/partilhar', { operation: `invite-${role}`, role })
  const [invitation = ''] = /\/convite\/[\w-]+/.exec(invited.text) ?? []
  await member.get(invitation)
  return /\d+/.exec((await member.post(invitation, {})).headers.location ?? '')?.[0] ?? ''
}

describe('import and export pages', () => {
  const site = setUpSuiteSite('sqlite')

  test('a layout that is not recognised is reported above the column chooser', async t => {
    const client = await createSignedInClient(t, site.server)
    const { text } = await submitImport(client, { text: 'arroz\tfeijão\tmassa\nleite\tovos\tmel' })
    assert.match(text, /<p class="note">.*coluna.*<\/p>\s*<h3>Colunas</)
  })

  test('pasted text is previewed, then imported, and the import can be undone', async t => {
    const client = await createSignedInClient(t, site.server)
    const text = '2 kg batatas\r\n[x] leite\r\n<b>pão</b>'
    const preview = await submitImport(client, { text })
    assert.equal(preview.status, 200, extractVisibleText(preview.text))
    const previewText = extractVisibleText(preview.text)
    for (const expected of ['batatas', '2 kg', 'leite', '<b>pão</b>'])
      assert.ok(previewText.includes(expected), expected)
    assert.deepEqual(await getListNames(client), [], 'the preview creates no list')

    const imported = await submitImport(client, { text, name: 'Casa', do: 'import' })
    assert.equal(imported.status, 303, extractVisibleText(imported.text))
    const list = await client.get(imported.headers.location ?? '')
    assert.match(list.text, /batatas[\s\S]*leite/)
    assert.deepEqual(await getListNames(client), ['Casa'])
    const [, undo = ''] = /action="(\/listas\/importar\/\d+\/anular)"/.exec(list.text) ?? []
    const undone = await client.post(undo, { version: '1', operation: client.hidden('operation') ?? '' })
    assert.equal(undone.status, 303, extractVisibleText(undone.text))
    assert.deepEqual(await getListNames(client), [])
  })

  test('items are merged into an existing list once, in their order, and one undo reverts that', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Ovos', quantidade: 6 })
    const form = { text: '# Bolo\n\n- farinha\n- 3 ovos\n\n# Chá\n\n- 2 limões', to: 'first', operation: 'one-import' }
    const preview = await submitImport(client, form)
    assert.match(preview.text, /<option value="first" selected/)
    assert.deepEqual(await getQuantities(client), ['6 Ovos'], 'the preview adds nothing')

    for (let n = 0; n < 2; n++)
      assert.equal((await submitImport(client, { ...form, do: 'import' })).headers.location, '/carrinho/')
    const list = await client.get('/carrinho/')
    assert.match(extractVisibleText(list.text), /3 artigos importados para/)
    assert.deepEqual(await getQuantities(client), ['1 farinha', '2 limões', '9 Ovos'])
    assert.deepEqual(await getListNames(client), [])

    const [, undo = '', version = ''] =
      /action="(\/carrinho\/anular)".*?name="version" value="(\d+)"/s.exec(list.text) ?? []
    assert.equal((await client.post(undo, { version, operation: 'undo-the-import' })).status, 303)
    assert.deepEqual(await getQuantities(client), ['6 Ovos'])
  })

  test('the preview shows what each column is read as, and the user’s choices apply to the import', async t => {
    const ana = await createSignedInClient(t, site.server)
    const text = 'Ana;sal;2\nRui;mel;3'
    const choose = (page: TestResponse, column: number, role: string) => {
      const button = new RegExp(`value="(column:[\\w-]+-${column}:${role})"`).exec(page.text)?.[1] ?? ''
      return submitImport(ana, { text, do: button, columns: ana.hidden('columns') ?? '' })
    }
    const guessed = await submitImport(ana, { text })
    assert.match(extractVisibleText(guessed.text), /Coluna 1 → Nota .*Coluna 2 → Artigo .*Coluna 3 → Quantidade/)
    assert.doesNotMatch(guessed.text, /€/)
    const nameless = await choose(await choose(guessed, 0, 'nothing'), 1, 'nothing')
    assert.equal(nameless.status, 400)
    const chosen = await choose(await choose(nameless, 1, 'name'), 2, 'price')
    assert.match(
      extractVisibleText(chosen.text),
      /Coluna 1 → Fica de fora .*Coluna 2 → Artigo .*Coluna 3 → Preço.* sal 2,00\s€/
    )
    await submitImport(ana, {
      text,
      do: 'import',
      columns: ana.hidden('columns') ?? '',
      to: getTargets(chosen)[0] ?? ''
    })
    assert.deepEqual(await getQuantities(ana), ['1 sal', '1 mel'])
  })

  test('an existing list gets a file’s prices, aisles and currency as one change, and rejects another currency', async t => {
    const ana = await createSignedInClient(t, site.server)
    const text = 'Item,Qty,Price,Category\ntea,2,£1.20,Frozen\njam,1,,'
    const [to = ''] = getTargets(await submitImport(ana, { text }))
    const { version } = (
      await submitImport(ana, { text, do: 'import', to }, { accept: 'application/json' })
    ).json() as { version: number }
    assert.match((await ana.get('/carrinho/ficheiro.csv')).text, /tea;2;.*;Congelados;1,20;;GBP/)
    const rejected = await submitImport(ana, { text: 'Item,Price\nsal,1 €', do: 'import', to })
    assert.equal(rejected.status, 409)
    assert.match(extractVisibleText(rejected.text), /estão em EUR, e os dessa lista noutra moeda/)
    await ana.post('/carrinho/anular', { operation: 'undo-import', version: String(version) })
    assert.deepEqual(await getQuantities(ana), [])
  })

  test('a file’s aisles yield to the corrections and items of an existing list', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const tipo of ['ervilhas', 'pão']) await client.addItem({ tipo })
    const getRows = async () =>
      findHtmlTagAttributes((await client.get('/carrinho/')).text, 'li').filter(row => row['data-item'])
    const [, peas] = await getRows()
    await client.post(`/carrinho/artigo/${peas?.['data-item']}`, {
      product_type: 'ervilhas',
      quantity: '1',
      aisle: 'produce'
    })
    await client.post('/carrinho/apagar', { id: String(peas?.['data-item']) })
    await submitImport(client, { text: 'name,aisle\nervilhas,pantry\npão,snacks\nsal,baby', to: 'first', do: 'import' })
    assert.deepEqual((await getRows()).map(row => row['data-aisle']).sort(), ['baby', 'bakery', 'produce'])
  })

  test('only a list that the user may write to is offered and accepted, and a rejection keeps the text', async t => {
    const [ana, rui, ines] = [
      await createSignedInClient(t, site.server),
      await createSignedInClient(t, site.server),
      await createSignedInClient(t, site.server)
    ]
    const id = await shareFirstList(ana, rui, 'writer')
    // An unused first list would not be offered.
    for (const client of [rui, ines]) await client.addItem()
    const assertRejected = async (to: string) => {
      const response = await submitImport(ines, { text: 'sal', to, do: 'import' })
      assert.equal(response.status, 400, to)
      assert.match(extractVisibleText(response.text), /Essa lista já não existe, ou não a pode alterar/)
      assert.match(response.text, /<textarea[^>]*>\s*sal<\/textarea>/)
      assert.deepEqual(getTargets(response), ['first'])
    }
    for (const to of [id, '999999', 'x']) await assertRejected(to)
    assert.equal(await shareFirstList(ana, ines, 'reader'), id)
    await assertRejected(id)

    assert.deepEqual(getTargets(await submitImport(rui, { text: 'leite' })), ['first', id])
    assert.equal((await submitImport(rui, { text: 'leite', to: id, do: 'import' })).headers.location, `/listas/${id}/`)
    assert.deepEqual(await getQuantities(ana), ['1 leite'])
  })

  test('an import into an existing list adds nothing if a sum is too large, or if it has no items', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Ovos', quantidade: 9999 })
    const tooMany = await submitImport(client, { text: 'sal\n2 ovos', to: 'first', do: 'import' })
    assert.equal(tooMany.status, 409)
    assert.match(tooMany.text, /<textarea[^>]*>\s*sal\n2 ovos<\/textarea>/)
    assert.equal((await submitImport(client, { text: '# Bolo\n\n', to: 'first', do: 'import' })).status, 400)
    assert.deepEqual(await getQuantities(client), ['9999 Ovos'])
  })

  test('each download link names the extension of its file', async t => {
    const client = await createSignedInClient(t, site.server)
    const links = [...(await client.get('/listas/')).text.matchAll(/ficheiro(\.\w+)" download>([^<]*)</g)]
    assert.equal(links.length, 3)
    for (const [, extension = '', label = ''] of links) assert.ok(label.includes(extension), label)
  })

  test('a text of 400 items is imported completely', async t => {
    const client = await createSignedInClient(t, site.server)
    const text = Array.from({ length: 400 }, (_, n) => `2 kg batatas ${n}.\n  > ${'novas '.repeat(30)}`).join('\n')
    const imported = await submitImport(client, { text, name: 'Casa', do: 'import' })
    const list = await client.get(imported.headers.location ?? '')
    assert.equal(list.text.match(/data-item=/g)?.length, 400)
  })

  test('each sheet of a workbook becomes a list, also when imported from the preview’s text', async t => {
    const client = await createSignedInClient(t, site.server)
    const bytes = readFileSync(join(REPO_ROOT, 'test/unit/formats/files/workbook.xlsx'))
    const preview = await submitImport(client, { file: { bytes, name: 'compras.xlsx' } })
    const [, text = ''] = /<textarea[^>]*name="text"[^>]*>([^<]*)</.exec(preview.text) ?? []
    assert.match(text, /Laranjas[\s\S]*Festa[\s\S]*Balões/)
    const imported = await submitImport(client, { text: text.replaceAll('&quot;', '"'), do: 'import' })
    assert.equal(imported.status, 303, extractVisibleText(imported.text))
    assert.deepEqual(await getListNames(client), ['Compras de sábado', 'Festa'])
  })

  test('a heading becomes a shop if the account has a shop of that name, and a note otherwise', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Bifes', local: 'Talho' })
    const text = 'Talho\n- frango\n\nFesta\n- cenouras'
    const { headers } = await submitImport(client, { text, do: 'import', name: 'Semana' })
    const { items } = (await client.getJson(String(headers.location))).json() as { items: Record<string, string>[] }
    assert.deepEqual(items.map(({ tipo, local, note }) => [tipo, local, note]).sort(), [
      ['cenouras', '', 'Festa'],
      ['frango', 'Talho', '']
    ])
  })

  test('the list is named after the file, and is created once if the form is resubmitted', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.get(IMPORT_PATH)
    const hidden = { csrf_token: client.csrf() ?? '', operation: client.hidden('operation') ?? '' }
    const csv = Buffer.from('Artigo;Quantidade;Loja\r\nOvos;12;Mercado\r\nSal;1;\r\n')
    const multipart = buildMultipartForm({ ...hidden, do: 'import' }, [
      { bytes: csv, name: 'Festa_da_Ana.csv', field: 'file' }
    ])
    for (let n = 0; n < 2; n++) {
      const response = await client.send('POST', IMPORT_PATH, {
        headers: { 'content-type': multipart.type },
        body: multipart.body
      })
      assert.equal(response.status, 303, extractVisibleText(response.text))
    }
    assert.deepEqual(await getListNames(client), ['Festa da Ana'])
  })

  test('CSV, JSON and Markdown exports can be imported again without loss', async t => {
    const [client, other] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    await client.addItem({ tipo: '=SOMA(A1)', local: 'Mercado' })
    await client.addItem({ tipo: 'Pêra', quantidade: 3, local: 'Praça' })
    for (const type of ['csv', 'json', 'md']) {
      const file = await client.get(`/carrinho/ficheiro.${type}`)
      assert.equal(file.status, 200)
      assert.match(file.headers['content-disposition'] ?? '', new RegExp(`^attachment; filename="carrinho.${type}"`))
      const imported = await submitImport(other, { file: { bytes: file.body, name: `${type}.${type}` }, do: 'import' })
      assert.equal(imported.status, 303, extractVisibleText(imported.text))
      const reexported = await other.get(`${imported.headers.location}ficheiro.json`)
      const original = await client.get('/carrinho/ficheiro.json')
      assert.deepEqual(reexported.json(), original.json(), type)
    }
    const allLists = await other.get('/listas/ficheiro.json')
    const reimported = await submitImport(client, { file: { bytes: allLists.body, name: 'todas.json' }, do: 'import' })
    assert.equal(reimported.headers.location, '/listas/')
    assert.equal((await client.get('/carrinho/ficheiro.exe')).status, 404)
  })

  test('invalid input gets an error message, and the text is preserved', async t => {
    const client = await createSignedInClient(t, site.server)
    const empty = await submitImport(client, {})
    assert.equal(empty.status, 400)
    assert.match(extractVisibleText(empty.text), /Cole o texto de uma lista/)
    const picture = await submitImport(client, {
      file: { bytes: Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex'), name: 'a.png' }
    })
    assert.equal(picture.status, 400, extractVisibleText(picture.text))
    const longName = await submitImport(client, { text: 'leite', name: 'x'.repeat(81), do: 'import' })
    assert.equal(longName.status, 400)
    assert.match(longName.text, /<textarea[^>]*>\s*leite<\/textarea>/)
    const tooLarge = await submitImport(client, { text: 'x'.repeat(11_000_000) })
    assert.equal(tooLarge.status, 413)
    assert.match(extractVisibleText(tooLarge.text), /cabem ficheiros até 5 MB/)
    assert.deepEqual(await getListNames(client), [])
  })

  test('pasted text survives an expired form or session, and a file has to be chosen again', async t => {
    const client = await createSignedInClient(t, site.server)
    const text = '2 kg batatas\n<b>pão</b>'
    const form = { csrf_token: 'old', text, do: 'look', name: '', operation: 'a-key' }
    const post = (fields: Record<string, string>, file: string) => {
      const files = [{ bytes: Buffer.from(file), name: file && 'a.txt', field: 'file' }]
      const { type, body } = buildMultipartForm(fields, files)
      return client.send('POST', IMPORT_PATH, { headers: { 'content-type': type }, body })
    }
    const getTextareaValue = (page: string) => /<textarea[^>]*>\s*([^<]*)<\/textarea>/.exec(page)?.[1]
    const escaped = '2 kg batatas\n&lt;b&gt;pão&lt;/b&gt;'

    const expired = await post(form, '')
    assert.equal(expired.status, 403)
    assert.equal(getTextareaValue(expired.text), escaped)
    assert.match(expired.text, /<form method="post" action="\/listas\/importar" enctype="multipart\/form-data"/)
    const resubmitted = await post({ ...form, csrf_token: client.csrf() ?? '' }, '')
    assert.match(extractVisibleText(resubmitted.text), /com 2 artigos/)
    assert.match((await post(form, 'leite')).text, /href="\/listas\/importar\?escolher=1"/)

    client.cookies.delete(SESSION_COOKIE_NAME)
    const pageAfterLogin = async (response: TestResponse) => {
      assert.equal(response.status, 302)
      const next = new URL(response.headers.location ?? '', site.server.url).searchParams.get('next')
      return (await (await createSignedInClient(t, site.server)).get(next ?? '')).text
    }
    assert.equal(getTextareaValue(await pageAfterLogin(await post(form, ''))), escaped)
    for (const [fields, file] of [
      [{ ...form, text: '' }, 'leite'],
      [{ ...form, text: 'leite\n'.repeat(1000) }, ''],
      [{ ...form, text: 'leite\n'.repeat(100_000) }, '']
    ] as const) {
      assert.match(extractVisibleText(await pageAfterLogin(await post(fields, file))), /Cole o texto outra vez/)
    }
  })

  test('a cross-site form, or one without a CSRF token, imports nothing', async t => {
    const client = await createSignedInClient(t, site.server)
    const crossSite = await submitImport(client, { text: 'leite', do: 'import' }, { origin: 'https://example.org' })
    assert.equal(crossSite.status, 403)
    const { type, body } = buildMultipartForm({ text: 'leite', do: 'import' }, [])
    assert.equal((await client.send('POST', IMPORT_PATH, { headers: { 'content-type': type }, body })).status, 403)
    assert.deepEqual(await getListNames(client), [])
  })
})
