import { getTableName } from 'drizzle-orm'
import type { RawSqlRunnerFn } from '../dialect.ts'
import { NON_LEGACY_TABLES } from '../tables.ts'
import {
  findIdMigrationBlockers,
  findTableColumn,
  type InspectedDbColumn,
  type InspectedDbTable,
  inspectSchemaForAnyEngine,
  isIntegerColumn,
  LEGACY_TABLE_SPECS,
  MAX_ROW_ID,
  type SchemaInspection,
  type SchemaRepair
} from './inspection.ts'
import { planNullValueRepairs, planUniqueIndexDrops } from './repairs.ts'

interface PostgresTableInfo extends InspectedDbTable {
  oid: number
  owner: string
  isOwnedByUser: boolean
  nondeterministicColumns: string[]
}

const quote = (name: string) => `"${name.replaceAll('"', '""')}"`

/**
 * Inspects an existing PostgreSQL schema for problems that `migrate` can repair and for those that block it. Read-only.
 */
export async function inspectPostgresSchema(run: RawSqlRunnerFn): Promise<SchemaInspection> {
  const { blockers: databaseBlockers, missingPrivileges } = await inspectDatabase(run)
  if (databaseBlockers.length > 0) return { blockers: databaseBlockers, missingPrivileges, repairs: [] }
  const tables = await readTables(run)
  const { blockers, soundTables } = inspectSchemaForAnyEngine(tables, quote)
  const repairs: SchemaRepair[] = []
  const names = [...LEGACY_TABLE_SPECS.map(({ name }) => name as string), ...NON_LEGACY_TABLES.map(getTableName)]
  for (const { name, isOwnedByUser, owner } of tables) {
    if (isOwnedByUser || !names.includes(name)) continue
    missingPrivileges.push(
      `${name} belongs to ${owner}, and only its owner may alter it: alter table ${quote(name)} owner to current_user, as ${owner} or a superuser, with the name of carrinho's account for current_user`
    )
  }
  for (const { table, legacy } of soundTables) {
    const alter = `alter table ${legacy.name}`
    repairs.push(...planUniqueIndexDrops(table, legacy))
    for (const name of table.nondeterministicColumns) {
      if (name !== 'email_key') continue
      repairs.push({
        statement: `${alter} alter column ${name} type varchar(255) collate "C"`,
        note: `${legacy.name}.${name} had a nondeterministic collation`
      })
    }
    await inspectIdColumn(run, table, legacy.idColumn, repairs, blockers, missingPrivileges)
    for (const name of legacy.textColumns) {
      const column = findTableColumn(table, name) as InspectedDbColumn
      repairs.push(...(await planNullValueRepairs(run, legacy.name, name, "''")))
      const length = /^character varying\((\d+)\)/.exec(column.type)
      if (column.type === 'bytea') {
        blockers.push(
          `${legacy.name}.${name} holds bytes (bytea), expects text: ${alter} alter column ${name} type varchar(255) using convert_from(${name}, 'UTF8')`
        )
      } else if (length ? Number(length[1]) < 255 : !/^(text|character varying|citext)$/.test(column.type)) {
        repairs.push({
          statement: `${alter} alter column ${name} type varchar(255)`,
          note: `${legacy.name}.${name} had the type ${column.type}`
        })
      }
    }
    for (const name of legacy.integerColumns) {
      const column = findTableColumn(table, name) as InspectedDbColumn
      if (name === 'quantidade') repairs.push(...(await planNullValueRepairs(run, 'compras', name, '1')))
      if (isIntegerColumn(column) && column.type !== 'smallint') continue
      const isIntegerSql = `${name}::text ~ '^\\s*[+-]?[0-9]{1,9}([.]0*)?\\s*$'`
      const [invalidCount] = await run(`select count(*) from compras where not (${isIntegerSql})`)
      if (Number(invalidCount?.[0]) > 0) {
        blockers.push(
          `compras.${name} has the type ${column.type} and ${invalidCount?.[0]} row(s) with a non-integer value: select * from compras where not (${isIntegerSql})`
        )
        continue
      }
      if (column.hasDefault) repairs.push({ statement: `${alter} alter column ${name} drop default` })
      repairs.push({
        statement: `${alter} alter column ${name} type integer using ${name}::text::numeric::integer`,
        note: `compras.${name} had the type ${column.type}`
      })
    }
  }
  return { blockers, missingPrivileges, repairs }
}

/**
 * Checks that the database's encoding can store any text, and that the search path leads to a schema for carrinho's
 * tables.
 */
