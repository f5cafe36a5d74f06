// What every command needs: its output, its configuration and its store.

import { type Config, readAdminCommandConfig } from '../config/config.ts'
import { findWrongEngineHint } from '../config/database-url.ts'
import { openStore, type Store } from '../open-store.ts'
import { AppError, CliError, ConfigError } from '../shared/errors.ts'
import { advanceCountersIfBackup } from '../store/after-restore.ts'
import { assertNoStaleLog } from '../store/drivers/sqlite-file.ts'
import { classifyDbConnectionError, findDbDriverErrorCode, getRootCause } from '../store/errors.ts'
import { NOOP_STORE_EVENTS } from '../store/events.ts'
import { migrateIfEmptySqlite } from '../store/migrations/migrate.ts'

export const print = (line: string): void => void process.stdout.write(`${line}\n`)
export const warn = (line: string): void => void process.stderr.write(`${line}\n`)

export function printConfigWarnings({ warnings }: Config): void {
  for (const warning of warnings) warn(`warning: ${warning}`)
}

/**
 * Runs a command that needs this release's tables. Upgrading an existing schema is left to `migrate` and `serve`.
 * @param access `create` also creates a missing embedded database
 */
export const withCompatibleSchema = (
  work: (store: Store, config: Config) => Promise<void>,
  access: 'read' | 'write' | 'create' = 'write'
) =>
  withStore(
    async (store, config) => {
      if (access === 'create') await migrateIfEmptySqlite(store.dialect)
      const { problem } = await store.readSchemaVersion(store.createSession())
      if (problem !== undefined) throw new CliError(problem)
      const skipped = access === 'read' ? undefined : await advanceCountersIfBackup(store.dialect)
      if (skipped) {
        for (const warning of skipped.warnings) warn(warning)
        warn(`this database is a restored backup: advanced ids and versions by ${skipped.gap}`)
      }
      await work(store, config)
    },
    { mayCreate: access === 'create' }
  )

/** A balancer without a usable node accepts a connection, and closes it before MariaDB's greeting. */
const findNoQuorumHint = (cause: unknown): string | undefined =>
  findDbDriverErrorCode(cause) === 'PROTOCOL_CONNECTION_LOST'
    ? "if this is a balancer, it may have no usable node, as when Galera has no quorum: run carrinho status with a node's own address in DB_HOST"
    : undefined

interface StoreCommandOptions {
  /** For a command that has read it already. It is read only once, because a secret's file may be a pipe. */
  config?: Config
  /** See `openStore`. */
  mayCreate?: boolean
  /** Whether to print the configuration's warnings on standard error. */
  printsWarnings?: boolean
}

/** Runs a command with the store and the configuration. An error of the database is reported with its location. */
export async function withStore<R>(
  work: (store: Store, config: Config) => Promise<R>,
  { config = readAdminCommandConfig(), mayCreate = false, printsWarnings = true }: StoreCommandOptions = {}
): Promise<R> {
  assertNoStaleLog(config.database)
  const store = await openStore(config, NOOP_STORE_EVENTS, { mayCreate })
  if (printsWarnings) printConfigWarnings(config)
  try {
    return await work(store, config)
  } catch (error) {
    if (error instanceof CliError || error instanceof ConfigError) throw error
    const cause = getRootCause(error)
    const reason = cause instanceof Error ? cause.message : String(cause)
    const location =
      config.database.engine === 'sqlite' ? config.database.file : `${config.database.host}:${config.database.port}`
    const hint = classifyDbConnectionError(error) && (findWrongEngineHint(config.database) ?? findNoQuorumHint(cause))
    if (hint) throw new CliError(`${location}: ${reason.replace(/\.$/, '')}; ${hint}`)
    if (error instanceof AppError || findDbDriverErrorCode(cause) !== undefined || classifyDbConnectionError(error))
      throw new CliError(`${location}: ${reason}`)
    throw new CliError(reason)
  } finally {
    await store.dialect.close(0)
  }
}

/** Appends what a failure means for the user's data, unless it is an error in the configuration. */
export function rethrowWithOutcome(error: unknown, outcome: string): never {
  if (error instanceof ConfigError || !(error instanceof Error)) throw error
  throw new CliError(`${error.message}; ${outcome}`)
}
