import { getTableColumns, getTableName } from 'drizzle-orm'
import { APP_TABLES } from '../tables.ts'

/** What a database holds already, before it is used: a guide's tables, a framework's, an import's. */
export interface SchemaInspection {
  /** What somebody must do first; each says what is so, and the statement that mends it. */
  blockers: string[]
  /** Missing privileges. They prevent migrating, not serving. */
  missingPrivileges: string[]
  /** What `migrate` does by itself, in this order. */
  repairs: SchemaRepair[]
}

export interface SchemaRepair {
  statement: string
  /** What was wrong, for the operator; none for a step of the repair before it. */
  note?: string
}

export interface ColumnInfo {
  name: string
  /** As the database writes it, in lower case: `varchar(80)`, `int(11) unsigned`. */
  type: string
  nullable: boolean
  hasDefault: boolean
  isGenerated: boolean
  /** It numbers new rows by itself. */
  isAutoIncrement: boolean
}

export interface TableInfo {
  name: string
  kind: 'table' | 'other'
  columns: ColumnInfo[]
  primaryKey: string[]
  uniqueIndexes: UniqueIndexInfo[]
}

interface UniqueIndexInfo {
  name: string
  columns: string[]
  /** Drops it; undefined where something else needs it. */
  dropStatement: string | undefined
}

export interface LegacyTable {
  name: 'clientes' | 'compras'
  idColumn: string
  textColumns: string[]
  integerColumns: string[]
}

export const LEGACY_TABLES: LegacyTable[] = [
  { name: 'clientes', idColumn: 'id_cliente', textColumns: ['nome', 'email', 'password'], integerColumns: [] },
  {
    name: 'compras',
    idColumn: 'id_compras',
    textColumns: ['tipo', 'local'],
    integerColumns: ['id_cliente', 'quantidade']
  }
]

/** The largest id: sessions and forms hold ids of 32 bits. */
export const MAX_ROW_ID = 2_147_483_647
export const MIN_FREE_IDS = 1000

export const findColumn = (table: TableInfo, name: string): ColumnInfo | undefined =>
  table.columns.find(column => column.name === name)

export const isIntegerColumn = ({ type }: ColumnInfo): boolean => /^(tiny|small|medium|big)?int(eger)?\b/.test(type)

/** Obstacles that any database may have; `quote` writes a name. */
export function findCommonBlockers(tables: TableInfo[], quote: (name: string) => string): string[] {
  const blockers: string[] = []
  for (const legacy of LEGACY_TABLES) {
    const table = tables.find(({ name }) => name === legacy.name)
    const caseVariant = table ? undefined : tables.find(({ name }) => name.toLowerCase() === legacy.name)
    if (caseVariant) {
      blockers.push(
        `the table ${caseVariant.name} differs in case from the expected ${legacy.name}: alter table ${quote(caseVariant.name)} rename to ${quote(legacy.name)}`
      )
    }
    if (table) blockers.push(...findLegacyTableBlockers(table, legacy, quote))
  }
  for (const appTable of APP_TABLES) {
    const name = getTableName(appTable)
    const firstColumns = Object.values(getTableColumns(appTable))
      .slice(0, 2)
      .map(column => column.name)
    const table = tables.find(other => other.name === name)
    if (!table || firstColumns.every(column => findColumn(table, column))) continue
    blockers.push(
      `the table ${name} belongs to another application (without the column ${firstColumns.find(column => !findColumn(table, column))}), but carrinho needs that name: alter table ${quote(name)} rename to ${quote(`${name}_old`)}, or give carrinho a database of its own`
    )
  }
  return blockers
}

function findLegacyTableBlockers(table: TableInfo, legacy: LegacyTable, quote: (name: string) => string): string[] {
  const alter = `alter table ${quote(table.name)}`
  if (table.kind !== 'table') return [`${table.name} is not an ordinary table (a view?), expects a writable table`]
  const blockers: string[] = []
  const requiredColumns = [legacy.idColumn, ...legacy.textColumns, ...legacy.integerColumns]
  for (const name of requiredColumns) {
    const column = findColumn(table, name)
    const caseVariant = table.columns.find(other => other.name.toLowerCase() === name)
    if (!column && caseVariant) {
      blockers.push(
        `${table.name} has a column ${caseVariant.name}, expects ${name}: ${alter} rename column ${quote(caseVariant.name)} to ${quote(name)}`
      )
    } else if (!column) {
      const type = legacy.textColumns.includes(name) ? "varchar(255) not null default ''" : 'integer'
      blockers.push(`${table.name} has no column ${name}: ${alter} add column ${quote(name)} ${type}`)
    } else if (column.isGenerated) {
      blockers.push(
        `${table.name}.${name} is a generated column, which is not writable: ${alter} drop column ${quote(name)}, then add it as an ordinary column`
      )
    }
  }
  const id = findColumn(table, legacy.idColumn)
  if (id && !isIntegerColumn(id)) {
    blockers.push(
      `${table.name}.${legacy.idColumn} has the type ${id.type}, expects integers: replace it with an integer column of that name, numbered from 1`
    )
  }
  if (table.primaryKey.length > 0 && table.primaryKey.join() !== legacy.idColumn) {
    blockers.push(
      `${table.name} has the primary key (${table.primaryKey.join(', ')}), expects (${legacy.idColumn}): ${alter} drop it, then ${alter} add primary key (${quote(legacy.idColumn)})`
    )
  }
  const knownColumns = [...requiredColumns, 'email_key']
  for (const column of table.columns) {
    if (
      knownColumns.includes(column.name) ||
      column.nullable ||
      column.hasDefault ||
      column.isGenerated ||
      column.isAutoIncrement
    ) {
      continue
    }
    blockers.push(
      `${table.name}.${column.name} must have a value (${column.type} not null, without a default), which carrinho cannot supply, so inserts would fail: make it nullable or give it a default`
    )
  }
  for (const { name, columns, dropStatement } of table.uniqueIndexes) {
    if (dropStatement !== undefined || columns.includes(legacy.idColumn)) continue
    blockers.push(
      `the unique index ${name} on ${table.name} (${columns.join(', ')}) would reject valid rows, and cannot be dropped automatically: drop whatever depends on it, then the index`
    )
  }
  return blockers
}

/** The table's own ids, and what a counter needs to know of them. */
interface IdStats {
  rows: number
  /** Rows that have an id, and different ones; counted only where no primary key says so. */
  distinct: number
  max: number
}

/** Ids that carrinho cannot use, or too few left. `next`: what the counter gives next, where the database tells. */
export function findIdBlockers(table: string, id: string, ids: IdStats, hasPrimaryKey: boolean, nextId = 0): string[] {
  const blockers: string[] = []
  if (!hasPrimaryKey && ids.distinct < ids.rows) {
    blockers.push(
      `${table}.${id} has ${ids.rows - ids.distinct} row(s) with a missing or duplicate id: give each a unique id (select ${id}, count(*) from ${table} group by ${id} having count(*) > 1 or ${id} is null)`
    )
  }
  if (Math.max(ids.max, nextId - 1) > MAX_ROW_ID - MIN_FREE_IDS) {
    blockers.push(
      `${table} has used up its ids: the highest is ${ids.max}${nextId - 1 > ids.max ? `, the next ${nextId}` : ''}, and none above ${MAX_ROW_ID} can be issued. Move the rows with the highest ids to free lower ids (in compras.id_cliente, too), then reset the counter to follow the highest remaining id`
    )
  }
  return blockers
}
