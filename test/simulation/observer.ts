import type { SimulatedDevice } from './browser/device.ts'
import type { SimulatedPage } from './browser/page.ts'
import type { VirtualClock } from './clock.ts'
import type { SimulatedDesktopUsers } from './desktop-users.ts'
import {
  type DisplayedItemValues,
  findTimeStoredInBrowser,
  haveSameDeviceAndUser,
  type SimulatedActionWithOutcome,
  type SimulationActionLedger
} from './ledger.ts'
import * as screen from './screen.ts'
import type { SimulatedSite } from './site.ts'
import { SIMULATED_SHOP_BY_ITEM_NAME } from './steps.ts'

/** The time within which a page must show an action, at least as pending. It is longer than the client's timeouts. */
const SHOWN_WITHIN_MS = 15_000
/** The time within which a visible page that is online must send an action. It covers a request that times out first. */
const SENT_WITHIN_MS = 30_000
const UNLOCKED_WITHIN_MS = 5_000
/** The time that a page gets to read its storage after it starts. */
const STARTUP_GRACE_MS = 500
/** The time that a page gets to learn of an action that another tab has stored. */
const OTHER_TAB_DELAY_MS = 100

interface PageRecord {
  showsAllSaved: boolean
  /** The actions that account for the "All saved" messages that the page has shown. */
  credited: Set<SimulatedActionWithOutcome>
  lockedSince?: number
  /** The last time at which the page had a reason not to send. */
  excusedAt?: number
}

/** Checks the invariants about what the pages display. */
export class SimulatedPageChecker {
  private readonly records = new WeakMap<SimulatedPage, PageRecord>()
  private readonly storageFaultAt = new Map<SimulatedDevice, number>()
  private readonly accountChangedAt = new Map<SimulatedDevice, number>()
  private readonly ledger: SimulationActionLedger
  private readonly site: SimulatedSite
  private readonly clock: VirtualClock
  private readonly desktopUsers: SimulatedDesktopUsers

  constructor(
    ledger: SimulationActionLedger,
    site: SimulatedSite,
    clock: VirtualClock,
    desktopUsers: SimulatedDesktopUsers
  ) {
    this.ledger = ledger
    this.site = site
    this.clock = clock
    this.desktopUsers = desktopUsers
  }

  check(device: SimulatedDevice): void {
    if (!device.storage.isWorking) this.storageFaultAt.set(device, this.clock.now)
    this.checkNothingHeld(device)
    for (const page of device.pages) {
      if (page.realm.isFrozen || screen.findDisplayedListId(page) === undefined) continue
      const record = this.records.get(page) ?? { showsAllSaved: false, credited: new Set() }
      this.records.set(page, record)
      // A hidden page reads other tabs' changes only when it is shown.
      if (!page.document.hidden) this.checkAllSaved(device, page, record)
      this.checkControls(device, page, record)
      this.checkProgress(device, page, record)
      const rejectedText = screen.readRejectedQuickEntryText(page)
      const rejected = this.ledger.actions.findLast(action => action.page === page && action.kind === 'add')
      if (rejected?.wasRejected && rejected.text === rejectedText) rejected.isDismissed = true
    }
    const { page } = device.activeTab
    if (page && device.network.mode === 'offline') this.checkOfflineView(device, page)
  }

  /** Records a documented exception: logging out, or another account's login, deletes the offline copy. */
  recordAccountChange(device: SimulatedDevice): void {
    this.accountChangedAt.set(device, this.clock.now)
  }

  /**
   * Records a documented exception: an action that could not be stored may be lost with its page, if the page warned
   * about it.
   */
  recordPageEnd(page: SimulatedPage): void {
    const hasWarned = screen.hasNoticeWithText(page, screen.translateToEnglish('list.js.notLasting'))
    for (const action of this.ledger.actions) {
      // Without virtual time in between, the page died before the browser could respond to the write.
      const isExcused = hasWarned || action.at === this.clock.now
      if (action.page === page && findTimeStoredInBrowser(action) === undefined && isExcused) action.diedWithPage = true
    }
  }

