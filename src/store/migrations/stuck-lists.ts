import type { DatabaseDialect, RawSqlRunnerFn } from '../dialect.ts'

const IS_STUCK_SQL =
  'exists (select 1 from changes where changes.list_id = lists.id and changes.version = lists.version + 1)'

/**
 * Counts the lists that reject every change, because `changes` already has a row with the list's next version. Galera
 * causes this when it silently rolls a transaction back and then commits the transaction's last statement alone. This
 * release prevents both; older ones did not.
 */
export async function countListsWithStuckVersion(run: RawSqlRunnerFn): Promise<number> {
  const [row] = await run(`select count(*) from lists where ${IS_STUCK_SQL}`)
  return Number(row?.[0])
}

/**
 * Raises each stuck list's version to that of its last change. Lists are updated one at a time by id: an update that
 * searched for them would lock every list, and Galera would abort it for any concurrent change.
 * @returns the number of stuck lists
 */
export async function repairStuckListVersions(
  { classifyError }: DatabaseDialect,
  run: RawSqlRunnerFn
): Promise<number> {
  const stuck = await run(`select id from lists where ${IS_STUCK_SQL}`)
  for (const [id] of stuck) {
    const [last] = await run(`select max(version) from changes where list_id = ${Number(id)}`)
    const update = `update lists set version = ${Number(last?.[0])} where id = ${Number(id)} and version < ${Number(last?.[0])}`
    // Galera may abort the update, so it is retried once.
    await run(update).catch(error => {
      if (classifyError(error) !== 'retryable') throw error
      return run(update)
    })
  }
  return stuck.length
}
