import type { Device } from './browser/device.ts'
import type { Page } from './browser/page.ts'
import type { VirtualClock } from './clock.ts'
import type { DisplayedRow } from './screen.ts'
import type { SimulatedSite, StoredChange, StoredItem } from './site.ts'
import type { RowActionKind, User } from './steps.ts'

export type Invariant =
  | 'one state'
  | 'right target'
  | 'saved is true'
  | 'order'
  | 'offline view'
  | 'no locked control'
  | 'convergence'
  | 'no script error'

export interface Violation {
  invariant: Invariant
  message: string
}

/** An item's identity. Its id is not one, as a restored database may issue it again. */
interface Item {
  name: string
  createdBy?: RecordedAction
}

export type RowState = Omit<DisplayedRow, 'element'>

/** What a user did. */
export interface UserIntent {
  kind: RowActionKind | 'add' | 'clear' | 'undo' | 'accept offer'
  description: string
  key: string
  device: Device
  page: Page
  user: User
  listId: number
  names: string[]
  /** The rows that the action was aimed at, as they were shown. */
  rows: RowState[]
  /** Of an addition. */
  lines?: { name: string; quantity: number }[]
  text?: string
  /** The addition that made the unsent row, or the action that is undone. */
  parent?: RecordedAction
  /** What the row must show afterwards. */
  expected?: Partial<RowState>
}

/** What became of an intent. */
export interface RecordedAction extends UserIntent {
  sequence: number
  at: number
  items: (Item | undefined)[]
  /** The change that it made, unless a restore lost that. */
  change?: StoredChange
  /** The server has all of its effect. */
  isFulfilled?: boolean
  /** The server has processed it at least once without that result. */
  wasRejected?: boolean
  wasRejectionDelivered?: boolean
  /** When a response that reported it as fulfilled last reached the device. */
  confirmedAt?: number
  wasLostInRestore?: boolean
  /** The user discarded it, or took note that it was not done. */
  isDismissed?: boolean
  /** It could not be stored, and its page ended after warning of that. */
  diedWithPage?: boolean
  /** The user chose to send it although earlier actions might be waiting unseen. */
  mayOvertake?: boolean
}

export const isSameSender = (a: RecordedAction, b: RecordedAction): boolean =>
  a.device === b.device && a.user === b.user

/** Additions and unsent rows find their item by its name. */
function isSameItem(a: RecordedAction, b: RecordedAction): boolean {
  const hasIds = ({ items }: RecordedAction) => items.length > 0 && items.every(Boolean)
  if (hasIds(a) && hasIds(b)) return a.items.some(item => b.items.includes(item))
  return a.names.some(name => b.names.includes(name))
}

/** Records each action, follows it through the server, and checks the invariants that concern the server's data. */
export class Ledger {
  readonly actions: RecordedAction[] = []
  readonly violations: Violation[] = []
  /** Every change of an item, by name. `by` is undefined if no simulated device made it. */
  readonly touches: { name: string; at: number; by: RecordedAction | undefined }[] = []
  private readonly items = new Map<number, Item>()
  private changedBeforeBackup = new Set<RecordedAction>()
  private readonly site: SimulatedSite
  private readonly clock: VirtualClock

  constructor(site: SimulatedSite, clock: VirtualClock) {
    this.site = site
    this.clock = clock
    for (const { id, name } of site.items()) this.items.set(id, { name })
  }

  report(invariant: Invariant, message: string): void {
    if (!this.violations.some(existing => existing.message === message)) this.violations.push({ invariant, message })
  }

  record(intent: UserIntent): RecordedAction {
    const items = intent.rows.map(({ id }) => this.items.get(Number(id)))
    const action = { ...intent, items, sequence: this.actions.length, at: this.clock.now }
    this.actions.push(action)
    return action
  }

  /** Accepts a key as it is sent, or the random bytes that it was made from. */
  find(key: string): RecordedAction | undefined {
    return this.actions.find(action => action.key.slice(0, 12) === key.replace('-', '').slice(0, 12))
  }

  findItem(id: string | number): Item | undefined {
    return this.items.get(Number(id))
  }

  /** Discarding an action that the page shows as waiting also discards those that depend on it. */
  dismiss(keys: readonly string[], isShownAsWaiting = false): void {
    for (const action of keys.flatMap(key => this.find(key) ?? [])) {
      action.isDismissed = true
      if (isShownAsWaiting || action.confirmedAt === undefined)
        this.dismiss(this.actions.filter(({ parent }) => parent === action).map(({ key }) => key))
    }
  }

  /** Notes what a request committed. `action` is undefined for requests of others. */
  observe(changes: readonly StoredChange[], action: RecordedAction | undefined): void {
    // Undoing a move changes two lists.
    const change = changes.find(({ listId }) => listId === action?.listId) ?? changes[0]
    if (action && change) {
      this.checkOnce(action)
      this.checkTarget(action, change)
      this.checkOrder(action)
      action.change = change
    }
    for (const { kind, detail } of changes) {
      for (const { id, before, after } of detail.items) {
        if (kind === 'add' && before === null) this.items.set(id, { name: after?.type ?? '', createdBy: action })
        this.touches.push({ name: this.items.get(id)?.name ?? '', at: this.clock.now, by: action })
      }
    }
  }

