import type { AcquireOrigin, PoolEvents } from './pool/types.ts'

/** The request or background job in which an event happened. A command has neither. */
export type EventOrigin = AcquireOrigin

/** What the store tells of its own doing, for metrics and the log. */
export interface StoreEvents extends PoolEvents {
  /** A unit of work, or a read, is run again. `cause` is a driver's code or an error's name. */
  retried(cause: string, origin: EventOrigin): void
  /** A write whose outcome was unknown was settled by running it again under its key. */
  unknownOutcomeResolved(origin: EventOrigin): void
  /** The node had not caught up in time with what others acknowledged before. */
  causalReadTimedOut(node: string, origin: EventOrigin): void
  /** A write was given up: no node that was tried has room for it. `cause` as above. */
  storageFull(cause: string, origin: EventOrigin): void
  /** The same, as no node that was tried takes writes. */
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
