import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess, MemberRole } from '../../src/lists/access.ts'
import type { ListChange } from '../../src/lists/changes/change-log.ts'
import { cartRules } from '../../src/lists/items/service.ts'
import { sharingRules } from '../../src/lists/sharing/service.ts'
import { family, thing } from '../helper/list-fixtures.ts'
import { forEachEngine, sessionSecret } from '../helper.ts'

forEachEngine('a guest', engine => {
  const { site, one, two, listWith, names } = family(engine)

  const letIn = async (where: ListAccess, role: MemberRole) => {
    const sharing = sharingRules(site.stores[0], [sessionSecret])
    const made = await sharing.invite(one.db, where, { role, days: 1, isReusable: true, isGuest: true })
    assert.ok('token' in made)
    const guest = await sharing.guestList(one.db, made.token)
    assert.ok(guest && 'id' in guest)
    return { guest, revoke: () => sharing.revoke(one.db, where, made.id) }
  }

  test('writes for as long as the link is open, and nothing once it was revoked, though let in before', async () => {
    const { where } = await listWith('Leite')
    const { guest, revoke } = await letIn(where, 'writer')
    assert.equal((await two.carts.addItems(two.db, guest, [thing('Pão')])).status, 'done')
    assert.equal(await revoke(), true)
    assert.equal((await two.carts.addItems(two.db, guest, [thing('Sal')])).status, 'noList')
    assert.deepEqual(await names(where), ['Pão 2', 'Leite 2'])
  })

  test('writes nothing by a link that only shows the list, nor on another list', async () => {
    const [{ where, ids }, { where: other }] = [await listWith('Leite'), await listWith('Sal')]
    const { guest } = await letIn(where, 'reader')
    assert.equal((await two.carts.tick(two.db, guest, { done: ids })).status, 'noList')
    const { guest: writer } = await letIn(where, 'writer')
    const elsewhere = { ...writer, ownerId: other.ownerId, id: other.id }
    assert.equal((await two.carts.addItems(two.db, elsewhere, [thing('Pão')])).status, 'noList')
  })

  test('teaches no account what it buys', async () => {
    const { where } = await listWith('Leite')
    const { guest } = await letIn(where, 'writer')
    const heard: ListChange[] = []
    site.stores[0].changes.listen(change => heard.push(change))
    const carts = cartRules(site.stores[0])
    await carts.addItems(one.db, guest, [thing('Pão')])
    assert.deepEqual(heard, [])
    await carts.addItems(one.db, where, [thing('Sal')])
    assert.equal(heard.length, 1)
  })
})
