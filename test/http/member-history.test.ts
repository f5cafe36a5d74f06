import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { joinList, setRole, signedInAs } from '../helper/invitations.ts'
import { ApiClient, type Client, createApiToken, sharedSite, visibleText } from '../helper.ts'

describe('membership changes in the history', () => {
  const site = sharedSite('sqlite')

  /** Returns each history entry as `user: text`, oldest first. */
  const readLines = async (client: Client, base: string) => {
    const { text } = await client.get(`${base}/historico`, { 'accept-language': 'en' })
    return [...text.matchAll(/<p>\s*<a href="[^"]*historico\/\d+">(.*?)<\/a>.*?<bdi[^>]*>(.*?)<\/bdi>/gs)]
      .map(([, description = '', user]) => `${user}: ${visibleText(description).replace(/[\u2068\u2069]/g, '')}`)
      .reverse()
  }

  test('the page shows who joined, left, was removed or got another role', async t => {
    const ana = await signedInAs(t, site.server, 'Ana')
    const rui = await signedInAs(t, site.server, 'Rui')
    const eva = await signedInAs(t, site.server, 'Eva')
    const base = await joinList(ana, rui, { role: 'writer' })
    for (const role of ['reader', 'reader', 'writer']) await setRole(ana, rui, role)
    await rui.post(`${base}/partilhar/sair`)
    await joinList(ana, rui)
    await setRole(ana, rui, 'none')
    await joinList(ana, eva)
    await setRole(ana, eva, 'owner')
    assert.deepEqual(await readLines(eva, base), [
      'Rui: Joined the list.',
      'Ana: Let Rui only see the list.',
      'Ana: Let Rui change the list.',
      'Rui: Left the list.',
      'Rui: Joined the list.',
      'Ana: Removed Rui from the list.',
      'Eva: Joined the list.',
      'Ana: Made Eva the owner.'
    ])
    assert.doesNotMatch(eva.page, /\/anular"/, 'membership changes cannot be undone')
    assert.equal((await eva.get(`${base}/historico/1`)).status, 200)
  })

  test('the page does not name a member whose account was deleted', async t => {
    const ana = await signedInAs(t, site.server, 'Ana')
    const zeca = await signedInAs(t, site.server, 'Zeca')
    const base = await joinList(ana, zeca)
    await setRole(ana, zeca, 'none')
    await zeca.get('/conta/apagar')
    assert.equal((await zeca.post('/conta/apagar', { password: zeca.account.password })).status, 303)
    assert.equal((await readLines(ana, base)).at(-1), 'Ana: Removed a deleted account from the list.')
  })

  test('the API names the member and both roles', async t => {
    const ana = await signedInAs(t, site.server, 'Ana')
    const rui = await signedInAs(t, site.server, 'Rui')
    await joinList(ana, rui, { role: 'writer' })
    const api = new ApiClient(site.server, await createApiToken(site, ana.account.email))
    const { members } = (await api.get('/lists/first/members')).json() as { members: { id: unknown }[] }
    await setRole(ana, rui, 'none')
    const { changes } = (await api.get('/lists/first/history')).json() as { changes: { member?: object }[] }
    const member = { id: members[1]?.id, name: 'Rui' }
    assert.deepEqual(
      changes.map(change => change.member),
      [
        { ...member, before: 'writer', after: null },
        { ...member, before: null, after: 'writer' }
      ]
    )
  })
})
