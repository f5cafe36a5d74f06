import type { AcquireOrigin, PoolEvents } from './pool/types.ts'

/** The request or background job in which a database event happened. A CLI command has neither. */
export type EventOrigin = AcquireOrigin

/** The events that the database layer emits, for metrics and the log. */
export interface StoreEvents extends PoolEvents {
  /** An operation or a read is being retried. `cause` is a driver's code or an error's name. */
  retried(cause: string, origin: EventOrigin): void
  /** A write whose outcome was unknown was resolved by retrying it with its idempotency key. */
  unknownOutcomeResolved(origin: EventOrigin): void
  /** A read timed out waiting for the node to apply writes that other nodes had acknowledged. */
  causalReadTimedOut(node: string, origin: EventOrigin): void
  /**
   * A write failed because every node that was tried is out of disk space. `cause` is a driver's code or an error's
   * name.
   */
  storageFull(cause: string, origin: EventOrigin): void
  /** A write failed because every node that was tried is read-only. */
  readOnly(cause: string, origin: EventOrigin): void
}

export const NOOP_STORE_EVENTS: StoreEvents = {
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
