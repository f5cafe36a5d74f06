import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  acceptInvitationViaForm,
  createInvitationLinkViaForm,
  createSignedInClient,
  extractVisibleText,
  forEachEngine,
  setUpSuiteSite,
  shareFirstListViaForms,
  type TestAccountDetails,
  type TestCleanupScope,
  type TestClient
} from '../helper.ts'

type SignedInClient = TestClient & { account: TestAccountDetails }

forEachEngine('a shared list', engine => {
  const site = setUpSuiteSite(engine)

  const setUpSharedList = async (t: TestCleanupScope, form: Record<string, string> = {}) => {
    const ana = await createSignedInClient(t, site.server)
    const rui = await createSignedInClient(t, site.server)
    await ana.addItem({ tipo: 'Maçãs' })
    return { ana, rui, base: await shareFirstListViaForms(ana, rui, form) }
  }
  const getNamesOrStatus = async (client: TestClient, base: string) => {
    const response = await client.getJson(`${base}/`)
    return response.status === 200
      ? (response.json() as { items: { tipo: string }[] }).items.map(({ tipo }) => tipo)
      : response.status
  }
  const getAccountId = async ({ account }: SignedInClient) => {
    const [row] = await site.database.query(`select id_cliente from clientes where email = '${account.email}'`)
    return String(row?.id_cliente)
  }
  const add = async (client: TestClient, base: string, entry: string) => {
    await client.get(`${base}/`)
    return client.post(`${base}/`, { entry, operation: client.hidden('operation') ?? '' })
  }

  test('an invited editor can add items, and both accounts see the same list', async t => {
    const { ana, rui, base } = await setUpSharedList(t)
    assert.match(base, /^\/listas\/\d+$/)
    assert.deepEqual(await getNamesOrStatus(rui, base), ['Maçãs'])
    assert.equal((await add(rui, base, 'pão')).status, 303)
    assert.deepEqual((await ana.items()).map(({ tipo }) => tipo).sort(), ['Maçãs', 'pão'])
    assert.deepEqual(await getNamesOrStatus(rui, '/carrinho'), [], 'the member’s own first list is separate')
  })

  test('a viewer can read but not write, and the 403 page names the owner', async t => {
    const { rui, base } = await setUpSharedList(t, { role: 'reader' })
    assert.deepEqual(await getNamesOrStatus(rui, base), ['Maçãs'])
    const rejected = await add(rui, base, 'pão')
    assert.equal(rejected.status, 403)
    assert.match(extractVisibleText(rejected.text), /Ana Sousa/)
    assert.deepEqual(await getNamesOrStatus(rui, base), ['Maçãs'])
  })

  test('pages show a viewer no enabled write action, and an editor can fill the list', async t => {
    const { ana, rui, base } = await setUpSharedList(t, { role: 'reader', history: '1' })
    const [item] = (await ana.items()) as { id: number }[]
    await ana.get('/carrinho/')
    await ana.post('/listas/', { name: 'Modelo', template: '1' })
    const bea = await createSignedInClient(t, site.server)
    await bea.post('/listas/', { name: 'Modelo da Bea', template: '1' })
    await shareFirstListViaForms(ana, bea)
    const pages = ['', 'historico', 'historico/1', 'opcoes', 'texto', 'imprimir', `artigo/${item?.id}`]
    for (const path of [...pages, `artigo/${item?.id}/fotografias`]) {
      const page = await rui.get(`${base}/${path}`)
      assert.equal(page.status, 200, path)
      const actions = [...page.text.matchAll(/(?:form)?action="([^"]*)"/g)].map(([, action]) => action)
      const disabledActions = page.text.includes('disabled')
        ? [`${base}/marcar`, `${base}/limpar`, `${base}/artigo/${item?.id}`]
        : []
      assert.deepEqual(
        actions.filter(action => action !== '/idioma' && !disabledActions.includes(action ?? '')),
        [],
        path
      )
      assert.doesNotMatch(page.text, /\/mover/, path)
    }

    await bea.get(`${base}/opcoes`)
    const [, from = ''] = /name="from" value="(\d+)"/.exec(bea.page) ?? []
    const to = base.replace('/listas/', '')
    const filled = await bea.post('/listas/encher', { from, to, operation: bea.hidden('operation') ?? '' })
    assert.equal(filled.headers.location, `${base}/`, 'an editor can fill another account’s list')
  })

  test('returns 404 to non-members, removed members and members who left', async t => {
    const { ana, rui, base } = await setUpSharedList(t)
    const otherUser = await createSignedInClient(t, site.server)
    const unknownList = await otherUser.get('/listas/999999999/')
    assert.equal((await otherUser.get(`${base}/`)).status, 404)
    assert.equal(unknownList.status, 404)

    await ana.get('/carrinho/partilhar')
    const id = await getAccountId(rui)
    const removed = await ana.post('/carrinho/partilhar/papel', { id, role: 'none', operation: 'tirar-o-rui' })
    assert.equal(removed.status, 303)
    assert.equal(await getNamesOrStatus(rui, base), 404)
    assert.equal((await rui.post(`${base}/`, { entry: 'pão' })).status, 404)

    const bea = await createSignedInClient(t, site.server)
    const reusableLink = await createInvitationLinkViaForm(ana, { many: '1' })
    assert.equal((await acceptInvitationViaForm(bea, reusableLink)).status, 303)
    await ana.get('/carrinho/partilhar')
    await ana.post('/carrinho/partilhar/papel', { id: await getAccountId(bea), role: 'none', operation: 'tirar-a-bea' })
    assert.equal(
      (await acceptInvitationViaForm(bea, reusableLink)).status,
      409,
      'a reusable link does not readmit a removed member'
    )
    assert.equal(await shareFirstListViaForms(ana, bea), base)
    await bea.get(`${base}/partilhar`)
    assert.equal((await bea.post(`${base}/partilhar/sair`, {})).headers.location, '/listas/')
    assert.equal(await getNamesOrStatus(bea, base), 404)
  })

  test('a single-use invitation admits one account, and a used, revoked or expired one shows the reason', async t => {
    const ana = await createSignedInClient(t, site.server)
    const [rui, bea] = [await createSignedInClient(t, site.server), await createSignedInClient(t, site.server)]
    const link = await createInvitationLinkViaForm(ana)
    assert.equal((await acceptInvitationViaForm(rui, link)).status, 303)
    assert.match(extractVisibleText((await bea.get(link)).text), /já foi usado/)
    assert.equal((await bea.post(link, {})).status, 409)

    const reusableLink = await createInvitationLinkViaForm(ana, { many: '1' })
    assert.equal((await acceptInvitationViaForm(bea, reusableLink)).status, 303)
    const carlos = await createSignedInClient(t, site.server)
    assert.equal((await acceptInvitationViaForm(carlos, reusableLink)).status, 303)

    const cancelled = await createInvitationLinkViaForm(ana)
    await ana.get('/carrinho/partilhar')
    const [, id = ''] = /revogar">.*?name="id" value="([\w-]+)"/s.exec(ana.page) ?? []
    assert.equal((await ana.post('/carrinho/partilhar/revogar', { id })).status, 303)
    const dora = await createSignedInClient(t, site.server)
    const closed = [
      extractVisibleText((await dora.get(cancelled)).text),
      extractVisibleText((await dora.get(reusableLink)).text)
    ]
    assert.ok(
      closed.some(text => /foi cancelado/.test(text)),
      closed.join()
    )

    const expired = await createInvitationLinkViaForm(ana)
    await site.database.query(`update invitations set expires_at = 1 where used_at is null and revoked_at is null`)
    assert.match(extractVisibleText((await dora.get(expired)).text), /passou do prazo/)
    assert.equal((await dora.get('/convite/nunca-existiu')).status, 404)
  })

  test('allows 50 members besides the owner, and reports the limit when inviting and accepting', async t => {
    const ana = await createSignedInClient(t, site.server)
    const rui = await createSignedInClient(t, site.server)
    const link = await createInvitationLinkViaForm(ana)
    const list = `(select id from lists where first_of = ${await getAccountId(ana)})`
    for (let n = 1; n <= 50; n++) {
      const row = `${list}, ${9_000_000 + n}, 'writer', ${n}`
      await site.database.query(`insert into list_members (list_id, account_id, role, joined_at) values (${row})`)
    }
    const late = await acceptInvitationViaForm(rui, link)
    assert.equal(late.status, 409)
    assert.match(extractVisibleText(late.text), /pode ter 50 pessoas além do dono/)
    await ana.get('/carrinho/partilhar')
    const rejected = await ana.post('/carrinho/partilhar', { operation: 'mais-um' })
    assert.equal(rejected.status, 409)
    assert.match(rejected.text, /id="e-invite">Uma lista pode ter 50 pessoas/)
  })

  test('an invitee without an account returns to the invitation after signing up', async t => {
    const ana = await createSignedInClient(t, site.server)
    const link = await createInvitationLinkViaForm(ana)
    const newcomer = await createSignedInClient(t, site.server)
    await newcomer.logout()
    const page = await newcomer.get(link)
    assert.match(extractVisibleText(page.text), /Ana Sousa/)
    assert.match(page.text, new RegExp(`/signup\\?next=${link}`))
    assert.equal(page.headers['x-robots-tag'], 'noindex')
    await newcomer.get(`/signup?next=${link}`)
    const signedUp = await newcomer.post('/signup', {
      email: `${link.slice(9, 20)}@example.org`,
      password: 'uma frase só minha',
      name: 'Eva',
      next: link
    })
    assert.equal(signedUp.headers.location, link)
    assert.equal((await acceptInvitationViaForm(newcomer, link)).status, 303)
  })

  test('passes to a member, with its items and history, when the owner’s account is deleted', async t => {
    const { ana, rui, base } = await setUpSharedList(t, { history: '1' })
    await add(rui, base, 'pão')
    await ana.get('/conta/apagar')
    const deleted = await ana.post('/conta/apagar', { password: ana.account.password })
    assert.equal(deleted.status, 303, extractVisibleText(deleted.text))
    assert.deepEqual(((await getNamesOrStatus(rui, base)) as string[]).sort(), ['Maçãs', 'pão'])
    assert.equal((await add(rui, base, 'sal')).status, 303)
    const history = await rui.getJson(`${base}/historico`)
    const { changes } = history.json() as { changes: { text: string; who: string }[] }
    assert.ok(
      changes.some(({ text }) => /Maçãs/.test(text)),
      'the history still has the former owner’s changes'
    )
    await rui.get(`${base}/partilhar`)
    assert.match(extractVisibleText(rui.page), /\(eu\) · gere a lista/)
  })

  test('ownership can be transferred, and the former owner becomes an editor', async t => {
    const { ana, rui, base } = await setUpSharedList(t)
    await ana.get('/carrinho/partilhar')
    const transferred = await ana.post('/carrinho/partilhar/papel', {
      id: await getAccountId(rui),
      role: 'owner',
      operation: 'e-tua'
    })
    assert.equal(transferred.headers.location, `${base}/partilhar`)
    assert.deepEqual(await getNamesOrStatus(ana, base), ['Maçãs'])
    assert.equal((await add(ana, base, 'pão')).status, 303)
    assert.deepEqual(await getNamesOrStatus(ana, '/carrinho'), [], 'the former owner gets a new first list')
    assert.equal((await add(ana, '/carrinho', 'sal')).status, 303)
    await ana.get(`${base}/`)
    assert.equal((await ana.post(`${base}/apagar-lista`, {})).status, 403)
  })

  test('a member can move items to their own list, and undo the move', async t => {
    const { ana, rui, base } = await setUpSharedList(t)
    const [item] = await ana.items()
    await rui.get(`${base}/mover`)
    const moved = await rui.post(`${base}/mover`, {
      id: String(item?.id),
      to: 'first',
      do: 'mover',
      operation: 'para-mim'
    })
    assert.equal(moved.status, 303, extractVisibleText(moved.text))
    assert.deepEqual(await getNamesOrStatus(rui, '/carrinho'), ['Maçãs'])
    assert.deepEqual(await ana.items(), [])
    const { changes } = (await rui.getJson(`${base}/historico`)).json() as { changes: { version: number }[] }
    await rui.get(`${base}/historico`)
    const version = changes[0]?.version
    const undone = await rui.post(`${base}/historico/${version}/anular`, { operation: 'afinal-nao' })
    assert.equal(undone.status, 303)
    assert.deepEqual(
      (await ana.items()).map(({ tipo }) => tipo),
      ['Maçãs']
    )
    assert.deepEqual(await getNamesOrStatus(rui, '/carrinho'), [])
  })
})
