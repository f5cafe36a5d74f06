import { type Query, type SQL, type SQLWrapper, sql } from 'drizzle-orm'
import type {
  PgColumn,
  PgDatabase,
  PgInsertValue,
  PgQueryResultHKT,
  PgTable,
  PgUpdateSetSource
} from 'drizzle-orm/pg-core'
import type { QueryResult } from './connection.ts'

interface WriteOutcome {
  affectedRows: number
}

type WriteStatement = PromiseLike<WriteOutcome> & SQLWrapper
export type TableWithId = PgTable & { id: PgColumn }

export type SqlRunnerFn = (sql: string, params: unknown[], isSelect: boolean) => Promise<QueryResult>

/** The SQL that differs between the databases. Tables and rows are typed `never`, so that each query builder accepts them. */
export interface EngineSpecificSql<Builder = object> {
  /** Creates a drizzle query builder that executes its statements through `run`. */
  createBuilder(run: SqlRunnerFn): Builder
  insertIfAbsent(db: Builder, table: never, row: never): unknown
  /** Makes an INSERT report the id that it generates, as a row or as `insertId`. */
  returningId(insert: never, id: never): SQLWrapper
  /** Makes an INSERT update each row whose primary key exists. */
  onConflictUpdate(insert: never, primaryKey: never, set: never): SQLWrapper
  /** Refers to a column of the row that could not be inserted, in the assignments of `onConflictUpdate`. */
  excluded(column: PgColumn): SQL
  deleteWithLimit(db: Builder, table: never, condition: SQL, limit: number): unknown
  forUpdate(select: never): unknown
  /**
   * Wraps a text column so that it is compared byte by byte. Only needed where the collation treats different
   * characters as equal.
   */
  castToBinary?(column: SQLWrapper): SQL
  /** Replaces `string_agg` in `Db.concatRows`. Only needed where that function is missing. */
  concatRows?(text: SQL): SQL
  /** A query for the size of the largest statement that the server accepts. Only needed where that is configurable. */
  maxStatementBytesSql?: string
  toQuery(query: SQL): Query
}

/** The methods that drizzle's query builders for all three engines have in common. */
interface Builder {
  select: PgDatabase<PgQueryResultHKT>['select']
  insert<T extends PgTable>(table: T): { values(rows: PgInsertValue<T> | PgInsertValue<T>[]): WriteStatement }
  update<T extends PgTable>(
    table: T
  ): { set(values: PgUpdateSetSource<T>): { where(condition: SQL | undefined): WriteStatement } }
  delete(table: PgTable): { where(condition: SQL | undefined): WriteStatement }
}

/** The number of rows from which a transaction gets the longer timeouts. */
const MIN_BULK_ROWS = 1000

/** The base class for building and running queries on any engine: a request's session, or a transaction within it. */
export abstract class Db {
  readonly flavor: EngineSpecificSql
  #cachedBuilder: Builder | undefined

  constructor(flavor: EngineSpecificSql) {
    this.flavor = flavor
  }

  protected abstract run(sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult>

  /** Only a transaction has timeouts to extend. */
  protected async extendTimeouts(): Promise<void> {}

  /**
   * Announces that the transaction is about to process this many rows. If they are many, it gets BULK_TIMEOUT_FACTOR
   * times as long for its request, for each statement and between two statements. The usual timeouts detect a failed
   * server quickly, but on a busy machine they would end every attempt at such work.
   */
  async expectRows(count: number): Promise<void> {
    if (count >= MIN_BULK_ROWS) await this.extendTimeouts()
  }

  /** Created lazily: it takes 12 µs, and prebuilt statements need none. */
  get #builder(): Builder {
    this.#cachedBuilder ??= this.flavor.createBuilder((...statement) => this.run(...statement)) as Builder
    return this.#cachedBuilder
  }

  get select(): Builder['select'] {
    const builder = this.#builder
    return builder.select.bind(builder) as Builder['select']
  }

  insert<T extends PgTable>(table: T) {
    return this.#builder.insert(table)
  }

  update<T extends PgTable>(table: T) {
    return this.#builder.update(table)
  }

  delete(table: PgTable) {
    return this.#builder.delete(table)
  }

