import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CliError } from '../../src/shared/errors.ts'
import { inspectSchema, migrate } from '../../src/store/migrations/migrate.ts'
import { forEachEngine, openTestStore, runCliInChildProcess } from '../helper.ts'
import {
  buildLegacyMysqlSetupSql,
  buildLegacyPostgresSetupSql,
  buildLegacySetupSql,
  createTestDatabaseFromSql,
  LEGACY_ROW_INSERT_STATEMENTS,
  runMigrateCliOrFail
} from './legacy-tables.ts'

const blockers: Record<'mariadb' | 'postgres', { title: string; tables: string[]; message: RegExp }[]> = {
  mariadb: [
    {
      title: 'an extra required column',
      tables: [...buildLegacyMysqlSetupSql(), 'alter table clientes add nif char(9) not null'],
      message: /clientes\.nif/
    },
    {
      title: 'a missing legacy column',
      tables: [...buildLegacyMysqlSetupSql(), 'alter table clientes drop nome'],
      message: /no column nome.*add column/
    },
    {
      title: 'a generated column',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        'alter table clientes drop nome, add nome varchar(255) as (upper(email))'
      ],
      message: /clientes\.nome is a generated column/
    },
    {
      title: 'an id at the 32-bit limit',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        "insert into clientes values (2147483647, 'Fim', 'fim@example.org', 'x')"
      ],
      message: /used up its ids/
    },
    {
      title: 'an id above the 32-bit limit',
      tables: [
        ...buildLegacyMysqlSetupSql('', 'bigint primary key auto_increment'),
        "insert into compras values (9007199254740993, 1, 'x', 1, 'y')"
      ],
      message: /compras has used up/
    },
    {
      title: 'auto_increment at the 32-bit limit',
      tables: [...buildLegacyMysqlSetupSql(), 'alter table compras auto_increment = 2147483647'],
      message: /compras has used up/
    },
    {
      title: 'duplicate ids',
      tables: [...buildLegacyMysqlSetupSql('', 'int'), LEGACY_ROW_INSERT_STATEMENTS[0] ?? ''],
      message: /clientes\.id_cliente has 2 row/
    },
    {
      title: 'non-numeric ids',
      tables: ['create table clientes (id_cliente char(36) primary key, nome text, email text, password text)'],
      message: /clientes\.id_cliente has the type char/
    },
    {
      title: 'a different primary key',
      tables: [
        'create table clientes (id_cliente int, nome varchar(99), email varchar(99) primary key, password text)'
      ],
      message: /primary key \(email\)/
    },
    {
      title: 'non-numeric quantities',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        'alter table compras modify quantidade varchar(20)',
        "insert into compras values (20, 1, 'x', 'uma dúzia', 'y')"
      ],
      message: /compras\.quantidade .*1 row/
    },
    {
      title: 'a binary column in place of text',
      tables: [...buildLegacyMysqlSetupSql(), 'alter table clientes modify password varbinary(255)'],
      message: /clientes\.password holds bytes/
    },
    {
      title: 'a view in place of a table',
      tables: [
        'create table c2 (id_cliente int, nome text, email text, password text)',
        'create view clientes as select * from c2'
      ],
      message: /clientes is not an ordinary table/
    },
    {
      title: 'the sessions table of another application',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        'create table sessions (id int primary key, session_id varchar(255), data blob)'
      ],
      message: /table sessions belongs to another application/
    },
    {
      title: 'the schema_migrations table of another application',
      tables: [...buildLegacyMysqlSetupSql(), 'create table schema_migrations (version varchar(255) primary key)'],
      message: /table schema_migrations belongs to another application/
    },
    {
      title: 'a capitalised table name',
      tables: ['create table Clientes (id_cliente int primary key)'],
      message: /table Clientes.*rename to `clientes`/
    },
    {
      title: 'a unique index that a foreign key depends on',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        'alter table clientes add unique index by_email (email)',
        'create table other (email varchar(255), foreign key (email) references clientes (email))'
      ],
      message: /by_email.*drop whatever depends on it/
    }
  ],
  postgres: [
    {
      title: 'an extra required column',
      tables: [
        ...buildLegacyPostgresSetupSql(),
        'alter table clientes add nif char(9)',
        "update clientes set nif = 'x'",
        'alter table clientes alter nif set not null'
      ],
      message: /clientes\.nif/
    },
    {
      title: 'a missing legacy column',
      tables: [...buildLegacyPostgresSetupSql(), 'alter table clientes drop nome'],
      message: /no column nome.*add column/
    },
    {
      title: 'a capitalised column name',
      tables: [...buildLegacyPostgresSetupSql(), 'alter table clientes rename nome to "Nome"'],
      message: /rename column "Nome" to "nome"/
    },
    {
      title: 'a generated column',
      tables: [
        ...buildLegacyPostgresSetupSql(),
        "alter table clientes drop nome, add nome varchar generated always as (email || 'x') stored"
      ],
      message: /clientes\.nome is a generated column/
    },
    {
      title: 'an id at the 32-bit limit',
      tables: [
        ...buildLegacyPostgresSetupSql(),
        "insert into clientes values (2147483647, 'Fim', 'fim@example.org', 'x')"
      ],
      message: /used up its ids/
    },
    {
      title: 'a sequence at the 32-bit limit',
      tables: [...buildLegacyPostgresSetupSql(), "select setval('compras_id_compras_seq', 2147483647)"],
      message: /compras has used up/
    },
    {
      title: 'duplicate ids',
      tables: [
        ...buildLegacyPostgresSetupSql('integer').map(line => line.replace(' references clientes', '')),
        LEGACY_ROW_INSERT_STATEMENTS[0] ?? ''
      ],
      message: /clientes\.id_cliente has 2 row/
    },
    {
      title: 'non-numeric ids',
      tables: ['create table clientes (id_cliente uuid primary key, nome text, email text, password text)'],
      message: /id_cliente has the type uuid/
    },
    {
      title: 'non-numeric quantities',
      tables: [
        ...buildLegacyPostgresSetupSql('serial primary key', 'text', 'text'),
        "insert into compras values (20, 1, 'x', 'uma dúzia', 'y')"
      ],
      message: /compras\.quantidade .*1 row/
    },
    {
      title: 'a binary column in place of text',
      tables: ['create table clientes (id_cliente serial primary key, nome text, email text, password bytea)'],
      message: /clientes\.password holds bytes/
    },
    {
      title: 'a view in place of a table',
      tables: ["create view clientes as select 1 as id_cliente, 'x' as nome, 'y' as email, 'z' as password"],
      message: /clientes is not an ordinary table/
    },
    {
      title: 'the sessions table of another application',
      tables: ['create table sessions (id serial primary key, session_id text, data bytea)'],
      message: /table sessions belongs to another application/
    },
    {
      title: 'tables in a schema outside the search_path',
      tables: [
        'create schema lista',
        'set search_path = lista',
        'create table lista.clientes (id_cliente serial primary key)'
      ],
      message: /schema lista.*set search_path = "lista"/
    },
    {
      title: 'a unique constraint that a foreign key depends on',
      tables: [
        ...buildLegacyPostgresSetupSql(),
        'alter table clientes add constraint by_email unique (email)',
        'create table other (email varchar(255) references clientes (email))'
      ],
      message: /by_email.*drop whatever depends on it/
    }
  ]
}

