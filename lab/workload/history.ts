/**
 * The outcome of a request. `fail` means that it was certainly not applied. `unknown` means that a write was sent, but
 * no response shows whether it was applied. Reads are never unknown.
 */
export type WorkloadRequestOutcome = 'ok' | 'fail' | 'unknown'

/** The kinds of write to a list. Each is sent with an idempotency key. */
export type WorkloadWriteKind =
  | 'add'
  | 'remove'
  /** Ticks or unticks an item, depending on `done`. */
  | 'tick'
  /** Changes the quantity by `delta`, with the − or + button. */
  | 'adjust'
  /** Sets the quantity to an absolute value. */
  | 'edit'
  /** Removes all ticked items. */
  | 'clear'
  /** Reverts an earlier write. */
  | 'undo'

export type WorkloadRequestKind =
  | WorkloadWriteKind
  /** Reads the probe's list as JSON, every 20 ms, each time on a new connection. */
  | 'probe'
  | 'signup'
  | 'login'
  /** Loads the HTML page of a list or an item. For a list, `items` is what the page showed. */
  | 'page'
  /** Reads the list as JSON. `items` is its content. */
  | 'read'
  /** Reads the list as JSON after the workload has ended. */
  | 'final'

/**
 * A live update that a customer's open page received, as stored in `history.jsonl`. `heard` is the list version that it
 * announced.
 */
export interface LiveUpdateRecord {
  at: number
  who: string
  heard: number
}

/** One request of the workload and its outcome, as stored in a line of `history.jsonl`. */
export interface RequestRecord {
  /** The Unix time in milliseconds at which the request was sent. */
  at: number
  /** The time until the response arrived or the request failed. */
  ms: number
  /** The customer's name: `c01` for a list's owner, `c01/2` for another member. */
  who: string
  what: WorkloadRequestKind
  outcome: WorkloadRequestOutcome
  status?: number
  error?: string
  /** The web server named in the response headers. Likewise `node` for the database node, and `balancer`. */
  server?: string
  node?: string
  balancer?: string
  /** The time that the web server waited for the database, and its round trips, from the Server-Timing header. */
  databaseMs?: number
  roundTrips?: number
  /** The name of the item written. Adding an item that is already on the list and unticked changes nothing. */
  item?: string
  /** The write's idempotency key, which all its attempts share. */
  operation?: string
  /** The attempt number, starting at 1. */
  attempt?: number
  items?: string[]
  /** The subset of `items` that is ticked. */
  ticked?: string[]
  /** The quantity of each of `items` in thousandths, or null if it is not shown. */
  quantities?: (number | null)[]
  /** The state that a tick requests: true for ticked, false for unticked. */
  done?: boolean
  /** The version of the change that a write created. */
  version?: number
  /** The quantity that an addition or edit requests, in thousandths. */
  quantity?: number
  /** The quantity that the edit form showed, in thousandths. */
  seen?: number
  /** The step that − or + requests, in thousandths. `left` is the resulting quantity in the response. */
  delta?: number
  left?: number
  /** The items that a clear requested. `cleared` lists those that the response reports as removed. */
  asked?: string[]
  cleared?: string[]
  /** The `operation` of the write that an undo reverts. */
  undoes?: string
  /** Set if the response reports that nothing changed: the item was missing or, for an addition, already present. */
  missing?: true
  /**
   * The status or message key with which the server rejected the request. Rejections are legitimate on a shared list.
   */
  refused?: string
  /** Set if the site required a login although the customer had signed in. */
  loggedOut?: true
  /**
   * Set for a write queued offline. The record is not a request: the write counts as acknowledged and is sent later.
   */
  noted?: true
}

const WRITE_ACTIONS: ReadonlySet<WorkloadRequestKind> = new Set<WorkloadWriteKind>([
  'add',
  'remove',
  'tick',
  'adjust',
  'edit',
  'clear',
  'undo'
])
export const isWorkloadWriteKind = (action: WorkloadRequestKind): action is WorkloadWriteKind =>
  WRITE_ACTIONS.has(action)

/** Returns the name of the list that a record refers to, which is its owner's name: `c01` for `c01/2`. */
export const getWorkloadListOwner = (record: Pick<RequestRecord, 'who'>): string =>
  record.who.split('/', 1)[0] as string

/** The settings that the runner passes to the workload process. */
export interface ShopperWorkloadOptions {
  site: string
  /** The run's id, which distinguishes its customers and items from those of earlier runs. */
  run: string
  customers: number
  /** The number of customers who share each list and write to it concurrently. */
  perList: number
  /** The prefix of the customers' names, unique for each workload of a run. */
  prefix: string
  probeEveryMs: number
  /** A customer's mean pause between two actions. The actual pause varies by up to 50 %. */
  thinkMs: number
  /**
   * The mean interval between a customer's offline periods, and their maximum length. If omitted, customers stay
   * online.
   */
  lostSignal?: { everyMs: number; maxMs: number }
  /** The wait between the customers' last requests and their final reads, in which lagging nodes can catch up. */
  finalReadDelayMs?: number
}