  /** Inserts the row, unless it would violate a unique key. */
  async insertIfAbsent<T extends PgTable>(table: T, row: PgInsertValue<T>): Promise<WriteOutcome> {
    return this.flavor.insertIfAbsent(this.#builder, table as never, row as never) as PromiseLike<WriteOutcome>
  }

  /** Inserts a row and returns its generated id. Must be called in a transaction. */
  async insertReturningId<T extends TableWithId>(table: T, row: PgInsertValue<T>): Promise<number> {
    return getInsertedId(await this.runRaw(this.toQuery(buildInsertReturningId(this, table, row)), true))
  }

  /**
   * Builds an INSERT that applies `set` to the rows whose primary key exists. The rows must have distinct keys, and the
   * table no other unique key.
   */
  buildUpsert<T extends PgTable>(
    table: T,
    rows: PgInsertValue<T>[],
    primaryKey: PgColumn[],
    set: PgUpdateSetSource<T>
  ): WriteStatement {
    return this.flavor.onConflictUpdate(
      this.insert(table).values(rows) as never,
      primaryKey as never,
      set as never
    ) as WriteStatement
  }

  /** Deletes up to `limit` matching rows. In SQLite the table must have row ids. */
  async deleteWithLimit(table: PgTable, condition: SQL, limit: number): Promise<WriteOutcome> {
    return this.flavor.deleteWithLimit(this.#builder, table as never, condition, limit) as PromiseLike<WriteOutcome>
  }

  /** Adds FOR UPDATE to a SELECT, which locks its rows against other writers until the transaction ends. */
  forUpdate<Q extends PromiseLike<unknown>>(query: Q): Q {
    return this.flavor.forUpdate(query as never) as Q
  }

  /** Builds an aggregate that concatenates a text of each row, in any order. MariaDB truncates a long result. */
  concatRows(text: SQL): SQL<string | null> {
    return sql`${this.flavor.concatRows?.(text) ?? sql`string_agg(${text}, '')`}`
  }

  async fetchMaxStatementBytes(): Promise<number> {
    const sql = this.flavor.maxStatementBytesSql
    if (sql === undefined) return Number.POSITIVE_INFINITY
    return Number((await this.run(sql, [], true)).rows[0]?.[0])
  }

  toQuery(query: SQLWrapper): Query {
    return this.flavor.toQuery(query.getSQL())
  }

  /** Runs a statement that is already compiled to SQL. Each row is an array of column values. */
  runRaw({ sql, params }: Query, isSelect: boolean): Promise<QueryResult> {
    return this.run(sql, params, isSelect)
  }
}

export const buildInsertReturningId = <T extends TableWithId>(db: Db, table: T, row: PgInsertValue<T>): SQLWrapper =>
  db.flavor.returningId(db.insert(table).values(row) as never, table.id as never)

export const getInsertedId = ({ insertId, rows }: QueryResult): number => insertId ?? (rows[0]?.[0] as number)

export class Transaction extends Db {
  protected readonly run: SqlRunnerFn
  readonly #extendTimeouts: () => Promise<void>

  constructor(flavor: EngineSpecificSql, run: SqlRunnerFn, extendTimeouts: () => Promise<void>) {
    super(flavor)
    this.run = run
    this.#extendTimeouts = extendTimeouts
  }

  protected override extendTimeouts(): Promise<void> {
    return this.#extendTimeouts()
  }
}

/**
 * Pads the values of an `inArray` to the next power of two by repeating the last. Database servers cache every prepared
 * statement, and one for each length would be too many.
 */
export function padSqlParamsToPowerOfTwo<T>(values: readonly T[]): T[] {
  if (values.length <= 2) return [...values]
  const length = 2 ** Math.ceil(Math.log2(values.length))
  return Array.from({ length }, (_, n) => values[Math.min(n, values.length - 1)] as T)
}

/**
 * The maximum number of values in one `inArray`: SQLite accepts 32,766 parameters, and an undo can leave more items
 * than that on a list.
 */
const MAX_VALUES_PER_STATEMENT = 16_384

/** Splits values into chunks that each fit into one SQL statement. Returns no chunks for an empty array. */
export function chunkSqlParams<T>(values: readonly T[], size: number = MAX_VALUES_PER_STATEMENT): T[][] {
  const chunks: T[][] = []
  for (let start = 0; start < values.length; start += size) chunks.push(values.slice(start, start + size))
  return chunks
}

/**
 * Stops drizzle from wrapping every error of a query in a `DrizzleQueryError`. The wrapper's message would put the
 * query's values, such as password hashes, into the log, and it hides the codes that decide retries and HTTP statuses.
 *
 * This replaces an internal method, because drizzle 0.45 has no option or hook for it. It wraps the error after our
 * `SqlRunnerFn` has thrown, so the alternative is to unwrap it wherever a query is awaited or its error is caught, and
 * one omission would leak values. `test/store/query-errors.test.ts` fails if an upgrade makes the patch ineffective.
 */
export function disableDrizzleErrorWrapping({ prototype }: { prototype: object }): void {
  Object.assign(prototype, { queryWithCache: (_sql: string, _params: unknown[], run: () => unknown) => run() })
}
