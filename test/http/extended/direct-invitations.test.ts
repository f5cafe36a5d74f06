import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { type TestContext, test } from 'node:test'
import {
  createListViaApi,
  createTestUser,
  deleteAccountViaForm,
  eventually,
  extractVisibleText,
  findHtmlTagAttributes,
  forEachEngine,
  setUpSuiteSite,
  shareListViaApi,
  submitMemberRoleForm,
  type TestUser
} from '../../helper.ts'

const findInputValues = (html: string, name: string) =>
  findHtmlTagAttributes(html, 'input').flatMap(input => (input.name === name ? [input.value ?? ''] : []))

/** Returns the ids of the invitations that a page shows. */
async function getCards(client: TestUser, path = '/carrinho/'): Promise<string[]> {
  const forms = (await client.get(path)).text.match(/<form[^>]*\/convites\/aceitar.*?<\/form>/gs) ?? []
  return findInputValues(forms.join(), 'id')
}

/** Posts a form, and returns the error code of a rejection or the status of a success. */
async function post(client: TestUser, path: string, fields: Record<string, string>) {
  await client.get('/conta')
  const { error, status } = (await client.postJson(path, fields)).json() as { error?: string; status?: string }
  return error ?? status
}

const invite = (owner: TestUser, list: string, { id }: TestUser, fields: Record<string, string> = {}) =>
  post(owner, `/listas/${list}/partilhar/convidar`, { id: String(id), operation: randomUUID(), ...fields })

const accept = (user: TestUser, id = '') => post(user, '/convites/aceitar', { id })

const getRole = async ({ api }: TestUser, list: string) =>
  ((await api.get(`/lists/${list}`)).json() as { role?: string }).role