async function inspectDatabase(run: RawSqlRunnerFn): Promise<{ blockers: string[]; missingPrivileges: string[] }> {
  const [settings] = await run(
    `select current_setting('server_encoding'), current_database(), current_user, coalesce(current_schema(), ''),
       coalesce(has_schema_privilege(current_schema(), 'CREATE'), false),
       (select source from pg_settings where name = 'search_path')`
  )
  const [encoding, database, user, schema, mayCreate, source] = (settings ?? []).map(String)
  const blockers: string[] = []
  const missingPrivileges: string[] = []
  if (encoding !== 'UTF8') {
    blockers.push(
      `the database ${database} is in ${encoding} and cannot store all text, not even €: create database … encoding 'UTF8' template template0, and move what is in this one over with pg_dump and psql`
    )
  }
  const unreachableSchemas = await run(
    `select n.nspname from pg_class c join pg_namespace n on n.oid = c.relnamespace
     where c.relname = 'clientes' and c.relkind in ('r', 'p') and n.nspname not like 'pg_temp%' and to_regclass('clientes') is null`
  )
  if (schema === '') {
    blockers.push(
      `no schema in the account's search_path exists: alter role ${quote(String(user))} in database ${quote(String(database))} set search_path = …`
    )
  } else if (mayCreate !== 'true') {
    missingPrivileges.push(
      `${user} may not create tables in the schema ${schema}: grant create on schema ${quote(String(schema))} to ${quote(String(user))}`
    )
  }
  // An explicitly configured search_path is taken as intentional.
  if (unreachableSchemas.length > 0 && ['default', 'configuration file'].includes(String(source))) {
    blockers.push(
      `the table clientes is in the schema ${unreachableSchemas.map(([name]) => name).join(', ')}, which is not in the search_path: alter role ${quote(String(user))} in database ${quote(String(database))} set search_path = ${quote(String(unreachableSchemas[0]?.[0]))} (or = ${schema || 'public'}, to start there with new tables)`
    )
  }
  return { blockers, missingPrivileges }
}

/** Checks the primary key and its sequence. Rows imported with their ids leave the sequence at 1. */
async function inspectIdColumn(
  run: RawSqlRunnerFn,
  table: PostgresTableInfo,
  id: string,
  repairs: SchemaRepair[],
  blockers: string[],
  missingPrivileges: string[]
): Promise<void> {
  const { name } = table
  const alter = `alter table ${name}`
  const hasPrimaryKey = table.primaryKey.length > 0
  const [row] = await run(
    `select count(*), ${hasPrimaryKey ? 'count(*)' : `count(distinct ${id})`}, coalesce(max(${id}), 0) from ${name}`
  )
  const [rows = 0, distinct = 0, max = 0] = (row ?? []).map(Number)
  const column = findTableColumn(table, id) as InspectedDbColumn
  const [sequence] = await run(
    `select s.oid::regclass::text, has_sequence_privilege(s.oid, 'USAGE, UPDATE'), has_sequence_privilege(s.oid, 'SELECT'), has_sequence_privilege(s.oid, 'UPDATE'), q.seqincrement, q.seqmax
     from pg_class s join pg_sequence q on q.seqrelid = s.oid join pg_depend d
       on d.refobjid = s.oid and d.deptype = 'n' or d.objid = s.oid and d.deptype = 'i'
     where d.deptype = 'n' and d.objid in (select ad.oid from pg_attrdef ad join pg_attribute a on a.attrelid = ad.adrelid and a.attnum = ad.adnum where ad.adrelid = ${table.oid} and a.attname = '${id}')
        or d.deptype = 'i' and d.refobjid = ${table.oid} and d.refobjsubid = (select attnum from pg_attribute where attrelid = ${table.oid} and attname = '${id}')
     limit 1`
  )
  let nextId = 0
  if (sequence) {
    const [sequenceName, isUsable, isReadable, isSettable, increment, limit] = sequence
    if (isUsable !== true) {
      blockers.push(
        `the sequence ${sequenceName}, which generates the ids of ${name}, may not be used: grant usage, select, update on sequence ${sequenceName} to carrinho's account`
      )
      return
    }
    if (isReadable !== true || isSettable !== true) {
      missingPrivileges.push(
        `the sequence ${sequenceName}, which generates the ids of ${name}, may not be set: grant usage, select, update on sequence ${sequenceName} to carrinho's account`
      )
      return
    }
    const [state] = await run(`select last_value, is_called from ${sequenceName}`)
    nextId = Number(state?.[0]) + (state?.[1] === true ? Number(increment) : 0)
    if (Number(limit) < MAX_ROW_ID) {
      repairs.push({
        statement: `alter sequence ${sequenceName} as integer maxvalue ${MAX_ROW_ID}`,
        note: `the counter of ${name} ended at ${limit}`
      })
    }
  }
  blockers.push(...findIdMigrationBlockers(name, id, { rows, distinct, max }, hasPrimaryKey, nextId))
  if (!hasPrimaryKey) {
    repairs.push({ statement: `${alter} add primary key (${id})`, note: `${name} had no primary key` })
  }
  if (column.type === 'smallint') {
    repairs.push({ statement: `${alter} alter column ${id} type integer`, note: `${name}.${id} was a smallint` })
  }
  if (!sequence) {
    if (column.hasDefault) repairs.push({ statement: `${alter} alter column ${id} drop default` })
    repairs.push({
      statement: `${alter} alter column ${id} add generated by default as identity (start with ${max + 1})`,
      note: `${name}.${id} did not generate ids`
    })
  } else if (nextId <= max) {
    repairs.push(
      // The lock blocks inserts, so that the sequence is not set below a new row's id.
      { statement: `lock table ${name} in share row exclusive mode` },
      {
        statement: `select setval('${String(sequence[0]).replaceAll("'", "''")}', (select max(${id}) from ${name}))`,
        note: `the counter of ${name} was at ${nextId}, behind its highest id ${max}`
      }
    )
  }
}

