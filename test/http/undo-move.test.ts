import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { pathOf } from '../helper/api-pictures.ts'
import {
  addWithPictures,
  createList,
  type Person,
  postRole,
  share,
  siteWithPeople,
  versionIn
} from '../helper/users.ts'
import { anyVersion, assertProblem, forEachEngine, itemIn, listIn, namesOf } from '../helper.ts'

forEachEngine('the undo of a move to a list that the user cannot write on', engine => {
  const { person, items } = siteWithPeople(engine)

  const undo = ({ program }: Person, list: string, version: number) =>
    program.post(`/lists/${list}/changes/${version}/undo`)

  /** Rui, a writer, moves Ana's milk to a list of his own. */
  const moveAway = async (t: TestContext) => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    const [hash] = await addWithPictures(ana, list, 'milk')
    const before = versionIn(await ana.program.patch(`/lists/${list}/items/milk`, { note: 'magro' }, anyVersion))
    const his = await createList(rui, 'Privada')
    const moved = await rui.program.post(`/lists/${list}/move`, { items: ['milk'], to: his })
    const { to } = moved.json() as { to: { version: number } }
    return { ana, rui, list, his, hash, before, version: versionIn(moved), hisVersion: to.version }
  }

  test('recreates the items as they were, with their pictures, and leaves the other list alone', async t => {
    const { ana, rui, list, his, hash, version } = await moveAway(t)
    const edited = itemIn(await rui.program.patch(`/lists/${his}/items/milk`, { note: 'segredo' }, anyVersion))
    const undone = versionIn(await undo(ana, list, version))
    const [milk, ...others] = await items(ana.program, list)
    assert.deepEqual([milk?.id, milk?.note, milk?.pictures.map(({ id }) => id), others], ['milk', 'magro', [hash], []])
    assert.equal((await ana.program.get(pathOf(milk?.pictures[0]?.url ?? ''))).status, 200)
    assert.deepEqual(await items(rui.program, his), [edited])
    assert.equal(listIn(await rui.program.get(`/lists/${his}`)).version, edited.version)
    assertProblem(await undo(ana, list, version), 409, 'undone')

    versionIn(await undo(ana, list, undone))
    assert.deepEqual([await items(ana.program, list), await items(rui.program, his)], [[], [edited]])
  })

  test('works by the history page, also if the user can read the other list', async t => {
    const { ana, rui, list, his, version } = await moveAway(t)
    await share(rui, his, ana, 'reader')
    await ana.client.get(`/listas/${list}/historico`)
    assert.equal((await ana.client.post(`/listas/${list}/historico/${version}/anular`, {})).status, 303)
    for (const one of [list, his]) assert.deepEqual(namesOf(await items(ana.program, one)), ['milk'])
  })

  test('is refused if the items were moved back meanwhile', async t => {
    const { ana, rui, list, his, version } = await moveAway(t)
    versionIn(await rui.program.post(`/lists/${his}/move`, { items: ['milk'], to: list }))
    assertProblem(await undo(ana, list, version), 409, 'overtaken')
    assert.deepEqual(namesOf(await items(ana.program, list)), ['milk'])
  })

  test('works after the other list was deleted, for the person who moved the items', async t => {
    const { rui, list, his, version } = await moveAway(t)
    versionIn(await rui.program.delete(`/lists/${his}`, anyVersion))
    versionIn(await undo(rui, list, version))
    assert.deepEqual(namesOf(await items(rui.program, list)), ['milk'])
  })

  test('is part of going back to an earlier version, before and after an undo of the move itself', async t => {
    for (const isUndoneFirst of [false, true]) {
      const { ana, rui, list, his, before, version } = await moveAway(t)
      if (isUndoneFirst) versionIn(await undo(ana, list, version))
      itemIn(await rui.program.post(`/lists/${list}/items`, { name: 'beer' }))
      versionIn(await ana.program.post(`/lists/${list}/undo`, { since: before }))
      assert.deepEqual(
        (await items(ana.program, list)).map(({ id }) => id),
        ['milk']
      )
      assert.deepEqual(namesOf(await items(rui.program, his)), ['milk'])
    }
  })

  test('leaves the other half to be undone on its own list', async t => {
    const { ana, rui, list, his, version, hisVersion } = await moveAway(t)
    versionIn(await undo(ana, list, version))
    versionIn(await undo(rui, his, hisVersion))
    assert.deepEqual([namesOf(await items(ana.program, list)), await items(rui.program, his)], [['milk'], []])
  })

  test('removes items that came from such a list, and their sender can still get them back', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    itemIn(await rui.program.post('/lists/first/items', { id: 'beer', name: 'beer' }))
    const moved = await rui.program.post('/lists/first/move', { items: ['beer'], to: list })
    versionIn(await undo(ana, list, (moved.json() as { to: { version: number } }).to.version))
    assert.deepEqual([await items(ana.program, list), await items(rui.program)], [[], []])
    versionIn(await undo(rui, 'first', versionIn(moved)))
    assert.deepEqual([await items(ana.program, list), namesOf(await items(rui.program))], [[], ['beer']])
  })

  test('brings the pictures back for a new owner', async t => {
    const { ana, list, version } = await moveAway(t)
    const eva = await person(t)
    await share(ana, list, eva)
    versionIn(await postRole(ana, list, eva, 'owner'))
    versionIn(await undo(eva, list, version))
    const [milk] = await items(eva.program, list)
    assert.equal((await eva.program.get(pathOf(milk?.pictures[0]?.url ?? ''))).status, 200)
  })
})
