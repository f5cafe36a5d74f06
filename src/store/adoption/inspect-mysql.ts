import type { RawSqlRunnerFn } from '../dialect.ts'
import {
  findIdMigrationBlockers,
  findTableColumn,
  type InspectedDbColumn,
  type InspectedDbTable,
  inspectSchemaForAnyEngine,
  isIntegerColumn,
  type SchemaInspection,
  type SchemaRepair
} from './inspection.ts'
import { planNullValueRepairs, planUniqueIndexDrops } from './repairs.ts'

interface MysqlTableInfo extends InspectedDbTable {
  engine: string
  rowFormat: string
  nextId: number
  charsets: Map<string, { charset: string; collation: string }>
}

const CHARSET_CLAUSE = 'character set utf8mb4 collate utf8mb4_unicode_ci'
const KEY_COLLATION = 'utf8mb4_nopad_bin'
const EMAIL_KEY_INDEX = 'clientes_email_key'
const quote = (name: string) => `\`${name.replaceAll('`', '``')}\``

/**
 * Inspects an existing MariaDB schema for problems that `migrate` can repair and for those that block it. Read-only.
 */
export async function inspectMysqlSchema(run: RawSqlRunnerFn): Promise<SchemaInspection> {
  const tables = await readTables(run)
  const { blockers, soundTables } = inspectSchemaForAnyEngine(tables, quote)
  const repairs: SchemaRepair[] = []
  for (const { table, legacy } of soundTables) {
    const addRepair = (note: string, change: string) =>
      repairs.push({ statement: `alter table ${legacy.name} ${change}`, note })

    const drops = planUniqueIndexDrops(table, legacy)
    if (drops.length > 0 && legacy.name === 'compras') {
      // A foreign key may depend on an index that is about to be dropped.
      repairs.push({ statement: 'create index if not exists compras_cliente on compras (id_cliente, id_compras)' })
    }
    repairs.push(...drops)
    if (table.engine !== 'InnoDB') {
      addRepair(
        `${legacy.name} used the storage engine ${table.engine}`,
        'engine = InnoDB row_format = dynamic transactional = default'
      )
    } else if (['Compact', 'Redundant'].includes(table.rowFormat)) {
      addRepair(`${legacy.name} had the row format ${table.rowFormat}`, 'row_format = dynamic')
    }

    const hasPrimaryKey = table.primaryKey.length > 0
    const [rows, distinct, max] = (
      await run(
        `select count(*), ${hasPrimaryKey ? 'count(*)' : `count(distinct ${legacy.idColumn})`}, coalesce(max(${legacy.idColumn}), 0) from ${legacy.name}`
      )
    )[0] as unknown[]
    const ids = { rows: Number(rows), distinct: Number(distinct), max: Number(max) }
    blockers.push(...findIdMigrationBlockers(legacy.name, legacy.idColumn, ids, hasPrimaryKey, table.nextId))
    const id = findTableColumn(table, legacy.idColumn) as InspectedDbColumn
    const isNarrow = /^(tiny|small|medium)int/.test(id.type)
    if (!id.isAutoIncrement || isNarrow || !hasPrimaryKey) {
      const type = isNarrow ? 'int' : id.type
      addRepair(
        `${legacy.name}.${legacy.idColumn} was not an auto-increment primary key of type int or wider`,
        `modify column ${legacy.idColumn} ${type} not null auto_increment${hasPrimaryKey ? '' : `, add primary key (${legacy.idColumn})`}`
      )
    }

    for (const name of legacy.textColumns) {
      const column = findTableColumn(table, name) as InspectedDbColumn
      repairs.push(...(await planNullValueRepairs(run, legacy.name, name, "''")))
      if (/binary|blob/.test(column.type)) {
        blockers.push(
          `${legacy.name}.${name} holds bytes (${column.type}), expects text: alter table ${legacy.name} modify column ${name} varchar(255) character set utf8mb4 not null, or latin1 if that is what was stored`
        )
      } else if (!isWideEnough(column.type)) {
        addRepair(
          `${legacy.name}.${name} had the type ${column.type}`,
          `modify column ${name} varchar(255) ${CHARSET_CLAUSE}${column.nullable ? '' : ' not null'}`
        )
      }
    }
    for (const name of legacy.integerColumns) await inspectIntegerColumn(run, table, name, repairs, blockers)

    // Only legacy columns are checked: carrinho creates its own with the right character set, and writes to no others.
    const getCharset = (name: string) => table.charsets.get(name)?.charset ?? 'utf8mb4'
    const nonUtf8Column = legacy.textColumns.find(name => getCharset(name) !== 'utf8mb4')
    if (nonUtf8Column)
      addRepair(`${legacy.name}.${nonUtf8Column} was in ${getCharset(nonUtf8Column)}`, `convert to ${CHARSET_CLAUSE}`)
    const key = table.charsets.get('email_key')
    if (key && (nonUtf8Column || key.collation !== KEY_COLLATION)) {
      addRepair(
        `clientes.email_key had the wrong collation: ${nonUtf8Column ? 'unspecified' : key.collation}`,
        `modify column email_key varchar(255) character set utf8mb4 collate ${KEY_COLLATION} null`
      )
    }
    const uid = table.charsets.get('uid')
    if (uid && (nonUtf8Column || uid.collation !== 'ascii_bin')) {
      addRepair(
        `compras.uid had the wrong collation: ${nonUtf8Column ? 'unspecified' : uid.collation}`,
        'modify column uid varchar(43) character set ascii collate ascii_bin null'
      )
    }
  }
  return { blockers, missingPrivileges: [], repairs }
}

