import assert from 'node:assert/strict'
import { test } from 'node:test'
import { apiSite, assertProblem, Client, forEachEngine, itemIn, listIn, type Program } from '../helper.ts'

forEachEngine('the API of who uses a list', engine => {
  const { site, member, allSeen } = apiSite(engine, 'members')

  const invite = async (program: Program, body: object = {}): Promise<string> => {
    const reply = await program.post('/lists/first/invitations', body)
    assert.equal(reply.status, 201, reply.text)
    return (reply.json() as { url: string }).url.split('/').at(-1) ?? ''
  }
  const people = async (program: Program, list = 'first') =>
    ((await program.get(`/lists/${list}/members`)).json() as { members: { id: string; role: string }[] }).members

  test('lets a program join by a link, do what its role allows, and leave', async t => {
    const [{ program: hers }, { program: his }] = [await member(t), await member(t)]
    const joined = listIn(await his.post(`/invitations/${await invite(hers, { role: 'reader' })}/accept`))
    assert.equal(joined.role, 'reader')
    const { id } = joined
    assertProblem(await his.post(`/lists/${id}/items`, { name: 'pão' }), 403, 'not_allowed')
    const members = await people(hers)
    assert.deepEqual(
      members.map(({ role }) => role),
      ['owner', 'reader']
    )
    const [owner, reader] = members
    assertProblem(await his.delete(`/lists/${id}/members/${owner?.id}`), 403, 'not_allowed')
    assertProblem(await hers.delete(`/lists/first/members/${owner?.id}`), 409, 'last_owner')
    assert.equal((await his.delete(`/lists/${id}/members/${reader?.id}`)).status, 200)
    for (const path of [`/lists/${id}`, `/lists/${id}/members`]) assertProblem(await his.get(path), 404, 'not_found')
    assertProblem(await hers.delete(`/lists/first/members/${reader?.id}`), 404, 'not_found')
  })

  test('answers the same request with one invitation, which one program may use', async t => {
    const [{ program: hers }, { program: his }, { program: theirs }] = [
      await member(t),
      await member(t),
      await member(t)
    ]
    const token = await invite(hers)
    const { id } = listIn(await his.post(`/invitations/${token}/accept`))
    itemIn(await his.post(`/lists/${id}/items`, { name: 'pão' }))
    assertProblem(await theirs.post(`/invitations/${token}/accept`), 409, 'invitation_closed')
    assertProblem(await theirs.post('/invitations/nunca-existiu/accept'), 404, 'not_found')
    assertProblem(await theirs.post(`/lists/${id}/invitations`, {}), 404, 'not_found')
    const headers = { 'idempotency-key': 'the-same-invitation' }
    const twice = [
      await hers.post('/lists/first/invitations', {}, { headers }),
      await hers.post('/lists/first/invitations', {}, { headers })
    ]
    const ids = twice.map(reply => (reply.json() as { id: string }).id)
    assert.equal(ids[0], ids[1])
    const [first, second] = twice.map(reply => (reply.json() as { url: string }).url.split('/').at(-1))
    assert.equal(first, second)
    assert.equal((await theirs.post(`/invitations/${first}/accept`)).status, 200)
  })

  test('makes links for guests, who need no account', async t => {
    const [{ program: hers }, { program: his }] = [await member(t), await member(t)]
    itemIn(await hers.post('/lists/first/items', { name: 'pão' }))
    const invited = listIn(await his.post(`/invitations/${await invite(hers)}/accept`))
    assertProblem(await his.post(`/lists/${invited.id}/guest-links`, { may: 'write' }), 403, 'not_allowed')
    assertProblem(await his.post('/lists/999999/guest-links', {}), 404, 'not_found')
    const made = await hers.post('/lists/first/guest-links', { may: 'write', days: 30 })
    assert.equal(made.status, 201, made.text)
    const { url, expiresAt } = made.json() as { url: string; expiresAt: string }
    assert.equal(Math.round((Date.parse(expiresAt) - Date.now()) / 86_400_000), 30)
    const guest = new Client(t, site.server)
    await guest.get(url)
    assert.equal((await guest.post(url, { entry: 'sal', operation: 'sal' })).status, 303)
    const { changes } = (await hers.get('/lists/first/history')).json() as {
      changes: { who: null; byGuest?: boolean }[]
    }
    assert.deepEqual([changes[0]?.who, changes[0]?.byGuest, changes[1]?.byGuest], [null, true, undefined])
  })

  allSeen()
})
