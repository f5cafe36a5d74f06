import assert from 'node:assert/strict'
import { before, test } from 'node:test'
import {
  buildAddItemFormFields,
  createSignedInClient,
  extractVisibleText,
  findHtmlInputByName,
  findHtmlTagAttributes,
  forEachEngine,
  generateAccountDetails,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

interface Deletion {
  deleted: boolean
}

const acceptJson = { accept: 'application/json' }

const itemForm = (client: TestClient, form: Record<string, string> = {}) => ({
  ...buildAddItemFormFields(client),
  ...form
})

forEachEngine('adding, listing and deleting items', engine => {
  const site = setUpSuiteSite(engine)

  test('an added item appears on the list page and in its JSON', async t => {
    const client = await createSignedInClient(t, site.server)
    const response = await client.addItem({ tipo: 'Maçãs', quantidade: 12, local: 'Mercado do Bolhão' })
    assert.equal(response.status, 303)
    assert.equal(response.headers.location, '/carrinho/')
    const page = extractVisibleText((await client.get('/carrinho/')).text)
    for (const text of ['Maçãs', '12', 'Mercado do Bolhão']) assert.ok(page.includes(text), text)
    const body = (await client.getJson('/carrinho/')).json() as Record<string, unknown>
    const [item, ...rest] = body.items as Record<string, unknown>[]
    assert.equal(rest.length, 0)
    assert.deepEqual(
      { tipo: item?.tipo, quantidade: item?.quantidade, local: item?.local },
      { tipo: 'Maçãs', quantidade: 12, local: 'Mercado do Bolhão' }
    )
    assert.ok(item?.id)
    assert.equal(body.server, site.server.name)
    assert.ok(body.databaseNode)
  })

  test('an item can be deleted with the legacy form and with JSON', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Uvas' })
    await client.addItem({ tipo: 'Figos' })
    const page = await client.get('/carrinho/')
    const buttons = findHtmlTagAttributes(page.text, 'button').filter(button => button.name === 'artigo')
    assert.equal(buttons.length, 2)
    const response = await client.post('/apagar_artigo', { id: buttons[0]?.value ?? '' })
    assert.equal(response.status, 303)
    assert.equal(response.headers.location, '/carrinho/')
    const [remaining, ...rest] = await client.items()
    assert.equal(rest.length, 0)
    await client.get('/carrinho/')
    const removed = await client.postJson('/apagar_artigo', { id: remaining?.id })
    assert.equal(removed.status, 200)
    assert.equal((removed.json() as Deletion).deleted, true)
    assert.deepEqual(await client.items(), [])
    assert.equal(removed.headers.location, undefined)
  })

  test('deleting another account’s item gets the same response as an unknown id, and deletes nothing', async t => {
    const owner = await createSignedInClient(t, site.server)
    await owner.addItem()
    const [item] = await owner.items()
    const client = await createSignedInClient(t, site.server)
    await client.addItem({ tipo: 'Gone' })
    const [deleted] = await client.items()
    await client.get('/carrinho/')
    await client.postJson('/apagar_artigo', { id: deleted?.id })
    await client.addItem({ tipo: 'Stays' })
    await client.get('/carrinho/')

    const ids = [item?.id, deleted?.id, -1, '-1', 0, 1e99, '1e99', '1 or 1=1', '', ' ', 'abc', 1.5, '9'.repeat(40)]
    for (const id of ids) {
      const response = await client.postJson('/apagar_artigo', { id })
      assert.equal(response.status, 200, `id ${id}`)
      assert.equal((response.json() as Deletion).deleted, false, `id ${id}`)
    }
    const results = []
    for (const id of ids) {
      const response = await client.post('/apagar_artigo', { id: String(id) })
      const page = await client.get('/carrinho/')
      results.push([response.status, response.headers.location, extractVisibleText(page.text)])
    }
    for (const [index, result] of results.entries()) assert.deepEqual(result, results[0], `id ${ids[index]}`)
    for (const id of [null, [item?.id], { id: item?.id }, true, undefined]) {
      const response = await client.postJson('/apagar_artigo', { id })
      assert.equal(response.status, id === undefined ? 200 : 400, JSON.stringify(id))
    }
    assert.equal((await owner.items()).length, 1)
    assert.equal((await client.items()).length, 1)
  })

  test('an account sees only its own items', async t => {
    const [ana, rui] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    await ana.addItem({ tipo: 'Segredo da Ana' })
    assert.deepEqual(await rui.items(), [])
    assert.ok(!(await rui.get('/carrinho/')).text.includes('Segredo da Ana'))
  })

  test('a long list has pages of 500, newest first, and is complete as JSON', async t => {
    const client = await createSignedInClient(t, site.server)
    const [customer] = await site.database.query(
      `select id_cliente as id from clientes where email = '${client.account.email}'`
    )
    const rows = Array.from({ length: 1250 }, (_, n) => `(${customer?.id}, 'artigo ${n + 1};', ${n + 1}, 'loja')`)
    await site.database.query(`insert into compras (id_cliente, tipo, quantidade, local) values ${rows.join(', ')}`)

    const pages: string[][] = []
    let path: string | undefined = '/carrinho/'
    while (path && pages.length < 5) {
      const { status, text } = await client.get(path)
      assert.equal(status, 200)
      pages.push(
        [...extractVisibleText(text).matchAll(/artigo \d+;/g)]
          .map(String)
          .filter((name, n, all) => all.indexOf(name) === n)
      )
      const nextLink = findHtmlTagAttributes(text, 'a').find(
        link => link.rel === 'next' && /[?&]pagina=\d+/.test(link.href ?? '')
      )
      path = nextLink?.href
    }
    assert.deepEqual(
      pages.map(page => page.length),
      [500, 500, 250]
    )
    assert.equal(pages[0]?.[0], 'artigo 1250;')
    assert.equal(pages[2]?.at(-1), 'artigo 1;')
    assert.equal(new Set(pages.flat()).size, 1250)
    assert.equal((await client.items()).length, 1250)
  })

  test('invalid pagination parameters show a page, not an error', async t => {
    const client = await createSignedInClient(t, site.server)
    await client.addItem()
    for (const before of ['', '-1', '0', 'abc', '1e99', "1' or '1'='1", '9'.repeat(30)]) {
      const { status } = await client.get(
        `/carrinho/?before=${encodeURIComponent(before)}&pagina=${encodeURIComponent(before)}`
      )
      assert.equal(status, 200, before)
    }
    const { status } = await client.get('/carrinho/?before=1&before=2')
    assert.equal(status, 200)
  })

  test('text with markup or special characters is stored and shown literally', async t => {
    const client = await createSignedInClient(t, site.server)
    const texts = [
      '<script>alert(1)</script>',
      '<img src=x onerror=alert(1)>',
      `"double" 'single' \`back\``,
      '🍊🧺 👩‍👩‍👧 🇵🇹',
      'תפוזים ותפוחים',
      'برتقال طازج',
      '&amp; &lt;b&gt; &#39;',
      '{{ 7 * 7 }} {% raw %} #{7*7} <%= 7*7 %>',
      "'; drop table compras; --",
      'C:\\new\\table %s %d _ %',
      'Ação, pão e maçã ñ ß ø ł Ž',
      '日本語のリスト'
    ]
    for (const text of texts) {
      await client.get('/carrinho/')
      const response = await client.post('/carrinho/', itemForm(client, { product_type: text, local: text }))
      assert.equal(response.status, 303, text)
    }
    const items = await client.items()
    assert.deepEqual(items.map(item => item.tipo).sort(), [...texts].sort())
    assert.deepEqual(items.map(item => item.local).sort(), [...texts].sort())
    const { text: html } = await client.get('/carrinho/')
    assert.ok(!html.includes('<script>alert(1)'))
    assert.ok(!html.includes('<img src=x'))
    const cells = [...html.matchAll(/<span class="i">([\s\S]*?)<\/span>/g)].map(([, cell = '']) => cell)
    // A comma separates shop names, so some items are listed under two shops.
    const shown = new Set(cells.map(cell => extractVisibleText(cell).trim()))
    assert.deepEqual([...shown].sort(), texts.map(text => text.replace(/\s+/g, ' ')).sort())
  })

  test('an optional note is stored, and shown escaped under the name', async t => {
    const client = await createSignedInClient(t, site.server)
    const notes = ['Do mais maduro', 'uma linha\nou <b>duas</b> & "aspas"', '🍊'.repeat(500)]
    for (const [n, note] of notes.entries()) {
      const sent = note.replaceAll('\n', '\r\n')
      assert.equal((await client.addItem({ tipo: `Laranjas ${n}` }, { note: `  ${sent}  ` })).status, 303)
    }
    const [owner] = await site.database.query(
      `select id_cliente as id from clientes where email = '${client.account.email}'`
    )
    await site.database.query(
      `insert into compras (id_cliente, tipo, quantidade, local) values (${owner?.id}, 'Do guia', 1, 'Praça')`
    )
    assert.deepEqual(
      (await client.items()).map(item => (item as { note?: string }).note),
      ['', ...notes.toReversed()]
    )
    const { text } = await client.get('/carrinho/')
    assert.ok(text.includes('uma linha<span>\n</span>ou &lt;b&gt;duas&lt;/b&gt; &amp; &quot;aspas&quot;'))
    assert.equal(text.match(/<span class="m">/g)?.length, notes.length)
    for (const [lang, label] of [
      ['pt', 'Nota'],
      ['en', 'Note'],
      ['es', 'Nota']
    ] as const) {
      const page = await client.get('/carrinho/novo', { 'accept-language': lang })
      assert.ok(page.text.includes(`<label for="f-note">${label}</label>`), lang)
    }
  })

  test('an overlong note or one with control characters gets a field error, and a rejected form preserves the note', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const note of ['ã'.repeat(501), 'a\u0007b']) {
      const form = itemForm(client, { note })
      const response = await client.post('/carrinho/', form)
      assert.equal(response.status, 400)
      assert.match(response.text, /<textarea [^>]*id="f-note"[^>]*aria-invalid="true"/)
      const jsonResponse = await client.post('/carrinho/', form, acceptJson)
      assert.deepEqual(Object.keys((jsonResponse.json() as { fields: object }).fields), ['note'])
    }
    const escaped = ['\numa linha', '&lt;/textarea&gt; &amp; outra'].join('\n')
    const note = escaped.replace('&lt;/', '</').replace('&gt;', '>').replace('&amp;', '&')
    const rejected = await client.post('/carrinho/', itemForm(client, { note, quantity: '0' }))
    assert.ok(rejected.text.includes(`>\n${escaped}</textarea>`), 'in the form')
    const form = itemForm(client, { note })
    const expired = await client.postRaw('/carrinho/', { ...form, csrf_token: 'old' })
    assert.equal(expired.status, 403)
    assert.ok(expired.text.includes(`>\n${escaped}</textarea>`), 'in the resubmission form')
    client.cookies.clear()
    const signedOut = await client.postRaw('/carrinho/', { ...form, operation: 'abc' })
    assert.equal(signedOut.status, 302)
    const next = new URL(String(signedOut.headers.location), site.server.url).searchParams.get('next') ?? ''
    assert.equal(new URL(next, site.server.url).searchParams.get('note'), note)
  })

  test('an account name with markup is escaped on every page', async t => {
    const client = new TestClient(t, site.server)
    await client.signup({ ...generateAccountDetails(), name: '<b>Ana</b> "🧺"' })
    for (const path of ['/', '/carrinho/', '/conta']) {
      const { text } = await client.get(path)
      assert.ok(!text.includes('<b>Ana'), path)
    }
    assert.ok(extractVisibleText((await client.get('/conta')).text).includes('<b>Ana</b> "🧺"'))
  })

  const valid = { product_type: 'Peras rocha', quantity: '3', local: 'Praça' }
  let client: TestClient
  before(async () => {
    client = await createSignedInClient(site.scope, site.server)
  })

  const cases: [keyof typeof valid, string][] = [
    ...['', '   ', '\u00a0\u2003'].map((value): [keyof typeof valid, string] => ['product_type', value]),
    ...(['product_type', 'local'] as const).flatMap(field =>
      ['x'.repeat(141), 'a\u0000b', 'a\u0007b', 'a\u001b[31m', 'a\nb', 'a\u007f', 'a\u0085b'].map(
        (value): [keyof typeof valid, string] => [field, value]
      )
    ),
    ...[
      '',
      ' ',
      '0',
      '-1',
      '10000',
      '1,2,3',
      '1.2345',
      '0,0',
      '1e3',
      '0x10',
      'muitos',
      '5 kg 3',
      '9'.repeat(400),
      'NaN',
      '٣'
    ].map((value): [keyof typeof valid, string] => ['quantity', value])
  ]

  for (const [field, value] of cases) {
    const label = JSON.stringify(value.length > 20 ? `${value.slice(0, 5)}… (${value.length})` : value)
    test(`${field} ${label} gets a field error, and the input is preserved`, async () => {
      const form = itemForm(client, { ...valid, [field]: value })
      const response = await client.post('/carrinho/', form)
      assert.equal(response.status, 400)
      const input = findHtmlInputByName(response.text, field)
      assert.equal(input?.['aria-invalid'], 'true')
      const describedBy = (input?.['aria-describedby'] ?? '').split(' ').at(-1)
      const message = new RegExp(`id="${describedBy}"[^>]*>\\s*[^<\\s]`)
      assert.match(response.text, message, 'the field has an error message')
      for (const other of Object.keys(valid) as (keyof typeof valid)[]) {
        if (other === field) continue
        assert.equal(findHtmlInputByName(response.text, other)?.value, valid[other])
        assert.equal(findHtmlInputByName(response.text, other)?.['aria-invalid'], undefined)
      }
      if (/^[ -~]+$/.test(value) && value.trim())
        assert.equal(input?.value, value, 'the invalid value is preserved too')
      const asJson = await client.post('/carrinho/', form, acceptJson)
      assert.equal(asJson.status, 400)
      const body = asJson.json() as { error: string; message: string; fields: Record<string, string> }
      assert.ok(body.error)
      assert.ok(body.message)
      assert.deepEqual(Object.keys(body.fields), [field])
      assert.deepEqual(await client.items(), [])
    })
  }

  test('all invalid fields are reported at once', async t => {
    const client = await createSignedInClient(t, site.server)
    const response = await client.post(
      '/carrinho/',
      itemForm(client, { product_type: '', quantity: '0', local: 'x'.repeat(141) }),
      acceptJson
    )
    const { fields } = response.json() as { fields: Record<string, string> }
    assert.deepEqual(Object.keys(fields).sort(), ['local', 'product_type', 'quantity'])
  })

  test('an empty form gets a field error', async t => {
    const client = await createSignedInClient(t, site.server)
    const response = await client.post('/carrinho/', {})
    assert.equal(response.status, 400)
    assert.equal(findHtmlInputByName(response.text, 'product_type')?.['aria-invalid'], 'true')
  })

  test('a rejected form can be corrected and resubmitted', async t => {
    const client = await createSignedInClient(t, site.server)
    assert.equal((await client.post('/carrinho/', itemForm(client, { quantity: '0' }))).status, 400)
    assert.equal((await client.post('/carrinho/', itemForm(client))).status, 303)
    assert.equal((await client.items()).length, 1)
  })

  test('texts of 140 characters and quantities of 1 and 9999 are accepted', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const [text, quantity] of [
      ['x'.repeat(140), '1'],
      ['ã'.repeat(140), '9999'],
      ['🍊'.repeat(70), '0042']
    ] as const) {
      await client.get('/carrinho/')
      const response = await client.post('/carrinho/', itemForm(client, { product_type: text, local: text, quantity }))
      assert.equal(response.status, 303)
    }
    const items = await client.items()
    assert.ok(items.some(item => item.tipo === 'ã'.repeat(140) && item.quantidade === 9999))
    assert.ok(items.some(item => item.local === 'x'.repeat(140) && item.quantidade === 1))
    assert.ok(items.some(item => item.tipo === '🍊'.repeat(70) && item.quantidade === 42))
  })
})
