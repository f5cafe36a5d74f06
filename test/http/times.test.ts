import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SUPPORTED_LANGUAGES } from '../../src/i18n/index.ts'
import { createSignedInClient, needsOwnProcess, startTestServerProcess } from '../helper.ts'

describe('times', () => {
  test('show their time zone without JavaScript, on every page and in every language', {
    ...needsOwnProcess
  }, async t => {
    const server = await startTestServerProcess(t, { TZ: 'Asia/Kolkata' })
    const client = await createSignedInClient(t, server)
    await client.addItem({ tipo: 'Leite' })
    await client.get('/conta/tokens')
    await client.post('/conta/tokens', { name: 'x', scope: 'read', days: '30', password: client.account.password })
    const counts = { '/conta': 2, '/conta/tokens': 2, '/carrinho/historico': 2, '/carrinho/historico/1': 1 }
    for (const [path, count] of Object.entries({ ...counts, '/cluster': 1, '/carrinho/imprimir': 1 })) {
      for (const lang of SUPPORTED_LANGUAGES) {
        const { text } = await client.get(path, { 'accept-language': lang })
        const times = [...text.matchAll(/<time datetime="([^"]+)"[^>]*>([^<]+)<\/time>/g)]
        assert.equal(times.length, count, `${lang} ${path}`)
        for (const [, datetime = '', label = ''] of times) {
          assert.match(label, /GMT\+5:30/)
          assert.ok(Math.abs(Date.parse(datetime) - Date.now()) < 31 * 86_400_000)
        }
      }
    }
  })
})
