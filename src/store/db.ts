import { fillPlaceholders, type Query, type SQL, type SQLWrapper } from 'drizzle-orm'
import type { PgDatabase, PgInsertValue, PgQueryResultHKT, PgTable, PgUpdateSetSource } from 'drizzle-orm/pg-core'
import type { QueryResult } from './connection.ts'

/** What a write did. */
interface WriteOutcome {
  affectedRows: number
}

export type QueryRunner = (sql: string, params: unknown[], isSelect: boolean) => Promise<QueryResult>

/** The SQL that differs between the databases. Tables and rows are typed `never`, so that each query builder accepts them. */
export interface SqlFlavor<Builder = object> {
  /** drizzle's query builder over what runs statements. */
  createBuilder(run: QueryRunner): Builder
  insertIfAbsent(db: Builder, table: never, row: never): unknown
  insertReturningId(db: Builder, table: never, row: never): Promise<number | undefined>
  deleteWithLimit(db: Builder, table: never, condition: SQL, limit: number): unknown
  forUpdate(select: never): unknown
  /** A text column for comparisons by its bytes, where the collation takes different characters for the same. */
  castToBinary?(column: SQLWrapper): SQL
  toQuery(query: SQL): Query
}

/** What the three query builders have alike. */
interface Builder {
  select: PgDatabase<PgQueryResultHKT>['select']
  insert<T extends PgTable>(
    table: T
  ): { values(rows: PgInsertValue<T> | PgInsertValue<T>[]): PromiseLike<WriteOutcome> }
  update<T extends PgTable>(
    table: T
  ): { set(values: PgUpdateSetSource<T>): { where(condition: SQL | undefined): PromiseLike<WriteOutcome> } }
  delete(table: PgTable): { where(condition: SQL | undefined): PromiseLike<WriteOutcome> }
}

/** What queries are made and run with: a request's session, or a transaction in it. */
export abstract class Db {
  readonly flavor: SqlFlavor
  #cachedBuilder: Builder | undefined

  constructor(flavor: SqlFlavor) {
    this.flavor = flavor
  }

  protected abstract run(sql: string, params: unknown[], isSelect: boolean): Promise<QueryResult>

  /** Made when first needed: it takes 12 µs, and a page needs none. */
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

  /** Only for use in a transaction. @returns the id that the database gave to the row */
  insertReturningId<T extends PgTable>(table: T, row: PgInsertValue<T>): Promise<number> {
    return this.flavor.insertReturningId(this.#builder, table as never, row as never) as Promise<number>
  }

  /** Deletes up to `limit` matching rows. In SQLite the table must have row ids. */
  async deleteWithLimit(table: PgTable, condition: SQL, limit: number): Promise<WriteOutcome> {
    return this.flavor.deleteWithLimit(this.#builder, table as never, condition, limit) as PromiseLike<WriteOutcome>
  }

  /** Until the transaction ends nobody else writes what the query reads. */
  forUpdate<Q extends PromiseLike<unknown>>(query: Q): Q {
    return this.flavor.forUpdate(query as never) as Q
  }

  toQuery(query: SQLWrapper): Query {
    return this.flavor.toQuery(query.getSQL())
  }

  /** A SELECT that is text already. @returns the columns' values of each row */
  async selectRaw({ sql, params }: Query): Promise<unknown[][]> {
    return (await this.run(sql, params, true)).rows
  }
}

export class Transaction extends Db {
  protected readonly run: QueryRunner

  constructor(flavor: SqlFlavor, run: QueryRunner) {
    super(flavor)
    this.run = run
  }
}

/**
 * A query that is built once: to build and read one anew takes drizzle 30 µs and more, a tenth of a page's time. Its values are
 * placeholders, and its rows come as they are.
 */
export function defineCachedQuery(build: (db: Db) => SQLWrapper) {
  /** Tests have several databases in one process. */
  const byFlavor = new Map<SqlFlavor, Query>()
  return (db: Db, values: Record<string, unknown>): Promise<unknown[][]> => {
    const built = byFlavor.get(db.flavor) ?? db.toQuery(build(db))
    byFlavor.set(db.flavor, built)
    return db.selectRaw({ sql: built.sql, params: fillPlaceholders(built.params, values) })
  }
}

/**
 * Pads the values of an `inArray` to the next power of two by repeating the last. Servers keep every statement that they prepare, and
 * one for each length would be too many.
 */
export function padToPowerOfTwo<T>(values: readonly T[]): T[] {
  const length = values.length === 0 ? 0 : 2 ** Math.ceil(Math.log2(values.length))
  return Array.from({ length }, (_, n) => values[Math.min(n, values.length - 1)] as T)
}

/** Values in one `inArray`: SQLite takes 32,766 parameters, and an undo can leave more items than that on a list. */
const MAX_VALUES_PER_STATEMENT = 16_384

/** Splits values into parts that each fit into one statement; none for no values. */
export function splitIntoChunks<T>(values: readonly T[], size: number = MAX_VALUES_PER_STATEMENT): T[][] {
  return Array.from({ length: Math.ceil(values.length / size) }, (_, n) => values.slice(n * size, (n + 1) * size))
}

/** Stops drizzle from wrapping a driver's error in its own, whose message would put the query's values into the log. */
export function disableDrizzleErrorWrapping({ prototype }: { prototype: object }): void {
  Object.assign(prototype, { queryWithCache: (_sql: string, _params: unknown[], run: () => unknown) => run() })
}
