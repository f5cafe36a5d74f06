import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createLink, createList, deleteAccount, postRole, share, siteWithPeople, versionIn } from '../helper/users.ts'
import { anyVersion, assertProblem, Client, eventually, forEachEngine, listIn, visibleText } from '../helper.ts'

forEachEngine('links to a list', engine => {
  const { site, person } = siteWithPeople(engine)

  test('do not readmit a removed owner who created them, under any account', async t => {
    const [ana, rui, alias] = [await person(t), await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    const invitations = [await createLink(ana, list), await createLink(ana, list, { isReusable: true, role: 'reader' })]
    const guestLink = await createLink(ana, list, {}, 'guest-links')
    versionIn(await postRole(ana, list, rui, 'owner'))
    assert.equal((await ana.client.get(`/p/${guestLink}`)).status, 200, 'a hand-over cancels nothing')
    versionIn(await rui.program.delete(`/lists/${list}/members/${ana.id}`))
    for (const token of invitations) {
      for (const { program } of [ana, alias]) {
        assertProblem(await program.post(`/invitations/${token}/accept`), 409, 'invitation_closed')
      }
    }
    assert.equal((await ana.client.get(`/p/${guestLink}`)).status, 410)
    await share(rui, list, ana)
  })

  test('do not give a demoted writer the role back', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    const [forWriter, forReader] = [await createLink(ana, list), await createLink(ana, list, { role: 'reader' })]
    await ana.client.get(`/listas/${list}/partilhar`)
    await ana.client.post(`/listas/${list}/partilhar/papel`, { id: String(rui.id), role: 'reader' })
    assert.match(visibleText((await ana.client.get(`/listas/${list}/partilhar`)).text), /Foi cancelada 1 ligação/)
    versionIn(await rui.program.delete(`/lists/${list}/members/${rui.id}`))
    assertProblem(await rui.program.post(`/invitations/${forWriter}/accept`), 409, 'invitation_closed')
    assert.equal(listIn(await rui.program.post(`/invitations/${forReader}/accept`)).role, 'reader')
  })

  test('keep working when the page that shows them is reloaded', async t => {
    const { client } = await person(t)
    for (const form of [
      { operation: 'convite', guest: '' },
      { operation: 'frigorifico', guest: '1' }
    ]) {
      const show = async () => {
        await client.get('/carrinho/partilhar')
        return /\/(convite|p)\/[\w-]{22}/.exec((await client.post('/carrinho/partilhar', form)).text)?.[0]
      }
      const link = await show()
      assert.ok(link)
      const again = await show()
      assert.equal((await new Client(t, site.server).get(link)).status, 200)
      assert.equal(again, link)
    }
  })

  test('differ for the same idempotency key of two accounts, and are not created twice at once beyond the limit', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const headers = { 'idempotency-key': 'link-1' }
    const replies = await Promise.all(
      [ana, rui].map(({ program }) => program.post('/lists/first/invitations', {}, { headers }))
    )
    assert.equal(new Set(replies.map(reply => (reply.json() as { url: string }).url)).size, 2)
    const more = await Promise.all(Array.from({ length: 30 }, () => ana.program.post('/lists/first/invitations', {})))
    assert.equal(more.filter(({ status }) => status === 201).length, 19)
  })

  test('reveal neither the list nor its owner once they are used, cancelled or expired', async t => {
    const [ana, rui, stranger] = [await person(t), await person(t), await person(t)]
    const list = await createList(ana)
    const used = await createLink(ana, list)
    listIn(await rui.program.post(`/invitations/${used}/accept`))
    const cancelled = await createLink(ana, list)
    await site.database.query(`update invitations set revoked_at = 1 where list_id = ${list} and used_at is null`)
    const expired = await createLink(ana, list)
    await site.database.query(`update invitations set expires_at = 1 where list_id = ${list} and used_at is null`)
    listIn(await ana.program.patch(`/lists/${list}`, { name: 'Festa surpresa' }, anyVersion))
    for (const token of [used, cancelled, expired]) {
      const path = `/convite/${token}`
      const replies = [
        await new Client(t, site.server).get(path),
        await stranger.client.get(path),
        await stranger.client.post(path, {})
      ]
      for (const { text } of replies) {
        assert.doesNotMatch(text, /Festa surpresa/)
        assert.match(visibleText(text), /Peça outro/)
      }
    }
    assert.match((await rui.client.get(`/convite/${used}`)).text, /Festa surpresa/, 'a member still finds the list')
  })

  test('leave no name of a deleted member in the owner’s history or data copy', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    await site.database.query(`update clientes set nome = 'Zacarias' where id_cliente = ${rui.id}`)
    const list = await share(ana, await createList(ana), rui)
    const version = versionIn(await postRole(ana, list, rui, 'reader'))
    // As release 1.0 stored it.
    const member = { id: rui.id, name: 'Zacarias', before: 'writer', after: 'reader' }
    await site.database.query(
      `update changes set detail = '${JSON.stringify({ items: [], member })}' where list_id = ${list} and version = ${version}`
    )
    const read = async () => [
      (await ana.client.get('/conta/copia.json')).text,
      (await ana.client.getJson(`/listas/${list}/historico`)).text
    ]
    for (const text of await read()) assert.match(text, /Zacarias/)
    await deleteAccount(rui)
    await eventually(async () => {
      for (const text of await read()) assert.doesNotMatch(text, /Zacarias/)
    })
  })
})
