import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertProblemResponse,
  createTestUser,
  forEachEngine,
  parseItemResponse,
  parseListResponse,
  setUpSuiteSite,
  type TestApi,
  TestClient,
  testResponseCoverage
} from '../helper.ts'

forEachEngine('API: members, invitations and guest links', engine => {
  const site = setUpSuiteSite(engine)

  const invite = async (api: TestApi, body: object = {}): Promise<string> => {
    const response = await api.post('/lists/first/invitations', body)
    assert.equal(response.status, 201, response.text)
    return (response.json() as { url: string }).url.split('/').at(-1) ?? ''
  }
  const getMembers = async (api: TestApi, list = 'first') =>
    ((await api.get(`/lists/${list}/members`)).json() as { members: { id: string; role: string }[] }).members

  test('an account can accept an invitation, is limited by its role, and can leave', async t => {
    const [{ api: ownerClient }, { api: memberClient }] = [await createTestUser(t, site), await createTestUser(t, site)]
    const joined = parseListResponse(
      await memberClient.post(`/invitations/${await invite(ownerClient, { role: 'reader' })}/accept`)
    )
    assert.equal(joined.role, 'reader')
    const { id } = joined
    assertProblemResponse(await memberClient.post(`/lists/${id}/items`, { name: 'pão' }), 403, 'not_allowed')
    const members = await getMembers(ownerClient)
    assert.deepEqual(
      members.map(({ role }) => role),
      ['owner', 'reader']
    )
    const [owner, reader] = members
    assertProblemResponse(await memberClient.delete(`/lists/${id}/members/${owner?.id}`), 403, 'not_allowed')
    assertProblemResponse(await ownerClient.delete(`/lists/first/members/${owner?.id}`), 409, 'last_owner')
    assert.equal((await memberClient.delete(`/lists/${id}/members/${reader?.id}`)).status, 200)
    for (const path of [`/lists/${id}`, `/lists/${id}/members`])
      assertProblemResponse(await memberClient.get(path), 404, 'not_found')
    assertProblemResponse(await ownerClient.delete(`/lists/first/members/${reader?.id}`), 404, 'not_found')
  })

  test('an invitation can be accepted only once, and a retried request returns the same invitation', async t => {
    const [{ api: ownerClient }, { api: memberClient }, { api: outsiderClient }] = [
      await createTestUser(t, site),
      await createTestUser(t, site),
      await createTestUser(t, site)
    ]
    const token = await invite(ownerClient)
    const { id } = parseListResponse(await memberClient.post(`/invitations/${token}/accept`))
    parseItemResponse(await memberClient.post(`/lists/${id}/items`, { name: 'pão' }))
    assertProblemResponse(await outsiderClient.post(`/invitations/${token}/accept`), 409, 'invitation_closed')
    assertProblemResponse(await outsiderClient.post('/invitations/nunca-existiu/accept'), 404, 'not_found')
    assertProblemResponse(await outsiderClient.post(`/lists/${id}/invitations`, {}), 404, 'not_found')
    const headers = { 'idempotency-key': 'the-same-invitation' }
    const responses = [
      await ownerClient.post('/lists/first/invitations', {}, { headers }),
      await ownerClient.post('/lists/first/invitations', {}, { headers })
    ]
    const ids = responses.map(response => (response.json() as { id: string }).id)
    assert.equal(ids[0], ids[1])
    const [first, second] = responses.map(response => (response.json() as { url: string }).url.split('/').at(-1))
    assert.equal(first, second)
    assert.equal((await outsiderClient.post(`/invitations/${first}/accept`)).status, 200)
  })

  test('only a retried invitation, guest link or acceptance has the Idempotency-Replayed header', async t => {
    const [{ api: ownerClient }, { api: memberClient }] = [await createTestUser(t, site), await createTestUser(t, site)]
    const acceptPath = `/invitations/${await invite(ownerClient)}/accept`
    for (const [api, path, body] of [
      [ownerClient, '/lists/first/invitations', {}],
      [ownerClient, '/lists/first/guest-links', {}],
      [memberClient, acceptPath, undefined]
    ] as const) {
      const send = (key: string) => api.post(path, body, { headers: { 'idempotency-key': `${key}${path}` } })
      const [first, retry, another] = [await send('first'), await send('first'), await send('another')]
      assert.deepEqual([retry.status, retry.json()], [first.status, first.json()], path)
      assert.equal(another.status, first.status, path)
      assert.deepEqual(
        [first, retry, another].map(({ headers }) => headers['idempotency-replayed']),
        [undefined, 'true', undefined],
        path
      )
    }
  })

  test('only the owner can create a guest link, which works without an account', async t => {
    const [{ api: ownerClient }, { api: memberClient }] = [await createTestUser(t, site), await createTestUser(t, site)]
    parseItemResponse(await ownerClient.post('/lists/first/items', { name: 'pão' }))
    const invited = parseListResponse(await memberClient.post(`/invitations/${await invite(ownerClient)}/accept`))
    assertProblemResponse(
      await memberClient.post(`/lists/${invited.id}/guest-links`, { may: 'write' }),
      403,
      'not_allowed'
    )
    assertProblemResponse(await memberClient.post('/lists/999999/guest-links', {}), 404, 'not_found')
    const created = await ownerClient.post('/lists/first/guest-links', { may: 'write', days: 30 })
    assert.equal(created.status, 201, created.text)
    const { url, expiresAt } = created.json() as { url: string; expiresAt: string }
    assert.equal(Math.round((Date.parse(expiresAt) - Date.now()) / 86_400_000), 30)
    const guest = new TestClient(t, site.server)
    await guest.get(url)
    assert.equal((await guest.post(url, { entry: 'sal', operation: 'sal' })).status, 303)
    const { changes } = (await ownerClient.get('/lists/first/history')).json() as {
      changes: { who: null; byGuest?: boolean }[]
    }
    assert.deepEqual([changes[0]?.who, changes[0]?.byGuest, changes[1]?.byGuest], [null, true, undefined])
  })

  testResponseCoverage(site, 'members')
})
