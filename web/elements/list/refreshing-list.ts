import { withJitter } from '../../shared/request.ts'
import { throttle } from '../../shared/throttle.ts'
import { MovingRowTapGuard } from './tap-guard.ts'

export const INITIAL_RETRY_MS = 500
const MAX_RETRY_MS = 5_000
/** The minimum time between two refreshes for live updates. */
const LIVE_PAUSE_MS = 100
/** The guests of a link share a rate limit. */
const POLL_LIVE_PAUSE_MS = 1_000
const POLL_INTERVAL_MS = 5_000
/** The poll delay while the site is unavailable or rate-limits this network. */
const POLL_RETRY_MS = 30_000

/** Shows a response. A loss of access is `isUrgent`: it does not wait while the rows are held. */
export interface RefreshResult {
  show(): void
  isUrgent?: boolean
}

/** The refresh loop of `<item-list>` and `<guest-list>`: decides when the list is fetched and shown. */
export abstract class RefreshingListElement extends HTMLElement {
  readonly taps = new MovingRowTapGuard(this)
  /** Handles a live update. Those that arrive during its request, or in the pause after it, cause one more request. */
  protected readonly catchUp: () => void
  /** The delay before the next attempt while refreshing fails, and otherwise 0. */
  protected retryMs = 0
  protected timer?: number
  /** The latest refresh. */
  private refreshing?: Promise<void>

  constructor(livePauseMs = LIVE_PAUSE_MS) {
    super()
    this.catchUp = throttle(() => this.refreshForUpdate(), livePauseMs)
  }

  /** The time until the rows may change. */
  protected abstract get holdMs(): number

  /** Resolves to undefined if the site is unavailable. */
  protected abstract fetchList(): Promise<RefreshResult | undefined>

  /** Fetches the list and shows it. If the rows are held by then, it is fetched again when they no longer are. */
  refresh(): Promise<void> {
    const refreshing: Promise<void> = this.fetchList().then(result => {
      // A newer refresh has started, so the caller waits for that one.
      if (refreshing !== this.refreshing) return this.refreshing
      this.retryMs = result ? 0 : Math.min(2 * this.retryMs || INITIAL_RETRY_MS, MAX_RETRY_MS)
      if (!result) return this.retryRefresh()
      return this.holdMs > 0 && !result.isUrgent ? this.refreshWhenQuiet() : result.show()
    })
    this.refreshing = refreshing
    return refreshing
  }

  /** Refreshes once the rows are no longer held, or after `delayMs` if they are not. Replaces an earlier schedule. */
  refreshWhenQuiet(delayMs = 250): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => (this.holdMs > 0 ? this.refreshWhenQuiet() : this.refresh()), this.holdMs || delayMs)
  }

  protected async refreshForUpdate(): Promise<void> {
    return this.holdMs > 0 ? this.refreshWhenQuiet() : this.refresh()
  }

  protected async retryRefresh(): Promise<void> {
    // A hidden page refreshes when its stream opens again.
    if (!document.hidden) this.refreshWhenQuiet(withJitter(this.retryMs))
  }
}

/** The loop for a guest link, which has a limited number of event streams: it also polls, if the page is visible. */
export abstract class PollingListElement extends RefreshingListElement {
  constructor() {
    super(POLL_LIVE_PAUSE_MS)
  }

  protected startPolling(): void {
    document.addEventListener('visibilitychange', () => this.refresh())
    this.refreshWhenQuiet(POLL_INTERVAL_MS)
  }

  override async refresh(): Promise<void> {
    clearTimeout(this.timer)
    if (document.hidden) return
    await super.refresh()
    // This replaces the quicker retry that a failure has scheduled.
    this.refreshWhenQuiet(this.retryMs > 0 ? POLL_RETRY_MS : POLL_INTERVAL_MS)
  }
}