  /** Decides from the database, not from the response, whether a processed request had its whole effect. */
  evaluateOutcome(action: RecordedAction): void {
    action.isFulfilled = this.hasEffect(action)
    action.wasRejected ||= !action.isFulfilled
  }

  recordBackup(): void {
    this.changedBeforeBackup = new Set(this.actions.filter(({ change }) => change))
  }

  recordRestore(): void {
    for (const action of this.actions) {
      if (this.changedBeforeBackup.has(action) || !(action.change || action.isFulfilled)) continue
      Object.assign(action, { change: undefined, wasLostInRestore: true })
    }
    for (const { name } of this.items.values()) this.touches.push({ name, at: this.clock.now, by: undefined })
  }

  /** At the end of a run nothing waits, so each action is either done or shown as not done. */
  checkFinalStates(notDoneKeys: readonly string[]): void {
    const notDone = new Set(notDoneKeys.map(key => this.find(key)))
    for (const action of this.actions) {
      const { description, kind, isFulfilled, change } = action
      // The manual's exception. A tab that could not store the confirmation may have sent the action again in vain.
      const isLostInRestore = action.wasLostInRestore && action.confirmedAt !== undefined
      const isExcused = isLostInRestore || action.isDismissed || action.diedWithPage
      if (notDone.has(action)) {
        // An addition that found its item on the list is fulfilled, and may still ask whether more is wanted.
        if (change && isFulfilled && kind !== 'add')
          this.report('one state', `${description}: done, but shown as not done`)
      } else if (!isFulfilled && !isExcused && !this.isCancelled(action)) {
        this.report('one state', `${description}: neither done, nor waiting, nor shown as not done`)
      }
    }
  }

  /** Whether the action withdraws one that had no effect to take back, or is itself withdrawn. */
  private isCancelled(action: RecordedAction): boolean {
    const withdraws = ({ kind, parent }: RecordedAction) =>
      parent !== undefined && (kind === 'undo' || kind === 'delete')
    if (this.actions.some(other => other.parent === action && withdraws(other))) return true
    const { kind, parent, names } = action
    if (!parent || !withdraws(action)) return false
    if (kind === 'undo') return !parent.change?.detail.items.length
    const putOnList = parent.change?.detail.items.filter(({ after }) => after?.doneAt === null)
    return !putOnList?.some(({ id }) => this.items.get(id)?.name === names[0])
  }

  private hasEffect({ kind, lines = [], listId, change, rows }: RecordedAction): boolean {
    const changed = change?.detail.items ?? []
    if (kind === 'clear' || (kind === 'delete' && !change)) {
      // Somebody else may have taken the items off the list first.
      const remaining = this.site.items().filter(item => item.listId === listId)
      const isTargeted = (item: StoredItem) =>
        rows.some(({ id, name }) => (id.includes('_') ? name === item.name : id === String(item.id)))
      return !remaining.some(isTargeted)
    }
    if (kind !== 'add') return changed.length > 0
    const open = this.site.items().filter(item => !item.isTicked && (listId === 0 || item.listId === listId))
    return lines.every(line =>
      open.some(({ name, quantity }) => name === line.name && [1, quantity].includes(line.quantity))
    )
  }

  private checkOnce({ change, description }: RecordedAction): void {
    if (change) this.report('one state', `${description}: applied twice`)
  }

  private checkTarget(action: RecordedAction, { listId, kind, detail }: StoredChange): void {
    const { description, parent } = action
    if (action.listId !== 0 && listId !== action.listId)
      this.report('right target', `${description}: reached another list`)
    if (kind === 'undo') {
      if (parent && parent.change?.version !== detail.undoes) {
        this.report('right target', `${description}: undid another change`)
      }
      return
    }
    if (kind === 'add' || action.kind === 'accept offer') return
    for (const item of detail.items.map(({ id }) => this.items.get(id))) {
      // An unsent row stands for the item that its addition created or was merged into. Only the former may be deleted.
      const isUnsentRow = action.rows.some(({ id, name }) => id.includes('_') && name === item?.name)
      const isTargeted =
        action.items.includes(item) || (isUnsentRow && (kind !== 'remove' || item?.createdBy === parent))
      if (!isTargeted) this.report('right target', `${description}: changed another item (${item?.name})`)
    }
  }

  private checkOrder(action: RecordedAction): void {
    // A rejection does not use up the key, so another tab's duplicate may still be applied. The manual states this limit.
    if (action.wasLostInRestore || action.wasRejectionDelivered) return
    const overtaker = this.actions.find(
      other =>
        other.sequence > action.sequence &&
        other.change &&
        !other.mayOvertake &&
        isSameSender(other, action) &&
        other.listId === action.listId &&
        isSameItem(other, action) &&
        (other.page === action.page || this.wasStoredInTime(action, other))
    )
    if (overtaker) this.report('order', `${action.description}: applied after the later ${overtaker.description}`)
  }

  /** Another tab cannot know of an action that the browser had not stored. */
  private wasStoredInTime(action: RecordedAction, later: RecordedAction): boolean {
    return (findStoredAt(action) ?? Number.POSITIVE_INFINITY) <= later.at
  }
}

/** When the browser first stored the action; undefined if it never did. */
export function findStoredAt({ device, key }: RecordedAction): number | undefined {
  for (const [stored, at] of device.storage.storedAt) if (stored?.startsWith(key.slice(0, 8))) return at
  return undefined
}
