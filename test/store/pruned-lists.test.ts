import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ListAccess } from '../../src/lists/access.ts'
import { createSharingService } from '../../src/lists/sharing/service.ts'
import { pruneExpiredData } from '../../src/pruning.ts'
import { createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite, TEST_SESSION_SECRET } from '../helper.ts'

const DAY_MS = 24 * 60 * 60_000

forEachEngine('pruning', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, createList } = createListHelpers(site)
  const pruneAfter = (days: number) => pruneExpiredData(deviceA.store, Date.now() + days * DAY_MS)
  const countRows = async (table: string, { id }: ListAccess) =>
    (await site.database.query(`select role from ${table} where list_id = ${id}`)).length

  /** Creates a list with one member and a guest link that is valid for 30 days. */
  async function createSharedList() {
    const list = await createList(await site.addAccount(), 'Festa')
    const accountId = await site.addAccount()
    await deviceA.store.members.add(deviceA.db, {
      listId: Number(list.id),
      accountId,
      role: 'writer',
      joinedAt: 1,
      historyStart: 0
    })
    await createSharingService(deviceA.store, [TEST_SESSION_SECRET]).invite(deviceA.db, list, {
      role: 'reader',
      days: 30,
      isReusable: true,
      isGuest: true
    })
    return { list, memberId: accountId }
  }

  test("deletes a deleted list's members and links, so that a new list cannot inherit them", async () => {
    const { list, memberId } = await createSharedList()
    await deviceA.lists.remove(deviceA.db, list)
    await pruneAfter(364)
    assert.equal(await countRows('list_members', list), 1)
    await pruneAfter(366)

    const next = await createList(await site.addAccount(), 'Prendas')
    assert.equal(await deviceA.store.members.findAccess(deviceA.db, Number(next.id), memberId), undefined)
    assert.deepEqual([await countRows('list_members', list), await countRows('invitations', list)], [0, 0])
  })

  test("deletes a deleted list's recipes", async () => {
    const list = await createList(await site.addAccount(), 'Festa')
    await site.database.query(
      `insert into recipes (list_id, id, title, url, ingredients, unchecked, version)
        values (${list.id}, 'soup', 'Sopa', '', '["sal"]', '[]', 1)`
    )
    await deviceA.lists.remove(deviceA.db, list)
    await pruneAfter(366)
    assert.deepEqual(await site.database.query(`select id from recipes where list_id = ${list.id}`), [])
  })

  test("deletes a link a year after it expired, and keeps the list's members", async () => {
    const { list } = await createSharedList()
    await pruneAfter(30 + 364)
    assert.equal(await countRows('invitations', list), 1)
    await pruneAfter(30 + 366)
    assert.deepEqual([await countRows('list_members', list), await countRows('invitations', list)], [1, 0])
  })
})
