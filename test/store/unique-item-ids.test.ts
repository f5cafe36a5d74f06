import assert from 'node:assert/strict'
import { test } from 'node:test'
import { migrate } from '../../src/store/migrations/migrate.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('migration 0018', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, createAccountWithItems, createList, add, view } = createListHelpers(site)

  test("keeps a duplicated uid only on a list's oldest item, and changes no other list", async () => {
    const { access } = await createAccountWithItems('older', 'newer', 'newest')
    const other = await createList(access.ownerId, 'Festa')
    await add(other, buildItem('elsewhere'))
    const { access: foreign } = await createAccountWithItems('foreign')
    await site.database.query("update compras set uid = 'milk'")
    await site.database.query('delete from schema_migrations where version = 18')
    await migrate(deviceA.store.dialect)
    const uids = []
    for (const list of [access, other, foreign])
      uids.push(...(await view(list)).items.map(({ name, uid }) => `${name} ${uid}`))
    assert.deepEqual(uids, ['newest null', 'newer null', 'older milk', 'elsewhere milk', 'foreign milk'])
  })
})
