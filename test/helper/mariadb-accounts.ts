import { randomBytes } from 'node:crypto'
import { adminQuery, type TestDatabase } from './databases.ts'
import { adminUrls } from './engines.ts'
import type { Env } from './processes.ts'
import { defer, type Scope } from './scope.ts'

export const queryAsMariadbAdmin = (sql: string) => adminQuery('mariadb', String(adminUrls.mariadb), sql)

/**
 * Creates a MariaDB user with all privileges on this database, dropped when the test ends. Returns the environment that
 * connects as that user.
 */
export async function createMariadbUser(t: Scope, database: TestDatabase, identifiedClause: string): Promise<Env> {
  const name = `u_${randomBytes(5).toString('hex')}`
  const url = new URL(String(database.url))
  await database.query(`create user ${name}@'%' ${identifiedClause}`)
  defer(t, () => queryAsMariadbAdmin(`drop user ${name}@'%'`))
  await database.query(`grant all on ${url.pathname.slice(1)}.* to ${name}@'%'`)
  url.username = name
  url.password = 'secret'
  return { ...database.env, DB_HOST: url.href }
}
