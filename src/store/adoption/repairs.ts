import type { RawSqlRunnerFn } from '../dialect.ts'
import type { InspectedDbTable, LegacyTableSpec, SchemaRepair } from './inspection.ts'

/** Schema repairs that `migrate` applies in the same way on every engine. */

/** Returns the repairs that drop unique indexes on legacy columns, which would reject rows that carrinho allows. */
export const planUniqueIndexDrops = (
  { uniqueIndexes }: InspectedDbTable,
  { name: table, idColumn }: LegacyTableSpec
): SchemaRepair[] =>
  uniqueIndexes.flatMap(({ name, columns, dropStatement }) =>
    columns.includes(idColumn) || dropStatement === undefined
      ? []
      : { statement: dropStatement, note: `${name} was a unique index on ${table} (${columns.join(', ')})` }
  )

/** Returns the repair that replaces the column's nulls with `value`, a SQL literal, or nothing if it has no nulls. */
export async function planNullValueRepairs(
  run: RawSqlRunnerFn,
  table: string,
  column: string,
  value: string
): Promise<SchemaRepair[]> {
  const [row] = await run(`select count(*) from ${table} where ${column} is null`)
  const count = Number(row?.[0])
  if (count === 0) return []
  const statement = `update ${table} set ${column} = ${value} where ${column} is null`
  return [{ statement, note: `${count} row(s) of ${table} had no ${column}` }]
}