forEachEngine(
  'migrate reports a blocker and changes nothing for',
  engine => {
    for (const { title, tables, message } of blockers[engine as 'mariadb' | 'postgres']) {
      test(title, async t => {
        const database = await createTestDatabaseFromSql(t, engine, tables)
        const readColumns = () =>
          database.query(
            `select table_name, column_name, data_type, is_nullable from information_schema.columns where table_schema not in ('pg_catalog', 'information_schema', 'mysql', 'sys', 'performance_schema') ${engine === 'mariadb' ? 'and table_schema = database()' : ''} order by 1, 2`
          )
        const before = await readColumns()
        const store = await openTestStore(t, database.env)
        await assert.rejects(migrate(store.dialect), error => error instanceof CliError && message.test(error.message))
        assert.match((await inspectSchema(store.dialect)).blockers.join('\n'), message)
        assert.deepEqual(await readColumns(), before)
      })
    }
  },
  { only: ['mariadb', 'postgres'] }
)

forEachEngine('blockers in both legacy tables', engine => {
  test('a blocker of clientes that mentions compras does not hide the blockers of compras', async t => {
    const database = await createTestDatabaseFromSql(t, engine, [
      ...buildLegacySetupSql(engine),
      "insert into clientes values (2147483647, 'Fim', 'fim@example.org', 'x')",
      "insert into compras values (2147483647, 1, 'x', 1, 'y')"
    ])
    const store = await openTestStore(t, database.env)
    const reported = (await inspectSchema(store.dialect)).blockers.join('\n')
    assert.match(reported, /^clientes has used up its ids/m)
    assert.match(reported, /^compras has used up its ids/m)
  })
})

forEachEngine(
  'command-line output about an existing schema',
  engine => {
    test('migrate and status print blockers without a stack trace, and migrate lists its repairs', async t => {
      const tables = engine === 'mariadb' ? buildLegacyMysqlSetupSql('engine = MyISAM') : buildLegacyPostgresSetupSql()
      const database = await createTestDatabaseFromSql(t, engine as 'mariadb' | 'postgres', [
        ...tables,
        'alter table clientes drop password'
      ])
      for (const command of ['migrate', 'status']) {
        const { code, stderr } = await runCliInChildProcess([command], database.env)
        assert.equal(code, 1, stderr)
        assert.match(stderr, /^clientes has no column password: alter table .* add column/)
        assert.doesNotMatch(stderr, /^\s+at /m)
      }
      await database.query("alter table clientes add column password varchar(255) not null default ''")
      assert.match(await runMigrateCliOrFail(database), /^repaired: .*(MyISAM|counter)/)
      const status = await runCliInChildProcess(['status'], database.env)
      assert.equal(status.code, 0, status.stderr)
    })
  },
  { only: ['mariadb', 'postgres'] }
)
