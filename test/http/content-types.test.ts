import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { formWith, request, sharedSite, signedIn, tokenFor } from '../helper.ts'

const site = sharedSite('sqlite')

test('the API takes a content type whose parameters are loosely written', async t => {
  const { account } = await signedIn(t, site.server)
  const authorization = `Bearer ${await tokenFor(site, account.email, 'write')}`
  for (const parameter of ['charset=', 'charset = utf-8', 'utf-8', 'a="b;c"; charset="utf-8"']) {
    const headers = { authorization, 'idempotency-key': randomUUID(), 'content-type': `application/json; ${parameter}` }
    const reply = await request(`${site.server.url}/api/v1/lists/first/items`, {
      method: 'POST',
      headers,
      body: '{"name":"Pão"}'
    })
    assert.ok(reply.status < 300, `${parameter}: ${reply.text}`)
  }
})

test('a form with a file may have a boundary that lacks its quotes', async t => {
  const client = await signedIn(t, site.server)
  const form = formWith({ csrf_token: client.csrf() ?? '', text: 'sal' }, [])
  const [type = '', body = ''] = [form.type, String(form.body)].map(text => text.replace(/----(?=\w)/g, '----=_Part/'))
  assert.equal((await client.send('POST', '/listas/importar', { headers: { 'content-type': type }, body })).status, 200)
})
