import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createListViaForm } from '../../helper/list-pages.ts'
import {
  acceptInvitationViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  eventually,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  shareFirstListViaForms
} from '../../helper.ts'

forEachEngine('the account deletion page', engine => {
  const site = setUpSuiteSite(engine)

  test('counts only the items that are deleted, and names who inherits each shared list', async t => {
    const ana = await createSignedInClient(t, site.server, 'Ana')
    const rui = await createSignedInClient(t, site.server, 'Rui')
    const eva = await createSignedInClient(t, site.server, 'Eva')
    const readPage = async () =>
      extractVisibleText((await ana.get('/conta/apagar', { 'accept-language': 'en' })).text).replace(
        /[\u2068\u2069]/g,
        ''
      )
    const [party, privateList] = [await createListViaForm(ana, 'Festa'), await createListViaForm(ana, 'Prendas')]
    await ana.post('/carrinho/', { entry: 'sal\npão\n[x] leite\novos' })
    await ana.post(`/listas/${party}/`, { entry: 'bolo\nvelas' })
    await ana.post(`/listas/${privateList}/`, { entry: 'livro' })
    assert.match(await readPage(), / 7 items/)
    assert.doesNotMatch(await readPage(), /new owner/)

    // A writer inherits before a reader who joined earlier.
    await shareFirstListViaForms(ana, eva, { role: 'reader' })
    const first = await shareFirstListViaForms(ana, rui, { role: 'writer' })
    await acceptInvitationViaForm(eva, await createInvitationLinkViaForm(ana, { role: 'reader' }, `/listas/${party}`))
    // Neither a guest link nor membership of another list changes the count.
    await createInvitationLinkViaForm(ana, { guest: '1' }, `/listas/${privateList}`)
    await rui.addItem()
    await shareFirstListViaForms(rui, ana)
    const page = await readPage()
    assert.match(page, / 1 item,/)
    assert.match(page, /new owner: “My list” goes to Rui\. “Festa” goes to Eva\./)

    assert.equal((await ana.post('/conta/apagar', { password: ana.account.password })).status, 303)
    const getOwnerName = async (base: string) => {
      const [row] = await site.database.query(
        `select nome from lists join clientes on id_cliente = owner_id where id = ${base.split('/')[2]}`
      )
      return row?.nome
    }
    await eventually(async () => {
      assert.deepEqual([await getOwnerName(first), await getOwnerName(`/listas/${party}`)], ['Rui', 'Eva'])
    })
  })
})
