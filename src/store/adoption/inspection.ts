import { getTableColumns, getTableName } from 'drizzle-orm'
import { NON_LEGACY_TABLES } from '../tables.ts'

/**
 * The result of checking the tables that a database already has, whether from the legacy application, a framework or an
 * import.
 */
export interface SchemaInspection {
  /**
   * Problems that the operator must fix first. Each message describes one problem and gives the statement that fixes
   * it.
   */
  blockers: string[]
  /** Missing privileges prevent migrating, but not serving. */
  missingPrivileges: string[]
  /** The repairs that `migrate` applies automatically, in this order. */
  repairs: SchemaRepair[]
}

export interface SchemaRepair {
  statement: string
  /** Describes the problem to the operator. Absent if the statement is only a step of another repair. */
  note?: string
}

export interface InspectedDbColumn {
  name: string
  /** The type as the database reports it, in lower case: `varchar(80)`, `int(11) unsigned`. */
  type: string
  nullable: boolean
  hasDefault: boolean
  isGenerated: boolean
  isAutoIncrement: boolean
}

export interface InspectedDbTable {
  name: string
  kind: 'table' | 'other'
  columns: InspectedDbColumn[]
  primaryKey: string[]
  uniqueIndexes: UniqueIndexInfo[]
}

interface UniqueIndexInfo {
  name: string
  columns: string[]
  /** The statement that drops the index; undefined if it cannot be dropped, as when a foreign key depends on it. */
  dropStatement: string | undefined
}

export interface LegacyTableSpec {
  name: 'clientes' | 'compras'
  idColumn: string
  textColumns: string[]
  integerColumns: string[]
}

export const LEGACY_TABLE_SPECS: LegacyTableSpec[] = [
  { name: 'clientes', idColumn: 'id_cliente', textColumns: ['nome', 'email', 'password'], integerColumns: [] },
  {
    name: 'compras',
    idColumn: 'id_compras',
    textColumns: ['tipo', 'local'],
    integerColumns: ['id_cliente', 'quantidade']
  }
]

/** The largest usable row id: sessions and forms hold ids of 32 bits. */
export const MAX_ROW_ID = 2_147_483_647
export const MIN_UNUSED_ROW_IDS = 1000

export const findTableColumn = (table: InspectedDbTable, name: string): InspectedDbColumn | undefined =>
  table.columns.find(column => column.name === name)

export const isIntegerColumn = ({ type }: InspectedDbColumn): boolean =>
  /^(tiny|small|medium|big)?int(eger)?\b/.test(type)

/**
 * Finds the problems that block a migration on any engine. `soundTables` are the legacy tables that exist and have no
 * such problem; only those can be queried for further problems. `quote` quotes a SQL identifier.
 */
export function inspectSchemaForAnyEngine<Table extends InspectedDbTable>(
  tables: Table[],
  quote: (name: string) => string
): { blockers: string[]; soundTables: { table: Table; legacy: LegacyTableSpec }[] } {
  const blockers: string[] = []
  const soundTables: { table: Table; legacy: LegacyTableSpec }[] = []
  for (const legacy of LEGACY_TABLE_SPECS) {
    const table = tables.find(({ name }) => name === legacy.name)
    const caseVariant = table ? undefined : tables.find(({ name }) => name.toLowerCase() === legacy.name)
    if (caseVariant) {
      blockers.push(
        `the table ${caseVariant.name} differs in case from the expected ${legacy.name}: alter table ${quote(caseVariant.name)} rename to ${quote(legacy.name)}`
      )
    }
    if (!table) continue
    const tableBlockers = findLegacyTableBlockers(table, legacy, quote)
    blockers.push(...tableBlockers)
    if (tableBlockers.length === 0) soundTables.push({ table, legacy })
  }
  for (const appTable of NON_LEGACY_TABLES) {
    const name = getTableName(appTable)
    const firstColumns = Object.values(getTableColumns(appTable))
      .slice(0, 2)
      .map(column => column.name)
    const table = tables.find(other => other.name === name)
    if (!table || firstColumns.every(column => findTableColumn(table, column))) continue
    blockers.push(
      `the table ${name} belongs to another application (without the column ${firstColumns.find(column => !findTableColumn(table, column))}), but carrinho needs that name: alter table ${quote(name)} rename to ${quote(`${name}_old`)}, or give carrinho a database of its own`
    )
  }
  return { blockers, soundTables }
}

function findLegacyTableBlockers(
  table: InspectedDbTable,
  legacy: LegacyTableSpec,
  quote: (name: string) => string
): string[] {
  const alter = `alter table ${quote(table.name)}`
  if (table.kind !== 'table') return [`${table.name} is not an ordinary table (a view?), expects a writable table`]
  const blockers: string[] = []
  const requiredColumns = [legacy.idColumn, ...legacy.textColumns, ...legacy.integerColumns]
  for (const name of requiredColumns) {
    const column = findTableColumn(table, name)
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
  const id = findTableColumn(table, legacy.idColumn)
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

/** Statistics about a table's id column. */
interface IdStats {
  rows: number
  /** The number of distinct non-null ids. Without a primary key it is counted; otherwise it equals `rows`. */
  distinct: number
  max: number
}

/**
 * Reports missing or duplicate ids, and a nearly exhausted id range. `nextId` is the next generated id, if the database
 * reveals it.
 */
export function findIdMigrationBlockers(
  table: string,
  id: string,
  ids: IdStats,
  hasPrimaryKey: boolean,
  nextId = 0
): string[] {
  const blockers: string[] = []
  if (!hasPrimaryKey && ids.distinct < ids.rows) {
    blockers.push(
      `${table}.${id} has ${ids.rows - ids.distinct} row(s) with a missing or duplicate id: give each a unique id (select ${id}, count(*) from ${table} group by ${id} having count(*) > 1 or ${id} is null)`
    )
  }
  if (Math.max(ids.max, nextId - 1) > MAX_ROW_ID - MIN_UNUSED_ROW_IDS) {
    blockers.push(
      `${table} has used up its ids: the highest is ${ids.max}${nextId - 1 > ids.max ? `, the next ${nextId}` : ''}, and none above ${MAX_ROW_ID} can be issued. Move the rows with the highest ids to free lower ids (in compras.id_cliente, too), then reset the counter to follow the highest remaining id`
    )
  }
  return blockers
}
