import type { DbConnectionRequester, DbPoolEventListener } from './pool/types.ts'

/** The request or background job in which a database event happened. A CLI command has neither. */
export type DbEventOrigin = DbConnectionRequester

/** The events that the database layer emits, for metrics and the log. */
export interface StoreEventListener extends DbPoolEventListener {
  /** An operation or a read is being retried. `cause` is a driver's code or an error's name. */
  retried(cause: string, origin: DbEventOrigin): void
  /** A write whose outcome was unknown was resolved by retrying it with its idempotency key. */
  unknownOutcomeResolved(origin: DbEventOrigin): void
  /** A read timed out waiting for the node to apply writes that other nodes had acknowledged. */
  causalReadTimedOut(node: string, origin: DbEventOrigin): void
  /**
   * A write failed because every node that was tried is out of disk space. `cause` is a driver's code or an error's
   * name.
   */
  storageFull(cause: string, origin: DbEventOrigin): void
  /** A write failed because every node that was tried is read-only. */
  readOnly(cause: string, origin: DbEventOrigin): void
}

export const NOOP_STORE_EVENTS: StoreEventListener = {
  retried() {},
  unknownOutcomeResolved() {},
  causalReadTimedOut() {},
  connectionOpened() {},
  connectionDiscarded() {},
  connectionChecked() {},
  storageFull() {},
  readOnly() {},
  nodeUnresponsive() {}
}
