import assert from 'node:assert/strict'
import { copyFileSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { DAY_MS } from '../../src/shared/time.ts'
import { buildLegacySetupSql, createTestDatabaseFromSql } from '../cluster/legacy-tables.ts'
import {
  cloneDatabaseViaBackup,
  createSignedInClient,
  createTestDatabase,
  runCliInChildProcess,
  startTestServerProcess,
  type TestCleanupScope,
  type TestDatabase
} from '../helper.ts'
import {
  assertCliFails,
  createArchivePath,
  createEmptySite,
  createSiteWithAccount,
  dumpToNewFile,
  runCliSuccessfully
} from './archive-helpers.ts'

const MIN_GAP = 1_000_000

/** Runs `backup`, and puts its file into a new DATA_DIR. */
async function putBackupBack(t: TestCleanupScope, source: TestDatabase): Promise<TestDatabase> {
  const copy = await createTestDatabase(t, 'sqlite')
  mkdirSync(String(copy.env.DATA_DIR))
  await runCliSuccessfully(['backup', join(String(copy.env.DATA_DIR), 'carrinho.db')], source.env)
  return copy
}

const readLastAccountId = async (database: TestDatabase) =>
  Number((await database.query("select seq from sqlite_sequence where name = 'clientes'"))[0]?.seq)

describe('a copy of carrinho backup', () => {
  test('issues no id again, so a page that stayed open cannot delete a new item', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const client = await createSignedInClient(t, await startTestServerProcess(t, database.env))
    await client.addItem({ tipo: 'salt' })
    const copy = await cloneDatabaseViaBackup(t, database)
    await client.addItem({ tipo: 'crisps' })
    const crisps = (await client.items()).find(({ tipo }) => tipo === 'crisps')

    client.moveTo(await startTestServerProcess(t, copy.env))
    await client.addItem({ tipo: 'insulin' })
    await client.postJson('/apagar_artigo', { id: crisps?.id })
    assert.deepEqual((await client.items()).map(({ tipo }) => tipo).sort(), ['insulin', 'salt'])
    assert.ok(Number((await copy.query('select version from lists'))[0]?.version) > MIN_GAP)
  })

  test('skips once, although two servers start on it together, and leaves the original alone', async t => {
    const source = await createSiteWithAccount(t)
    const copy = await putBackupBack(t, source)
    const servers = await Promise.all([1, 2].map(() => startTestServerProcess(t, copy.env)))
    assert.equal(servers.flatMap(({ logs }) => logs).filter(line => line.includes('started from a backup')).length, 1)
    const lastId = await readLastAccountId(copy)
    assert.ok(lastId > MIN_GAP)
    await startTestServerProcess(t, copy.env)
    assert.equal(await readLastAccountId(copy), lastId)
    await runCliSuccessfully(['migrate'], source.env)
    assert.equal(await readLastAccountId(source), 1)
  })

  for (const args of [
    ['migrate'],
    ['migrate', '--after-restore'],
    ['token', 'add', 'eva@example.org'],
    ['user', 'add', 'rui@example.org', '--name', 'Rui', '--password-stdin']
  ]) {
    test(`skips at ${args.slice(0, 2).join(' ')}, and not again afterwards`, async t => {
      const copy = await putBackupBack(t, await createSiteWithAccount(t))
      const { code, stdout, stderr } = await runCliInChildProcess(args, copy.env, 'uma frase comprida')
      assert.equal(code, 0, stderr)
      assert.equal((stdout + stderr).match(/advanced ids and versions/g)?.length, 1)
      assert.deepEqual(await copy.query(`select 1 from clientes where id_cliente between 2 and ${MIN_GAP}`), [])
      const lastId = await readLastAccountId(copy)
      assert.ok(lastId > MIN_GAP)
      await runCliSuccessfully(['migrate'], copy.env)
      assert.equal(await readLastAccountId(copy), lastId)
    })
  }

  test('keeps its mark through commands that only read, and through a skip that fails halfway', async t => {
    const copy = await putBackupBack(t, await createSiteWithAccount(t))
    for (const args of [['status'], ['user', 'list']]) await runCliSuccessfully(args, copy.env)
    await dumpToNewFile(t, copy.env)
    await copy.query("create trigger halt before update on lists begin select raise(abort, 'halted'); end")
    await assertCliFails(['token', 'add', 'eva@example.org'], copy.env, /halted/)
    assert.equal(await readLastAccountId(copy), 1)
    await copy.query('drop trigger halt')
    await runCliSuccessfully(['migrate'], copy.env)
    assert.ok((await readLastAccountId(copy)) > MIN_GAP)
  })

  test('is refused, and left intact, beside the log of the crashed site that it replaces', async t => {
    const database = await createTestDatabase(t, 'sqlite')
    const server = await startTestServerProcess(t, database.env)
    const client = await createSignedInClient(t, server)
    const backup = await createArchivePath(t)
    await runCliSuccessfully(['backup', backup], database.env)
    await client.addItem()
    await server.kill()
    const file = join(String(database.env.DATA_DIR), 'carrinho.db')
    copyFileSync(backup, file)
    const env = { ...database.env, HOST: '127.0.0.1', PORT: '0' }
    for (const args of [['migrate'], ['serve'], ['backup', `${backup}2`]]) {
      await assertCliFails(args, env, /^DATA_DIR: .*carrinho\.db-wal belongs to the database that .* replaced/, 2)
    }
    assert.ok(readFileSync(file).equals(readFileSync(backup)))
    for (const suffix of ['-wal', '-shm']) rmSync(file + suffix)
    client.moveTo(await startTestServerProcess(t, database.env))
    assert.deepEqual(await client.items(), [])
  })

  test('skips in the tables of the lab guide, which were never migrated', async t => {
    const copy = await putBackupBack(t, await createTestDatabaseFromSql(t, 'sqlite', buildLegacySetupSql('sqlite')))
    await startTestServerProcess(t, copy.env)
    assert.ok(Number((await copy.query('select min(version) as version from lists'))[0]?.version) >= MIN_GAP)
  })

  test('passes its age on to a backup or a dump of itself', async t => {
    const source = await createSiteWithAccount(t)
    await source.query(`update schema_migrations set applied_at = ${Date.now() - 30 * DAY_MS}`)
    const copy = await putBackupBack(t, source)
    const [secondCopy, restored] = [await putBackupBack(t, copy), await createEmptySite(t, 'sqlite')]
    await runCliSuccessfully(['migrate'], secondCopy.env)
    await runCliSuccessfully(['restore', await dumpToNewFile(t, copy.env)], restored.env)
    for (const database of [secondCopy, restored]) assert.ok((await readLastAccountId(database)) > 15 * MIN_GAP)
  })
})
