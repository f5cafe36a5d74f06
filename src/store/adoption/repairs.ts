import type { RawQueryRunner } from '../dialect.ts'
import type { LegacyTable, SchemaRepair, TableInfo } from './inspection.ts'

/** What `migrate` mends in the same way on each database. */

/** Drops unique indexes on the guide's columns, which would refuse rows that carrinho allows. */
export const planUniqueIndexDrops = (
  { uniqueIndexes }: TableInfo,
  { name: table, idColumn }: LegacyTable
): SchemaRepair[] =>
  uniqueIndexes.flatMap(({ name, columns, dropStatement }) =>
    columns.includes(idColumn) || dropStatement === undefined
      ? []
      : { statement: dropStatement, note: `${name} was a unique index on ${table} (${columns.join(', ')})` }
  )

/** Replaces the column's nulls with `value`, a SQL literal. */
export async function planNullRepairs(
  run: RawQueryRunner,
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
