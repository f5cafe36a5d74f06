import { pbkdf2Sync } from 'node:crypto'
import { generateAccountDetails } from './client.ts'
import type { TestDatabase } from './databases.ts'

/** Returns the id of the account with this e-mail address. */
export const queryTestAccountIdByEmail = async (database: TestDatabase, email: string) => {
  const [row] = await database.query(`select id_cliente from clientes where email = '${email}'`)
  return Number(row?.id_cliente)
}

/**
 * Inserts an account with two items, stored as the legacy Flask application stored them (with a Werkzeug PBKDF2 hash).
 */
export async function insertLegacyAccount(database: TestDatabase) {
  const account = generateAccountDetails()
  const hash = pbkdf2Sync(account.password, 'c2FsdHNhbHQ', 1000, 32, 'sha256').toString('hex')
  await database.query(
    `insert into clientes (nome, email, password) values ('${account.name}', '${account.email}', 'pbkdf2:sha256:1000$c2FsdHNhbHQ$${hash}')`
  )
  const id = await queryTestAccountIdByEmail(database, account.email)
  await database.query(
    `insert into compras (id_cliente, tipo, quantidade, local) values (${id}, 'pão', 2, 'padaria'), (${id}, 'leite', 1, 'mercado')`
  )
  return { ...account, id }
}
