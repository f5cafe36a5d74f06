import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createLoginThrottle } from '../../src/accounts/login/throttle.ts'
import { createPasswordHasher } from '../../src/accounts/passwords/hashing.ts'
import { createAccountService } from '../../src/accounts/service.ts'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { createItemService } from '../../src/lists/items/service.ts'
import type { Store } from '../../src/open-store.ts'
import { inspectSchema, migrate } from '../../src/store/migrations/migrate.ts'
import { forEachEngine, openTestStore } from '../helper.ts'
import {
  buildLegacyMysqlSetupSql,
  buildLegacyPostgresSetupSql,
  createTestDatabaseFromSql,
  LEGACY_ROW_INSERT_STATEMENTS,
  LEGACY_SQLITE_SETUP_SQL,
  LEGACY_TEST_EMAIL_ADDRESSES,
  TEST_PASSWORD
} from './legacy-tables.ts'

/**
 * Asserts that two new accounts can sign up and use their lists, and that the existing accounts can log in and add
 * items.
 */
async function assertSchemaWorks(store: Store, emails: string[]) {
  const db = store.createSession(30_000)
  const accountService = createAccountService(store, createPasswordHasher(), createLoginThrottle(store), {
    signupLimit: 100,
    loginLimit: 50
  })
  const itemService = createItemService(store)
  const listAccess = (accountId: number) => createOwnerListAccess(accountId)
  const add = async (accountId: number, name: string) => {
    const item = { name, thousandths: 9_999_000, unit: '', shop: 'y'.repeat(140), note: 'ã'.repeat(500) }
    return (await itemService.addItems(db, listAccess(accountId), [item])).status
  }
  const listItems = async (accountId: number) =>
    (await itemService.findListView(db, listAccess(accountId)))?.items ?? []
  // Names need not be unique, and e-mail addresses that differ by an accent belong to different accounts.
  for (const email of ['novo@example.org', 'nóvo@example.org']) {
    const created = await accountService.create(db, { email, name: 'x'.repeat(140), password: TEST_PASSWORD })
    assert.ok(created, `${email} is taken`)
    const { account } = created
    for (const type of ['🥖 baguete', 'Ελιές']) assert.equal(await add(account.id, type), 'applied')
    const items = await listItems(account.id)
    assert.deepEqual(items.map(item => item.name).sort(), ['Ελιές', '🥖 baguete'])
    assert.equal(items[0]?.quantity, 9999)
    const removed = await itemService.removeItems(db, listAccess(account.id), [items[0]?.id ?? 0])
    assert.deepEqual('missing' in removed && removed.missing, [])
    assert.equal((await listItems(account.id)).length, 1)
  }
  for (const email of emails) {
    assert.equal((await accountService.setPassword(db, email, TEST_PASSWORD)).status, 'set', `no account for ${email}`)
    const login = await accountService.logIn(
      db,
      { email, password: TEST_PASSWORD },
      { network: '192.0.2.1', deviceTokens: [], language: 'pt' }
    )
    assert.ok(login.status === 'authenticated', email)
    const before = await listItems(login.account.id)
    assert.equal(await add(login.account.id, 'Mais um'), 'applied')
    assert.equal((await listItems(login.account.id)).length, before.length + 1)
  }
}

interface LegacySchema {
  title: string
  /** Statements that create the tables and insert their rows. */
  tables: string[]
  emails?: string[]
  /** Matches the repair that migrate should report. */
  expectedRepair?: RegExp
}

