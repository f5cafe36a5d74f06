import type { Dialect, RawQueryRunner } from '../dialect.ts'

const IS_STUCK_SQL =
  'exists (select 1 from changes where changes.list_id = lists.id and changes.version = lists.version + 1)'

/**
 * How many lists refuse every change: the table of changes has the number after the list's own, so that the next change would need
 * a number that is taken. Galera leaves such a list when it rolls a transaction back without saying so and then commits the
 * transaction's last statement alone. This release lets neither happen, older ones did.
 */
export async function countStuckLists(run: RawQueryRunner): Promise<number> {
  const [row] = await run(`select count(*) from lists where ${IS_STUCK_SQL}`)
  return Number(row?.[0])
}

/**
 * Raises each stuck list's version to that of its last change. It goes by id, one at a time: an update that searched for them would
 * lock every list, and Galera would abort it for anybody's change.
 * @returns how many there were
 */
export async function repairStuckLists({ classifyError }: Dialect, run: RawQueryRunner): Promise<number> {
  const stuck = await run(`select id from lists where ${IS_STUCK_SQL}`)
  for (const [id] of stuck) {
    const [last] = await run(`select max(version) from changes where list_id = ${Number(id)}`)
    const update = `update lists set version = ${Number(last?.[0])} where id = ${Number(id)} and version < ${Number(last?.[0])}`
    // Galera may abort it, and it is then run once more.
    await run(update).catch(error => {
      if (classifyError(error) !== 'retryable') throw error
      return run(update)
    })
  }
  return stuck.length
}
