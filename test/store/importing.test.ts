import assert from 'node:assert/strict'
import { test } from 'node:test'
import { importRules } from '../../src/lists/import-export/service.ts'
import type { FileItem, FileList } from '../../src/lists/import-export/types.ts'
import { MAX_LISTS } from '../../src/lists/limits.ts'
import { family } from '../helper/list-fixtures.ts'
import { forEachEngine } from '../helper.ts'

const item = (type: string, some: Partial<FileItem> = {}): FileItem => ({
  ...{ type, thousandths: 1500, unit: 'kg', shop: 'Praça', note: 'maduro', done: false },
  ...some
})
const list = (name: string, items: FileItem[] = [], isTemplate = false): FileList => ({ name, isTemplate, items })

forEachEngine('lists that somebody brings along', engine => {
  const { site, one, two, view } = family(engine)
  const importer = (device = one) => importRules(device.store, device.lists)
  const make = (accountId: number, given: FileList[], key?: string, device = one) =>
    importer(device).make(device.db, accountId, given, key)
  const namesOf = async (accountId: number) =>
    (await two.lists.all(two.db, accountId)).filter(({ isFirst }) => !isFirst).map(({ name }) => name)

  test('are there as they were, in their order', async () => {
    const owner = await site.addAccount()
    const things = [item('Pêra'), item('Ovos', { done: true, note: '' }), item('Sal', { shop: '', unit: '' })]
    const made = await make(owner, [list('Casa', things), list('Festa'), list('Férias', [item('Sol')], true)])
    assert.ok('lists' in made && made.lists.length === 3)
    const [house = 0, , holidays = 0] = made.lists
    const seen = await view({ ownerId: owner, actorId: owner, role: 'owner', id: house })
    assert.deepEqual(
      seen.items.map(({ type, doneAt, thousandths, unit, shop, note }) => [
        type,
        !!doneAt,
        thousandths,
        unit,
        shop,
        note
      ]),
      [
        ['Pêra', false, 1500, 'kg', 'Praça', 'maduro'],
        ['Sal', false, 1500, '', '', 'maduro'],
        ['Ovos', true, 1500, 'kg', 'Praça', '']
      ]
    )
    const all = await two.lists.all(two.db, owner)
    assert.deepEqual(all.find(({ id }) => id === holidays)?.isTemplate, true)
    assert.deepEqual(await namesOf(owner), ['Casa', 'Festa', 'Férias'])
  })

  test('come once, however often and wherever the same is asked for', async () => {
    const owner = await site.addAccount()
    const given = [list('Casa', [item('Pão')]), list('Festa')]
    const answers = await Promise.all([one, two, one].map(device => make(owner, given, 'k', device)))
    assert.deepEqual(answers.map(({ status }) => status).sort(), ['already', 'already', 'done'])
    assert.deepEqual(new Set(answers.map(answer => JSON.stringify('lists' in answer && answer.lists))).size, 1)
    assert.deepEqual(await namesOf(owner), ['Casa', 'Festa'])
    assert.deepEqual(await make(owner, [list('Outra')], 'k'), { status: 'reused' })
  })

  test('come all or not at all', async () => {
    const owner = await site.addAccount()
    const many = (count: number) => Array.from({ length: count }, (_, n) => list(`L${n}`))
    assert.equal((await make(owner, many(MAX_LISTS - 1))).status, 'done')
    assert.deepEqual(await make(owner, [list('Casa', [item('Pão')]), list('Festa')]), { status: 'tooManyLists' })
    assert.equal((await namesOf(owner)).length, MAX_LISTS - 1)
  })

  test('go again in one go, and nobody else can have them go', async () => {
    const [owner, stranger] = [await site.addAccount(), await site.addAccount()]
    const made = await make(owner, [list('Casa', [item('Pão')]), list('Festa')])
    assert.ok('listId' in made)
    assert.equal(await importer().takeBack(one.db, stranger, made, 'a'), undefined)
    assert.deepEqual(await namesOf(owner), ['Casa', 'Festa'])
    assert.deepEqual(await importer().takeBack(one.db, owner, made, 'b'), made.lists)
    assert.deepEqual(await namesOf(owner), [])
    const removed = await two.lists.recentlyRemoved(two.db, owner)
    assert.deepEqual(removed.map(({ name }) => name).sort(), ['Casa', 'Festa'])
  })

  test('may be as long as a list can be', async () => {
    const owner = await site.addAccount()
    const given = [
      list(
        'Tudo',
        Array.from({ length: 10_000 }, (_, n) => item(`Artigo ${n}`))
      )
    ]
    const made = await make(owner, given)
    assert.ok('listId' in made)
    const seen = await view({ ownerId: owner, actorId: owner, role: 'owner', id: made.listId })
    assert.deepEqual(
      seen.items.map(({ type }) => type),
      given[0]?.items.map(({ type }) => type)
    )
  })

  test('taking them back twice gives the same answer, and a stranger none', async () => {
    const importing = importRules(one.store, one.lists)
    const accountId = await site.addAccount()
    const made = await importing.make(one.db, accountId, [{ name: 'Festa', isTemplate: false, items: [] }])
    assert.ok('lists' in made)
    assert.deepEqual(await importing.takeBack(one.db, accountId, made, 'key'), made.lists)
    assert.deepEqual(await importing.takeBack(one.db, accountId, made, 'key'), made.lists)
    assert.equal(await importing.takeBack(one.db, await site.addAccount(), made, 'key'), undefined)
  })
})
