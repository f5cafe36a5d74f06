import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { createHintCodec } from '../../src/cluster/hints/codec.ts'
import { countHints, openEventStream } from '../helper/event-stream.ts'
import {
  createInvitationLinkViaForm,
  createSignedInClient,
  createTestApiToken,
  eventually,
  sendTestRequest,
  setUpSuiteSite,
  TestClient
} from '../helper.ts'

const [SECRET, EARLIER_SECRET] = [
  'the current secret is long enough to be used',
  'the earlier secret is long enough to be used'
]

describe('live updates', () => {
  const site = setUpSuiteSite('sqlite', { env: { SESSION_SECRET: `${SECRET},${EARLIER_SECRET}` } })

  const postHint = (body: string, type = 'text/plain') =>
    sendTestRequest(`${site.server.url}/peers/hint`, { method: 'POST', headers: { 'content-type': type }, body })
  const expectResult = async (result: string, body: string, type?: string) => {
    const before = await countHints(site.server, result)
    const { status, text, headers } = await postHint(body, type)
    assert.deepEqual([status, text, headers['server-timing'], headers['set-cookie']], [204, '', undefined, undefined])
    assert.equal(await countHints(site.server, result), before + 1, body)
  }

  test('accept a hint once, under any of the session secrets', async () => {
    for (const [index, secret] of [SECRET, EARLIER_SECRET].entries()) {
      const { encode } = createHintCodec([secret], `peer${index}`)
      const hints = [encode(['list:1']), encode(['list:1'])]
      for (const result of ['accepted', 'replayed']) for (const hint of hints) await expectResult(result, hint)
    }
  })

  test('respond to a forged or malformed hint as to a valid one', async () => {
    const valid = createHintCodec([SECRET], 'sender').encode(['list:1'])
    const forged = createHintCodec(['another secret'], 'sender').encode(['list:1'])
    for (const body of [
      forged,
      `${valid} list:2`,
      valid.replace(' 1 ', ' 9 '),
      valid.slice(1),
      '',
      ' ',
      'é'.repeat(43)
    ])
      await expectResult('invalid', body)
    await expectResult('invalid', '{"lists":[1]}', 'application/json')
    await expectResult('accepted', valid)
  })

  test('reject a hint of more than 8 KB', async () => {
    assert.equal((await postHint('a'.repeat(8193))).status, 413)
  })

  test('are sent in chunks, which HAProxy delays by default, only to API clients', async t => {
    const ana = await createSignedInClient(t, site.server)
    assert.equal((await openEventStream(t, ana)).response.headers['transfer-encoding'], undefined)
    const authorization = `Bearer ${await createTestApiToken(site, ana.account.email, 'read')}`
    const { headers, body } = await fetch(`${site.server.url}/eventos`, { headers: { authorization } })
    await body?.cancel()
    assert.equal(headers.get('transfer-encoding'), 'chunked')
  })

  test('give a guest link 20 streams, of its own list only', async t => {
    const ana = await createSignedInClient(t, site.server)
    assert.equal((await ana.post('/listas/', { name: 'Prendas' })).status, 303)
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    const open = (path = link) => openEventStream(t, new TestClient(t, site.server), `${path}/eventos`)
    const streams = await Promise.all(Array.from({ length: 20 }, () => open()))
    for (const stream of streams) assert.equal(stream.getUpdates().length, 1)
    assert.equal((await open()).response.statusCode, 429)
    streams[0]?.response.destroy()
    await eventually(async () => assert.equal((await open()).response.statusCode, 200))

    const invitation = await createInvitationLinkViaForm(ana)
    assert.equal((await open(invitation.replace('/convite/', '/p/'))).response.statusCode, 404)
  })

  test('are the only listener of a guest’s change, which creates no suggestion', async t => {
    const ana = await createSignedInClient(t, site.server)
    const link = await createInvitationLinkViaForm(ana, { guest: '1' })
    const guest = new TestClient(t, site.server)
    await guest.get(link)
    assert.equal((await guest.post(link, { entry: 'gelado' })).status, 303)
    await ana.addItem({ tipo: 'Sal' })
    const readSuggestions = async () => JSON.stringify(await site.database.query('select * from remembered'))
    await eventually(async () => assert.match(await readSuggestions(), /Sal/))
    assert.doesNotMatch(await readSuggestions(), /gelado/)
  })
})