  /**
   * Checks that a page matches the server. Use it on a visible page that has been online for a while and has nothing
   * left to send.
   */
  checkConvergence(page: SimulatedPage): void {
    const listId = screen.findDisplayedListId(page)
    if (listId === undefined || page.document.querySelector('#questions a[href^="/login"]')) return
    const user = this.desktopUsers.findUser(page)
    const format = (rows: readonly DisplayedItemValues[] | ReturnType<SimulatedSite['items']>) =>
      rows.map(({ name, quantity, isTicked }) => `${isTicked ? '✓ ' : ''}${quantity} ${name}`).sort()
    const shop = page.url.searchParams.get('loja')
    const list = this.desktopUsers.describeList(listId, user)
    const isInView = (item: { shop: string }) => shop === null || item.shop === '' || item.shop === shop
    const stored = this.site.items().filter(item => item.listId === list.id && isInView(item))
    const heading = page.document.querySelector('h1')?.textContent ?? ''
    const [shown, expected] = [format(screen.readDisplayedItemRows(page)).join(', '), format(stored).join(', ')]
    const report = (message: string) => this.ledger.report('convergence', `${user}'s tab ${message}`)
    if (shown !== expected) report(`shows [${shown}], and the server has [${expected}]`)
    if (!heading.includes(list.name)) report('shows an old name')
    if (screen.hasAddItemForm(page) !== list.isWritable) report('shows an old role')
  }

  /**
   * Checks "All saved". Each time it needs a confirmation that no earlier message has used, and no action that the
   * page can know of may be waiting or have an unread rejection.
   */
  private checkAllSaved(device: SimulatedDevice, page: SimulatedPage, record: PageRecord): void {
    const wasShown = record.showsAllSaved
    record.showsAllSaved = screen.showsAllSaved(page)
    if (!record.showsAllSaved) return
    const report = (reason: string) => this.ledger.report('saved is true', `"All saved" ${reason}`)
    const user = this.desktopUsers.findUser(page)
    const own = this.ledger.actions.filter(action => action.device === device && action.user === user)
    const hasStorageFault = this.storageFaultAt.has(device)
    // While the storage fails, another tab or the worker may hold a confirmation in memory for a long time.
    const since = hasStorageFault ? 1 : (page.startedAt ?? 0) - 1_000
    if (!wasShown) {
      const confirmed = own.find(action => (action.confirmedAt ?? 0) >= since && !record.credited.has(action))
      if (confirmed) record.credited.add(confirmed)
      else report('without a new confirmation')
    }
    const isKnown = (action: SimulatedActionWithOutcome) =>
      action.page === page ||
      (!hasStorageFault && (findTimeStoredInBrowser(action) ?? this.clock.now) < this.clock.now - OTHER_TAB_DELAY_MS)
    const unsaved = own.find(action => isKnown(action) && this.ledger.isOutstanding(action))
    if (unsaved) report(`although ${unsaved.description} is not confirmed`)
  }

  private checkControls(device: SimulatedDevice, page: SimulatedPage, record: PageRecord): void {
    const isLocked = device.network.mode !== 'online' && screen.hasDisabledFormControl(page)
    const lastAction = this.ledger.actions.findLast(action => action.page === page)?.at ?? 0
    record.lockedSince = isLocked
      ? Math.max(record.lockedSince ?? this.clock.now, lastAction, this.clock.wokeAt, page.resumedAt)
      : undefined
    if (this.clock.now - (record.lockedSince ?? this.clock.now) > UNLOCKED_WITHIN_MS) {
      this.ledger.report('no locked control', 'a control stays locked')
    }
  }

  /** Checks that a visible page that is online sends its actions, or shows a notice with a choice. */
  private checkProgress(device: SimulatedDevice, page: SimulatedPage, record: PageRecord): void {
    const { now, wokeAt } = this.clock
    const isAble = device.activeTab.page === page && device.network.mode === 'online'
    if (!isAble || screen.hasNoticeWithChoice(page)) record.excusedAt = now
    const ableSince = Math.max(record.excusedAt ?? 0, wokeAt, page.resumedAt)
    const unsent = this.ledger.actions.find(
      action => action.page === page && action.isFulfilled === undefined && this.ledger.isOutstanding(action)
    )
    if (unsent && now - Math.max(unsent.at, ableSince) > SENT_WITHIN_MS)
      this.ledger.report('no silent wait', `${unsent.description}: not sent, although the server is reachable`)
  }

