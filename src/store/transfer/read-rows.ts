import { selectSizeLimitedBatch } from '../batches.ts'
import type { DatabaseDialect, RawSqlRunnerFn } from '../dialect.ts'
import { buildPlaceholders } from '../placeholders.ts'
import { buildSelectList, decodeRow } from './nul-texts.ts'
import { getRowKey, type TableRow, type TableSchema } from './schema.ts'

const MAX_BATCH_ROWS = 4000

/** Reads all rows of a table in the order of its primary key, in batches of a limited size. */
export async function* readTableInBatches(
  { engine }: DatabaseDialect,
  run: RawSqlRunnerFn,
  table: TableSchema
): AsyncGenerator<TableRow[], void> {
  const { name, textColumns, primaryKey } = table
  const sizeSql = ['0', ...textColumns.map(column => `coalesce(octet_length(${column}), 0)`)].join(' + ')
  let rest: Condition = { sql: '1 = 1', params: [] }
  const select = (what: string, limit: number) =>
    run(`select ${what} from ${name} where ${rest.sql} order by ${primaryKey.join(', ')} limit ${limit}`, rest.params)
  while (true) {
    const { rows: sizes, hasMore } = await selectSizeLimitedBatch(
      async limit => (await select(sizeSql, limit)).map(([bytes]) => ({ bytes: Number(bytes) })),
      MAX_BATCH_ROWS
    )
    if (sizes.length === 0) return
    const rows = (await select(buildSelectList(engine, table), sizes.length)).map(decodeRow)
    yield rows
    if (!hasMore) return
    rest = buildAfterKeyCondition(engine, primaryKey, getRowKey(table, rows.at(-1) as TableRow))
  }
}

interface Condition {
  sql: string
  params: TableRow
}

/** Builds the condition for the rows after `key`, in the form for which the engine reads only a range of the index. */
function buildAfterKeyCondition(engine: DatabaseDialect['engine'], columns: string[], key: TableRow): Condition {
  if (engine !== 'mysql') {
    return { sql: `(${columns.join(', ')}) > (${buildPlaceholders(engine, key.length).join(', ')})`, params: key }
  }
  const alternatives = columns.map((column, index) =>
    [...columns.slice(0, index).map(earlier => `${earlier} = ?`), `${column} > ?`].join(' and ')
  )
  return { sql: alternatives.join(' or '), params: columns.flatMap((_, index) => key.slice(0, index + 1)) }
}

export async function countRows(run: RawSqlRunnerFn, table: string): Promise<number> {
  const [row] = await run(`select count(*) from ${table}`)
  return Number(row?.[0])
}

/** Returns 0 for a missing table. */
export const countRowsIfTableExists = async (
  { migrator }: DatabaseDialect,
  run: RawSqlRunnerFn,
  table: string
): Promise<number> => ((await migrator.listColumns(run, table)).length === 0 ? 0 : countRows(run, table))
