import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  createSharedTestList,
  forEachEngine,
  IF_MATCH_ANY_OPTIONS,
  setUpSuiteSite,
  submitMemberRoleForm,
  type TestList
} from '../helper.ts'

type Row = Record<string, unknown>

/** Downloads the data of a list's user, and returns its rows about that list. */
async function exportList({ user, id }: TestList) {
  const response = await user.get('/conta/copia.json')
  const exported = response.json() as Record<'joinedLists' | 'joinedListItems' | 'joinedListChanges', Row[]>
  const isOnList = ({ listId }: Row) => String(listId) === id
  return {
    text: response.text,
    lists: exported.joinedLists.filter(list => String(list.id) === id),
    items: exported.joinedListItems.filter(isOnList),
    changes: exported.joinedListChanges.filter(isOnList)
  }
}

forEachEngine('a member’s data export', engine => {
  const site = setUpSuiteSite(engine, { household: true })

  test('has their items and changes on another owner’s list, and not what others wrote there', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    await ana.type('segredo da Ana')
    await rui.type('2 kg laranjas 3 €/kg @Mercado')
    const version = await rui.edit('laranjas', { quantity: 3 })
    await ana.edit('laranjas', { note: 'outro segredo' })

    const { text, lists, items, changes } = await exportList(rui)
    assert.equal(lists.length, 1)
    assert.deepEqual(
      items.map(({ type, thousandths, shop, price, note }) => [type, thousandths, shop, price, note]),
      [['laranjas', 2000, 'Mercado', 300, '']]
    )
    assert.match(String(items[0]?.addedAt), /^\d{4}-\d\d-\d\dT/)
    assert.deepEqual(
      changes.slice(-2).map(change => [change.kind, change.version]),
      [
        ['add', version - 1],
        ['edit', version]
      ]
    )
    assert.doesNotMatch(text, /segredo|digest/i)
  })

  test('has nothing of a list that they were removed from, or that was deleted', async () => {
    const [left, deleted] = [await createSharedTestList(site.users), await createSharedTestList(site.users)]
    for (const { rui } of [left, deleted]) await rui.add({ name: 'pão', note: 'inacessível' })
    await submitMemberRoleForm(site.users.ana, left.ana.id, site.users.rui, 'none')
    await site.users.ana.api.delete(deleted.ana.apiPath, IF_MATCH_ANY_OPTIONS)
    for (const { rui } of [left, deleted]) {
      const { text, ...rows } = await exportList(rui)
      assert.deepEqual(rows, { lists: [], items: [], changes: [] })
      assert.doesNotMatch(text, /inacessível/)
    }
  })

  test('is complete if their changes take several batches, between those of others', async () => {
    const { ana, rui } = await createSharedTestList(site.users)
    const authors = [ana.user.id, rui.user.id]
    const rows = Array.from({ length: 2200 }, (_, n) => {
      const detail = JSON.stringify({ items: [{ id: n, before: null, after: { type: `artigo ${n}` } }] })
      return `(${ana.id}, ${n + 100}, ${authors[n % 2]}, 'key-${n}', 'x', 'add', '${detail}', ${Date.now()})`
    })
    await site.database.query(
      `insert into changes (list_id, version, account_id, change_key, digest, kind, detail, at) values ${rows.join()}`
    )
    const { items, changes } = await exportList(rui)
    const ownIds = Array.from({ length: 1100 }, (_, n) => 2 * n + 1)
    assert.deepEqual(
      items.map(({ id }) => id),
      ownIds
    )
    assert.equal(changes.filter(({ kind }) => kind === 'add').length, ownIds.length)
  })
})
