import type { SimulatedDevice } from './browser/device.ts'
import type { SimulatedPage } from './browser/page.ts'
import type { VirtualClock } from './clock.ts'
import type { DisplayedItemRow } from './screen.ts'
import type { SimulatedSite, SimulationDbChange, SimulationDbItem } from './site.ts'
import type { SimulatedItemActionKind, SimulatedUserName } from './steps.ts'

export type SimulationInvariantName =
  /** Each action is applied once, or still waits, or is shown on its list as not done until the user dismisses it. */
  | 'one state'
  /** Each action is applied to the list and item that the user meant. */
  | 'right target'
  /** "All saved" appears only once the application has confirmed every action that was not withdrawn or dismissed. */
  | 'saved is true'
  /** One user's actions on one item keep their order. */
  | 'order'
  /** The list shown offline includes the user's own actions. */
  | 'offline view'
  /** No control stays locked while offline. */
  | 'no locked control'
  /** A visible page that is online sends each action within 30 s, or shows a notice with a choice. */
  | 'no silent wait'
  /** A page that was left holds no lock and no uncommitted transaction. */
  | 'nothing held'
  /** Once the network is back, every tab shows the server's list, name and role, or says that its session has ended. */
  | 'convergence'
  /** The offline page has the rows, counts and Undo that the server then gives (offline/comparison.ts). */
  | 'offline equals online'
  | 'no script error'

export interface SimulationInvariantViolation {
  invariant: SimulationInvariantName
  message: string
}

/** An item's identity. The id cannot serve as one, because a restored database may issue it again. */
interface Item {
  name: string
  createdBy?: SimulatedActionWithOutcome
  /** The rows that it was divided into or joined with, and itself. */
  relatives?: Set<Item>
}

export type DisplayedItemValues = Omit<DisplayedItemRow, 'element'>

/** An action as the user performed it on a page, before its outcome is known. */
export interface SimulatedUserAction {
  kind: SimulatedItemActionKind | 'add' | 'clear' | 'undo' | 'accept offer'
  description: string
  key: string
  device: SimulatedDevice
  page: SimulatedPage
  user: SimulatedUserName
  listId: number
  names: string[]
  /** The rows that the action was aimed at, as they were shown. */
  rows: DisplayedItemValues[]
  /** The lines of an addition. */
  lines?: { name: string; quantity: number }[]
  text?: string
  /** Set for the offer that gives the added items a shop. */
  isOnlyHere?: boolean
  /** The addition that created the unsent row, or the action that is undone. */
  parent?: SimulatedActionWithOutcome
  /** The state that the row must show afterwards. */
  expected?: Partial<DisplayedItemValues>
}

/** A user's action, together with its outcome on the server and in the browser. */
export interface SimulatedActionWithOutcome extends SimulatedUserAction {
  sequence: number
  at: number
  items: (Item | undefined)[]
  /** The change that the action committed, unless a restore lost it. */
  change?: SimulationDbChange
  /** True if the action's whole effect is in the database. */
  isFulfilled?: boolean
  /** True if the server processed the action at least once without its whole effect. */
  wasRejected?: boolean
  wasRejectionDelivered?: boolean
  /** The last time that a response confirming the action reached the device. */
  confirmedAt?: number
  wasLostInRestore?: boolean
  /** True if the user discarded the action, or acknowledged that it was not done. */
  isDismissed?: boolean
  /** True if the action could not be stored, and its page ended after warning about that. */
  diedWithPage?: boolean
  /** True if the user chose to send the action although earlier ones might be pending in unreadable storage. */
  mayOvertake?: boolean
}

export const haveSameDeviceAndUser = (a: SimulatedActionWithOutcome, b: SimulatedActionWithOutcome): boolean =>
  a.device === b.device && a.user === b.user

const includesItemOrRelative = (items: readonly (Item | undefined)[], item: Item | undefined): boolean =>
  items.some(other => other === item || (other && item?.relatives?.has(other)))

/** Compares by item identity, or by name for additions and unsent rows, which have no item yet. */
function isSameItem(a: SimulatedActionWithOutcome, b: SimulatedActionWithOutcome): boolean {
  const hasIds = ({ items }: SimulatedActionWithOutcome) => items.length > 0 && items.every(Boolean)
  if (hasIds(a) && hasIds(b)) return a.items.some(item => b.items.includes(item))
  return a.names.some(name => b.names.includes(name))
}

/** Records each action, follows it through the server, and checks the invariants that concern the server's data. */
export class SimulationActionLedger {
  readonly actions: SimulatedActionWithOutcome[] = []
  readonly violations: SimulationInvariantViolation[] = []
  /** Every change of an item, by name. `by` is undefined if no simulated device made it. */
  readonly touches: { name: string; at: number; by: SimulatedActionWithOutcome | undefined }[] = []
  private readonly items = new Map<number, Item>()
  private changedBeforeBackup = new Set<SimulatedActionWithOutcome>()
  private readonly site: SimulatedSite
  private readonly clock: VirtualClock

