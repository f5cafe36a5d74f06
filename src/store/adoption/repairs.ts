import type { RunStatement } from '../dialect.ts'
import type { FoundTable, GuideTable, Repair } from './inspection.ts'

/** What `migrate` mends in the same way on each database. */

/** Drops unique indexes on the guide's columns, which would refuse rows that carrinho allows. */
export const uniqueRepairs = ({ uniques }: FoundTable, { name: table, id }: GuideTable): Repair[] =>
  uniques.flatMap(({ name, columns, drop }) =>
    columns.includes(id) || drop === undefined
      ? []
      : { statement: drop, note: `${name} let each ${columns.join(', ')} of ${table} be there once only` }
  )

/** Replaces the column's nulls with `value`, a SQL literal. */
export async function nullRepairs(run: RunStatement, table: string, column: string, value: string): Promise<Repair[]> {
  const [row] = await run(`select count(*) from ${table} where ${column} is null`)
  const count = Number(row?.[0])
  if (count === 0) return []
  const statement = `update ${table} set ${column} = ${value} where ${column} is null`
  return [{ statement, note: `${count} row(s) of ${table} had no ${column}` }]
}
