/** `fail`: certainly not done. `unknown`: sent, and no answer tells whether it was done. Reads are never unknown. */
export type RequestOutcome = 'ok' | 'fail' | 'unknown'

/** What is asked of a list, under a key. */
export type WriteAction =
  | 'add'
  | 'remove'
  /** `done` is what it is to be: ticked off, or to buy again. */
  | 'tick'
  /** − or +: `delta`, from whatever it is. */
  | 'adjust'
  /** A quantity typed, whatever it was. */
  | 'edit'
  /** All that is ticked off goes. */
  | 'clear'
  /** Takes an earlier write back. */
  | 'undo'

export type WorkloadAction =
  | WriteAction
  /** The list as JSON, every 20 ms, each on a connection of its own. */
  | 'probe'
  | 'signup'
  | 'login'
  /** The list's HTML page, or an item's. `items` is what the list showed. */
  | 'page'
  /** The list as JSON. `items` is what it held. */
  | 'read'
  /** The list as JSON after the workload has ended. */
  | 'final'

/** Somebody's open page heard that the list is at this version: another line of `history.jsonl`. */
export interface LiveUpdateRecord {
  at: number
  who: string
  heard: number
}

/** One request; one line of `history.jsonl`. */
export interface RequestRecord {
  /** Unix time in milliseconds at which it was sent. */
  at: number
  /** Until its answer, or until it was given up. */
  ms: number
  /** The owner of a list, or whoever else uses it: `c01`, `c01/2`. */
  who: string
  what: WorkloadAction
  outcome: RequestOutcome
  status?: number
  error?: string
  /** The web server, database node and balancer that the answer names. */
  server?: string
  node?: string
  balancer?: string
  /** The item written: its text. Adding what is to buy already changes nothing. */
  item?: string
  /** The key of the write: repeated attempts of one write share it. */
  operation?: string
  /** 1 for the first try of a request, then counting. */
  attempt?: number
  items?: string[]
  /** Those of `items` that are ticked off. */
  ticked?: string[]
  /** The quantity of each of `items`, in thousandths; null where it is not shown. */
  quantities?: (number | null)[]
  /** What a tick asks for. */
  done?: boolean
  /** The number of the change that a write made. */
  version?: number
  /** What an addition or an edit asks for, in thousandths. */
  quantity?: number
  /** The quantity that was on the page of an edit. */
  seen?: number
  /** What − or + asks for, in thousandths; and what the answer says that the quantity is then. */
  delta?: number
  left?: number
  /** What a clearing asks for; and what the answer says that it took. */
  asked?: string[]
  cleared?: string[]
  /** The `operation` that an undo takes back. */
  undoes?: string
  /** The answer says that nothing was changed: the item was not there, or of an addition, that it was. */
  missing?: true
  /** The answer, a right one where several write on a list, says that nothing was done: status or code. */
  refused?: string
  /** A page asked for a login although this customer had one. */
  loggedOut?: true
  /** No request: done on a phone without a signal, which counts as acknowledged and is sent later. */
  noted?: true
}

const WRITE_ACTIONS: ReadonlySet<WorkloadAction> = new Set<WriteAction>([
  'add',
  'remove',
  'tick',
  'adjust',
  'edit',
  'clear',
  'undo'
])
export const isWriteAction = (action: WorkloadAction): action is WriteAction => WRITE_ACTIONS.has(action)

/** Whose list a line is about. */
export const getListName = (record: Pick<RequestRecord, 'who'>): string => record.who.split('/', 1)[0] as string

/** What the runner asks of the workload. */
export interface WorkloadOptions {
  site: string
  /** Distinguishes this run's customers and items from earlier ones'. */
  run: string
  customers: number
  /** Of them so many share each list, and write on it at the same time. */
  perList: number
  /** Begins the customers' names; each workload of a run has another. */
  prefix: string
  probeEveryMs: number
  /** A customer's pause between two actions: this, plus or minus half of it. */
  thinkMs: number
  /** How often a customer's phone loses the signal, about, and for how long at most. Never where it is left out. */
  lostSignal?: { everyMs: number; maxMs: number }
}
