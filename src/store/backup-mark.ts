// `carrinho backup` marks its copy of the embedded database, until the copy has skipped ids and versions. The mark is in
// the file's header, so it needs no table, changes with a transaction, and is ignored by releases that do not know it.

import type { DatabaseDialect, RawSqlRunnerFn } from './dialect.ts'

/** The `application_id` of a marked copy: "CRBK" in ASCII. It is stored in backups, and must not change. */
export const BACKUP_APPLICATION_ID = 0x4352424b

export async function hasBackupMark({ engine }: DatabaseDialect, run: RawSqlRunnerFn): Promise<boolean> {
  if (engine !== 'sqlite') return false
  const [row] = await run('select application_id from pragma_application_id')
  return row?.[0] === BACKUP_APPLICATION_ID
}

export async function clearBackupMark(dialect: DatabaseDialect, run: RawSqlRunnerFn): Promise<void> {
  if (await hasBackupMark(dialect, run)) await run('pragma application_id = 0')
}
