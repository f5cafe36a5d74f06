import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertProblemResponse,
  createListViaApi,
  createShareTokenViaApi,
  createTestUser,
  deleteAccountViaForm,
  eventually,
  extractVisibleText,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  parseListResponse,
  setUpSuiteSite,
  shareListViaApi,
  submitMemberRoleForm,
  TestClient,
  type TestUser
} from '../../helper.ts'

forEachEngine('invitation and guest links', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  test('do not readmit a removed owner who created them, under any account', async t => {
    const [ana, rui, alias] = [
      await createTestUser(t, site),
      await createTestUser(t, site),
      await createTestUser(t, site)
    ]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    const invitations = [
      await createShareTokenViaApi(ana, list),
      await createShareTokenViaApi(ana, list, { isReusable: true, role: 'reader' })
    ]
    const guestLink = await createShareTokenViaApi(ana, list, {}, 'guest-links')
    getChangeVersionFromResponse(await submitMemberRoleForm(ana, list, rui, 'owner'))
    assert.equal((await ana.get(`/p/${guestLink}`)).status, 200, 'an ownership transfer revokes no link')
    getChangeVersionFromResponse(await rui.api.delete(`/lists/${list}/members/${ana.id}`))
    for (const token of invitations) {
      for (const { api } of [ana, alias]) {
        assertProblemResponse(await api.post(`/invitations/${token}/accept`), 409, 'invitation_closed')
      }
    }
    assert.equal((await ana.get(`/p/${guestLink}`)).status, 410)
    await shareListViaApi(rui, list, ana)
  })

  for (const [event, depart] of Object.entries({
    leaves: (ana: TestUser, list: string) => ana.api.delete(`/lists/${list}/members/${ana.id}`),
    'is deleted': deleteAccountViaForm
  })) {
    test(`end when the former owner who made them ${event}, unlike the new owner's`, async t => {
      const [ana, rui, eva] = [
        await createTestUser(t, site),
        await createTestUser(t, site),
        await createTestUser(t, site)
      ]
      const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
      const hersWithoutMaker = await createShareTokenViaApi(ana, list, {}, 'guest-links')
      await site.database.query(`update invitations set created_by = null where list_id = ${list}`)
      const [hers, invitation] = [
        await createShareTokenViaApi(ana, list, {}, 'guest-links'),
        await createShareTokenViaApi(ana, list)
      ]
      getChangeVersionFromResponse(await submitMemberRoleForm(ana, list, rui, 'owner'))
      const his = await createShareTokenViaApi(rui, list, {}, 'guest-links')
      await depart(ana, list)
      for (const token of [hers, hersWithoutMaker]) assert.equal((await eva.get(`/p/${token}`)).status, 410)
      assertProblemResponse(await eva.api.post(`/invitations/${invitation}/accept`), 409, 'invitation_closed')
      assert.equal((await eva.get(`/p/${his}`)).status, 200)
    })
  }

  test('end with the account of the owner, whose list a member inherits', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    const link = await createShareTokenViaApi(ana, list, {}, 'guest-links')
    await deleteAccountViaForm(ana)
    assert.equal((await rui.get(`/p/${link}`)).status, 410)
  })

  test('lead back to an invitation from the header’s link to the login', async t => {
    const ana = await createTestUser(t, site)
    const path = `/convite/${await createShareTokenViaApi(ana, await createListViaApi(ana))}`
    const visitor = new TestClient(t, site.server)
    for (const page of [path, `/signup?next=${path}`, `/login?next=${path}`]) {
      const [, href = ''] = /<nav.*?href="(\/login[^"]*)"/s.exec((await visitor.get(page)).text) ?? []
      assert.equal(new URL(href, visitor.url).searchParams.get('next'), path, page)
    }
  })

  test('do not give a demoted editor the role back', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    const [editorLink, viewerLink] = [
      await createShareTokenViaApi(ana, list),
      await createShareTokenViaApi(ana, list, { role: 'reader' })
    ]
    await ana.get(`/listas/${list}/partilhar`)
    await ana.post(`/listas/${list}/partilhar/papel`, { id: String(rui.id), role: 'reader' })
    assert.match(extractVisibleText((await ana.get(`/listas/${list}/partilhar`)).text), /Foi desativado 1 link/)
    getChangeVersionFromResponse(await rui.api.delete(`/lists/${list}/members/${rui.id}`))
    assertProblemResponse(await rui.api.post(`/invitations/${editorLink}/accept`), 409, 'invitation_closed')
    assert.equal(parseListResponse(await rui.api.post(`/invitations/${viewerLink}/accept`)).role, 'reader')
  })

  test('keep working when the page that shows them is reloaded', async t => {
    const client = await createTestUser(t, site)
    for (const form of [
      { operation: 'convite', guest: '' },
      { operation: 'frigorifico', guest: '1' }
    ]) {
      const showLink = async () => {
        await client.get('/carrinho/partilhar')
        return /\/(convite|p)\/[\w-]{22}/.exec((await client.post('/carrinho/partilhar', form)).text)?.[0]
      }
      const link = await showLink()
      assert.ok(link)
      const reloadedLink = await showLink()
      assert.equal((await new TestClient(t, site.server).get(link)).status, 200)
      assert.equal(reloadedLink, link)
    }
  })

  test('differ for two accounts with the same idempotency key, and concurrent requests do not exceed the limit', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const headers = { 'idempotency-key': 'link-1' }
    const responses = await Promise.all(
      [ana, rui].map(({ api }) => api.post('/lists/first/invitations', {}, { headers }))
    )
    assert.equal(new Set(responses.map(response => (response.json() as { url: string }).url)).size, 2)
    const concurrent = await Promise.all(Array.from({ length: 30 }, () => ana.api.post('/lists/first/invitations', {})))
    assert.equal(concurrent.filter(({ status }) => status === 201).length, 19)
  })

  test('reveal neither the list nor its owner once they are used, revoked or expired', async t => {
    const [ana, rui, otherUser] = [
      await createTestUser(t, site),
      await createTestUser(t, site),
      await createTestUser(t, site)
    ]
    const list = await createListViaApi(ana)
    const used = await createShareTokenViaApi(ana, list)
    parseListResponse(await rui.api.post(`/invitations/${used}/accept`))
    const cancelled = await createShareTokenViaApi(ana, list)
    await site.database.query(`update invitations set revoked_at = 1 where list_id = ${list} and used_at is null`)
    const expired = await createShareTokenViaApi(ana, list)
    await site.database.query(`update invitations set expires_at = 1 where list_id = ${list} and used_at is null`)
    parseListResponse(await ana.api.patch(`/lists/${list}`, { name: 'Festa surpresa' }, IF_MATCH_ANY_OPTIONS))
    for (const token of [used, cancelled, expired]) {
      const path = `/convite/${token}`
      const responses = [
        await new TestClient(t, site.server).get(path),
        await otherUser.get(path),
        await otherUser.post(path, {})
      ]
      for (const { text } of responses) {
        assert.doesNotMatch(text, /Festa surpresa/)
        assert.match(extractVisibleText(text), /Peça outro/)
      }
    }
    assert.match((await rui.get(`/convite/${used}`)).text, /Festa surpresa/, 'a member still finds the list')
  })

  test('leave no name of a deleted member in the owner’s history or data export', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    await site.database.query(`update clientes set nome = 'Zacarias' where id_cliente = ${rui.id}`)
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    const version = getChangeVersionFromResponse(await submitMemberRoleForm(ana, list, rui, 'reader'))
    // Release 1.0 stored the member's name in the change.
    const member = { id: rui.id, name: 'Zacarias', before: 'writer', after: 'reader' }
    await site.database.query(
      `update changes set detail = '${JSON.stringify({ items: [], member })}' where list_id = ${list} and version = ${version}`
    )
    const readExportAndHistory = async () => [
      (await ana.get('/conta/copia.json')).text,
      (await ana.getJson(`/listas/${list}/historico`)).text
    ]
    for (const text of await readExportAndHistory()) assert.match(text, /Zacarias/)
    await deleteAccountViaForm(rui)
    await eventually(async () => {
      for (const text of await readExportAndHistory()) assert.doesNotMatch(text, /Zacarias/)
    })
  })
})
