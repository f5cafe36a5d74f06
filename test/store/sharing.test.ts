import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createOwnerListAccess, type ListAccess } from '../../src/lists/access.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createListHandOverOperations } from '../../src/lists/sharing/hand-over.ts'
import { createSharingService } from '../../src/lists/sharing/service.ts'
import { assertAppliedAndGetVersion, buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite, TEST_SESSION_SECRET } from '../helper.ts'

forEachEngine('a shared list', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, createList, add, describeItems, view } = createListHelpers(site)
  const sharing = () => createSharingService(deviceA.store, [TEST_SESSION_SECRET])
  const terms = { role: 'writer', days: 7, isReusable: false } as const

  const newList = async () => createList(await site.addAccount(), 'Festa')
  const invite = async (list: ListAccess, isReusable = false) => {
    const invitation = await sharing().invite(deviceA.db, list, { ...terms, isReusable })
    assert.ok(isSuccess(invitation))
    return invitation.token
  }
  const addWriter = async (list: ListAccess) => {
    const accountId = await site.addAccount()
    await sharing().accept(deviceA.db, accountId, await invite(list))
    return deviceA.store.members.resolveAccess(deviceA.db, accountId, list.id)
  }
  const readHistory = async (list: ListAccess) => (await deviceA.history.getPage(deviceA.db, list)).entries

  test('rejects a write in the transaction if the writer was demoted or removed after the access check', async () => {
    const list = await newList()
    for (const role of ['reader', null] as const) {
      const writer = await addWriter(list)
      assert.equal((await sharing().setRole(deviceA.db, list, writer.actorId, role)).status, 'applied')
      assert.equal((await deviceB.itemService.addItems(deviceB.db, writer, [buildItem('Sal')])).status, 'listNotFound')
    }
    assert.deepEqual(await describeItems(list), [])
  })

  test('can be renamed, archived or made a template only by its owner, including through undo', async () => {
    const list = await newList()
    const writer = await addWriter(list)
    for (const change of [
      () => deviceA.lists.rename(deviceA.db, list, 'Natal'),
      () => deviceA.lists.setTemplate(deviceA.db, list, true),
      () => deviceA.lists.archive(deviceA.db, list)
    ]) {
      const version = assertAppliedAndGetVersion(await change())
      assert.equal((await deviceB.history.undo(deviceB.db, writer, version)).status, 'notFound')
      assert.equal((await readHistory(writer))[0]?.canUndo, false)
      assert.equal((await deviceA.history.undo(deviceA.db, list, version)).status, 'applied')
    }
  })

  test('lets only the owner undo a restore, and can then be restored again', async () => {
    const list = await newList()
    const writer = await addWriter(list)
    await add(list, buildItem('Bolo'))
    await deviceA.lists.remove(deviceA.db, list)
    const restored = assertAppliedAndGetVersion(await deviceA.lists.restore(deviceA.db, list))
    assert.equal((await deviceA.history.undo(deviceA.db, writer, restored)).status, 'notFound')
    assert.equal((await deviceA.history.undo(deviceA.db, list, restored)).status, 'applied')
    assert.equal((await deviceA.lists.restore(deviceA.db, list)).status, 'applied')
    assert.deepEqual(await describeItems(list), ['Bolo 2'])
  })

  test('keeps its name and members when its items are reverted, and marks only item changes as undone', async () => {
    const list = await newList()
    await addWriter(list)
    const renamed = assertAppliedAndGetVersion(await deviceA.lists.rename(deviceA.db, list, 'Natal'))
    await add(list, buildItem('Bolo'))
    await deviceA.history.undoSince(deviceA.db, list, 1)
    assert.equal((await view(list)).list.name, 'Natal')
    const undone = (await readHistory(list)).filter(({ undoneBy }) => undoneBy !== null).map(({ kind }) => kind)
    assert.deepEqual(undone, ['add'])
    assert.equal((await deviceA.history.undo(deviceA.db, list, renamed)).status, 'applied')
  })

  test('revokes writer links when a member is demoted, so that they cannot rejoin as a writer', async () => {
    const list = await newList()
    const [token, member] = [await invite(list, true), await site.addAccount()]
    for (const role of ['reader', 'writer'] as const)
      await sharing().invite(deviceA.db, list, { ...terms, role, isGuest: true })
    await sharing().accept(deviceA.db, member, token)
    await sharing().setRole(deviceA.db, list, member, 'reader')
    await sharing().setRole(
      deviceA.db,
      await deviceA.store.members.resolveAccess(deviceA.db, member, list.id),
      member,
      null
    )
    assert.equal((await sharing().accept(deviceA.db, member, token)).status, 'revoked')
    const validInvitations = await sharing().listValidLinks(deviceA.db, list)
    assert.deepEqual(
      validInvitations.map(({ role }) => role),
      ['reader']
    )
  })

  test("rejects an invitation's idempotency key when it is reused with different terms", async () => {
    const list = await newList()
    const first = await sharing().invite(deviceA.db, list, terms, 'key')
    for (const other of [{ role: 'reader' }, { days: 1 }, { isReusable: true }] as const) {
      assert.equal((await sharing().invite(deviceA.db, list, { ...terms, ...other }, 'key')).status, 'keyReused')
    }
    const replay = await sharing().invite(deviceA.db, list, terms, 'key')
    assert.deepEqual({ ...replay, token: '' }, { ...first, status: 'replayed', token: '' })
  })

  test('is joined once by a user who accepts on two devices concurrently', async () => {
    for (const isReusable of [true, false]) {
      const token = await invite(await newList(), isReusable)
      const accountId = await site.addAccount()
      const outcomes = await Promise.all(
        [deviceA, deviceB].map(({ store, db }) =>
          createSharingService(store, [TEST_SESSION_SECRET]).accept(db, accountId, token)
        )
      )
      assert.deepEqual(outcomes.map(({ status }) => status).sort(), ['applied', 'member'])
    }
  })

  test('passes to the next member if the successor leaves while the owner’s account is being deleted', async () => {
    const list = await newList()
    const [successor, next] = [await addWriter(list), await addWriter(list)]
    const { members } = deviceA.store
    const findHeirs: typeof members.findHeirs = async (...args) => {
      const found = await members.findHeirs(...args)
      await createSharingService(deviceB.store, [TEST_SESSION_SECRET]).setRole(
        deviceB.db,
        successor,
        successor.actorId,
        null
      )
      return found
    }
    await createListHandOverOperations({ ...deviceA.store, members: { ...members, findHeirs } }).handOverAll(
      list.ownerId,
      () => deviceA.db
    )
    assert.ok(await deviceA.lists.find(deviceA.db, createOwnerListAccess(next.actorId, list.id)))
  })
})