forEachEngine('invitations without a link', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  /** Creates two users who share `home`, and a second list of Ana's. */
  const createHousehold = async (t: TestContext) => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const home = await shareListViaApi(ana, 'first', rui, 'reader')
    return { ana, rui, home, party: await createListViaApi(ana, 'Festa <b>') }
  }

  test('are sent and accepted with one button each, and appear on every list and the overview', async t => {
    const { ana, rui, home, party } = await createHousehold(t)
    assert.match((await rui.get('/carrinho/')).text, /<div id="invitations"><\/div>/)
    const sharing = `/listas/${party}/partilhar`
    assert.deepEqual(findInputValues((await ana.get(sharing)).text, 'id'), [String(rui.id)])
    const sent = await ana.post(`${sharing}/convidar`, { id: String(rui.id), role: 'writer' })
    assert.equal(sent.headers.location, sharing)
    assert.match(extractVisibleText((await ana.get(sharing)).text), /pode alterar · convite válido até/)
    assert.equal(await getRole(rui, party), undefined)

    const [id = ''] = await getCards(rui)
    assert.match(rui.page, /Convite de .* para «Festa &lt;b&gt;»/)
    for (const path of [`/listas/${home}/`, '/listas/']) assert.deepEqual(await getCards(rui, path), [id])
    for (let attempt = 0; attempt < 2; attempt++)
      assert.equal((await rui.post('/convites/aceitar', { id })).headers.location, `/listas/${party}/`)
    assert.equal(await getRole(rui, party), 'writer')
    assert.deepEqual(await getCards(rui), [])
    assert.equal(await invite(ana, party, rui), 'already_member')
  })

  test('reach the owner and the other members of a joined list, and nobody else', async t => {
    const { ana, rui, home } = await createHousehold(t)
    const [eva, stranger] = [await createTestUser(t, site), await createTestUser(t, site)]
    await shareListViaApi(ana, home, eva)
    assert.equal(findInputValues((await rui.get('/carrinho/partilhar')).text, 'id').length, 2)
    const list = await createListViaApi(rui)
    for (const user of [ana, eva]) assert.equal(await invite(rui, list, user, { role: 'reader' }), 'done')
    for (const user of [stranger, rui]) assert.equal(await invite(rui, list, user), 'not_contact')
    const [id] = await getCards(eva)
    assert.equal(await accept(stranger, id), 'invitation_closed')
    assert.equal(await accept(eva, id), 'done')
    assert.equal(await getRole(eva, list), 'reader')
    await submitMemberRoleForm(ana, home, rui, 'none')
    assert.equal(await invite(rui, await createListViaApi(rui), ana), 'not_contact')
  })

  test('cannot be repeated after a decline until they expire', async t => {
    const { ana, rui, party } = await createHousehold(t)
    await invite(ana, party, rui)
    const [id = ''] = await getCards(rui)
    const declined = await rui.post('/convites/recusar', { id, next: '/carrinho/' })
    assert.equal(declined.headers.location, '/carrinho/')
    assert.deepEqual(await getCards(rui), [])
    assert.equal(await accept(rui, id), 'invitation_closed')
    assert.match((await ana.get(`/listas/${party}/partilhar`)).text, /recusou/)
    await post(ana, `/listas/${party}/partilhar/retirar`, { id: String(rui.id), invitation: id })
    assert.equal(await invite(ana, party, rui), 'declined')
    await site.database.query(`update direct_invitations set expires_at = 1 where list_id = ${party}`)
    assert.equal(await invite(ana, party, rui), 'done')
    assert.equal((await getCards(rui)).length, 1)
  })

  test('are sent once for a repeated request, also after a withdrawal', async t => {
    const { ana, rui, party } = await createHousehold(t)
    const send = () => invite(ana, party, rui, { operation: 'same' })
    assert.deepEqual([await send(), await send()], ['done', 'already'])
    const [invitation = ''] = await getCards(rui)
    const withdraw = () => post(ana, `/listas/${party}/partilhar/retirar`, { id: String(rui.id), invitation })
    await withdraw()
    assert.equal(await send(), 'operation_reused')
    assert.equal(await invite(ana, party, rui), 'done')
    await withdraw()
    assert.equal((await getCards(rui)).length, 1, 'a repeated withdrawal leaves the new invitation open')
  })

  type Household = Awaited<ReturnType<typeof createHousehold>> & { id: string }
  const endings: Record<string, (household: Household, t: TestContext) => Promise<unknown>> = {
    'a withdrawal': ({ ana, rui, party, id }) =>
      post(ana, `/listas/${party}/partilhar/retirar`, { id: String(rui.id), invitation: id }),
    expiry: ({ party }) => site.database.query(`update direct_invitations set expires_at = 1 where list_id = ${party}`),
    'the deletion of the list': ({ ana, party }) => post(ana, `/listas/${party}/apagar-lista`, {}),
    async 'the deletion of the owner’s account'({ ana }) {
      await deleteAccountViaForm(ana)
      const findAccount = () => site.database.query(`select nome from clientes where id_cliente = ${ana.id}`)
      await eventually(async () => assert.equal((await findAccount()).length, 0))
    },
    async 'a hand-over'({ ana, party }, t) {
      const eva = await createTestUser(t, site)
      await submitMemberRoleForm(ana, await shareListViaApi(ana, party, eva), eva, 'owner')
    },
    'joining by link and being removed': async ({ ana, rui, party }) =>
      submitMemberRoleForm(ana, await shareListViaApi(ana, party, rui), rui, 'none')
  }
  for (const [name, end] of Object.entries(endings)) {
    test(`end with ${name}`, async t => {
      const household = await createHousehold(t)
      const { ana, rui, party } = household
      await invite(ana, party, rui)
      const [id = assert.fail('no invitation')] = await getCards(rui)
      await end({ ...household, id }, t)
      assert.deepEqual(await getCards(rui), [])
      assert.equal(await accept(rui, id), 'invitation_closed')
      assert.equal(await getRole(rui, party), undefined)
    })
  }

  test('respect the limit of members, and stay open while the list is full', async t => {
    const { ana, rui, party } = await createHousehold(t)
    await invite(ana, party, rui)
    const rows = Array.from({ length: 50 }, (_, n) => `(${party}, ${1_000_000 + n}, 'reader', 1)`)
    await site.database.query(`insert into list_members (list_id, account_id, role, joined_at) values ${rows}`)
    assert.equal(await invite(ana, party, rui), 'too_many_members')
    assert.equal(await accept(rui, (await getCards(rui))[0]), 'too_many_members')
    assert.equal((await getCards(rui)).length, 1)
  })

  test('are shown three at a time', async t => {
    const { ana, rui } = await createHousehold(t)
    for (let n = 0; n < 4; n++) await invite(ana, await createListViaApi(ana), rui)
    assert.equal((await getCards(rui)).length, 3)
  })

  test('reject invalid input', async t => {
    const { ana, rui, party } = await createHousehold(t)
    assert.equal(await invite(ana, party, rui, { role: 'owner' }), 'bad_request')
    assert.equal(await invite(ana, party, rui, { id: 'x' }), 'bad_request')
    assert.equal(await accept(rui, 'é\0'), 'invitation_closed')
    const response = await rui.post('/convites/recusar', { id: '', next: '//example.org/' })
    assert.equal(response.headers.location, '/listas/')
  })

  test('are in the data exports of both users', async t => {
    const { ana, rui, party } = await createHousehold(t)
    await invite(ana, party, rui)
    const getListIds = async (client: TestUser, section: string) =>
      ((await client.get('/conta/copia.json')).json() as Record<string, { listId: number }[]>)[section]?.map(
        ({ listId }) => String(listId)
      )
    assert.deepEqual(await getListIds(ana, 'directInvitations'), [party])
    assert.deepEqual(await getListIds(rui, 'receivedInvitations'), [party])
  })
})
