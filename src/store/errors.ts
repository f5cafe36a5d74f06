import { ConnectionLost, NoConnection, StatementTimeout } from './pool/errors.ts'

/**
 * What is known about a statement, or a transaction, that failed:
 * - `again`: it certainly did not take effect, and may succeed if the whole unit is run again;
 * - `unknown`: it may have taken effect (the connection was lost after it was sent);
 * - `full`: it certainly did not take effect, as this node's storage has no room; another node's may;
 * - `readOnly`: it certainly did not take effect, as this node takes no writes; another may, or this one in a moment;
 * - `duplicate`: a unique key was there already;
 * - `final`: running it again changes nothing.
 */
export type ErrorClass = 'retryable' | 'unknown' | 'full' | 'readOnly' | 'duplicate' | 'permanent'

/** The account cannot log in as it is; trying again helps only once somebody has changed it. */
export class UnsupportedAuthError extends Error {
  constructor(message: string) {
    super(message)
    this.name = 'UnsupportedAuthError'
  }
}

/** Thrown to roll a transaction back on purpose. Its connection stays usable. */
export class Rollback<R = unknown> extends Error {
  readonly outcome: R
  constructor(outcome: R) {
    super('transaction rolled back')
    this.name = 'CalledOff'
    this.outcome = outcome
  }
}

/** The driver's error code, which drizzle hides under one or more causes. */
export function findDriverCode(error: unknown): string | number | undefined {
  for (let e = error; e instanceof Error; e = e.cause) {
    if ('errno' in e && typeof e.errno === 'number' && e.errno > 0) return e.errno
    if ('code' in e && typeof e.code === 'string') return e.code
  }
  return undefined
}

/** A text that the driver hangs on its error, below any wrapping; empty where there is none. */
export function readDriverErrorField(error: unknown, field: string): string {
  const root = getRootCause(error)
  const value: unknown = root instanceof Error ? Reflect.get(root, field) : undefined
  return typeof value === 'string' ? value : ''
}

/** The error below all wrapping. */
export function getRootCause(error: unknown): unknown {
  let e = error
  while (e instanceof Error && e.cause instanceof Error) e = e.cause
  return e
}

/** The part of the verdict that is the same for both servers: what became of the connection, and of the transaction on it. */
export function classifyConnectionError(error: unknown): ErrorClass | undefined {
  for (let e = error; e instanceof Error; e = e.cause) {
    if (e instanceof NoConnection) return 'retryable'
    if (e instanceof StatementTimeout || e instanceof ConnectionLost) return 'unknown'
  }
  return undefined
}

/** A short name of what went wrong, for metrics, the log and readiness: a driver's code, or the error's name. */
export function getErrorLabel(error: unknown): string {
  const code = findDriverCode(error)
  if (code !== undefined) return String(code)
  return error instanceof Error ? error.name : 'unknown'
}

/** The codes of MariaDB and PostgreSQL; SQLite says it in words. */
const MISSING_OBJECT_ERRORS = {
  table: { codes: [1146, '42P01'], messagePattern: /no such table/ },
  column: { codes: [1054, '42703'], messagePattern: /no such column/ }
} satisfies Record<string, { codes: unknown[]; messagePattern: RegExp }>

/** Whether a statement failed because the schema lacks what it names. */
export function isMissingSchemaObject(kind: keyof typeof MISSING_OBJECT_ERRORS, error: unknown): boolean {
  const { codes, messagePattern } = MISSING_OBJECT_ERRORS[kind] as { codes: unknown[]; messagePattern: RegExp }
  for (let e = error; e instanceof Error; e = e.cause) {
    if (codes.includes(findDriverCode(e)) || messagePattern.test(e.message)) return true
  }
  return false
}
