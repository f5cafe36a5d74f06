import { getOutboxEntryListVersion, isPendingOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'
import {
  findOutboxEntriesNotYetInPage,
  getOptimisticRowUpdates,
  type RenderedListStamp
} from '../../outbox/optimistic-row-states.ts'
import {
  hasMemoryOnlyOutboxEntries,
  isPageFromOfflineCache,
  onOutboxChange,
  pageOutbox,
  pageRequestedAt,
  pruneCompletedOutboxEntries,
  redirectToLoginWithOutboxState
} from '../../outbox/page-outbox.ts'
import { readAccountIdFromPage } from '../../shared/account.ts'
import type { ListIdAndVersion } from '../../shared/connectivity-check.ts'
import { parseHtmlPage, querySelectorOrThrow } from '../../shared/dom.ts'
import { sleep } from '../../shared/request.ts'
import { ItemActionsPanel } from '../editor/item-panel.ts'
import { isTypingQuickEntryDraft, reloadPageKeepingDraft } from '../entry/draft.ts'
import { createAuthorFinder, findSeenVersion } from './change-authors.ts'
import { dispatchListEvent, showFreshRows } from './fresh-rows.ts'
import { findEnclosingRowElement, findRowQuantityButton, readListVersion } from './item-rows.ts'
import { attachKeyboardNavigation } from './keyboard-navigation.ts'
import { isAmidBacklog, ListUserActionHandler } from './list-actions.ts'
import { copyListHeaderFromFreshPage, fetchListHtmlPage } from './list-page-refresh.ts'
import { applyOutboxEntriesToListDom, markRowsWithUnsentChanges, placeTickedRows } from './optimistic-updates.ts'
import { INITIAL_RETRY_MS, RefreshingListElement, type RefreshResult } from './refreshing-list.ts'
import { keepRowsInPlace } from './scroll-anchor.ts'
import type { filterByShop } from './shop-filter.ts'
import { TAP_PAUSE_MS } from './tap-guard.ts'

const MORPH_TIMEOUT_MS = 10_000
/** The delay before a page that came from a lagging database node is fetched again. */
const STALE_RETRY_MS = 1_000
/** How long a refresh waits for the next entry of a backlog, so that the list is not fetched once for each entry. */
const BACKLOG_PAUSE_MS = 2_000

/**
 * The custom element of a shopping list: the server's HTML with the pending outbox entries applied to it. Rows stay in
 * place until a while after the last tap; then they are updated to the server's state, row by row.
 */
export class ItemListElement extends RefreshingListElement {
  /** Loads the morph function; app.ts sets this. Without it the rows are replaced. */
  static loadMorph: () => Promise<((list: Element, fresh: Element) => unknown) | undefined> = async () => undefined
  /** Loads the shop filter for cached pages; app.ts sets this. */
  static loadShopFilter: () => Promise<{ filterByShop?: typeof filterByShop }> = async () => ({})

  /** timing-actions.ts replaces this with the function of row-placement.ts. */
  placeRows = placeTickedRows

  readonly changes: ListUserActionHandler = new ListUserActionHandler(this)
  private readonly panel = new ItemActionsPanel(this, this.changes)
  /** The server's latest HTML, without local changes. */
  private serverHtml = ''
  /** The keys of the outbox entries that the rows already show. */
  private appliedKeys = new Set<string>()
  /** The keys of the additions that are shown without waiting for the server. */
  private readonly earlyKeys = new Set<string>()
  /** When `serverHtml` was requested. */
  private requestedAt = pageRequestedAt
  /** The keys of this list's pending entries, as last seen. The list refreshes when one is no longer pending. */
  private pendingKeys = new Set<string>()
  /** Until when refreshes are postponed, by `performance.now()`. */
  private backlogPauseEndsAt = 0
  /** The outbox has changed since the rows were last rebuilt. */
  private needsRedraw = false
  /** The version of this page's own latest change. */
  private ownVersion = 0
  /** While this list has no id yet, the update may concern any list. */
  private lastLiveUpdate = { list: 0, version: 0 }

  connectedCallback(): void {
    this.serverHtml = (document.getElementById('ways')?.outerHTML ?? '') + this.outerHTML
    // With scripts each tick is saved at once, so other controls need not submit the rows' form.
    for (const control of document.querySelectorAll('[form="items"]')) {
      for (const name of ['form', 'formaction']) control.removeAttribute(name)
    }
    // Listens to clicks, because a `submit` event identifies its button only from Safari 15.4.
    this.addEventListener('click', event => this.onClick(event), true)
    this.addEventListener('change', ({ target }) => this.tick(target as HTMLInputElement))
    this.addEventListener('submit', event => event.preventDefault())
    this.panel.connect()
    attachKeyboardNavigation(this)
    onOutboxChange(this.showOutbox)
    if (!isPageFromOfflineCache()) void pruneCompletedOutboxEntries(this.copy)
    // Saves boxes that were ticked before this script ran. Browsers do not restore them (`autocomplete="off"`).
    for (const box of this.querySelectorAll<HTMLInputElement>('input[name="done"]'))
      if (box.checked !== box.defaultChecked) this.tick(box)
  }

  private tick(box: HTMLInputElement): void {
    if (box.name !== 'done') return
    this.taps.pause()
    this.changes.tick(box)
  }

  /** Handles a live update: refreshes, unless the page already shows that version. */
  onLiveUpdate({ list, version }: ListIdAndVersion): void {
    const ownListId = this.listId
    if (ownListId > 0 && list !== ownListId) return
    if (version === null) {
      if (ownListId > 0) void this.refresh()
    } else {
      this.lastLiveUpdate = { list, version }
      this.catchUp()
    }
  }

  protected override async refreshForUpdate(): Promise<void> {
    // A lower version also needs a refresh: the database may have been restored.
    if (!this.isOffline && [this.version, this.ownVersion].includes(this.lastLiveUpdate.version)) return
    // The update may be that of a pending entry, whose response causes a refresh anyway.
    if (this.isOffline || this.pendingKeys.size > 0) this.refreshWhenQuiet()
    else await super.refreshForUpdate()
  }

  /** Fetches the list, and shows it once the taps have stopped. `highlightNew` highlights the added rows. */
  override async refresh(highlightNew = false): Promise<void> {
    if (performance.now() < this.backlogPauseEndsAt) return this.refreshWhenQuiet()
    if (this.isOffline && this.needsRedraw && !this.panel.holdsRows) await this.redraw()
    const previousIds = new Set(Array.from(this.querySelectorAll('li'), row => row.id))
    await super.refresh()
    if (highlightNew)
      for (const row of this.querySelectorAll('li')) if (!previousIds.has(row.id)) row.classList.add('new')
  }

  protected async fetchList(): Promise<RefreshResult | undefined> {
    const { lastLiveUpdate } = this
    const requestedAt = Date.now()
    const fetched = await fetchListHtmlPage(this.sourceUrl, findSeenVersion(this.version, this.ownEntries))
    const morph = await this.getMorph()
    if (!fetched) return undefined
    if (fetched === 'signedOut' || (fetched === 'otherAccount' && pageOutbox.pending.length > 0))
      return { isUrgent: true, show: redirectToLoginWithOutboxState }
    if (typeof fetched === 'string') return { isUrgent: true, show: () => location.reload() }
    // Once its owner has handed a first list over to another member, `/carrinho/` refers to a new list.
    const isHandedOver = this.listId > 0 && fetched.listId !== this.listId
    // Another release's rows need its script, and another role needs other controls.
    const needsReload = fetched.isOtherRelease || fetched.isOtherRole || isHandedOver
    // The reload waits while it would interrupt or lose something.
    if (needsReload && (isTypingQuickEntryDraft() || hasMemoryOnlyOutboxEntries())) this.taps.pause()
    if (fetched.isOtherRelease && this.panel.isOpen) this.taps.pause()
    const show = () => {
      if (isHandedOver) history.replaceState(null, '', `${this.path}/${location.search}`)
      if (needsReload) return reloadPageKeepingDraft()
      this.serverHtml = fetched.html
      this.requestedAt = requestedAt
      delete document.body.dataset.saved
      this.show(fetched.page, morph)
      const isStale = lastLiveUpdate.list === this.listId && lastLiveUpdate.version > this.version
      if (isStale && !document.hidden) this.refreshWhenQuiet(STALE_RETRY_MS)
      if (location.pathname + location.search !== this.sourceUrl) history.replaceState(null, '', this.sourceUrl)
    }
    return { show }
  }

  protected override async retryRefresh(): Promise<void> {
    // After the first failure, additions that were not shown optimistically must be shown.
    this.needsRedraw ||= this.retryMs === INITIAL_RETRY_MS
    if (this.needsRedraw && this.holdMs === 0) await this.redraw()
    await super.retryRefresh()
  }

  /** Filters and refreshes a page from the service worker, which serves the whole list for the URL of a single shop. */
  async resumeCachedPage(): Promise<void> {
    const shop = this.sourceUrl.includes('loja=') ? null : new URLSearchParams(location.search).get('loja')
    const { filterByShop } = shop === null ? {} : await ItemListElement.loadShopFilter()
    if (shop !== null && filterByShop && isPageFromOfflineCache()) {
      this.serverHtml = filterByShop(this.serverHtml, shop)
      for (const link of document.querySelectorAll<HTMLAnchorElement>('.fields a')) link.search = location.search
      await this.redraw()
    }
    await this.refresh()
  }

  /** Refreshes without the pause after the last tap. */
  refreshNow(): Promise<void> {
    this.taps.endPause()
    return this.refresh()
  }

  /** Rebuilds the rows once the taps have stopped, with or without a connection. */
  redrawWhenQuiet(): void {
    this.needsRedraw = true
    this.refreshWhenQuiet()
  }

  dismissPanel(): void {
    this.panel.dismiss()
  }

  /** Shows the list of a server's page, with the outbox applied to it. */
  private show(page: Document, morph?: (list: Element, fresh: Element) => unknown): void {
    const fresh = page.querySelector('item-list')
    if (!fresh) return
    const entries = this.findEntriesToShow({ ...this.copy, version: readListVersion(fresh) })
    this.appliedKeys = new Set(entries.map(({ key }) => key))
    this.needsRedraw = false
    applyOutboxEntriesToListDom(fresh, entries)
    markRowsWithUnsentChanges(fresh, entries)
    if (entries.some(({ fields }) => fields.done ?? fields.was)) fresh.querySelector('#old-basket')?.remove()
    this.placeRows(fresh, this.isOffline)
    showFreshRows(this, fresh, createAuthorFinder(page, this.ownEntries), () => {
      if (morph) morph(this, fresh)
      else this.panel.keepOpenDuring(() => this.replaceChildren(...fresh.childNodes))
      this.panel.update()
      for (const box of this.querySelectorAll<HTMLInputElement>('input[name="done"]')) box.checked = box.defaultChecked
      copyListHeaderFromFreshPage(page)
      this.showPrices(entries, page)
    })
  }

  /** Updates the prices. Until the script for that has loaded, shows the sum of the server's `page`. */
  private showPrices(entries: readonly OutboxEntry[], page?: Document): void {
    const [sum, serverSum] = [document, page].map(source => source?.querySelector('price-sum'))
    if (sum?.update) sum.update(this, entries)
    else if (sum && serverSum) sum.textContent = serverSum.textContent
  }

  protected get holdMs(): number {
    return this.panel.holdsRows ? TAP_PAUSE_MS : this.taps.remainingMs
  }

  /** This device's outbox entries for the list. */
  get ownEntries(): OutboxEntry[] {
    const { paths } = this.copy
    return pageOutbox.entries.filter(({ list }) => paths.includes(list))
  }

  /** Runs a change to the content above the list, and scrolls so that the rows stay where they are. */
  withStableScroll(change: () => void): void {
    const movedIds = keepRowsInPlace(this, change)
    // Notices that appear while the page loads must not cancel the user's first tap.
    if (document.readyState === 'complete') this.taps.recordMovement(movedIds)
  }

  /** Records the version of this page's own change, so that its live update is ignored. */
  recordOwnChange(entry: OutboxEntry): void {
    this.ownVersion = getOutboxEntryListVersion(entry) ?? this.ownVersion
  }

  /** Whether the list cannot be updated from the server at present. */
  get isOffline(): boolean {
    return pageOutbox.isOffline || this.retryMs > 0 || isPageFromOfflineCache()
  }

  /** The list's id; 0 for a first list until its first change. */
  get listId(): number {
    return Number(this.getAttribute('list'))
  }

  /** The account and the list for new outbox entries. */
  get entryTarget(): Pick<OutboxEntry, 'account' | 'list'> {
    return { account: readAccountIdFromPage(), list: this.path }
  }

  /** The list's path by id. Unlike `/carrinho`, it still refers to this list after a change of owner. */
  private get path(): string {
    return this.listId > 0 ? `/listas/${this.listId}` : this.basePath
  }

  private get copy(): RenderedListStamp {
    return { paths: [this.basePath, this.path], version: this.version, requestedAt: this.requestedAt }
  }

  /**
   * Returns the entries to apply to a copy. An addition is shown optimistically only if necessary, as the server may
   * parse or merge it differently.
   */
  private findEntriesToShow(copy: RenderedListStamp): OutboxEntry[] {
    return findOutboxEntriesNotYetInPage(pageOutbox.entries, copy).filter(
      ({ key, action, hasWaited }) => action !== '' || hasWaited || this.isOffline || this.earlyKeys.has(key)
    )
  }

  private get unshownEntries(): OutboxEntry[] {
    return findOutboxEntriesNotYetInPage(pageOutbox.entries, this.copy).filter(({ key }) => !this.appliedKeys.has(key))
  }

  /** Returns the rows with the whole outbox applied: the list itself, or a copy while an addition is not shown. */
  getCurrentRows(): ParentNode {
    if (this.unshownEntries.length === 0) return this
    const rows = querySelectorOrThrow(parseHtmlPage(this.serverHtml), 'item-list')
    applyOutboxEntriesToListDom(rows, findOutboxEntriesNotYetInPage(pageOutbox.entries, this.copy))
    return rows
  }

  /** A panel changes what its row shows, so an addition to that row must be shown first. */
  private togglePanel(row: Element): void {
    const entries = this.unshownEntries
    const changedIds = entries.flatMap(getOptimisticRowUpdates).map(({ id, replaces }) => replaces ?? id)
    if (changedIds.includes(row.getAttribute('data-item') ?? '')) {
      for (const { key } of entries) this.earlyKeys.add(key)
      this.showOutbox()
    }
    this.panel.toggle(row)
  }

  private get version(): number {
    return readListVersion(this)
  }

  private get basePath(): string {
    return this.getAttribute('base') ?? ''
  }

  private get sourceUrl(): string {
    return this.getAttribute('src') ?? ''
  }

  private onClick(event: MouseEvent): void {
    const row = findEnclosingRowElement(event.target)
    const button = (event.target as Element).closest<HTMLButtonElement>('button')
    if (!button) return
    event.preventDefault()
    this.taps.pause()
    if (row && button === findRowQuantityButton(row)) this.togglePanel(row)
    else if (button.matches('.clear, [name=meus]')) void this.changes.clearBasket(button)
    else if (button.hasAttribute('formaction')) void this.changes.runButton(button)
  }

  /** Applies the outbox entries that are not shown yet, including those of other tabs. */
  readonly showOutbox = (): void => {
    const entries = this.findEntriesToShow(this.copy)
    const unapplied = entries.filter(({ key }) => !this.appliedKeys.has(key))
    for (const { key } of unapplied) this.appliedKeys.add(key)
    const apply = () => {
      // An addition that is shown late must not overwrite the entries after it.
      if (unapplied[0]) applyOutboxEntriesToListDom(this, entries.slice(entries.indexOf(unapplied[0])))
      // An addition may be for another shop.
      if (unapplied.some(({ rows }) => rows)) this.placeRows(this)
    }
    // New rows are inserted at the top, and would push the visible ones down.
    const mayInsertRows = unapplied.flatMap(getOptimisticRowUpdates).some(({ isRemoved }) => isRemoved === false)
    if (mayInsertRows) keepRowsInPlace(this, apply)
    else apply()
    markRowsWithUnsentChanges(this, entries)
    this.showPrices(entries)
    const pendingKeys = new Set(this.ownEntries.filter(isPendingOutboxEntry).map(({ key }) => key))
    const settledKeys = [...this.pendingKeys].filter(key => !pendingKeys.has(key))
    // A receipt only approximates the server's page, and no live update follows one that changed nothing.
    const hasSettled = !unapplied.every(isPendingOutboxEntry) || settledKeys.length > 0
    const settled = this.ownEntries.find(({ key }) => settledKeys.includes(key))
    if (settled) this.backlogPauseEndsAt = isAmidBacklog(settled) ? performance.now() + BACKLOG_PAUSE_MS : 0
    this.needsRedraw ||= hasSettled || unapplied.length > 0
    if (hasSettled || (unapplied.length > 0 && this.isOffline)) this.refreshWhenQuiet()
    this.pendingKeys = pendingKeys
    dispatchListEvent(this, 'rows-updated')
  }

  /** Rebuilds the rows from the server's latest HTML and the outbox, without a request. */
  async redraw(): Promise<void> {
    const morph = await this.getMorph()
    this.show(parseHtmlPage(this.serverHtml), morph)
  }

  private getMorph() {
    return Promise.race([ItemListElement.loadMorph(), sleep(MORPH_TIMEOUT_MS) as Promise<undefined>])
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'item-list': ItemListElement
  }
}
customElements.define('item-list', ItemListElement)
