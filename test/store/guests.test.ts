import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess, MemberRole } from '../../src/lists/access.ts'
import type { ListChangeEvent } from '../../src/lists/changes/change-log.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createHistoryService } from '../../src/lists/history/service.ts'
import { createItemService } from '../../src/lists/items/service.ts'
import { createSharingService } from '../../src/lists/sharing/service.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite, TEST_SESSION_SECRET } from '../helper.ts'

forEachEngine('a guest', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, createAccountWithItems, describeItems } = createListHelpers(site)

  const admitGuest = async (where: ListAccess, role: MemberRole) => {
    const sharing = createSharingService(site.stores[0], [TEST_SESSION_SECRET])
    const invitation = await sharing.invite(deviceA.db, where, { role, days: 1, isReusable: true, isGuest: true })
    assert.ok(isSuccess(invitation))
    const link = await sharing.findGuestAccess(deviceA.db, invitation.token)
    assert.ok(link.status === 'valid')
    return { guest: link.access, revoke: () => sharing.revoke(deviceA.db, where, invitation.id) }
  }

  test('can write until the link is revoked, even with access granted before that', async () => {
    const { access } = await createAccountWithItems('Leite')
    const { guest, revoke } = await admitGuest(access, 'writer')
    assert.equal((await deviceB.itemService.addItems(deviceB.db, guest, [buildItem('Pão')])).status, 'applied')
    assert.equal(await revoke(), true)
    assert.equal((await deviceB.itemService.addItems(deviceB.db, guest, [buildItem('Sal')])).status, 'listNotFound')
    assert.deepEqual(await describeItems(access), ['Pão 2', 'Leite 2'])
  })

  test('cannot undo an addition once the link is revoked, even with access granted before that', async () => {
    const { access } = await createAccountWithItems('Leite')
    const { guest, revoke } = await admitGuest(access, 'writer')
    const added = await deviceA.itemService.addItems(deviceA.db, guest, [buildItem('Pão')])
    assert.ok(isSuccess(added))
    await revoke()
    const result = await createHistoryService(site.stores[0]).undo(deviceA.db, guest, added.version)
    assert.equal(result.status, 'listNotFound')
  })

  test('cannot write with a read-only link, or to another list', async () => {
    const [{ access, ids }, { access: other }] = [
      await createAccountWithItems('Leite'),
      await createAccountWithItems('Sal')
    ]
    const { guest } = await admitGuest(access, 'reader')
    assert.equal((await deviceB.itemService.tick(deviceB.db, guest, { done: ids })).status, 'listNotFound')
    const { guest: writer } = await admitGuest(access, 'writer')
    const onOtherList = { ...writer, ownerId: other.ownerId, id: other.id }
    assert.equal(
      (await deviceB.itemService.addItems(deviceB.db, onOtherList, [buildItem('Pão')])).status,
      'listNotFound'
    )
  })

  test('reaches the change listeners as a guest’s change', async () => {
    const { access } = await createAccountWithItems('Leite')
    const { guest } = await admitGuest(access, 'writer')
    const notifications: ListChangeEvent[] = []
    site.stores[0].changes.listen(change => notifications.push(change), assert.ifError)
    const itemService = createItemService(site.stores[0])
    await itemService.addItems(deviceA.db, guest, [buildItem('Pão')])
    await itemService.addItems(deviceA.db, access, [buildItem('Sal')])
    assert.deepEqual(
      notifications.map(({ actorId }) => actorId),
      [guest.actorId, access.actorId]
    )
  })
})
