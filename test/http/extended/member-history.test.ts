import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import {
  createSignedInClient,
  createTestApiToken,
  extractVisibleText,
  setFirstListRoleViaForm,
  setUpSuiteSite,
  shareFirstListViaForms,
  TestClient
} from '../../helper.ts'

describe('membership changes in the history', () => {
  const site = setUpSuiteSite('sqlite')

  /** Returns each history entry as `user: text`, oldest first. */
  const readLines = async (client: TestClient, base: string) => {
    const { text } = await client.get(`${base}/historico`, { 'accept-language': 'en' })
    return [...text.matchAll(/<p>\s*<a href="[^"]*historico\/\d+">(.*?)<\/a>.*?<bdi[^>]*>(.*?)<\/bdi>/gs)]
      .map(([, description = '', user]) => `${user}: ${extractVisibleText(description).replace(/[\u2068\u2069]/g, '')}`)
      .reverse()
  }

  test('the page shows who joined, left, was removed or got another role', async t => {
    const ana = await createSignedInClient(t, site.server, 'Ana')
    const rui = await createSignedInClient(t, site.server, 'Rui')
    const eva = await createSignedInClient(t, site.server, 'Eva')
    const base = await shareFirstListViaForms(ana, rui, { role: 'writer' })
    for (const role of ['reader', 'reader', 'writer']) await setFirstListRoleViaForm(ana, rui, role)
    await rui.post(`${base}/partilhar/sair`)
    await shareFirstListViaForms(ana, rui)
    await setFirstListRoleViaForm(ana, rui, 'none')
    await shareFirstListViaForms(ana, eva, { history: '1' })
    await setFirstListRoleViaForm(ana, eva, 'owner')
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
    const ana = await createSignedInClient(t, site.server, 'Ana')
    const zeca = await createSignedInClient(t, site.server, 'Zeca')
    const base = await shareFirstListViaForms(ana, zeca)
    await setFirstListRoleViaForm(ana, zeca, 'none')
    await zeca.get('/conta/apagar')
    assert.equal((await zeca.post('/conta/apagar', { password: zeca.account.password })).status, 303)
    assert.equal((await readLines(ana, base)).at(-1), 'Ana: Removed a deleted account from the list.')
  })

  test('the API names the member and both roles', async t => {
    const ana = await createSignedInClient(t, site.server, 'Ana')
    const rui = await createSignedInClient(t, site.server, 'Rui')
    await shareFirstListViaForms(ana, rui, { role: 'writer' })
    const api = new TestClient(t, site.server, await createTestApiToken(site, ana.account.email)).api
    const { members } = (await api.get('/lists/first/members')).json() as { members: { id: unknown }[] }
    await setFirstListRoleViaForm(ana, rui, 'none')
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
