import type { UniqueKey } from '../dialect.ts'
import { driverCode, driverField, type Verdict } from '../errors.ts'

/** Result codes by their numbers, as of https://sqlite.org/rescode.html. One that is not here has the name of its family. */
const NAMES: Record<number, string> = {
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

/** Gives an error of the driver, which says only the number, SQLite's own name as its `code`: for verdicts, metrics and the log. */
export function named(error: unknown): unknown {
  if (error instanceof Error && 'errcode' in error) {
    const number = Number(error.errcode)
    Object.assign(error, { code: NAMES[number] ?? NAMES[number & 0xff] ?? `SQLITE_${number}` })
  }
  return error
}

/** SQLite reports a quota or a limit on file size as an I/O error, not as SQLITE_FULL. */
const NO_ROOM = new Set(['SQLITE_FULL', 'SQLITE_IOERR_WRITE', 'SQLITE_IOERR_SHMSIZE'])
export const isNoRoom = (error: unknown): boolean => NO_ROOM.has(String(driverCode(error)))
/** These codes have many causes, so the file system is asked whether the files are read-only. */
const FILE_TROUBLE = /^SQLITE_(?:IOERR|CANTOPEN|PERM)/

/** @param mayBeWritten asks the file system for the files of the database */
export function sqliteVerdict(error: unknown, mayBeWritten: () => boolean = () => true): Verdict {
  const code = String(driverCode(error))
  if (code.startsWith('SQLITE_BUSY') || code.startsWith('SQLITE_LOCKED')) return 'again'
  if (code.startsWith('SQLITE_READONLY') || (FILE_TROUBLE.test(code) && !mayBeWritten())) return 'readOnly'
  if (isNoRoom(error)) return 'full'
  return code === 'SQLITE_CONSTRAINT_PRIMARYKEY' || code === 'SQLITE_CONSTRAINT_UNIQUE' ? 'duplicate' : 'final'
}

const UNIQUE: Record<UniqueKey, RegExp> = {
  // A table that was here before may keep its e-mails apart, too.
  email: /: clientes\.email(_key)?$/,
  change: /: changes\.account_id, changes\.change_key/
}

export const sqliteBroke = (error: unknown, key: UniqueKey): boolean => UNIQUE[key].test(driverField(error, 'message'))
