import assert from 'node:assert/strict'
import { test } from 'node:test'
import { renderSVG } from 'uqr'
import { createSignedInClient, createTestApiToken, setUpSuiteSite, TestClient } from '../helper.ts'

const ORIGIN = 'https://lista.example'
const site = setUpSuiteSite('sqlite', { env: { PUBLIC_URL: `${ORIGIN}/` } })

/** Request headers that claim a different host. */
const SPOOFED_HEADERS = {
  host: 'evil.example',
  origin: 'http://evil.example',
  'sec-fetch-site': 'same-origin',
  'x-forwarded-host': 'evil.example'
}

test('invitation and guest links start with PUBLIC_URL, whatever host the request claims', async t => {
  const ana = await createSignedInClient(t, site.server)
  for (const [path, form] of [
    ['convite', {}],
    ['p', { guest: '1' }]
  ] as const) {
    const send = async (accept: string) => {
      await ana.get('/carrinho/partilhar')
      const operation = ana.hidden('operation') ?? ''
      return ana.post('/carrinho/partilhar', { operation, ...form }, { ...SPOOFED_HEADERS, accept })
    }
    const { text } = await send('text/html')
    const [link = ''] = new RegExp(`${ORIGIN}/${path}/[\\w-]+`).exec(text) ?? []
    assert.ok(text.includes(`\n${link}</textarea>`), 'the text to share')
    assert.ok(text.includes(renderSVG(link, { border: 2, pixelSize: 4 })), 'the QR code')
    assert.ok(!text.includes('evil.example'))
    const { url } = (await send('application/json')).json() as { url: string }
    assert.ok(url.startsWith(`${ORIGIN}/${path}/`), url)
  }
  const api = new TestClient(t, site.server, await createTestApiToken(site, ana.account.email, 'write')).api
  for (const [kind, path] of [
    ['invitations', 'convite'],
    ['guest-links', 'p']
  ]) {
    const response = await api.post(`/lists/first/${kind}`, {}, { headers: SPOOFED_HEADERS })
    const { url } = response.json() as { url: string }
    assert.ok(url.startsWith(`${ORIGIN}/${path}/`), url)
  }
})
