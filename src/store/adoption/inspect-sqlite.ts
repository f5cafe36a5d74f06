import type { RunStatement } from '../dialect.ts'
import {
  columnOf,
  commonObstacles,
  type FoundTable,
  guideTables,
  idObstacles,
  type Repair,
  type Survey
} from './inspection.ts'
import { nullRepairs, uniqueRepairs } from './repairs.ts'

const quote = (name: string) => `"${name.replaceAll('"', '""')}"`

/** What is there, what `migrate` mends of it, and what it cannot. Reads only. */
export async function surveySqlite(run: RunStatement): Promise<Survey> {
  const found = await readTables(run)
  const obstacles = commonObstacles(found, quote)
  const repairs: Repair[] = []
  for (const guide of guideTables) {
    const table = found.find(({ name }) => name === guide.name)
    if (!table || obstacles.some(line => line.includes(guide.name))) continue
    const id = columnOf(table, guide.id)
    // Only INTEGER, in full, makes it the row's own number, which SQLite gives.
    if (id?.type !== 'integer' || table.primaryKey.join() !== guide.id) {
      obstacles.push(
        `${guide.name}.${guide.id} does not number new rows by itself: make the table anew with ${guide.id} integer primary key, and copy the rows over`
      )
      continue
    }
    const [row] = await run(`select count(*), count(*), coalesce(max(${guide.id}), 0) from ${guide.name}`)
    const [rows = 0, distinct = 0, max = 0] = (row ?? []).map(Number)
    obstacles.push(...idObstacles(guide.name, guide.id, { rows, distinct, max }, true))
    repairs.push(...uniqueRepairs(table, guide))
    for (const name of [...guide.texts, 'quantidade']) {
      if (!columnOf(table, name)?.nullable) continue
      repairs.push(...(await nullRepairs(run, guide.name, name, name === 'quantidade' ? '1' : "''")))
    }
    if (guide.name === 'clientes' && !columnOf(table, 'email_key')) {
      repairs.push(
        { statement: 'alter table clientes add column email_key text', note: 'clientes had no email_key' },
        { statement: 'create unique index clientes_email_key on clientes (email_key)' }
      )
    }
  }
  return { obstacles, rights: [], repairs }
}

async function readTables(run: RunStatement): Promise<FoundTable[]> {
  const tables = await run(
    `select name, type from sqlite_master where type in ('table', 'view') and name not like 'sqlite!_%' escape '!'`
  )
  return Promise.all(
    tables.map(async ([tableName, type]) => {
      const name = String(tableName)
      // 0 an ordinary column, 1 hidden, 2 and 3 generated.
      const columns = await run('select name, type, "notnull", dflt_value, pk, hidden from pragma_table_xinfo(?)', [
        name
      ])
      const indexes = await run('select name, origin, partial from pragma_index_list(?) where "unique" = 1', [name])
      const uniques = await Promise.all(
        indexes
          .filter(([, origin]) => origin !== 'pk')
          .map(async ([index, origin]) => ({
            name: String(index),
            columns: (await run('select name from pragma_index_info(?) order by seqno', [String(index)])).map(
              ([column]) => String(column ?? 'an expression').toLowerCase()
            ),
            // An index declared in `create table` cannot be dropped.
            drop: origin === 'c' ? `drop index ${quote(String(index))}` : undefined
          }))
      )
      return {
        name,
        kind: type === 'table' ? ('table' as const) : ('other' as const),
        columns: columns.map(([column, columnType, notNull, fallback, pk, hidden]) => ({
          name: String(column).toLowerCase(),
          type: String(columnType).toLowerCase(),
          nullable: Number(notNull) === 0,
          hasDefault: fallback !== null,
          isGenerated: Number(hidden) > 1,
          isCounter: Number(pk) > 0
        })),
        primaryKey: columns
          .filter(row => Number(row[4]) > 0)
          .sort((a, b) => Number(a[4]) - Number(b[4]))
          .map(([column]) => String(column).toLowerCase()),
        // A unique e-mail keeps nobody out whom the unique login key would let in.
        uniques: uniques.filter(({ columns: of }) => !['email_key', 'email'].includes(of.join()))
      }
    })
  )
}