  private checkNothingHeld({ tabs, storage, locks }: SimulatedDevice): void {
    for (const { realm } of tabs.flatMap(({ cachedPage }) => cachedPage ?? [])) {
      if (storage.transactions.findUncommitted(realm).length > 0)
        this.ledger.report('nothing held', 'a page that was left has an open transaction')
      if (locks?.isRequestedBy(realm))
        this.ledger.report('nothing held', 'a page that was left holds or awaits the lock')
    }
  }

  /** Checks that the latest action on each item is visible offline, unless another user has changed the item since. */
  private checkOfflineView(device: SimulatedDevice, page: SimulatedPage): void {
    const { now } = this.clock
    const listId = screen.findDisplayedListId(page)
    if (listId === undefined || now - (page.startedAt ?? now) < STARTUP_GRACE_MS) return
    const isStorageHealthy = now - (this.storageFaultAt.get(device) ?? 0) > SHOWN_WITHIN_MS
    const user = this.desktopUsers.findUser(page)
    const own = this.ledger.actions.filter(
      candidate => candidate.device === device && candidate.user === user && candidate.listId === listId
    )
    for (const name of Object.keys(SIMULATED_SHOP_BY_ITEM_NAME)) {
      const onItem = own.filter(({ names }) => names.includes(name))
      const action = onItem.at(-1)
      if (
        !action ||
        onItem.some(
          candidate =>
            candidate.wasRejected ||
            candidate.change?.detail.overtaken ||
            candidate.isDismissed ||
            candidate.diedWithPage ||
            candidate.wasLostInRestore
        )
      )
        continue
      if (action.page !== page && !(isStorageHealthy && onItem.every(findTimeStoredInBrowser))) continue
      if (action.at <= (this.accountChangedAt.get(device) ?? 0) && action.isFulfilled) continue
      if (now - action.at < SHOWN_WITHIN_MS && action.at >= (page.startedAt ?? 0)) continue
      const isOvertaken = this.ledger.touches.some(
        touch => touch.name === name && touch.at >= action.at && !(touch.by && haveSameDeviceAndUser(touch.by, action))
      )
      if (!isOvertaken && !this.isShown(action, name, page)) {
        this.ledger.report('offline view', `${action.description}: missing from the list shown offline`)
      }
    }
  }

  private isShown(action: SimulatedActionWithOutcome, name: string, page: SimulatedPage): boolean {
    const rows = screen.readDisplayedItemRows(page).filter(row => row.name === name)
    const { kind, expected = {}, parent } = action
    if (kind === 'delete' || kind === 'clear') {
      return !rows.some(
        ({ id }) => action.rows.some(row => row.id === id) || (parent && this.ledger.findItem(id)?.createdBy === parent)
      )
    }
    if (kind === 'undo' && parent?.kind === 'add') {
      return !rows.some(({ id }) => this.ledger.findItem(id)?.createdBy === parent || this.ledger.find(id) === parent)
    }
    const stored = this.site.items().filter(item => item.listId === action.listId && item.name === name)
    if (rows.length === 0) {
      // The row may be in another shop's view, deleted by another user, or newer than this copy of the list.
      const isOwnRow = kind === 'add' || (kind === 'undo' && parent?.kind === 'delete')
      return !isOwnRow || page.url.searchParams.has('loja')
    }
    const states: Partial<Record<keyof DisplayedItemValues, unknown>>[] = [
      expected,
      ...(action.isFulfilled ? stored : [])
    ]
    const aspects = Object.keys(expected) as (keyof DisplayedItemValues)[]
    return rows.some(row => states.some(state => aspects.every(aspect => row[aspect] === state[aspect])))
  }
}
