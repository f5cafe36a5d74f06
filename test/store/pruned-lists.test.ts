import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess } from '../../src/lists/access.ts'
import { sharingRules } from '../../src/lists/sharing/service.ts'
import { prune } from '../../src/pruning.ts'
import { family } from '../helper/list-fixtures.ts'
import { forEachEngine, sessionSecret } from '../helper.ts'

const DAY_MS = 24 * 60 * 60_000

forEachEngine('pruning', engine => {
  const { site, one, make } = family(engine)
  const pruneAfter = (days: number) => prune(one.store, Date.now() + days * DAY_MS)
  const count = async (table: string, { id }: ListAccess) =>
    (await site.database.query(`select role from ${table} where list_id = ${id}`)).length

  /** A new list with a member, and with a guest's link for 30 days. */
  async function sharedList() {
    const list = await make(await site.addAccount(), 'Festa')
    const accountId = await site.addAccount()
    await one.store.members.add(one.db, { listId: Number(list.id), accountId, role: 'writer', joinedAt: 1 })
    await sharingRules(one.store, [sessionSecret]).invite(one.db, list, {
      role: 'reader',
      days: 30,
      isReusable: true,
      isGuest: true
    })
    return { list, memberId: accountId }
  }

  test('takes members and links along with a removed list, so that the next list does not inherit them', async () => {
    const { list, memberId } = await sharedList()
    await one.lists.remove(one.db, list)
    await pruneAfter(364)
    assert.equal(await count('list_members', list), 1)
    await pruneAfter(366)

    const next = await make(await site.addAccount(), 'Prendas')
    assert.equal(await one.store.members.roleOn(one.db, Number(next.id), memberId), undefined)
    assert.deepEqual([await count('list_members', list), await count('invitations', list)], [0, 0])
  })

  test('forgets a link a year after its end, and leaves the members of its list', async () => {
    const { list } = await sharedList()
    await pruneAfter(30 + 364)
    assert.equal(await count('invitations', list), 1)
    await pruneAfter(30 + 366)
    assert.deepEqual([await count('list_members', list), await count('invitations', list)], [1, 0])
  })
})
