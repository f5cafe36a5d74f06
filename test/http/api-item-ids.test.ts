import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createListViaApi,
  getChangeVersionFromResponse,
  setUpSuiteSiteWithUsers,
  shareListViaApi,
  submitMemberRoleForm,
  type TestUser
} from '../helper/users.ts'
import {
  assertProblemResponse,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse
} from '../helper.ts'

forEachEngine('API: client-chosen item ids', engine => {
  const { createTestUser, getItems, changesSince } = setUpSuiteSiteWithUsers(engine)

  const addMilk = async ({ apiClient }: TestUser, list: string, name: string) =>
    parseItemResponse(await apiClient.post(`/lists/${list}/items`, { id: 'milk', name }))
  /** Returns "<id> <name>" for each item of a list, sorted, with `#` in place of a numeric id. */
  const describeItems = async ({ apiClient }: TestUser, list: string) =>
    (await getItems(apiClient, list)).map(({ id, name }) => `${id.replace(/^\d+$/, '#')} ${name}`).sort()

  test('an id is unique per list only, so it reveals nothing about private lists', async t => {
    const [ana, rui] = [await createTestUser(t), await createTestUser(t)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    await addMilk(ana, 'first', 'private')
    await addMilk(rui, list, 'shared')
    assertProblemResponse(
      await rui.apiClient.post(`/lists/${list}/items`, { id: 'milk', name: 'again' }),
      409,
      'id_taken'
    )
    assert.deepEqual(
      [await describeItems(ana, 'first'), await describeItems(ana, list)],
      [['milk private'], ['milk shared']]
    )
  })

  test('the current item keeps its id when an undo restores another item that had the same id', async t => {
    const ana = await createTestUser(t)
    const { version: since } = await addMilk(ana, 'first', 'old')
    const removed = getChangeVersionFromResponse(await ana.apiClient.delete('/lists/first/items/milk'))
    await addMilk(ana, 'first', 'new')
    assert.deepEqual(
      (await changesSince(ana.apiClient, since)).items.map(({ id, name, removed }) => [id, name, removed]),
      [['milk', 'new', undefined]],
      'the id is not reported as removed while an item has it'
    )
    const undone = getChangeVersionFromResponse(await ana.apiClient.post(`/lists/first/changes/${removed}/undo`))
    assert.deepEqual(await describeItems(ana, 'first'), ['# old', 'milk new'])

    const numericId = (await getItems(ana.apiClient)).find(({ name }) => name === 'old')?.id
    getChangeVersionFromResponse(await ana.apiClient.post('/lists/first/undo', { since }))
    assert.deepEqual(await describeItems(ana, 'first'), ['milk old'])
    assert.deepEqual(
      (await changesSince(ana.apiClient, undone)).items.map(({ id, removed }) => [id, removed]),
      [
        ['milk', undefined],
        [numericId, true]
      ]
    )
  })

  test('an id conflict rejects a move through the API; a move through the page drops the id, and undo restores it', async t => {
    const [ana, rui] = [await createTestUser(t), await createTestUser(t)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    await addMilk(ana, list, 'hers')
    await addMilk(rui, 'first', 'his')
    assertProblemResponse(await rui.apiClient.post('/lists/first/move', { items: ['milk'], to: list }), 409, 'id_taken')
    const [{ id } = { id: 0 }] = await rui.client.items()
    await rui.client.get('/carrinho/mover')
    const moved = getChangeVersionFromResponse(
      await rui.client.postJson('/carrinho/mover', { id: String(id), to: list, do: 'mover' })
    )
    assert.deepEqual(await describeItems(ana, list), ['# his', 'milk hers'])
    getChangeVersionFromResponse(await rui.apiClient.post(`/lists/first/changes/${moved}/undo`))
    assert.deepEqual([await describeItems(rui, 'first'), await describeItems(ana, list)], [['milk his'], ['milk hers']])
  })

  test('an item loses its id if its move is undone after another item took the id', async t => {
    const [ana, rui] = [await createTestUser(t), await createTestUser(t)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    await addMilk(ana, list, 'old')
    const moved = getChangeVersionFromResponse(
      await rui.apiClient.post(`/lists/${list}/move`, { items: ['milk'], to: 'first' })
    )
    await addMilk(ana, list, 'new')
    const undone = getChangeVersionFromResponse(await rui.apiClient.post(`/lists/${list}/changes/${moved}/undo`))
    assert.deepEqual(await describeItems(ana, list), ['# old', 'milk new'])
    getChangeVersionFromResponse(await rui.apiClient.post(`/lists/${list}/changes/${undone}/undo`))
    assert.deepEqual([await describeItems(rui, 'first'), await describeItems(ana, list)], [['milk old'], ['milk new']])
  })

  test('/lists/first/changes returns all items for a version from before an ownership transfer', async t => {
    const [ana, rui] = [await createTestUser(t), await createTestUser(t)]
    await addMilk(ana, 'first', 'old')
    const list = await shareListViaApi(ana, 'first', rui)
    const oldVersion = parseListResponse(await ana.apiClient.get('/lists/first')).version
    const last = getChangeVersionFromResponse(await submitMemberRoleForm(ana, list, rui, 'owner'))
    for (let count = 0; count <= last + 1; count++) {
      for (let since = 1; since <= last; since++) {
        const { full, items } = await changesSince(ana.apiClient, since)
        assert.deepEqual([full, items.length], [true, count], `since ${since}`)
      }
      const ifMatchOld = { headers: { 'if-match': `"${oldVersion}"` } }
      assertProblemResponse(
        await ana.apiClient.patch('/lists/first', { name: 'Outra' }, ifMatchOld),
        412,
        'precondition_failed'
      )
      parseItemResponse(await ana.apiClient.post('/lists/first/items', { name: `new ${count}` }))
    }
    const { version } = parseListResponse(await ana.apiClient.get('/lists/first'))
    parseListResponse(await ana.apiClient.patch('/lists/first', { name: 'Nova' }, IF_MATCH_ANY_OPTIONS))
    assert.equal((await changesSince(ana.apiClient, version)).full, false)
  })
})
