import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertProblemResponse,
  createListViaApi,
  createTestUser,
  forEachEngine,
  getChangeVersionFromResponse,
  IF_MATCH_ANY_OPTIONS,
  parseItemResponse,
  parseListResponse,
  setUpSuiteSite,
  shareListViaApi,
  submitMemberRoleForm,
  type TestUser
} from '../../helper.ts'

forEachEngine('API: client-chosen item ids', engine => {
  const site = setUpSuiteSite(engine, { pictures: true })

  const addMilk = async ({ api }: TestUser, list: string, name: string) =>
    parseItemResponse(await api.post(`/lists/${list}/items`, { id: 'milk', name }))
  /** Returns "<id> <name>" for each item of a list, sorted, with `#` in place of a numeric id. */
  const describeItems = async ({ api }: TestUser, list: string) =>
    (await api.getItems(list)).map(({ id, name }) => `${id.replace(/^\d+$/, '#')} ${name}`).sort()

  test('an id is unique per list only, so it reveals nothing about private lists', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    await addMilk(ana, 'first', 'private')
    await addMilk(rui, list, 'shared')
    assertProblemResponse(await rui.api.post(`/lists/${list}/items`, { id: 'milk', name: 'again' }), 409, 'id_taken')
    assert.deepEqual(
      [await describeItems(ana, 'first'), await describeItems(ana, list)],
      [['milk private'], ['milk shared']]
    )
  })

  test('the current item keeps its id when an undo restores another item that had the same id', async t => {
    const ana = await createTestUser(t, site)
    const { version: since } = await addMilk(ana, 'first', 'old')
    const removed = getChangeVersionFromResponse(await ana.api.delete('/lists/first/items/milk'))
    await addMilk(ana, 'first', 'new')
    assert.deepEqual(
      (await ana.api.getChangesSince(since)).items.map(({ id, name, removed }) => [id, name, removed]),
      [['milk', 'new', undefined]],
      'the id is not reported as removed while an item has it'
    )
    const undone = getChangeVersionFromResponse(await ana.api.post(`/lists/first/changes/${removed}/undo`))
    assert.deepEqual(await describeItems(ana, 'first'), ['# old', 'milk new'])

    const numericId = (await ana.api.getItems()).find(({ name }) => name === 'old')?.id
    getChangeVersionFromResponse(await ana.api.post('/lists/first/undo', { since }))
    assert.deepEqual(await describeItems(ana, 'first'), ['milk old'])
    assert.deepEqual(
      (await ana.api.getChangesSince(undone)).items.map(({ id, removed }) => [id, removed]),
      [
        ['milk', undefined],
        [numericId, true]
      ]
    )
  })

  test('an id conflict rejects a move through the API; a move through the page drops the id, and undo restores it', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    await addMilk(ana, list, 'hers')
    await addMilk(rui, 'first', 'his')
    assertProblemResponse(await rui.api.post('/lists/first/move', { items: ['milk'], to: list }), 409, 'id_taken')
    const [{ id } = { id: 0 }] = await rui.items()
    await rui.get('/carrinho/mover')
    const moved = getChangeVersionFromResponse(
      await rui.postJson('/carrinho/mover', { id: String(id), to: list, do: 'mover' })
    )
    assert.deepEqual(await describeItems(ana, list), ['# his', 'milk hers'])
    getChangeVersionFromResponse(await rui.api.post(`/lists/first/changes/${moved}/undo`))
    assert.deepEqual([await describeItems(rui, 'first'), await describeItems(ana, list)], [['milk his'], ['milk hers']])
  })

  test('an item loses its id if its move is undone after another item took the id', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    const list = await shareListViaApi(ana, await createListViaApi(ana), rui)
    await addMilk(ana, list, 'old')
    const moved = getChangeVersionFromResponse(
      await rui.api.post(`/lists/${list}/move`, { items: ['milk'], to: 'first' })
    )
    await addMilk(ana, list, 'new')
    const undone = getChangeVersionFromResponse(await rui.api.post(`/lists/${list}/changes/${moved}/undo`))
    assert.deepEqual(await describeItems(ana, list), ['# old', 'milk new'])
    getChangeVersionFromResponse(await rui.api.post(`/lists/${list}/changes/${undone}/undo`))
    assert.deepEqual([await describeItems(rui, 'first'), await describeItems(ana, list)], [['milk old'], ['milk new']])
  })

  test('/lists/first/changes returns all items for a version from before an ownership transfer', async t => {
    const [ana, rui] = [await createTestUser(t, site), await createTestUser(t, site)]
    await addMilk(ana, 'first', 'old')
    const list = await shareListViaApi(ana, 'first', rui)
    const oldVersion = parseListResponse(await ana.api.get('/lists/first')).version
    const last = getChangeVersionFromResponse(await submitMemberRoleForm(ana, list, rui, 'owner'))
    for (let count = 0; count <= last + 1; count++) {
      for (let since = 1; since <= last; since++) {
        const { full, items } = await ana.api.getChangesSince(since)
        assert.deepEqual([full, items.length], [true, count], `since ${since}`)
      }
      const ifMatchOld = { headers: { 'if-match': `"${oldVersion}"` } }
      assertProblemResponse(
        await ana.api.patch('/lists/first', { name: 'Outra' }, ifMatchOld),
        412,
        'precondition_failed'
      )
      parseItemResponse(await ana.api.post('/lists/first/items', { name: `new ${count}` }))
    }
    const { version } = parseListResponse(await ana.api.get('/lists/first'))
    parseListResponse(await ana.api.patch('/lists/first', { name: 'Nova' }, IF_MATCH_ANY_OPTIONS))
    assert.equal((await ana.api.getChangesSince(version)).full, false)
  })
})