const legacySchemas: Record<'mariadb' | 'postgres' | 'sqlite', LegacySchema[]> = {
  mariadb: [
    {
      title: 'MyISAM',
      tables: buildLegacyMysqlSetupSql('engine = MyISAM row_format = fixed'),
      expectedRepair: /MyISAM/
    },
    { title: 'Aria', tables: buildLegacyMysqlSetupSql('engine = Aria transactional = 1'), expectedRepair: /Aria/ },
    ...['compact', 'redundant'].map(format => ({
      title: `${format} row format with an index on a long text column`,
      tables: [
        ...buildLegacyMysqlSetupSql(`row_format = ${format} character set latin1`),
        'create index by_email on clientes (email)',
        'create index by_both on clientes (nome, email)'
      ]
    })),
    { title: 'utf8mb3', tables: buildLegacyMysqlSetupSql('character set utf8mb3') },
    {
      title: 'latin1 with a binary collation',
      tables: buildLegacyMysqlSetupSql('character set latin1 collate latin1_bin')
    },
    {
      title: 'mixed collations',
      tables: [
        ...buildLegacyMysqlSetupSql('character set utf8mb4 collate utf8mb4_general_ci'),
        'alter table compras convert to character set latin1',
        'alter table clientes modify email varchar(255) character set utf8mb3 collate utf8mb3_bin not null'
      ]
    },
    {
      title: 'Flask-SQLAlchemy, with unique names and e-mails',
      tables: [
        ...buildLegacyMysqlSetupSql('', 'integer not null auto_increment, primary key (id_cliente)').slice(0, 1),
        'create table compras (id_compras integer not null auto_increment, id_cliente integer, tipo varchar(80), quantidade integer, local varchar(80), primary key (id_compras), unique key one_a_customer (id_cliente), foreign key (id_cliente) references clientes (id_cliente))',
        'alter table clientes modify nome varchar(80) null, add unique (nome), add constraint email unique (email), add unique index ix_clientes_both (nome, password)',
        'create table alembic_version (version_num varchar(32) not null)',
        ...LEGACY_ROW_INSERT_STATEMENTS
      ],
      expectedRepair: /unique|once/
    },
    {
      title: 'a dump without primary keys or auto_increment',
      tables: buildLegacyMysqlSetupSql('', 'int(11)')
    },
    {
      title: 'primary keys without auto_increment, and a row with id 0',
      tables: [
        ...buildLegacyMysqlSetupSql('', 'bigint not null primary key'),
        "insert into clientes values (0, 'Zero', 'zero@example.org', 'x')"
      ],
      emails: [...LEGACY_TEST_EMAIL_ADDRESSES, 'zero@example.org']
    },
    { title: 'small ids', tables: buildLegacyMysqlSetupSql('', 'tinyint not null auto_increment primary key') },
    {
      title: 'unsigned ids',
      tables: buildLegacyMysqlSetupSql('', 'bigint(20) unsigned not null auto_increment primary key')
    },
    {
      title: 'a CSV import',
      tables: [
        'create table clientes (id_cliente int, nome text, email text, password text)',
        'create table compras (id_compras int, id_cliente varchar(20), tipo text, quantidade varchar(20), local text)',
        ...LEGACY_ROW_INSERT_STATEMENTS,
        "insert into clientes values (8, null, null, null), (10, 'Csv', 'csv@example.org\\r', 'x')",
        "insert into compras values (10, '7', 'Ovos', ' 12 ', null), (11, '7', 'Sal', null, 'x')"
      ],
      emails: [...LEGACY_TEST_EMAIL_ADDRESSES, 'csv@example.org']
    },
    { title: 'short columns', tables: buildLegacyMysqlSetupSql('', undefined, 'char(40) not null') },
    {
      title: 'extra columns, including a generated one',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        'alter table clientes add criado timestamp default current_timestamp, add pontos int not null default 0, add nif char(9) null unique, add email_minusculo varchar(255) as (lower(email)) stored, add unique (email_minusculo)'
      ]
    },
    {
      title: 'an e-mail key that ignores accents',
      tables: [
        ...buildLegacyMysqlSetupSql(),
        'alter table clientes add email_key varchar(255) character set utf8mb4 collate utf8mb4_unicode_ci, add unique index clientes_email_key (email_key)'
      ]
    }
  ],
  postgres: [
    {
      title: 'serial columns whose sequence lags behind explicit ids',
      tables: buildLegacyPostgresSetupSql(),
      expectedRepair: /counter/
    },
    { title: 'identity', tables: buildLegacyPostgresSetupSql('integer generated by default as identity primary key') },
    {
      title: 'identity always',
      tables: [
        ...buildLegacyPostgresSetupSql('integer generated always as identity primary key').slice(0, 2),
        ...LEGACY_ROW_INSERT_STATEMENTS.map(row => row.replace(') values', ') overriding system value values'))
      ]
    },
    { title: 'no sequence', tables: buildLegacyPostgresSetupSql('integer primary key') },
    {
      title: 'no primary key and no sequence',
      tables: buildLegacyPostgresSetupSql('integer').map(line => line.replace(' references clientes', ''))
    },
    { title: 'ids with a constant default', tables: buildLegacyPostgresSetupSql('integer default 0 primary key') },
    { title: 'big ids', tables: buildLegacyPostgresSetupSql('bigserial primary key') },
    { title: 'small ids', tables: buildLegacyPostgresSetupSql('smallserial primary key') },
    {
      title: 'text and numeric columns',
      tables: buildLegacyPostgresSetupSql('serial primary key', 'text', 'numeric(10,2)')
    },
    { title: 'short columns', tables: buildLegacyPostgresSetupSql('serial primary key', 'char(40) not null', 'text') },
    {
      title: 'a sequence that no column owns',
      tables: [
        'create sequence of_mine',
        ...buildLegacyPostgresSetupSql("integer primary key default nextval('of_mine')")
      ]
    },
    {
      title: 'unique names and e-mails, an index and a constraint',
      tables: [
        ...buildLegacyPostgresSetupSql('serial primary key', 'varchar(80)'),
        'alter table clientes add unique (nome), add constraint by_email unique (email)',
        'create unique index by_lower on clientes (lower(email))'
      ],
      expectedRepair: /was a unique index/
    },
    {
      title: 'an accent-insensitive collation',
      tables: [
        "create collation no_accents (provider = icu, locale = 'und-u-ks-level1', deterministic = false)",
        ...buildLegacyPostgresSetupSql(),
        'alter table clientes alter email type varchar(255) collate no_accents, alter nome type varchar(255) collate no_accents, add email_key varchar(255) collate no_accents unique'
      ]
    },
    {
      title: 'a CSV import',
      tables: [
        'create table clientes (id_cliente integer, nome text, email text, password text)',
        'create table compras (id_compras integer, id_cliente text, tipo text, quantidade text, local text)',
        LEGACY_ROW_INSERT_STATEMENTS[0] ?? '',
        "insert into compras values (1, '1', 'Pão', ' 2 ', 'Aqui'), (9, '7', 'Leite', '3.0', null), (10, '7', 'Sal', null, '')",
        "insert into clientes values (8, null, null, null), (10, 'Csv', E'csv@example.org\\r\\n', 'x')"
      ],
      emails: [...LEGACY_TEST_EMAIL_ADDRESSES, 'csv@example.org']
    }
  ],
  sqlite: [
    {
      title: 'the tables of Flask-SQLAlchemy',
      tables: LEGACY_SQLITE_SETUP_SQL
    }
  ]
}

forEachEngine('adopting an existing database', engine => {
  for (const { title, tables, emails: accountEmails = LEGACY_TEST_EMAIL_ADDRESSES, expectedRepair } of legacySchemas[
    engine
  ]) {
    test(`works after migrate: ${title}`, async t => {
      const database = await createTestDatabaseFromSql(t, engine, tables)
      const [before] = await database.query('select count(*) as n from clientes')
      const store = await openTestStore(t, database.env)
      const report = await migrate(store.dialect)
      if (expectedRepair) assert.match(report.repaired.join('\n'), expectedRepair)
      const [after] = await database.query('select count(*) as n from clientes')
      assert.deepEqual(after, before)
      const { repaired, applied, adopted, rekeyed } = await migrate(store.dialect)
      assert.deepEqual({ repaired, applied, adopted, rekeyed }, { repaired: [], applied: [], adopted: 0, rekeyed: 0 })
      assert.deepEqual(await inspectSchema(store.dialect), { blockers: [], missingPrivileges: [], repairs: [] })
      await assertSchemaWorks(store, accountEmails)
    })
  }
})
