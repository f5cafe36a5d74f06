import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type ListAccess, ownList } from '../../src/lists/access.ts'
import { handOverRules } from '../../src/lists/sharing/hand-over.ts'
import { sharingRules } from '../../src/lists/sharing/service.ts'
import { family, thing, versionOf } from '../helper/list-fixtures.ts'
import { forEachEngine, sessionSecret } from '../helper.ts'

forEachEngine('a shared list', engine => {
  const { site, one, two, make, add, names, view } = family(engine)
  const sharing = () => sharingRules(one.store, [sessionSecret])
  const terms = { role: 'writer', days: 7, isReusable: false } as const

  const newList = async () => make(await site.addAccount(), 'Festa')
  const invite = async (list: ListAccess, isReusable = false) => {
    const made = await sharing().invite(one.db, list, { ...terms, isReusable })
    assert.ok('token' in made)
    return made.token
  }
  const addWriter = async (list: ListAccess) => {
    const accountId = await site.addAccount()
    await sharing().accept(one.db, accountId, await invite(list))
    return one.store.members.accessTo(one.db, accountId, list.id)
  }
  const historyOf = async (list: ListAccess) => (await one.history.page(one.db, list)).entries

  test('rejects a write in the transaction if the writer was demoted or removed after the access check', async () => {
    const list = await newList()
    for (const role of ['reader', null] as const) {
      const writer = await addWriter(list)
      assert.equal((await sharing().setRole(one.db, list, writer.actorId, role)).status, 'done')
      assert.equal((await two.carts.addItems(two.db, writer, [thing('Sal')])).status, 'noList')
    }
    assert.deepEqual(await names(list), [])
  })

  test('is renamed, archived and made a template by its owner alone, also by way of undo', async () => {
    const list = await newList()
    const writer = await addWriter(list)
    for (const change of [
      () => one.lists.rename(one.db, list, 'Natal'),
      () => one.lists.setTemplate(one.db, list, true),
      () => one.lists.putAway(one.db, list)
    ]) {
      const version = versionOf(await change())
      assert.equal((await two.history.undo(two.db, writer, version)).status, 'notThere')
      assert.equal((await historyOf(writer))[0]?.canUndo, false)
      assert.equal((await one.history.undo(one.db, list, version)).status, 'done')
    }
  })

  test('that was restored is deleted again by its owner’s undo alone, and can be restored once more', async () => {
    const list = await newList()
    const writer = await addWriter(list)
    await add(list, thing('Bolo'))
    await one.lists.remove(one.db, list)
    const restored = versionOf(await one.lists.restore(one.db, list))
    assert.equal((await one.history.undo(one.db, writer, restored)).status, 'notThere')
    assert.equal((await one.history.undo(one.db, list, restored)).status, 'done')
    assert.equal((await one.lists.restore(one.db, list)).status, 'done')
    assert.deepEqual(await names(list), ['Bolo 2'])
  })

  test('keeps its name and members when its items go back to a version, and the history says so', async () => {
    const list = await newList()
    await addWriter(list)
    const renamed = versionOf(await one.lists.rename(one.db, list, 'Natal'))
    await add(list, thing('Bolo'))
    await one.history.undoSince(one.db, list, 1)
    assert.equal((await view(list)).list.name, 'Natal')
    const undone = (await historyOf(list)).filter(({ undoneBy }) => undoneBy !== null).map(({ kind }) => kind)
    assert.deepEqual(undone, ['add'])
    assert.equal((await one.history.undo(one.db, list, renamed)).status, 'done')
  })

  test('cannot be written again through a known link by somebody who was made a reader', async () => {
    const list = await newList()
    const [token, member] = [await invite(list, true), await site.addAccount()]
    for (const role of ['reader', 'writer'] as const)
      await sharing().invite(one.db, list, { ...terms, role, isGuest: true })
    await sharing().accept(one.db, member, token)
    await sharing().setRole(one.db, list, member, 'reader')
    await sharing().setRole(one.db, await one.store.members.accessTo(one.db, member, list.id), member, null)
    assert.equal((await sharing().accept(one.db, member, token)).status, 'revoked')
    const open = await sharing().invitations(one.db, list)
    assert.deepEqual(
      open.map(({ role }) => role),
      ['reader']
    )
  })

  test('gives no link for the key of an invitation with other terms', async () => {
    const list = await newList()
    const first = await sharing().invite(one.db, list, terms, 'key')
    for (const other of [{ role: 'reader' }, { days: 1 }, { isReusable: true }] as const) {
      assert.equal((await sharing().invite(one.db, list, { ...terms, ...other }, 'key')).status, 'reused')
    }
    const again = await sharing().invite(one.db, list, terms, 'key')
    assert.deepEqual({ ...again, token: '' }, { ...first, token: '' })
  })

  test('is joined once by somebody who accepts on two devices at the same moment', async () => {
    for (const isReusable of [true, false]) {
      const token = await invite(await newList(), isReusable)
      const accountId = await site.addAccount()
      const both = await Promise.all(
        [one, two].map(({ store, db }) => sharingRules(store, [sessionSecret]).accept(db, accountId, token))
      )
      assert.deepEqual(both.map(({ status }) => status).sort(), ['done', 'member'])
    }
  })

  test('goes to the next member when its heir leaves while the owner’s account is being deleted', async () => {
    const list = await newList()
    const [heir, next] = [await addWriter(list), await addWriter(list)]
    const { members } = one.store
    const heirs: typeof members.heirs = async (...asked) => {
      const found = await members.heirs(...asked)
      await sharingRules(two.store, [sessionSecret]).setRole(two.db, heir, heir.actorId, null)
      return found
    }
    await handOverRules({ ...one.store, members: { ...members, heirs } }).handOverAll(list.ownerId, () => one.db)
    assert.ok(await one.lists.find(one.db, ownList(next.actorId, list.id)))
  })
})
