import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  buildMultipartForm,
  createSignedInClient,
  createTestApiToken,
  sendTestRequest,
  setUpSuiteSite
} from '../helper.ts'

const site = setUpSuiteSite('sqlite')

test('the API accepts a Content-Type with loosely formatted parameters', async t => {
  const { account } = await createSignedInClient(t, site.server)
  const authorization = `Bearer ${await createTestApiToken(site, account.email, 'write')}`
  for (const parameter of ['charset=', 'charset = utf-8', 'utf-8', 'a="b;c"; charset="utf-8"']) {
    const headers = { authorization, 'idempotency-key': randomUUID(), 'content-type': `application/json; ${parameter}` }
    const response = await sendTestRequest(`${site.server.url}/api/v1/lists/first/items`, {
      method: 'POST',
      headers,
      body: '{"name":"Pão"}'
    })
    assert.ok(response.status < 300, `${parameter}: ${response.text}`)
  }
})

test('a multipart form is accepted with an unquoted boundary that contains special characters', async t => {
  const client = await createSignedInClient(t, site.server)
  const form = buildMultipartForm({ csrf_token: client.csrf() ?? '', text: 'sal' }, [])
  const [type = '', body = ''] = [form.type, String(form.body)].map(text => text.replace(/----(?=\w)/g, '----=_Part/'))
  assert.equal((await client.send('POST', '/listas/importar', { headers: { 'content-type': type }, body })).status, 200)
})
