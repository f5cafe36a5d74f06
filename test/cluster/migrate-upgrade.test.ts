import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { DatabaseDialect, EngineMigrationAdapter } from '../../src/store/dialect.ts'
import { type AppliedMigration, explainUnusableSchema } from '../../src/store/migrations/compatibility.ts'
import { loadMigrationFiles, type Migration } from '../../src/store/migrations/files.ts'
import { migrate } from '../../src/store/migrations/migrate.ts'
import { createTestDatabase, forEachEngine, openTestStore, runCliInChildProcess } from '../helper.ts'

/**
 * Creates the schema from these migrations only, as the release that ended with them did, and inserts an account with
 * an item.
 */
async function createSchemaFrom(migrations: Migration[], { migrator }: DatabaseDialect): Promise<void> {
  await migrator.withMigrationLock(
    () => {},
    async run => {
      await run(
        'create table schema_migrations (version integer not null primary key, name varchar(100) not null, applied_at bigint not null, serves varchar(64) null)'
      )
      for (const { version, name, serves, statements } of migrations) {
        for (const statement of statements) await run(statement)
        const text = serves === null ? 'null' : `'${serves}'`
        await run(`insert into schema_migrations values (${version}, '${name}', 1, ${text})`)
      }
      await run("insert into clientes (nome, email, password) values ('Inês', 'ines@example.org', 'x')")
      await run(
        "insert into compras (id_cliente, tipo, quantidade, local) select id_cliente, 'Pão', 2, 'Aqui' from clientes"
      )
    }
  )
}

/** Runs `migrate` and returns the statements that it sends while holding the migration lock. */
async function captureMigrateStatements(dialect: DatabaseDialect): Promise<string[]> {
  const sent: string[] = []
  const withMigrationLock: EngineMigrationAdapter['withMigrationLock'] = (report, work) =>
    dialect.migrator.withMigrationLock(report, run =>
      work((sql, params) => {
        sent.push(sql)
        return run(sql, params)
      })
    )
  await migrate({ ...dialect, migrator: { ...dialect.migrator, withMigrationLock } })
  return sent
}

forEachEngine('migrate on a schema from an earlier release', engine => {
  const known = loadMigrationFiles(engine === 'mariadb' ? 'mysql' : engine)
  for (const [index, { name }] of known.entries()) {
    test(`runs no DDL except the pending migrations after ${name}`, async t => {
      const { dialect } = await openTestStore(t, (await createTestDatabase(t, engine, { migrate: false })).env)
      await createSchemaFrom(known.slice(0, index + 1), dialect)
      const pendingStatements = known.slice(index + 1).flatMap(({ statements }) => statements)
      const others = (await captureMigrateStatements(dialect)).filter(
        sql => !pendingStatements.includes(sql) && !sql.includes('schema_migrations')
      )
      assert.deepEqual(
        others.filter(sql => /^\s*(?:alter|create|drop)\b/i.test(sql)),
        []
      )
    })
  }
})

forEachEngine('an upgrade from the schema of release 1.3', engine => {
  const known = loadMigrationFiles(engine === 'mariadb' ? 'mysql' : engine)

  test('changes nothing while a server of 1.3 runs, and then keeps that release out', async t => {
    const { env, query } = await createTestDatabase(t, engine, { migrate: false })
    await createSchemaFrom(known.slice(0, 30), (await openTestStore(t, env)).dialect)
    for (const [name, release] of [
      ['web01', '1.3.0'],
      ['web02', '1.4.0']
    ]) {
      const values = `'${name}', '${name}', '', '${release}', ${Date.now() + 600_000}`
      await query(`insert into servers (id, name, address, release_version, seen_at) values (${values})`)
    }
    const readState = () =>
      Promise.all(['schema_migrations', 'clientes', 'compras'].map(table => query(`select * from ${table} order by 1`)))
    const before = await readState()

    // A server migrates the embedded database itself.
    for (const command of engine === 'sqlite' ? ['migrate', 'serve'] : ['migrate']) {
      const { code, stderr } = await runCliInChildProcess([command], env)
      assert.equal(code, 1, stderr)
      assert.match(stderr, /older than 1\.4\.0: stop web01 \(1\.3\.0\), and try again .*\nnothing was changed\n$/)
      assert.deepEqual(await readState(), before)
    }

    await query(`update servers set seen_at = 0 where name = 'web01'`)
    const { code, stderr } = await runCliInChildProcess(['migrate'], env)
    assert.equal(code, 0, stderr)
    const applied = (await query('select version, name, serves from schema_migrations')) as AppliedMigration[]
    assert.match(String(explainUnusableSchema(known.slice(0, 30), applied, '1.3.0')), /serves releases from 1\.4\.0 on/)
    assert.equal(explainUnusableSchema(known.slice(0, 33), applied, '1.4.0'), undefined)
  })
})
