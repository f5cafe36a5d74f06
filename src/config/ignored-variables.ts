import type { DatabaseConfig } from './database-url.ts'
import type { EnvReader } from './env-reader.ts'

/** Returns a warning if the environment is meant for a database server, but the embedded database is used. */
export function findIgnoredVariableWarnings(reader: EnvReader, database: DatabaseConfig): string[] {
  const names = ['DATABASE_URL', 'DB_USER', 'DB_PW'].filter(name => reader.text(name) !== undefined)
  if (database.engine !== 'sqlite' || names.length === 0) return []
  return [
    `DB_HOST is not set, so carrinho ignores ${names.join(', ')}: writes go to the embedded database ${database.file}, and will be missing from your database server; set DB_HOST, or remove what is ignored`
  ]
}
