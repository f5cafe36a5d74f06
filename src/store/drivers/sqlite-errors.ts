import type { UniqueConstraintKind } from '../dialect.ts'
import { type DbErrorCategory, findDbDriverErrorCode, readDbDriverErrorField } from '../errors.ts'

/**
 * SQLite's names for its result codes, from https://sqlite.org/rescode.html. An extended code that is not listed gets
 * the name of its primary code.
 */
const RESULT_CODE_NAMES: Record<number, string> = {
  1: 'SQLITE_ERROR',
  3: 'SQLITE_PERM',
  5: 'SQLITE_BUSY',
  6: 'SQLITE_LOCKED',
  8: 'SQLITE_READONLY',
  10: 'SQLITE_IOERR',
  11: 'SQLITE_CORRUPT',
  13: 'SQLITE_FULL',
  14: 'SQLITE_CANTOPEN',
  15: 'SQLITE_PROTOCOL',
  19: 'SQLITE_CONSTRAINT',
  26: 'SQLITE_NOTADB',
  778: 'SQLITE_IOERR_WRITE',
  1555: 'SQLITE_CONSTRAINT_PRIMARYKEY',
  2067: 'SQLITE_CONSTRAINT_UNIQUE',
  4874: 'SQLITE_IOERR_SHMSIZE'
}

/**
 * Sets a driver error's `code` to SQLite's name for it, for classification, metrics and the log. The driver gives only
 * the number.
 */
export function attachSqliteErrorCode(error: unknown): unknown {
  if (error instanceof Error && 'errcode' in error) {
    const number = Number(error.errcode)
    Object.assign(error, { code: RESULT_CODE_NAMES[number] ?? RESULT_CODE_NAMES[number & 0xff] ?? `SQLITE_${number}` })
  }
  return error
}

/**
 * The error codes that mean that storage is full. SQLite reports a quota or a limit on file size as an I/O error, not
 * as SQLITE_FULL.
 */
const STORAGE_FULL_CODES = new Set(['SQLITE_FULL', 'SQLITE_IOERR_WRITE', 'SQLITE_IOERR_SHMSIZE'])
export const isSqliteStorageFullError = (error: unknown): boolean =>
  STORAGE_FULL_CODES.has(String(findDbDriverErrorCode(error)))
/**
 * Matches the codes of file access errors. They have many causes, so the file system is checked to see whether the
 * files are read-only.
 */
const FILE_ERROR_PATTERN = /^SQLITE_(?:IOERR|CANTOPEN|PERM)/

/** Classifies a SQLite error for the retry logic. `isWritable` checks whether the database's files can be written. */
export function classifySqliteError(error: unknown, isWritable: () => boolean = () => true): DbErrorCategory {
  const code = String(findDbDriverErrorCode(error))
  if (code.startsWith('SQLITE_BUSY') || code.startsWith('SQLITE_LOCKED')) return 'retryable'
  if (code.startsWith('SQLITE_READONLY') || (FILE_ERROR_PATTERN.test(code) && !isWritable())) return 'readOnly'
  if (isSqliteStorageFullError(error)) return 'full'
  return code === 'SQLITE_CONSTRAINT_PRIMARYKEY' || code === 'SQLITE_CONSTRAINT_UNIQUE' ? 'duplicate' : 'permanent'
}

const CONSTRAINT_PATTERNS: Record<UniqueConstraintKind, RegExp> = {
  // An adopted table may also have a unique index on `email`.
  email: /: clientes\.email(_key)?$/,
  change: /: changes\.account_id, changes\.change_key/
}

export const violatesSqliteUniqueKey = (error: unknown, key: UniqueConstraintKind): boolean =>
  CONSTRAINT_PATTERNS[key].test(readDbDriverErrorField(error, 'message'))
