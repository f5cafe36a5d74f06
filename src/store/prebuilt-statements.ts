// Statements whose SQL is built only once, because drizzle takes longer to build a query than the database takes to run
// it. They are for what every read of a list, addition and tick runs; everything else uses ordinary drizzle. Only the
// text is cached: the driver decides whether to prepare it.

import { is, Param, Placeholder, type SQL, type SQLWrapper, sql } from 'drizzle-orm'
import type { PgInsertValue, PgSelectBuilder, SelectedFieldsFlat } from 'drizzle-orm/pg-core'
import type { SelectResultFields } from 'drizzle-orm/query-builders/select.types'
import { compilePicker } from '../shared/picker.ts'
import type { QueryResult } from './connection.ts'
import { buildInsertReturningId, type Db, type EngineSpecificSql, getInsertedId, type TableWithId } from './db.ts'

/** The values of a prebuilt statement's placeholders, by name. A name with dots is a path, such as `list.ownerId`. */
type PlaceholderValues = Readonly<Record<string, unknown>>
type ParamReader = (values: PlaceholderValues) => unknown

/**
 * Runs a prebuilt statement. If its text varies, as with the length of an array, it is built once for each `variant`: a
 * primitive with few possible values.
 */
type PrebuiltStatement<Variant, Result> = (db: Db, values: PlaceholderValues, variant: Variant) => Promise<Result>

interface StatementDefinition<Result> {
  statement: SQLWrapper
  isSelect: boolean
  toResult: (result: QueryResult) => Result
}

/** Creates a placeholder for each element of the array `name`. */
export const createArrayPlaceholders = (name: string, length: number): Placeholder[] =>
  Array.from({ length }, (_, index) => sql.placeholder(`${name}.${index}`))

/** Creates a row to insert or assign, whose columns are placeholders named `prefix` and the column's key. */
export const createRowPlaceholders = <K extends string>(keys: readonly K[], prefix = ''): Record<NoInfer<K>, SQL> =>
  Object.fromEntries(keys.map(key => [key, sql`${sql.placeholder(prefix + key)}`])) as Record<K, SQL>

function createParamReader(param: unknown): ParamReader {
  const placeholder = is(param, Param) ? param.value : param
  if (!is(placeholder, Placeholder)) return () => param
  const path: string[] = placeholder.name.split('.')
  return values => {
    let value: unknown = values
    for (const key of path) value = (value as PlaceholderValues | undefined)?.[key]
    if (value === undefined) throw new Error(`no value for the placeholder ${placeholder.name}`)
    return value
  }
}

function compile<Result>(db: Db, { statement, isSelect, toResult }: StatementDefinition<Result>) {
  const query = db.toQuery(statement)
  const readers = query.params.map(createParamReader)
  return async (target: Db, values: PlaceholderValues): Promise<Result> =>
    toResult(await target.runRaw({ sql: query.sql, params: readers.map(read => read(values)) }, isSelect))
}

function definePrebuiltStatement<Variant, Result>(
  define: (db: Db, variant: Variant) => StatementDefinition<Result>
): PrebuiltStatement<Variant, Result> {
  // Cached for each engine, because tests use several in one process.
  const byFlavor = new Map<EngineSpecificSql, Map<Variant, ReturnType<typeof compile<Result>>>>()
  return (db, values, variant) => {
    let run = byFlavor.get(db.flavor)?.get(variant)
    if (!run) {
      run = compile(db, define(db, variant))
      byFlavor.set(db.flavor, (byFlavor.get(db.flavor) ?? new Map()).set(variant, run))
    }
    return run(db, values)
  }
}

/** Fields of a SELECT, and those of a row that it joins. Two tables may have columns with the same key. */
interface RowFields {
  fields: SelectedFieldsFlat
  /** Returned under this key, or as undefined if the first is null. */
  joined?: SelectedFieldsFlat
}

type NamedRow<Row extends RowFields> = SelectResultFields<Row['fields']> &
  (Row extends { joined: SelectedFieldsFlat } ? { joined: SelectResultFields<Row['joined']> | undefined } : unknown)

type RowReader = (row: readonly unknown[]) => Record<string, unknown>

