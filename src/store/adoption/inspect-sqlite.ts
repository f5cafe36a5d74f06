import type { RawSqlRunnerFn } from '../dialect.ts'
import {
  findIdMigrationBlockers,
  findTableColumn,
  type InspectedDbTable,
  inspectSchemaForAnyEngine,
  type SchemaInspection,
  type SchemaRepair
} from './inspection.ts'
import { planNullValueRepairs, planUniqueIndexDrops } from './repairs.ts'

const quote = (name: string) => `"${name.replaceAll('"', '""')}"`

/** Inspects an existing SQLite schema for problems that `migrate` can repair and for those that block it. Read-only. */
export async function inspectSqliteSchema(run: RawSqlRunnerFn): Promise<SchemaInspection> {
  const tables = await readTables(run)
  const { blockers, soundTables } = inspectSchemaForAnyEngine(tables, quote)
  const repairs: SchemaRepair[] = []
  for (const { table, legacy } of soundTables) {
    const id = findTableColumn(table, legacy.idColumn)
    // Only the exact type INTEGER makes the primary key an alias of the rowid, which SQLite generates.
    if (id?.type !== 'integer' || table.primaryKey.join() !== legacy.idColumn) {
      blockers.push(
        `${legacy.name}.${legacy.idColumn} does not generate ids: recreate the table with ${legacy.idColumn} integer primary key, and copy the rows over`
      )
      continue
    }
    const [row] = await run(`select count(*), count(*), coalesce(max(${legacy.idColumn}), 0) from ${legacy.name}`)
    const [rows = 0, distinct = 0, max = 0] = (row ?? []).map(Number)
    blockers.push(...findIdMigrationBlockers(legacy.name, legacy.idColumn, { rows, distinct, max }, true))
    repairs.push(...planUniqueIndexDrops(table, legacy))
    for (const name of [...legacy.textColumns, 'quantidade']) {
      if (!findTableColumn(table, name)?.nullable) continue
      repairs.push(...(await planNullValueRepairs(run, legacy.name, name, name === 'quantidade' ? '1' : "''")))
    }
    if (legacy.name === 'clientes' && !findTableColumn(table, 'email_key')) {
      repairs.push(
        { statement: 'alter table clientes add column email_key text', note: 'clientes had no email_key' },
        { statement: 'create unique index clientes_email_key on clientes (email_key)' }
      )
    }
  }
  return { blockers, missingPrivileges: [], repairs }
}

async function readTables(run: RawSqlRunnerFn): Promise<InspectedDbTable[]> {
  const tables = await run(
    `select name, type from sqlite_master where type in ('table', 'view') and name not like 'sqlite!_%' escape '!'`
  )
  return Promise.all(
    tables.map(async ([tableName, type]) => {
      const name = String(tableName)
      // `hidden` is 0 for an ordinary column, 1 for a hidden one, and 2 or 3 for a generated one.
      const columns = await run('select name, type, "notnull", dflt_value, pk, hidden from pragma_table_xinfo(?)', [
        name
      ])
      const indexes = await run('select name, origin, partial from pragma_index_list(?) where "unique" = 1', [name])
      const uniqueIndexes = await Promise.all(
        indexes
          .filter(([, origin]) => origin !== 'pk')
          .map(async ([index, origin]) => ({
            name: String(index),
            columns: (await run('select name from pragma_index_info(?) order by seqno', [String(index)])).map(
              ([column]) => String(column ?? 'an expression').toLowerCase()
            ),
            // An index declared in `create table` cannot be dropped.
            dropStatement: origin === 'c' ? `drop index ${quote(String(index))}` : undefined
          }))
      )
      return {
        name,
        kind: type === 'table' ? ('table' as const) : ('other' as const),
        columns: columns.map(([column, columnType, notNull, defaultValue, pk, hidden]) => ({
          name: String(column).toLowerCase(),
          type: String(columnType).toLowerCase(),
          nullable: Number(notNull) === 0,
          hasDefault: defaultValue !== null,
          isGenerated: Number(hidden) > 1,
          isAutoIncrement: Number(pk) > 0
        })),
        primaryKey: columns
          .filter(row => Number(row[4]) > 0)
          .sort((a, b) => Number(a[4]) - Number(b[4]))
          .map(([column]) => String(column).toLowerCase()),
        // A unique index on `email` can stay: it rejects no account that the unique login key would allow.
        uniqueIndexes: uniqueIndexes.filter(
          ({ columns: indexColumns }) => !['email_key', 'email'].includes(indexColumns.join())
        )
      }
    })
  )
}