  constructor(site: SimulatedSite, clock: VirtualClock) {
    this.site = site
    this.clock = clock
    for (const { id, name } of site.items()) this.items.set(id, { name })
  }

  report(invariant: SimulationInvariantName, message: string): void {
    if (!this.violations.some(existing => existing.message === message)) this.violations.push({ invariant, message })
  }

  record(intent: SimulatedUserAction): SimulatedActionWithOutcome {
    const items = intent.rows.map(({ id }) => this.items.get(Number(id)))
    const action = { ...intent, items, sequence: this.actions.length, at: this.clock.now }
    this.actions.push(action)
    return action
  }

  /** Finds an action by its idempotency key, or by the random bytes that the key was built from. */
  find(key: string): SimulatedActionWithOutcome | undefined {
    return this.actions.find(action => action.key.slice(0, 12) === key.replace('-', '').slice(0, 12))
  }

  findItem(id: string | number): Item | undefined {
    return this.items.get(Number(id))
  }

  /**
   * Marks actions as dismissed. Discarding one that the page shows as pending also discards those that depend on it.
   */
  dismiss(keys: readonly string[], isShownAsWaiting = false): void {
    for (const action of keys.flatMap(key => this.find(key) ?? [])) {
      action.isDismissed = true
      if (isShownAsWaiting || action.confirmedAt === undefined)
        this.dismiss(this.actions.filter(({ parent }) => parent === action).map(({ key }) => key))
    }
  }

  /**
   * Records the changes that a request committed. `action` is undefined if the request did not come from a simulated
   * device.
   */
  observe(changes: readonly SimulationDbChange[], action: SimulatedActionWithOutcome | undefined): void {
    // Undoing a move changes two lists.
    const change = changes.find(({ listId }) => listId === action?.listId) ?? changes[0]
    for (const { detail } of changes) this.observeNeedMoves(detail, action)
    if (action && change) {
      this.checkOnce(action)
      if (change.detail.overtaken) this.checkOvertaken(action)
      this.checkTarget(action, change)
      this.checkOrder(action)
      action.change = change
    }
    for (const { kind, detail } of changes) {
      for (const { id, before, after } of detail.items) {
        if (kind === 'add' && before === null) this.items.set(id, { name: after?.name ?? '', createdBy: action })
        this.touches.push({ name: this.items.get(id)?.name ?? '', at: this.clock.now, by: action })
      }
    }
  }

  private observeNeedMoves(
    { needMoves = [], items }: SimulationDbChange['detail'],
    action: SimulatedActionWithOutcome | undefined
  ): void {
    for (const [fromId, toId] of needMoves) {
      const from = this.items.get(fromId)
      if (!from) continue
      if (items.some(({ id, before }) => id === toId && !before))
        this.items.set(toId, { name: from.name, ...(action && { createdBy: action }) })
      const relatives = new Set([from, this.items.get(toId) ?? from].flatMap(item => [item, ...(item.relatives ?? [])]))
      for (const item of relatives) item.relatives = relatives
    }
  }

  /** A page's own ticks, steps and edits are always seen, so they alone cannot overtake its next action. */
  private checkOvertaken({ names, page, description }: SimulatedActionWithOutcome): void {
    const isSeen = (other: SimulatedActionWithOutcome | undefined) =>
      other?.page === page &&
      !['add', 'undo', 'accept offer'].includes(other.kind) &&
      !other.wasRejected &&
      !other.isDismissed
    const touches = this.touches.filter(({ name }) => names.includes(name)).map(({ by }) => by)
    const actions = this.actions.filter(other => other.names.some(name => names.includes(name)))
    if ([...touches, ...actions].every(isSeen)) this.report('right target', `${description}: overtaken by its own page`)
  }

