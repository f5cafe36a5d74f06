import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('undo', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, view, add, createAccountWithItems, createList, find, getItem, describeItems } =
    createListHelpers(site)
  const undo = (where: Parameters<typeof view>[0], version: number, key?: string) =>
    deviceB.history.undo(deviceB.db, where, version, key)

  test('restores a removed item unchanged, with its id', async () => {
    const { access, ids } = await createAccountWithItems('Leite', 'Pão')
    const [id = 0] = ids
    await deviceA.itemService.tick(deviceA.db, access, { done: [id] })
    const original = await getItem(access, id)
    const removal = await deviceA.itemService.removeItems(deviceA.db, access, [id])
    assert.equal(await find(access, id), undefined)
    const undone = await undo(access, assertAppliedAndGetVersion(removal), 'u')
    assert.equal('kind' in undone && undone.kind, 'remove')
    assert.deepEqual({ ...(await getItem(access, id)), version: 0 }, { ...original, version: 0 })
    assert.deepEqual(await undo(access, assertAppliedAndGetVersion(removal), 'u'), { ...undone, status: 'replayed' })
    assert.deepEqual(await undo(access, assertAppliedAndGetVersion(removal)), { status: 'undone' })
    assert.deepEqual(await describeItems(access), ['Pão 2', '✓Leite 2'])
  })

  test('undoes a range of ticks at once, unless it includes another change or was overtaken', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c')
    const [a = 0, b = 0, c = 0] = ids
    const tick = async (done: number[]) =>
      assertAppliedAndGetVersion(await deviceA.itemService.tick(deviceA.db, access, { done }))
    const [first, , last] = [await tick([a]), await tick([a]), await tick([b])]
    const range = { first: first ?? 0, last: last ?? 0 }
    await tick([c])
    const undoTicks = (versionRange: typeof range, key?: string) =>
      deviceB.history.undoTicks(deviceB.db, access, versionRange, key)
    assert.deepEqual(await undoTicks({ ...range, first: 1 }), { status: 'notFound' }, 'the range includes an addition')
    assert.deepEqual(await undoTicks({ ...range, last: 99 }), { status: 'notFound' })
    const undone = await undoTicks(range, 'k')
    assert.deepEqual(await describeItems(access), ['b 2', 'a 2', '✓c 2'])
    assert.deepEqual(await undoTicks(range, 'k'), { ...undone, status: 'replayed' })
    assert.deepEqual(await undoTicks(range), { status: 'undone' })
    assert.equal((await undo(access, assertAppliedAndGetVersion(undone))).status, 'applied')
    assert.deepEqual((await describeItems(access)).sort(), ['✓a 2', '✓b 2', '✓c 2'])
    await deviceB.itemService.tick(deviceB.db, access, { open: [a] })
    assert.deepEqual(await undoTicks(range), { status: 'overtaken' })
    assert.deepEqual((await describeItems(access)).sort(), ['a 2', '✓b 2', '✓c 2'], 'no tick was undone')
  })

  test('undoes a tick, an addition, an adjustment, a clear, an edit and an undo', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b')
    const [a = 0, b = 0] = ids
    const steps = [
      () => deviceA.itemService.tick(deviceA.db, access, { done: [a, b] }),
      () => deviceA.itemService.adjust(deviceA.db, access, b, 500),
      () => deviceA.itemService.edit(deviceA.db, access, b, { name: { seen: 'b', value: 'c' }, unit: { value: 'kg' } }),
      async () =>
        deviceA.itemService.clear(
          deviceA.db,
          access,
          (await view(access)).items.filter(({ doneAt }) => doneAt !== null)
        ),
      () => deviceA.itemService.addItems(deviceA.db, access, [buildItem('d'), buildItem('e')])
    ]
    const before: string[][] = []
    const versions: number[] = []
    for (const step of steps) {
      before.push(await describeItems(access))
      versions.push(assertAppliedAndGetVersion(await step()))
    }
    const finalNames = await describeItems(access)
    const undos: number[] = []
    for (const [n, version] of [...versions.entries()].reverse()) {
      undos.push(assertAppliedAndGetVersion(await undo(access, version)))
      assert.deepEqual(await describeItems(access), before[n])
    }
    for (const version of undos.reverse()) await undo(access, version)
    assert.deepEqual(await describeItems(access), finalNames)
    assert.equal((await undo(access, versions.at(-1) ?? 0)).status, 'applied', 'a redone change can be undone again')
  })

  test('rejects a change that was overtaken, is too old or does not exist', async () => {
    const { access, ids } = await createAccountWithItems('a')
    const [a = 0] = ids
    const increment = assertAppliedAndGetVersion(await deviceA.itemService.adjust(deviceA.db, access, a, 1000))
    await deviceA.itemService.tick(deviceA.db, access, { done: [a] })
    assert.equal((await undo(access, increment)).status, 'overtaken', 'the amount has been bought')
    await deviceA.itemService.tick(deviceA.db, access, { open: [a] })
    await deviceA.itemService.edit(deviceA.db, access, a, { note: { value: 'b' } })
    assert.equal((await undo(access, increment)).status, 'applied', 'a note does not block undoing an adjustment')
    const overtakenChange = assertAppliedAndGetVersion(await deviceA.itemService.adjust(deviceA.db, access, a, 1000))
    await deviceB.itemService.adjust(deviceB.db, access, a, 1000)
    const before = await view(access)
    assert.deepEqual(await undo(access, overtakenChange, 'k'), { status: 'overtaken' })
    assert.deepEqual(await undo(access, 1), { status: 'overtaken' })
    for (const version of [0, 99, -1]) assert.deepEqual(await undo(access, version), { status: 'notFound' })
    await site.database.query(`update changes set at = at - ${31 * 24 * 3600 * 1000} where list_id = ${before.list.id}`)
    assert.deepEqual(await undo(access, overtakenChange), { status: 'tooOld' })
    assert.deepEqual(await view(access), before)
    const otherAccount = createOwnerListAccess(await site.addAccount(), before.list.id)
    assert.deepEqual(await undo(otherAccount, overtakenChange), { status: 'listNotFound' })
    assert.deepEqual(await undo({ ...otherAccount, id: 'first' }, overtakenChange), { status: 'notFound' })
  })

  test('two concurrent undos of one change apply once, in 10 rounds', async () => {
    const { access, ids } = await createAccountWithItems('a')
    const [a = 0] = ids
    for (let round = 0; round < 10; round++) {
      const removal = assertAppliedAndGetVersion(await deviceA.itemService.removeItems(deviceA.db, access, [a]))
      const outcomes = await Promise.all([deviceA, deviceB].map(({ history, db }) => history.undo(db, access, removal)))
      assert.deepEqual(outcomes.map(({ status }) => status).sort(), ['applied', 'undone'])
      assert.deepEqual(await describeItems(access), ['a 2'])
    }
  })

  test('undoSince reverts all later changes as one change, which can be undone too', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c')
    const [a = 0, b = 0, c = 0] = ids
    const startVersion = (await view(access)).list.version
    const before = await describeItems(access)
    await deviceA.itemService.tick(deviceA.db, access, { done: [a] })
    await deviceA.itemService.removeItems(deviceA.db, access, [b])
    await add(access, buildItem('d'))
    await deviceA.itemService.adjust(deviceA.db, access, c, 1000)
    const after = await describeItems(access)
    const reverted = await deviceA.history.undoSince(deviceA.db, access, startVersion)
    assert.deepEqual((await describeItems(access)).sort(), before.sort())
    assert.equal((await undo(access, assertAppliedAndGetVersion(reverted))).status, 'applied')
    assert.deepEqual(await describeItems(access), after)
    assert.deepEqual(await deviceA.history.undoSince(deviceA.db, access, (await view(access)).list.version), {
      status: 'notFound'
    })
  })

  test('undoSince is rejected across a move, which would duplicate or lose the item', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b')
    const [a = 0, b = 0] = ids
    const other = await createList(access.ownerId, 'Festa')
    const currentVersion = async (list: typeof access) => (await view(list)).list.version
    const [sourceVersion, targetVersion] = [await currentVersion(access), await currentVersion(other)]
    const moved = await deviceA.itemService.move(deviceA.db, access, [a], other.id)
    await deviceA.itemService.tick(deviceA.db, access, { done: [b] })
    await deviceA.itemService.tick(deviceA.db, other, { done: [a] })
    for (const [list, version] of [
      [access, sourceVersion],
      [other, targetVersion]
    ] as const) {
      const [before, versionBefore] = [await describeItems(list), await currentVersion(list)]
      assert.deepEqual(await deviceA.history.undoSince(deviceA.db, list, version), { status: 'moved' })
      assert.deepEqual(
        [await describeItems(list), await currentVersion(list)],
        [before, versionBefore],
        'nothing changed'
      )
    }
    // Undo the changes after the move, then the move itself. After that undoSince can restore the original state.
    assert.equal((await deviceA.history.undoSince(deviceA.db, other, targetVersion + 1)).status, 'applied')
    assert.equal((await undo(access, assertAppliedAndGetVersion(moved))).status, 'applied')
    assert.equal((await deviceA.history.undoSince(deviceA.db, access, sourceVersion)).status, 'applied')
    assert.deepEqual(await describeItems(access), ['b 2', 'a 2'])
    assert.deepEqual(await describeItems(other), [])
  })

  test('a move is undone on both lists, from either', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b')
    const [a = 0, b = 0] = ids
    const other = await createList(access.ownerId, 'Festa')
    for (const from of [access, other]) {
      const moved = await deviceA.itemService.move(deviceA.db, access, [a, b, 999_999], other.id)
      assert.deepEqual('missing' in moved && moved.missing, [999_999])
      assert.deepEqual(await describeItems(other), ['b 2', 'a 2'])
      assert.deepEqual(await describeItems(access), [])
      const version =
        from === access ? assertAppliedAndGetVersion(moved) : (moved as { to: { version: number } }).to.version
      assert.equal((await undo(from, version)).status, 'applied')
      assert.deepEqual(await describeItems(access), ['b 2', 'a 2'])
      assert.deepEqual(await describeItems(other), [])
      assert.deepEqual(await undo(from, version), { status: 'undone' })
    }
  })
})