/** Creates a function that names a row's values from `offset` on. `mapWith` is not applied to them. */
function createRowReader({ fields, joined }: RowFields, offset = 0): RowReader {
  const keys = Object.keys(fields)
  const readFields: RowReader = compilePicker(keys.map((key, index) => [key, offset + index]))
  if (!joined) return readFields
  const joinedOffset = offset + keys.length
  const readJoined = createRowReader({ fields: joined }, joinedOffset)
  return row => {
    const named = readFields(row)
    named.joined = row[joinedOffset] === null ? undefined : readJoined(row)
    return named
  }
}

const listColumns = ({ fields, joined = {} }: RowFields) => [...Object.values(fields), ...Object.values(joined)]

const selectColumns = (db: Db, columns: readonly unknown[]) =>
  db.select(Object.fromEntries(columns.map((column, index) => [`c${index}`, column])) as SelectedFieldsFlat)

type SelectQuery = SQLWrapper & { _: { selectedFields: object; result: unknown } }

/** Defines a SELECT of fields that are not nested. */
export const definePrebuiltSqlQuery = <Query extends SelectQuery, Variant = void>(
  build: (db: Db, variant: Variant) => Query
): PrebuiltStatement<Variant, Query['_']['result']> =>
  definePrebuiltStatement((db, variant) => {
    const statement = build(db, variant)
    const readRow = createRowReader({ fields: statement._.selectedFields as SelectedFieldsFlat })
    return { statement, isSelect: true, toResult: ({ rows }) => rows.map(readRow) }
  })

export interface UnionPart extends RowFields {
  /** Completes a SELECT of the fields. */
  query: (select: PgSelectBuilder<SelectedFieldsFlat>) => SQLWrapper
}

type RowsByPart<Parts extends Record<string, UnionPart>> = { [Name in keyof Parts]: NamedRow<Parts[Name]>[] }

/**
 * Defines several SELECTs that run as one statement, and returns the rows of each under its name. Each part fills its
 * own columns of a union, and leaves the others null.
 *
 * A part's first field identifies its rows, so it must never be null. Only the first two parts may have fields that are
 * not text, because PostgreSQL takes a column that both leave null for text.
 */
export const definePrebuiltSqlUnion = <Parts extends Record<string, UnionPart>, Variant = void>(
  build: (db: Db, variant: Variant) => Parts
): PrebuiltStatement<Variant, RowsByPart<Parts>> =>
  definePrebuiltStatement((db, variant) => {
    const parts = Object.entries(build(db, variant))
    const columns = parts.flatMap(([owner, part]) => listColumns(part).map(field => ({ owner, field })))
    const selects = parts.map(([name, { query }]) => {
      const padded = columns.map(({ owner, field }) => (owner === name ? field : sql`null`))
      return query(selectColumns(db, padded)).getSQL()
    })
    const layouts = parts.map(([name, part]) => {
      const offset = columns.findIndex(({ owner }) => owner === name)
      return { name, offset, readRow: createRowReader(part, offset) }
    })
    const toResult = ({ rows }: QueryResult) => {
      const rowsByPart: Record<string, unknown[]> = {}
      for (const { name, offset, readRow } of layouts)
        rowsByPart[name] = rows.filter(row => row[offset] !== null).map(readRow)
      return rowsByPart as RowsByPart<Parts>
    }
    // drizzle's own union would wrap the first two queries in a derived table.
    return { statement: sql.join(selects, sql` union all `), isSelect: true, toResult }
  })

/** Defines a write, which returns the number of affected rows. */
export const definePrebuiltSqlWrite = <Variant = void>(
  build: (db: Db, variant: Variant) => SQLWrapper
): PrebuiltStatement<Variant, number> =>
  definePrebuiltStatement((db, variant) => ({
    statement: build(db, variant),
    isSelect: false,
    toResult: ({ affectedRows }) => affectedRows
  }))

/** Defines an INSERT that returns the generated id. It must run in a transaction. */
export const definePrebuiltSqlInsert = <T extends TableWithId>(
  table: T,
  row: PgInsertValue<T>
): PrebuiltStatement<void, number> =>
  definePrebuiltStatement(db => ({
    statement: buildInsertReturningId(db, table, row),
    isSelect: true,
    toResult: getInsertedId
  }))