async function readTables(run: RawSqlRunnerFn): Promise<PostgresTableInfo[]> {
  const tables = await run(
    `select c.oid, c.relname, c.relkind, pg_get_userbyid(c.relowner), pg_has_role(c.relowner, 'USAGE')
     from pg_class c join pg_namespace n on n.oid = c.relnamespace
     where c.relkind in ('r', 'p', 'v', 'm', 'f') and pg_table_is_visible(c.oid) and n.nspname not in ('pg_catalog', 'information_schema')`
  )
  const columns = await run(
    `select a.attrelid, a.attname, format_type(a.atttypid, a.atttypmod), a.attnotnull, a.atthasdef, a.attgenerated, a.attidentity,
       pg_get_expr(d.adbin, d.adrelid), coalesce(not l.collisdeterministic, false)
     from pg_attribute a left join pg_attrdef d on d.adrelid = a.attrelid and d.adnum = a.attnum
       left join pg_collation l on l.oid = a.attcollation
     where a.attrelid = any ($1) and a.attnum > 0 and not a.attisdropped order by a.attnum`,
    [tables.map(([oid]) => Number(oid))]
  )
  const indexes = await run(
    `select i.indrelid, x.relname, i.indisprimary, k.conname,
       array(select coalesce(a.attname::text, 'an expression') from unnest(i.indkey) as n left join pg_attribute a on a.attrelid = i.indrelid and a.attnum = n and n > 0),
       exists (select from pg_constraint f where f.contype = 'f' and f.conindid = i.indexrelid), i.indexrelid::regclass::text
     from pg_index i join pg_class x on x.oid = i.indexrelid
       left join pg_constraint k on k.conindid = i.indexrelid and k.contype in ('p', 'u')
     where i.indisunique and i.indrelid = any ($1)`,
    [tables.map(([oid]) => Number(oid))]
  )
  return tables.map(([oid, tableName, kind, owner, isOwnedByUser]) => {
    const name = String(tableName)
    const tableColumns = columns.filter(row => row[0] === oid)
    const tableIndexes = indexes.filter(row => row[0] === oid)
    return {
      oid: Number(oid),
      name,
      kind: kind === 'r' || kind === 'p' ? 'table' : 'other',
      owner: String(owner),
      isOwnedByUser: isOwnedByUser === true,
      columns: tableColumns.map(([, column, type, notNull, hasDefault, generated, identity, expression]) => ({
        name: String(column),
        type: String(type),
        nullable: notNull !== true,
        hasDefault: hasDefault === true && generated === '',
        isGenerated: generated !== '',
        isAutoIncrement: identity !== '' || /^nextval\(/.test(String(expression))
      })),
      nondeterministicColumns: tableColumns.filter(row => row[8] === true).map(row => String(row[1])),
      primaryKey: tableIndexes.filter(row => row[2] === true).flatMap(row => row[4] as string[]),
      uniqueIndexes: tableIndexes
        .filter(
          ([, index, isPrimary, , indexColumns]) =>
            isPrimary !== true && !isEmailKeyIndex(String(index), indexColumns as string[])
        )
        .map(([, index, , constraint, indexColumns, isReferenced, qualifiedName]) => ({
          name: String(index),
          columns: indexColumns as string[],
          dropStatement:
            isReferenced === true
              ? undefined
              : constraint === null
                ? `drop index ${qualifiedName}`
                : `alter table ${quote(name)} drop constraint ${quote(String(constraint))}`
        }))
    }
  })
}

const isEmailKeyIndex = (index: string, columns: string[]) =>
  index.startsWith('clientes_email_key') && columns.join() === 'email_key'
