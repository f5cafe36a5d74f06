import { randomBytes } from 'node:crypto'
import { queryDatabaseAtUrl, type TestDatabase } from './databases.ts'
import { ADMIN_DB_URL_BY_ENGINE } from './engines.ts'
import type { TestEnvVariables } from './processes.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

export const queryAsMariadbAdmin = (sql: string) =>
  queryDatabaseAtUrl('mariadb', String(ADMIN_DB_URL_BY_ENGINE.mariadb), sql)

/**
 * Creates a MariaDB user with all privileges on this database, dropped when the test ends. Returns the environment that
 * connects as that user.
 */
export async function createMariadbUser(
  t: TestCleanupScope,
  database: TestDatabase,
  identifiedClause: string
): Promise<TestEnvVariables> {
  const name = `u_${randomBytes(5).toString('hex')}`
  const url = new URL(String(database.url))
  await database.query(`create user ${name}@'%' ${identifiedClause}`)
  registerTestCleanup(t, () => queryAsMariadbAdmin(`drop user ${name}@'%'`))
  await database.query(`grant all on ${url.pathname.slice(1)}.* to ${name}@'%'`)
  url.username = name
  url.password = 'secret'
  return { ...database.env, DB_HOST: url.href }
}
