import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Dialect, Migrator } from '../../src/store/dialect.ts'
import { knownMigrations, type Migration } from '../../src/store/migrations/files.ts'
import { migrate } from '../../src/store/migrations/migrate.ts'
import { forEachEngine, freshDatabase } from '../helper.ts'
import { open } from './legacy-tables.ts'

/** Lays the schema with these steps alone, as the release did that had no others, and puts an account with an item into it. */
async function layBy(steps: Migration[], { migrator }: Dialect): Promise<void> {
  await migrator.exclusively(
    () => {},
    async run => {
      await run(
        'create table schema_migrations (version integer not null primary key, name varchar(100) not null, applied_at bigint not null, serves varchar(64) null)'
      )
      for (const { version, name, serves, statements } of steps) {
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

/** The statements that `migrate` sends while it may change something. */
async function sentBy(dialect: Dialect): Promise<string[]> {
  const sent: string[] = []
  const exclusively: Migrator['exclusively'] = (say, db) =>
    dialect.migrator.exclusively(say, run =>
      db((sql, params) => {
        sent.push(sql)
        return run(sql, params)
      })
    )
  await migrate({ ...dialect, migrator: { ...dialect.migrator, exclusively } })
  return sent
}

forEachEngine('migrate, on tables that an earlier migrate made', engine => {
  const known = knownMigrations(engine === 'mariadb' ? 'mysql' : engine)
  for (const [at, { name }] of known.entries()) {
    test(`alters nothing but by its own steps after ${name}`, async t => {
      const { dialect } = await open(t, await freshDatabase(t, engine, { migrate: false }))
      await layBy(known.slice(0, at + 1), dialect)
      const steps = known.slice(at + 1).flatMap(({ statements }) => statements)
      const others = (await sentBy(dialect)).filter(sql => !steps.includes(sql) && !sql.includes('schema_migrations'))
      assert.deepEqual(
        others.filter(sql => /^\s*(?:alter|create|drop)\b/i.test(sql)),
        []
      )
    })
  }
})