async function inspectIntegerColumn(
  run: RawSqlRunnerFn,
  table: MysqlTableInfo,
  name: string,
  repairs: SchemaRepair[],
  blockers: string[]
): Promise<void> {
  const column = findTableColumn(table, name) as InspectedDbColumn
  if (name === 'quantidade') repairs.push(...(await planNullValueRepairs(run, 'compras', name, '1')))
  if (isIntegerColumn(column) && !/^(tiny|small|medium)int/.test(column.type)) return
  const invalidCount = isIntegerColumn(column)
    ? 0
    : await queryCount(
        run,
        `select count(*) from compras where ${name} is not null and trim(${name}) not regexp '^[+-]?[0-9]{1,9}([.]0*)?$'`
      )
  if (invalidCount > 0) {
    blockers.push(
      `compras.${name} has the type ${column.type} and ${invalidCount} row(s) with a non-integer value: select * from compras where trim(${name}) not regexp '^[+-]?[0-9]{1,9}([.]0*)?$'`
    )
    return
  }
  repairs.push({
    statement: `alter table compras modify column ${name} int${column.nullable ? '' : ' not null'}`,
    note: `compras.${name} had the type ${column.type}`
  })
}

/** Whether a column of this type can hold 255 characters of any script. */
function isWideEnough(type: string): boolean {
  const varchar = /^varchar\((\d+)\)/.exec(type)
  return varchar ? Number(varchar[1]) >= 255 : /^(medium|long)?text/.test(type)
}

const queryCount = async (run: RawSqlRunnerFn, statement: string) => Number((await run(statement))[0]?.[0] ?? 0)

async function readTables(run: RawSqlRunnerFn): Promise<MysqlTableInfo[]> {
  const tables = await run(
    `select table_name, table_type, coalesce(engine, ''), coalesce(row_format, ''), coalesce(auto_increment, 0)
     from information_schema.tables where table_schema = database()`
  )
  const columns = await run(
    `select table_name, column_name, column_type, is_nullable, column_default is not null, extra, character_set_name, collation_name
     from information_schema.columns where table_schema = database() order by ordinal_position`
  )
  const indexes = await run(
    `select table_name, index_name, coalesce(column_name, '') from information_schema.statistics
     where table_schema = database() and non_unique = 0 order by seq_in_index`
  )
  // An index that another table's foreign key refers to cannot be dropped.
  const referencedKeys = await run(
    `select referenced_table_name, unique_constraint_name from information_schema.referential_constraints
     where unique_constraint_schema = database()`
  )
  return tables.map(([tableName, type, engine, rowFormat, nextId]) => {
    const name = String(tableName)
    const isForTable = (row: unknown[]) => row[0] === tableName
    const tableColumns = columns.filter(isForTable)
    const columnsByIndex = new Map<string, string[]>()
    for (const [, index, column] of indexes.filter(isForTable)) {
      columnsByIndex.set(String(index), [...(columnsByIndex.get(String(index)) ?? []), String(column).toLowerCase()])
    }
    return {
      name,
      kind: ['BASE TABLE', 'SYSTEM VERSIONED'].includes(String(type)) ? 'table' : 'other',
      engine: String(engine),
      rowFormat: String(rowFormat),
      nextId: Number(nextId),
      columns: tableColumns.map(([, column, columnType, nullable, hasDefault, extra]) => ({
        name: String(column).toLowerCase(),
        type: String(columnType).toLowerCase(),
        nullable: nullable === 'YES',
        hasDefault: Number(hasDefault) === 1,
        isGenerated: /generated/i.test(String(extra)),
        isAutoIncrement: /auto_increment/i.test(String(extra))
      })),
      charsets: new Map(
        tableColumns
          .filter(([, , , , , , charset]) => charset !== null)
          .map(([, column, , , , , charset, collation]) => [
            String(column).toLowerCase(),
            { charset: String(charset), collation: String(collation) }
          ])
      ),
      primaryKey: columnsByIndex.get('PRIMARY') ?? [],
      uniqueIndexes: [...columnsByIndex]
        .filter(([index]) => index !== 'PRIMARY' && index !== EMAIL_KEY_INDEX)
        .map(([index, indexColumns]) => ({
          name: index,
          columns: indexColumns,
          dropStatement: referencedKeys.some(([table, key]) => table === name && key === index)
            ? undefined
            : `drop index ${quote(index)} on ${quote(name)}`
        }))
    }
  })
}
