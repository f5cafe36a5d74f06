import { isReleaseAtLeast, RELEASE_VERSION } from '../../shared/release.ts'
import type { Db } from '../db-session.ts'
import type { DatabaseDialect } from '../dialect.ts'
import { isMissingTableOrColumnError } from '../errors.ts'
import { migrations } from '../tables.ts'
import { loadMigrationFiles, type Migration } from './files.ts'

export type AppliedMigration = Pick<Migration, 'version' | 'name' | 'serves'>

/**
 * The compatibility of the database schema with one release. Several releases can share a schema; each migration states
 * which.
 */
export interface SchemaCompatibility {
  /** The version of the latest applied migration; 0 if the database was never migrated. */
  found: number
  known: number
  /** Why this release cannot run on the schema, and what to do about it; undefined if it can. */
  problem: string | undefined
  /** The names of the contract migrations that are not applied yet. */
  pendingContracts: string[]
}

/**
 * The row of `schema_migrations` that marks a database while it is being restored. It looks like an unknown migration
 * that serves no older release, so every release refuses to serve or migrate that database.
 */
export const UNFINISHED_RESTORE = { version: 0, name: 'unfinished-restore' }
export const UNFINISHED_RESTORE_PROBLEM =
  'a restore into this database has not finished: wait for it, or run carrinho restore again'
export const isUnfinishedRestore = ({ version }: AppliedMigration): boolean => version === UNFINISHED_RESTORE.version

const MAX_LISTED_MIGRATIONS = 3
const describeMigrations = (names: string[]): string =>
  names.length > MAX_LISTED_MIGRATIONS ? `${names.length} migrations` : names.join(', ')

export function evaluateSchemaCompatibility(
  known: readonly Migration[],
  applied: readonly AppliedMigration[],
  ownRelease = RELEASE_VERSION
): SchemaCompatibility {
  const pending = findPendingMigrations(known, applied)
  const missing = pending.filter(({ kind }) => kind === 'expand').map(({ name }) => name)
  const found = getLatestVersion(applied)
  return {
    found,
    known: getLatestVersion(known),
    problem:
      explainUnusableSchema(known, applied, ownRelease) ??
      (missing.length > 0
        ? `the schema is at version ${found}, and this release (${ownRelease}) needs ${describeMigrations(missing)}: run carrinho migrate`
        : undefined),
    pendingContracts: pending.filter(({ kind }) => kind === 'contract').map(({ name }) => name)
  }
}

/** Returns an error message if this release is too old for the schema, or a restore is unfinished. */
export function explainUnusableSchema(
  known: readonly Migration[],
  applied: readonly AppliedMigration[],
  ownRelease = RELEASE_VERSION
): string | undefined {
  if (applied.some(isUnfinishedRestore)) return UNFINISHED_RESTORE_PROBLEM
  const blocking = findUnknownMigrations(known, applied).find(
    ({ serves }) => serves === null || !isReleaseAtLeast(ownRelease, serves)
  )
  if (!blocking) return undefined
  const serves = blocking.serves === null ? 'no older release' : `releases from ${blocking.serves} on`
  return `the schema is at version ${getLatestVersion(applied)}, and ${blocking.name} serves ${serves}: use a newer carrinho than ${ownRelease}`
}

export const findPendingMigrations = (known: readonly Migration[], applied: readonly AppliedMigration[]): Migration[] =>
  known.filter(({ version }) => applied.every(other => other.version !== version))

/** Returns the applied migrations that this release does not include, because another release applied them. */
export const findUnknownMigrations = (
  known: readonly Migration[],
  applied: readonly AppliedMigration[]
): AppliedMigration[] =>
  applied.filter(row => !isUnfinishedRestore(row) && known.every(other => other.version !== row.version))

const getLatestVersion = (migrationList: readonly AppliedMigration[]) =>
  Math.max(0, ...migrationList.map(({ version }) => version))

/** Creates a function that reads the applied migrations and evaluates them for this release. */
export function createSchemaCompatibilityReader(dialect: DatabaseDialect): (db: Db) => Promise<SchemaCompatibility> {
  const known = loadMigrationFiles(dialect.migrator.folder)
  const { version, name, serves } = migrations
  /** @throws the database's error, unless it is about a missing table or column */
  const readApplied = async (db: Db): Promise<AppliedMigration[]> => {
    try {
      return await db.select({ version, name, serves }).from(migrations)
    } catch (error) {
      if (isMissingTableOrColumnError('table', error)) return []
      if (!isMissingTableOrColumnError('column', error)) throw error
    }
    // The oldest schemas have no column `serves`.
    return (await db.select({ version, name }).from(migrations)).map(row => ({ ...row, serves: null }))
  }
  return async db => evaluateSchemaCompatibility(known, await readApplied(db))
}
