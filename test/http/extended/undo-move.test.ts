import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import {
  addTestItemWithPictures,
  assertProblemResponse,
  createListViaApi,
  createTestUser,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse,
  pluckNames,
  setUpSuiteSite,
  shareListViaApi,
  stripApiPrefix,
  submitMemberRoleForm,
  type TestUser
} from '../../helper.ts'

forEachEngine('undoing a move to a list that the user cannot write to', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  const undo = ({ api }: TestUser, list: string, version: number) => api.post(`/lists/${list}/changes/${version}/undo`)

  /** Rui, an editor, moves Ana's milk to his private list. */
  const moveToPrivateList = async (t: TestContext) => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    const [hash] = await addTestItemWithPictures(ana, list, 'milk')
    const before = getChangeVersionFromResponse(
      await ana.api.patch(`/lists/${list}/items/milk`, { note: 'magro' }, IF_MATCH_ANY_OPTIONS)
    )
    const privateList = await createListViaApi(rui, 'Privada')
    const moved = await rui.api.post(`/lists/${list}/move`, { items: ['milk'], to: privateList })
    const { to } = moved.json() as { to: { version: number } }
    return {
      ana,
      rui,
      list,
      privateList,
      hash,
      before,
      version: getChangeVersionFromResponse(moved),
      privateVersion: to.version
    }
  }

  test('recreates the items as they were, with their pictures, and leaves the other list alone', async t => {
    const { ana, rui, list, privateList, hash, version } = await moveToPrivateList(t)
    const edited = parseItemResponse(
      await rui.api.patch(`/lists/${privateList}/items/milk`, { note: 'segredo' }, IF_MATCH_ANY_OPTIONS)
    )
    const undone = getChangeVersionFromResponse(await undo(ana, list, version))
    const [milk, ...others] = await ana.api.getItems(list)
    assert.deepEqual([milk?.id, milk?.note, milk?.pictures.map(({ id }) => id), others], ['milk', 'magro', [hash], []])
    assert.equal((await ana.api.get(stripApiPrefix(milk?.pictures[0]?.url ?? ''))).status, 200)
    assert.deepEqual(await rui.api.getItems(privateList), [edited])
    assert.equal(parseListResponse(await rui.api.get(`/lists/${privateList}`)).version, edited.version)
    assertProblemResponse(await undo(ana, list, version), 409, 'undone')

    getChangeVersionFromResponse(await undo(ana, list, undone))
    assert.deepEqual([await ana.api.getItems(list), await rui.api.getItems(privateList)], [[], [edited]])
  })

  test('works from the history page, also if the user can read the other list', async t => {
    const { ana, rui, list, privateList, version } = await moveToPrivateList(t)
    await shareListViaApi(rui, privateList, ana, 'reader')
    await ana.get(`/listas/${list}/historico`)
    assert.equal((await ana.post(`/listas/${list}/historico/${version}/anular`, {})).status, 303)
    for (const listId of [list, privateList]) assert.deepEqual(pluckNames(await ana.api.getItems(listId)), ['milk'])
  })

  test('is rejected if the items were moved back meanwhile', async t => {
    const { ana, rui, list, privateList, version } = await moveToPrivateList(t)
    getChangeVersionFromResponse(await rui.api.post(`/lists/${privateList}/move`, { items: ['milk'], to: list }))
    assertProblemResponse(await undo(ana, list, version), 409, 'overtaken')
    assert.deepEqual(pluckNames(await ana.api.getItems(list)), ['milk'])
  })

  test('works after the other list was deleted, for the user who moved the items', async t => {
    const { rui, list, privateList, version } = await moveToPrivateList(t)
    getChangeVersionFromResponse(await rui.api.delete(`/lists/${privateList}`, IF_MATCH_ANY_OPTIONS))
    getChangeVersionFromResponse(await undo(rui, list, version))
    assert.deepEqual(pluckNames(await rui.api.getItems(list)), ['milk'])
  })

  test('is included in reverting to an earlier version, whether or not the move was already undone', async t => {
    for (const isUndoneFirst of [false, true]) {
      const { ana, rui, list, privateList, before, version } = await moveToPrivateList(t)
      if (isUndoneFirst) getChangeVersionFromResponse(await undo(ana, list, version))
      parseItemResponse(await rui.api.post(`/lists/${list}/items`, { name: 'beer' }))
      getChangeVersionFromResponse(await ana.api.post(`/lists/${list}/undo`, { since: before }))
      assert.deepEqual(
        (await ana.api.getItems(list)).map(({ id }) => id),
        ['milk']
      )
      assert.deepEqual(pluckNames(await rui.api.getItems(privateList)), ['milk'])
    }
  })

  test('leaves the other half of the move to be undone on its own list', async t => {
    const { ana, rui, list, privateList, version, privateVersion } = await moveToPrivateList(t)
    getChangeVersionFromResponse(await undo(ana, list, version))
    getChangeVersionFromResponse(await undo(rui, privateList, privateVersion))
    assert.deepEqual([pluckNames(await ana.api.getItems(list)), await rui.api.getItems(privateList)], [['milk'], []])
  })

  test('in the other direction, removes the items, and their sender can still restore them', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    parseItemResponse(await rui.api.post('/lists/first/items', { id: 'beer', name: 'beer' }))
    const moved = await rui.api.post('/lists/first/move', { items: ['beer'], to: list })
    getChangeVersionFromResponse(await undo(ana, list, (moved.json() as { to: { version: number } }).to.version))
    assert.deepEqual([await ana.api.getItems(list), await rui.api.getItems()], [[], []])
    getChangeVersionFromResponse(await undo(rui, 'first', getChangeVersionFromResponse(moved)))
    assert.deepEqual([await ana.api.getItems(list), pluckNames(await rui.api.getItems())], [[], ['beer']])
  })

  test('restores the pictures for a new owner', async t => {
    const { ana, list, version } = await moveToPrivateList(t)
    const eva = await createTestUser(t, site)
    await shareListViaApi(ana, list, eva, 'writer', { history: true })
    getChangeVersionFromResponse(await submitMemberRoleForm(ana, list, eva, 'owner'))
    getChangeVersionFromResponse(await undo(eva, list, version))
    const [milk] = await eva.api.getItems(list)
    assert.equal((await eva.api.get(stripApiPrefix(milk?.pictures[0]?.url ?? ''))).status, 200)
  })
})
