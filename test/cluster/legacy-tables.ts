import assert from 'node:assert/strict'
import { mkdir } from 'node:fs/promises'
import {
  createTestDatabase,
  runCliInChildProcess,
  type TestCleanupScope,
  type TestDatabase,
  type TestDatabaseEngine
} from '../helper.ts'

export const TEST_PASSWORD = 'uma palavra-passe'

export async function runMigrateCliOrFail(database: TestDatabase) {
  const result = await runCliInChildProcess(['migrate'], database.env)
  assert.equal(result.code, 0, result.stderr)
  return result.stdout
}

export const LEGACY_ROW_INSERT_STATEMENTS = [
  "insert into clientes (id_cliente, nome, email, password) values (1, 'Inês', 'ines@example.org', 'x'), (7, 'Rui', 'rui@example.org', 'x')",
  "insert into compras (id_compras, id_cliente, tipo, quantidade, local) values (1, 1, 'Pão', 2, 'Aqui'), (9, 7, 'Leite', 1, 'Ali')"
]
export const LEGACY_TEST_EMAIL_ADDRESSES = ['ines@example.org', 'rui@example.org']

export const buildLegacyMysqlSetupSql = (
  options = '',
  id = 'int not null auto_increment primary key',
  text = 'varchar(255) not null'
) => [
  `create table clientes (id_cliente ${id}, nome ${text}, email ${text}, password ${text}) ${options}`,
  `create table compras (id_compras ${id}, id_cliente int, tipo ${text}, quantidade int not null, local ${text}) ${options}`,
  ...LEGACY_ROW_INSERT_STATEMENTS
]
export const buildLegacyPostgresSetupSql = (
  id = 'serial primary key',
  text = 'varchar(255) not null',
  quantity = 'integer not null'
) => [
  `create table clientes (id_cliente ${id}, nome ${text}, email ${text}, password ${text})`,
  `create table compras (id_compras ${id}, id_cliente integer references clientes, tipo ${text}, quantidade ${quantity}, local ${text})`,
  ...LEGACY_ROW_INSERT_STATEMENTS
]

export const LEGACY_SQLITE_SETUP_SQL = [
  'create table clientes (id_cliente INTEGER NOT NULL, nome VARCHAR(80), email VARCHAR(120) NOT NULL, password VARCHAR(128) NOT NULL, PRIMARY KEY (id_cliente), UNIQUE (email))',
  'create table compras (id_compras INTEGER NOT NULL, id_cliente INTEGER, tipo VARCHAR, quantidade INTEGER, local VARCHAR, PRIMARY KEY (id_compras), FOREIGN KEY(id_cliente) REFERENCES clientes (id_cliente))',
  'create unique index ix_clientes_nome on clientes (nome)',
  ...LEGACY_ROW_INSERT_STATEMENTS
]

/** Returns the statements that create the most common form of the legacy tables, with two accounts. */
export const buildLegacySetupSql = (engine: TestDatabaseEngine) =>
  ({
    sqlite: () => LEGACY_SQLITE_SETUP_SQL,
    mariadb: () => buildLegacyMysqlSetupSql(),
    postgres: () => buildLegacyPostgresSetupSql()
  })[engine]()

export async function createTestDatabaseFromSql(t: TestCleanupScope, engine: TestDatabaseEngine, tables: string[]) {
  const database = await createTestDatabase(t, engine, { migrate: false })
  if (engine === 'sqlite') await mkdir(String(database.env.DATA_DIR), { recursive: true })
  for (const statement of tables) await database.query(statement)
  return database
}
