import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { readAdminCommandConfig } from '../config/config.ts'
import { CliError } from '../shared/errors.ts'
import { assertDatabaseIntended } from '../store/database.ts'
import { hasEmbeddedAccounts } from '../store/drivers/sqlite-attach.ts'
import { backUpSqliteDatabase } from '../store/drivers/sqlite-backup.ts'
import { assertNoStaleLog } from '../store/drivers/sqlite-file.ts'
import { noAccountsError } from '../store/transfer/dump-source.ts'
import { print, printConfigWarnings, rethrowWithOutcome } from './context.ts'
import { writeNewPrivateFile } from './new-file.ts'

const DUMP_COMMANDS = { mysql: 'mariadb-dump --single-transaction', postgres: 'pg_dump --format=custom' }

/**
 * Copies the embedded database to a new file. Does not migrate first: a backup made before an upgrade has to keep the
 * old schema.
 */
export async function handleBackupCommand(target: string): Promise<void> {
  const config = readAdminCommandConfig()
  const { database } = config
  if (database.engine !== 'sqlite') {
    throw new CliError(
      `backup is for the embedded database, and DB_HOST names a server: use carrinho dump, or ${DUMP_COMMANDS[database.engine]}`,
      2
    )
  }
  assertNoStaleLog(database)
  await assertDatabaseIntended(config, false)
  printConfigWarnings(config)
  const path = resolve(target)
  const copy = (tempFile: string) => {
    if (!hasEmbeddedAccounts(database.file)) throw noAccountsError(database)
    return backUpSqliteDatabase(database.file, tempFile)
  }
  const { accounts, items } = await writeNewPrivateFile(path, copy).catch(error =>
    rethrowWithOutcome(error, 'no backup was made')
  )
  print(`wrote ${path}: ${statSync(path).size} bytes, ${accounts} account(s), ${items} item(s)`)
  print('this file holds neither the pictures nor the session secret; carrinho dump saves the whole site')
}