forEachEngine('list history', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, view, add, createAccountWithItems, getItem, describeItems } = createListHelpers(site)

  test('lists changes with their author, newest first, in pages', async () => {
    const { access, ids } = await createAccountWithItems('a')
    const [a = 0] = ids
    for (let n = 0; n < 6; n++) await deviceA.itemService.adjust(deviceA.db, access, a, 1000)
    const first = await deviceB.history.getPage(deviceB.db, access, { limit: 4 })
    assert.deepEqual(
      first.entries.map(({ version, kind, who, canUndo }) => [version, kind, who, canUndo]),
      [7, 6, 5, 4].map(version => [version, 'adjust', 'Ana', true])
    )
    const rest = await deviceB.history.getPage(deviceB.db, access, { limit: 4, before: first.older ?? 0 })
    assert.deepEqual(
      rest.entries.map(({ version }) => version),
      [3, 2, 1]
    )
    assert.equal(rest.older, undefined)
    assert.deepEqual(rest.entries.at(-1)?.detail.items[0]?.after?.name, 'a')
    const otherAccount = createOwnerListAccess(await site.addAccount(), (await view(access)).list.id)
    assert.deepEqual((await deviceB.history.getPage(deviceB.db, otherAccount)).entries, [])
  })

  test('reconstructs the list at any version', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b')
    const [a = 0] = ids
    const states = [await describeItems(access)]
    const steps = [
      () => deviceA.itemService.tick(deviceA.db, access, { done: [a] }),
      () => deviceA.itemService.edit(deviceA.db, access, a, { name: { value: 'z' } }),
      () => deviceA.itemService.removeItems(deviceA.db, access, [a]),
      () => add(access, buildItem('c'))
    ]
    for (const step of steps) {
      await step()
      states.push(await describeItems(access))
    }
    for (const [n, expected] of states.entries()) {
      const snapshot = await deviceB.history.findSnapshot(deviceB.db, access, n + 1)
      const actual = snapshot?.items.map(
        ({ name, thousandths, doneAt }) => `${doneAt === null ? '' : '✓'}${name} ${thousandths / 1000}`
      )
      assert.deepEqual(actual?.sort(), expected.toSorted(), `after ${n + 1}`)
    }
    for (const version of [-1, 6])
      assert.equal(await deviceB.history.findSnapshot(deviceB.db, access, version), undefined)
  })

  test('reads and undoes changes in the legacy detail format', async () => {
    const { access, ids } = await createAccountWithItems('a')
    const [a = 0] = ids
    const { list } = await view(access)
    const id = a + 1000
    const legacyDetail = JSON.stringify({ type: 'Leite', quantity: 3, shop: 'Loja', note: '' })
    for (const [version, kind] of [
      [2, 'add'],
      [3, 'remove']
    ]) {
      await site.database.query(
        `insert into changes (list_id, version, account_id, change_key, digest, kind, item_id, detail, at)
         values (${list.id}, ${version}, ${access.ownerId}, 'o${version}', 'd', '${kind}', ${id}, '${legacyDetail}', ${Date.now()})`
      )
    }
    await site.database.query(`update lists set version = 3 where id = ${list.id}`)
    assert.deepEqual(
      (await deviceB.history.findSnapshot(deviceB.db, access, 2))?.items.map(({ name, quantity }) => [name, quantity]),
      [
        ['Leite', 3],
        ['a', 2]
      ]
    )
    assert.equal((await deviceB.history.undo(deviceB.db, access, 3)).status, 'applied')
    assert.equal((await getItem(access, id)).thousandths, 3000)
  })

  test('returns the changed and removed items since a version, or the full list if history is missing', async () => {
    const { access, ids } = await createAccountWithItems('a', 'b', 'c')
    const [a = 0, b = 0, c = 0] = ids
    const since = async (version: number) => {
      const delta = await deviceB.history.findChangesSince(deviceB.db, access, version)
      assert.ok(delta)
      return { ...delta, items: delta.items.map(({ id }) => id), removed: delta.removed.map(({ id }) => id) }
    }
    assert.deepEqual(await since(1), { version: 1, full: false, items: [], removed: [] })
    await deviceA.itemService.tick(deviceA.db, access, { done: [a] })
    await deviceA.itemService.removeItems(deviceA.db, access, [b])
    const [d = 0] = await add(access, buildItem('d'))
    await deviceA.itemService.removeItems(deviceA.db, access, [d])
    assert.deepEqual(await since(1), { version: 5, full: false, items: [a], removed: [d, b] })
    assert.deepEqual(await since(2), { version: 5, full: false, items: [], removed: [d, b] })
    assert.deepEqual(await since(99), { version: 5, full: true, items: [c, a], removed: [] })
    const { list } = await view(access)
    await site.database.query(`delete from changes where list_id = ${list.id} and version < 3`)
    assert.equal((await since(1)).full, true)
    assert.equal((await since(2)).full, false)
    assert.equal(await deviceB.history.findSnapshot(deviceB.db, access, 1), undefined)
    assert.deepEqual(await deviceB.history.undoSince(deviceB.db, access, 1), { status: 'tooOld' })
  })
})
