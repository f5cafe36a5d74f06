import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createList, type Person, postRole, share, siteWithPeople, versionIn } from '../helper/users.ts'
import { anyVersion, assertProblem, forEachEngine, itemIn, listIn } from '../helper.ts'

forEachEngine('ids in the API', engine => {
  const { person, items, changesSince } = siteWithPeople(engine)

  const add = async ({ program }: Person, list: string, name: string) =>
    itemIn(await program.post(`/lists/${list}/items`, { id: 'milk', name }))
  /** The names of a list's items, by whether they have the id `milk` or a number. */
  const byId = async ({ program }: Person, list: string) =>
    (await items(program, list)).map(({ id, name }) => `${id.replace(/^\d+$/, '#')} ${name}`).sort()

  test('an item’s id is free on every other list, so that it reveals nothing about private ones', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    await add(ana, 'first', 'private')
    await add(rui, list, 'shared')
    assertProblem(await rui.program.post(`/lists/${list}/items`, { id: 'milk', name: 'again' }), 409, 'id_taken')
    assert.deepEqual([await byId(ana, 'first'), await byId(ana, list)], [['milk private'], ['milk shared']])
  })

  test('an id stays with the item on the list when an undo brings back another that had it', async t => {
    const ana = await person(t)
    const { version: since } = await add(ana, 'first', 'old')
    const removed = versionIn(await ana.program.delete('/lists/first/items/milk'))
    await add(ana, 'first', 'new')
    assert.deepEqual(
      (await changesSince(ana.program, since)).items.map(({ id, name, removed }) => [id, name, removed]),
      [['milk', 'new', undefined]],
      'the id is not reported as removed while an item has it'
    )
    const undone = versionIn(await ana.program.post(`/lists/first/changes/${removed}/undo`))
    assert.deepEqual(await byId(ana, 'first'), ['# old', 'milk new'])

    const numbered = (await items(ana.program)).find(({ name }) => name === 'old')?.id
    versionIn(await ana.program.post('/lists/first/undo', { since }))
    assert.deepEqual(await byId(ana, 'first'), ['milk old'])
    assert.deepEqual(
      (await changesSince(ana.program, undone)).items.map(({ id, removed }) => [id, removed]),
      [
        ['milk', undefined],
        [numbered, true]
      ]
    )
  })

  test('a taken id refuses a move by the API, is dropped in a move by the page, and returns with the undo', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    await add(ana, list, 'hers')
    await add(rui, 'first', 'his')
    assertProblem(await rui.program.post('/lists/first/move', { items: ['milk'], to: list }), 409, 'id_taken')
    const [{ id } = { id: 0 }] = await rui.client.items()
    await rui.client.get('/carrinho/mover')
    const moved = versionIn(await rui.client.postJson('/carrinho/mover', { id: String(id), to: list, do: 'mover' }))
    assert.deepEqual(await byId(ana, list), ['# his', 'milk hers'])
    versionIn(await rui.program.post(`/lists/first/changes/${moved}/undo`))
    assert.deepEqual([await byId(rui, 'first'), await byId(ana, list)], [['milk his'], ['milk hers']])
  })

  test('an item loses its id if its move is undone after another item took the id', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    const list = await share(ana, await createList(ana), rui)
    await add(ana, list, 'old')
    const moved = versionIn(await rui.program.post(`/lists/${list}/move`, { items: ['milk'], to: 'first' }))
    await add(ana, list, 'new')
    const undone = versionIn(await rui.program.post(`/lists/${list}/changes/${moved}/undo`))
    assert.deepEqual(await byId(ana, list), ['# old', 'milk new'])
    versionIn(await rui.program.post(`/lists/${list}/changes/${undone}/undo`))
    assert.deepEqual([await byId(rui, 'first'), await byId(ana, list)], [['milk old'], ['milk new']])
  })

  test('`first` returns all items to a client that followed it before a hand-over', async t => {
    const [ana, rui] = [await person(t), await person(t)]
    await add(ana, 'first', 'old')
    const list = await share(ana, 'first', rui)
    const seen = listIn(await ana.program.get('/lists/first')).version
    const last = versionIn(await postRole(ana, list, rui, 'owner'))
    for (let count = 0; count <= last + 1; count++) {
      for (let since = 1; since <= last; since++) {
        const { full, items } = await changesSince(ana.program, since)
        assert.deepEqual([full, items.length], [true, count], `since ${since}`)
      }
      const ifSeen = { headers: { 'if-match': `"${seen}"` } }
      assertProblem(await ana.program.patch('/lists/first', { name: 'Outra' }, ifSeen), 412, 'precondition_failed')
      itemIn(await ana.program.post('/lists/first/items', { name: `new ${count}` }))
    }
    const { version } = listIn(await ana.program.get('/lists/first'))
    listIn(await ana.program.patch('/lists/first', { name: 'Nova' }, anyVersion))
    assert.equal((await changesSince(ana.program, version)).full, false)
  })
})
