import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { getHtmlFormByAction } from '../../lab/workload/forms.ts'
import { assertDavError, TestTaskApp } from '../helper/caldav.ts'
import {
  acceptInvitationViaForm,
  addTestItemWithPictures,
  assertProblemResponse,
  createInvitationLinkViaForm,
  createShareTokenViaApi,
  createTestList,
  createTestUser,
  deleteAccountViaForm,
  eventually,
  extractVisibleText,
  findHtmlInputByName,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  type ListChangesResponseBody,
  parseSuccessJson,
  pluckNames,
  setUpSuiteSite,
  shareListViaApi,
  sleepMs,
  submitMemberRoleForm,
  TestClient,
  TestList
} from '../helper.ts'

const SECRETS = /pregnancy|vitamin|Clinic|for the doctor/i
const PAGES = ['/', '/historico', '/habituais', '/habituais?q=vit', '/corredores', '/partilhar']
const API_PATHS = ['/items', '/history', '/changes?since=1']

forEachEngine('a list’s past', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  /** Creates a list on which Ana has deleted an item with a picture, bought another, and erased the note of a third. */
  async function createListWithPast(t: TestContext) {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await createTestList(ana)
    const [picture] = await addTestItemWithPictures(ana, list.id, 'pregnancy-test')
    await list.type('vitamins @Clinic €9')
    const withSecrets = await list.add({ name: 'milk', note: 'for the doctor' })
    await list.edit('milk', { note: '' })
    const boughtId = (await list.getItem('vitamins')).id
    await list.edit('vitamins', { aisle: 'baby' })
    await list.buy('vitamins')
    const deletion = getChangeVersionFromResponse(
      await ana.api.delete(`${list.apiPath}/items/pregnancy-test`, IF_MATCH_ANY_OPTIONS)
    )
    await eventually(async () => assert.match(await list.getPage('/corredores'), /Clinic/))
    // Shops are remembered by time.
    await sleepMs(2)
    const past = { picture: String(picture), withSecrets, deletion, boughtId }
    return { ana, rui, list, his: new TestList(rui, list.id), past }
  }
  type Past = Awaited<ReturnType<typeof createListWithPast>>['past']

  async function assertHidden({ user, base, apiPath }: TestList, { picture, withSecrets, deletion }: Past) {
    for (const path of PAGES) {
      const { status, text } = await user.get(base + path)
      assert.equal(status, 200, path)
      assert.doesNotMatch(text, SECRETS, path)
    }
    for (const path of API_PATHS) assert.doesNotMatch((await user.api.get(apiPath + path)).text, SECRETS, path)
    const { suggestions } = (await user.getJson(`${base}/sugestoes?q=vit`)).json() as { suggestions: unknown[] }
    assert.deepEqual(suggestions, [])
    assert.equal((await user.get(`${base}/historico/${withSecrets}`)).status, 404)
    for (const list of [base, '/carrinho']) assert.equal((await user.get(`${list}/fotografia/${picture}`)).status, 404)
    assertProblemResponse(await user.api.post(`${apiPath}/changes/${deletion}/undo`), 404, 'not_found')
    assertProblemResponse(await user.api.post(`${apiPath}/undo`, { since: withSecrets }), 409, 'too_old')
  }

  async function assertVisible(list: TestList, { picture, withSecrets }: Past) {
    assert.match(await list.getPage('/historico'), /pregnancy-test/)
    assert.match(await list.getPage(`/historico/${withSecrets}`), /for the doctor/)
    assert.match(await list.getPage('/habituais'), /vitamins/)
    await list.getPage(`/fotografia/${picture}`)
  }

  test('is hidden from a new member, who gets the whole list and all that follows', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await acceptInvitationViaForm(rui, await createInvitationLinkViaForm(ana, {}, list.base))
    assert.deepEqual(pluckNames(await his.getItems()), ['milk'])
    await assertHidden(his, past)
    await assertVisible(list, past)
    assert.match(extractVisibleText(await his.getPage('/historico')), /Entrou na lista.*não foram partilhadas consigo/s)

    await list.add('bread')
    const cleared = await list.buy('bread')
    assert.match((await rui.getJson(`${his.base}/sugestoes?q=bre`)).text, /"suggestions":\[\{"name":"bread"/)
    await his.undo(cleared)
    await his.post('/undo', { since: past.deletion + 1 })
    assert.deepEqual(pluckNames(await his.getItems()), ['milk'])
  })

  test('is not synchronised: an earlier version gets the whole list', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    const hers = new TestTaskApp(list)
    await hers.sync()
    await shareListViaApi(ana, list.id, rui)
    const getChanges = async (since: number) =>
      parseSuccessJson<ListChangesResponseBody>(await rui.api.get(`${his.apiPath}/changes?since=${since}`))
    for (const since of [0, past.withSecrets, past.deletion]) {
      const { full, items } = await getChanges(since)
      assert.deepEqual([full, pluckNames(items)], [true, ['milk']])
    }
    await list.add('tea')
    const { full, items } = await getChanges(past.deletion + 1)
    assert.deepEqual([full, pluckNames(items)], [false, ['tea']])
    assertDavError(await new TestTaskApp(his).requestSync(hers.syncToken), 403, 'valid-sync-token')
  })

  test('gives a new member or guest no name for an old id, and no last price', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await shareListViaApi(ana, list.id, rui)
    const guest = new TestClient(t, site.server)
    const link = `/p/${await createShareTokenViaApi(ana, list.id, { may: 'write' }, 'guest-links')}`
    const tickOldItem = async (client: TestClient, base: string) => {
      await client.get(base === link ? link : `${base}/`)
      return (await client.postJson(`${base}/marcar`, { boxes: past.boughtId, done: past.boughtId })).text
    }
    assert.match(await tickOldItem(ana, list.base), /vitamins/)
    assert.doesNotMatch(await tickOldItem(rui, his.base), SECRETS)
    assert.doesNotMatch(await tickOldItem(guest, link), SECRETS)

    await his.type('vitamins @Clinic')
    assert.equal((await his.getItem('vitamins')).price, null)
  })

  test('is shared by an invitation whose box is checked', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    const page = await list.getPage('/partilhar')
    assert.equal(findHtmlInputByName(page, 'history')?.checked, undefined)
    assert.ok(page.indexOf('name="history"') < page.indexOf('<details id="terms"'), 'the box is not folded away')
    await acceptInvitationViaForm(rui, await createInvitationLinkViaForm(ana, { history: '1' }, list.base))
    await assertVisible(his, past)
    await his.undo(past.deletion)

    const eva = await createTestUser(t, site)
    await eva.api.post(`/invitations/${await createShareTokenViaApi(ana, list.id, { history: true })}/accept`)
    await assertVisible(new TestList(eva, list.id), past)
  })

  test('is shared by a direct invitation only if its box is checked', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await shareListViaApi(ana, (await createTestList(ana)).id, rui)
    const inviteAndAccept = async (fields: Record<string, string>) => {
      await list.submit('/partilhar', '/partilhar/convidar', fields)
      const { path, form } = getHtmlFormByAction(
        (await rui.get('/listas/')).text,
        '/convites/aceitar'
      ).buildSubmission()
      assert.equal((await rui.postRaw(path, form as Record<string, string>)).status, 303)
    }
    await inviteAndAccept({})
    await assertHidden(his, past)
    await rui.api.delete(`${his.apiPath}/members/${rui.id}`)
    await inviteAndAccept({ history: '1' })
    await assertVisible(his, past)
  })

  test('can be granted later, and is lost by leaving', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await shareListViaApi(ana, list.id, rui)
    const form = getHtmlFormByAction(await list.getPage('/partilhar'), `${list.base}/partilhar/papel`)
    const { path, form: fields } = form.buildSubmission({}, form.findButton(`${list.base}/partilhar/historico`))
    assert.equal((await ana.postRaw(path, fields as Record<string, string>)).status, 303)
    await assertVisible(his, past)
    assert.match(extractVisibleText(await his.getPage('/historico')), /Deixou .* ver o histórico anterior/)
    assert.doesNotMatch(await list.getPage('/partilhar'), /partilhar\/historico/)

    await rui.api.delete(`${his.apiPath}/members/${rui.id}`)
    await shareListViaApi(ana, list.id, rui)
    await assertHidden(his, past)
  })

  test('stays hidden from a member who becomes the owner, and who cannot pass it on', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await shareListViaApi(ana, list.id, rui)
    getChangeVersionFromResponse(await submitMemberRoleForm(ana, list.id, rui, 'owner'))
    await assertHidden(his, past)
    await assertVisible(list, past)
    assert.ok(!(await rui.get('/conta/fotografias.zip')).body.includes(past.picture.slice(0, 8)))
    const { text: data } = await rui.get('/conta/copia.json')
    assert.doesNotMatch(data, SECRETS)
    assert.ok(!data.includes(past.picture))

    const eva = await createTestUser(t, site)
    await eva.api.post(`/invitations/${await createShareTokenViaApi(rui, list.id, { history: true })}/accept`)
    await rui.get(`${his.base}/partilhar`)
    for (const { id } of [eva, ana]) await rui.post(`${his.base}/partilhar/historico`, { id: String(id) })
    await assertHidden(new TestList(eva, list.id), past)

    await list.undo(past.deletion)
    await his.getPage(`/fotografia/${past.picture}`)
    assert.ok((await rui.get('/conta/fotografias.zip')).body.includes(past.picture.slice(0, 8)))
  })

  test('stays hidden from the heir of a deleted account', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await shareListViaApi(ana, list.id, rui, 'reader')
    await deleteAccountViaForm(ana)
    await eventually(async () => assert.match((await rui.api.get(his.apiPath)).text, /"role":"owner"/))
    await assertHidden(his, past)
  })

  test('is hidden from a member and an owner whose start no server has stored', async t => {
    const { ana, rui, list, his, past } = await createListWithPast(t)
    await shareListViaApi(ana, list.id, rui)
    const forgetStarts = async () => {
      await site.database.query(`update list_members set history_start = null where list_id = ${list.id}`)
      await site.database.query(`update lists set history_owner_id = null where id = ${list.id}`)
    }
    await forgetStarts()
    await assertHidden(his, past)
    getChangeVersionFromResponse(await submitMemberRoleForm(ana, list.id, rui, 'owner'))
    await forgetStarts()
    await assertHidden(his, past)
    await assertVisible(list, past)
  })

  test('is not changed by undoing a move that preceded the joining of the other list', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const [source, target] = [await createTestList(ana), await createTestList(ana)]
    await shareListViaApi(ana, source.id, rui)
    await source.add('tea')
    const moved = await source.post('/move', { to: target.id, items: [(await source.getItem('tea')).id] })
    await shareListViaApi(ana, target.id, rui)
    await new TestList(rui, source.id).undo(moved)
    assert.deepEqual([pluckNames(await source.getItems()), pluckNames(await target.getItems())], [['tea'], ['tea']])
  })
})