  /** Decides from the database, not from the response, whether a processed request had its whole effect. */
  evaluateOutcome(action: SimulatedActionWithOutcome): void {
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

  /**
   * Checks that each action is either done or shown as not done. Call it at the end of a run, when nothing is pending.
   */
  checkFinalStates(notDoneKeys: readonly string[]): void {
    const notDone = new Set(notDoneKeys.map(key => this.find(key)))
    for (const action of this.actions) {
      const { description, kind, isFulfilled, change } = action
      // A documented exception. A tab that could not store the confirmation may have resent the action without effect.
      const isLostInRestore = action.wasLostInRestore && action.confirmedAt !== undefined
      const isExcused = isLostInRestore || action.isDismissed || action.diedWithPage
      if (notDone.has(action)) {
        // An addition whose item was already on the list is fulfilled, but may still prompt for a higher quantity.
        if (change && isFulfilled && kind !== 'add' && !change.detail.overtaken)
          this.report('one state', `${description}: done, but shown as not done`)
      } else if (!isFulfilled && !isExcused && !this.isCancelled(action)) {
        this.report('one state', `${description}: neither done, nor waiting, nor shown as not done`)
      }
    }
  }

  /** Returns true if no confirmation of the action has reached its device, and the user has not given it up. */
  isOutstanding(action: SimulatedActionWithOutcome): boolean {
    return action.confirmedAt === undefined && !action.isDismissed && !action.diedWithPage && !this.isCancelled(action)
  }

  /** Returns true if the action was withdrawn, or withdraws one that had no effect. */
  private isCancelled(action: SimulatedActionWithOutcome): boolean {
    const withdraws = ({ kind, parent }: SimulatedActionWithOutcome) =>
      parent !== undefined && (kind === 'undo' || kind === 'delete')
    if (this.actions.some(other => other.parent === action && withdraws(other))) return true
    const { kind, parent, names } = action
    if (!parent || !withdraws(action)) return false
    if (kind === 'undo') return !parent.change?.detail.items.length
    return !this.listPutOnList(parent).some(item => item?.name === names[0])
  }

  /** Returns the items that an addition created, or brought back from the basket. */
  private listPutOnList(addition: SimulatedActionWithOutcome | undefined): (Item | undefined)[] {
    const entries = addition?.change?.detail.items.filter(({ after }) => after?.doneAt === null) ?? []
    return entries.map(({ id }) => this.items.get(id))
  }

  private hasEffect(action: SimulatedActionWithOutcome): boolean {
    const { kind, lines = [], listId, change, rows, names } = action
    const changed = change?.detail.items ?? []
    if (kind === 'clear' || (kind === 'delete' && !change)) {
      // Another user may have removed the items first.
      const remaining = this.site.items().filter(item => item.listId === listId)
      return !remaining.some(item => rows.some(row => this.isRowOfItem(row, item)))
    }
    const open = this.site.items().filter(item => !item.isTicked && (listId === 0 || item.listId === listId))
    // Its items may have been bought or removed first.
    if (action.isOnlyHere && !change) return !open.some(({ name, shop }) => names.includes(name) && shop === '')
    if (kind !== 'add') return changed.length > 0
    return lines.every(line =>
      open.some(({ name, quantity }) => name === line.name && [1, quantity].includes(line.quantity))
    )
  }

  /**
   * An unsent row stands for the item that its addition changed, or else for any item of that name. Names alone are
   * ambiguous: undoing a deletion can restore a second item with the same name.
   */
  private isRowOfItem(row: DisplayedItemValues, item: SimulationDbItem): boolean {
    if (!row.id.includes('_')) return row.id === String(item.id)
    const added = this.find(row.id)?.change?.detail.items.find(({ id }) => this.items.get(id)?.name === row.name)
    return added ? added.id === item.id : row.name === item.name
  }

  private checkOnce({ change, description }: SimulatedActionWithOutcome): void {
    if (change) this.report('one state', `${description}: applied twice`)
  }

  private checkTarget(action: SimulatedActionWithOutcome, { listId, kind, detail }: SimulationDbChange): void {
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
      // An unsent row stands for the item that its addition created or was merged into. It may be deleted only
      // if the addition put it on the list.
      const isUnsentRow = action.rows.some(({ id, name }) => id.includes('_') && name === item?.name)
      const isTargeted =
        includesItemOrRelative(action.items, item) ||
        (isUnsentRow && (kind !== 'remove' || this.listPutOnList(parent).includes(item))) ||
        this.followsOwnAddition(action, item)
      if (!isTargeted) this.report('right target', `${description}: changed another item (${item?.name})`)
    }
  }

  /** A change of a row that shows a waiting addition goes to the item which that addition puts on the list. */
  private followsOwnAddition(action: SimulatedActionWithOutcome, item: Item | undefined): boolean {
    return this.actions.some(
      addition =>
        addition.kind === 'add' &&
        addition.sequence < action.sequence &&
        (addition.confirmedAt ?? Number.POSITIVE_INFINITY) > action.at &&
        haveSameDeviceAndUser(addition, action) &&
        action.names.includes(item?.name ?? '') &&
        includesItemOrRelative(this.listPutOnList(addition), item)
    )
  }

  private checkOrder(action: SimulatedActionWithOutcome): void {
    // A rejection does not use up the key, so another tab's duplicate may still be applied. The manual states this limit.
    if (action.wasLostInRestore || action.wasRejectionDelivered) return
    const overtaker = this.actions.find(
      other =>
        other.sequence > action.sequence &&
        other.change &&
        !other.mayOvertake &&
        haveSameDeviceAndUser(other, action) &&
        other.listId === action.listId &&
        isSameItem(other, action) &&
        (other.page === action.page || this.wasStoredInTime(action, other))
    )
    if (overtaker) this.report('order', `${action.description}: applied after the later ${overtaker.description}`)
  }

  /**
   * Returns true if the action was stored before the later one. Another tab cannot know of an action that was not
   * stored.
   */
  private wasStoredInTime(action: SimulatedActionWithOutcome, later: SimulatedActionWithOutcome): boolean {
    return (findTimeStoredInBrowser(action) ?? Number.POSITIVE_INFINITY) <= later.at
  }
}

/** Returns the time at which the browser first stored the action, or undefined if it never did. */
export function findTimeStoredInBrowser({ device, key }: SimulatedActionWithOutcome): number | undefined {
  for (const [stored, at] of device.storage.storedAt) if (stored?.startsWith(key.slice(0, 8))) return at
  return undefined
}
