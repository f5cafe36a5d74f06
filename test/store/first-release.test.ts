import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { backUpSqliteDatabase } from '../../src/store/drivers/sqlite-backup.ts'
import { createTempFolder, createTestDatabase, migrateTestDatabase, REPO_ROOT } from '../helper.ts'

/**
 * `test/store/release-0.1.0` holds that release's database files after a clean shutdown: one account and three items.
 */
test('a 0.1.0 embedded database with data left in its WAL is backed up and migrated completely', async t => {
  const database = await createTestDatabase(t, 'sqlite')
  const file = join(String(database.env.DATA_DIR), 'carrinho.db')
  mkdirSync(dirname(file))
  for (const name of ['carrinho.db', 'carrinho.db-wal']) {
    const compressed = readFileSync(join(REPO_ROOT, 'test/store/release-0.1.0', `${name}.gz`))
    writeFileSync(join(dirname(file), name), gunzipSync(compressed))
  }
  const { accounts, items } = backUpSqliteDatabase(file, join(await createTempFolder(t), 'copy.db'))
  assert.deepEqual({ accounts, items }, { accounts: 1, items: 3 })
  await migrateTestDatabase(database.env)
  const rows = await database.query('select tipo from compras order by id_compras')
  assert.deepEqual(
    rows.map(({ tipo }) => tipo),
    ['Laranjas', 'Pão', 'Leite']
  )
})
