// The steps of a restore that concern the embedded database's file. They do nothing on a database server.

import type { DatabaseDialect, RawSqlRunnerFn } from '../dialect.ts'

/** Returns the size that the file will have once the open transaction has reached it. */
export async function findEmbeddedDatabaseBytes(
  { engine }: DatabaseDialect,
  run: RawSqlRunnerFn
): Promise<number | undefined> {
  if (engine !== 'sqlite') return undefined
  const [row] = await run('select page_count * page_size from pragma_page_count, pragma_page_size')
  return Number(row?.[0])
}

/**
 * Moves the write-ahead log into the file, and frees the log's space.
 * @throws the database's error, also for a full disk, which closing the database ignores
 */
export async function checkpointEmbeddedDatabase({ engine, migrator }: DatabaseDialect): Promise<void> {
  if (engine === 'sqlite') await migrator.withConnection(run => run('pragma wal_checkpoint(truncate)'))
}
