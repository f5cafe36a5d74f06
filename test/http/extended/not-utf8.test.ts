import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSignedInClient,
  findHtmlInputByName,
  forEachEngine,
  setUpSuiteSite,
  TestClient,
  type TestResponse
} from '../../helper.ts'

const FORM_TYPE = 'application/x-www-form-urlencoded'
const JSON_TYPE = 'application/json'
const latin1 = (text: string) => Buffer.from(text, 'latin1')

forEachEngine('character encoding of requests', engine => {
  const site = setUpSuiteSite(engine)

  function assertRejected(response: TestResponse, label: string): void {
    assert.equal(response.status, 400, label)
    if (response.headers['content-type']?.includes('json')) {
      assert.equal((response.json() as { error: string }).error, 'not_utf8', label)
    } else assert.match(response.text, /UTF-8/, label)
  }

  test('invalid UTF-8 in a form is rejected, percent-encoded or raw, and nothing is stored', async t => {
    const client = await createSignedInClient(t, site.server)
    const otherFields = () => `&quantity=1&local=x&csrf_token=${encodeURIComponent(client.csrf() ?? '')}`
    for (const bytes of [
      'product_type=Caf%E9',
      'product_type=Caf%e9+com+leite',
      'product_type=%C3',
      'product_type=%C3%28',
      'product_type=%C0%AF',
      'product_type=%ED%A0%80',
      'product_type=%F4%90%80%80',
      'product_type=%FF%FE',
      'product_type=%80',
      'product_type=%C3%A3%E3',
      'product_type=a&%E9=b',
      'product_type=Caf\xe9',
      'product_type=\xc3',
      'product_type=a&caf\xe9=b',
      '\xff\xfep\x00r\x00'
    ]) {
      for (const accept of ['text/html', JSON_TYPE]) {
        const response = await client.send('POST', '/carrinho/', {
          headers: { 'content-type': FORM_TYPE, accept },
          body: latin1(bytes + otherFields())
        })
        assertRejected(response, JSON.stringify(bytes))
      }
      await client.get('/carrinho/')
    }
    assert.deepEqual(await client.items(), [])
  })

  test('invalid UTF-8 and lone surrogates in JSON are rejected', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const body of [
      latin1('{"product_type": "Caf\xe9", "quantity": 1, "local": "x"}'),
      latin1('{"product_type": "a", "quantity": 1, "local": "x", "caf\xe9": 1}'),
      Buffer.from('{"product_type": "a", "quantity": 1, "local": "\\ud83e"}'),
      Buffer.from('{"product_type": "a", "quantity": 1, "local": "x", "operation": "\\udd56"}'),
      Buffer.from('\ufeff{"product_type": "a", "quantity": 1, "local": "x"}', 'utf16le')
    ]) {
      const response = await client.send('POST', '/carrinho/', {
        headers: { 'content-type': JSON_TYPE, accept: JSON_TYPE, 'x-csrf-token': client.csrf() ?? '' },
        body
      })
      assertRejected(response, body.toString('latin1'))
    }
    assert.deepEqual(await client.items(), [])
  })

  test('a body is read as UTF-8, whatever charset it declares', async t => {
    const client = await createSignedInClient(t, site.server)
    for (const [type, body] of [
      [FORM_TYPE, 'product_type=Café&quantity=1&local=form'],
      [JSON_TYPE, '{"product_type": "Café", "quantity": 1, "local": "json"}']
    ] as const) {
      const csrf = { 'x-csrf-token': client.csrf() ?? '' }
      const headers = { 'content-type': `${type}; charset=ISO-8859-1`, accept: JSON_TYPE, ...csrf }
      assertRejected(await client.send('POST', '/carrinho/', { headers, body: latin1(body) }), type)
      assert.equal((await client.send('POST', '/carrinho/', { headers, body })).status, 201, type)
    }
    assert.deepEqual(
      (await client.items()).map(({ tipo }) => tipo),
      ['Café', 'Café']
    )
  })

  test('invalid UTF-8 in a query string is rejected on every page', async t => {
    const client = await createSignedInClient(t, site.server)
    const anonymous = new TestClient(t, site.server)
    for (const query of ['product_type=Caf%E9', 'next=%FF', '%E9=1', 'before=1&x=%C3%28']) {
      for (const path of ['/', '/carrinho/', '/login', '/signup', '/servidor', '/conta', '/nowhere']) {
        assertRejected(await client.get(`${path}?${query}`), `${path}?${query}`)
        assertRejected(await anonymous.get(`${path}?${query}`), `${path}?${query}, signed out`)
      }
    }
  })

  test('valid UTF-8 arrives unchanged', async t => {
    const client = await createSignedInClient(t, site.server)
    const texts = [
      '🥖 baguete',
      'Pão de ló',
      '100% sumo',
      'a+b & c=d',
      '漢字 حليب',
      'A\u0301',
      '\ufffd',
      '%E9 à letra',
      '50%&5'
    ]
    for (const [index, tipo] of texts.entries()) {
      for (const type of [FORM_TYPE, `${FORM_TYPE}; charset=UTF-8`, `${FORM_TYPE};charset="utf-8"`]) {
        await client.get('/carrinho/')
        const body = new URLSearchParams({
          product_type: tipo,
          quantity: '1',
          local: String(index),
          csrf_token: client.csrf() ?? ''
        })
        const response = await client.send('POST', '/carrinho/', { headers: { 'content-type': type }, body: `${body}` })
        assert.equal(response.status, 303, tipo)
      }
      const json = await client.postJson('/carrinho/', { product_type: tipo, quantity: 1, local: 'json' })
      assert.equal(json.status, 201, tipo)
    }
    // Some clients do not percent-encode anything.
    await client.get('/carrinho/')
    const raw = await client.send('POST', '/carrinho/', {
      headers: { 'content-type': FORM_TYPE },
      body: `product_type=Pão 100% caseiro 5%é&quantity=1&local=cru&csrf_token=${client.csrf()}`
    })
    assert.equal(raw.status, 303)
    const items = await client.items()
    for (const tipo of texts) assert.equal(items.filter(item => item.tipo === tipo).length, 4, tipo)
    assert.equal(items.find(item => item.local === 'cru')?.tipo, 'Pão 100% caseiro 5%é')
    const query = new URLSearchParams({ product_type: '🥖 100% + é', local: 'x' })
    await client.get(`/carrinho/?${query}`)
    assert.equal(findHtmlInputByName(client.page, 'product_type')?.value, '🥖 100% + é')
  })
})
