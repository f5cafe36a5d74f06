// Access to a SQLite file that no dialect has opened.

import { DatabaseSync } from '@photostructure/sqlite'
import { ConfigError } from '../../shared/errors.ts'
import { hasDatabaseFile } from './sqlite-file.ts'

/** Runs a statement, and returns the first value of its first row. */
type ValueQueryFn = (statement: string) => unknown

/**
 * Runs `work` with an existing file attached as the schema `site`. `close` would leave the file open until its statements
 * are garbage-collected, and Windows can neither rename nor delete an open file. Detaching closes it at once.
 */
export function withAttachedDatabase<R>(file: string, work: (queryValue: ValueQueryFn) => R): R {
  const database = new DatabaseSync(':memory:', { returnArrays: true, timeout: 30_000 })
  database.prepare('attach ? as site').run(file)
  try {
    return work(statement => database.prepare(statement).all()[0]?.[0])
  } finally {
    database.exec('detach site')
    database.close()
  }
}

/**
 * Whether the file exists and has accounts, at any schema version. Creates nothing.
 * @throws ConfigError if the file cannot be read
 */
export function hasEmbeddedAccounts(file: string): boolean {
  if (!hasDatabaseFile(file)) return false
  try {
    return withAttachedDatabase(
      file,
      queryValue =>
        queryValue("select 1 from pragma_table_info('clientes', 'site')") !== undefined &&
        queryValue('select 1 from clientes limit 1') !== undefined
    )
  } catch (error) {
    throw new ConfigError([`DATA_DIR: cannot read ${file} (${(error as Error).message}), expects the site's database`])
  }
}
