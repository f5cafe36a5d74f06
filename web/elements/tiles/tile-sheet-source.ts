// Fetches a list's sheet of tiles, and holds a copy of it. The service worker caches what is fetched here.

import { HOUR_MS } from '../../../src/shared/time.ts'
import { withDeadline } from '../../shared/deadline.ts'
import { createElement } from '../../shared/dom.ts'
import { fetchOwnAppResponse, sleep } from '../../shared/request.ts'
import type { ItemListElement } from '../list/item-list.ts'
import { readListVersion } from '../list/item-rows.ts'
import { findCachedSheet, parseSheetCopy, type TileSheetCopy } from './sheet-copy.ts'

const TIMEOUT_MS = 10_000
/** How long an outdated copy waits for the network before it is shown. */
const FRESH_COPY_WAIT_MS = 300
/** The copy is refreshed once the list has not changed for this long, so that a trip's ticks cause few requests. */
const QUIET_MS = 30_000

const hasBasket = (list: Element): boolean => list.querySelector('input[name="done"]:checked') !== null

/** Returns a number that grows when a recipe is added. Only the server's rows count, because only it keeps a recipe. */
const measureRecipeMarks = (list: Element): number =>
  Array.from(list.querySelectorAll('[id^="item-"][data-needs]'), row => row.getAttribute('data-needs')).join().length

/** Adds a stylesheet to the page. Returns false if it cannot be loaded. */
async function loadStylesheet(href: string): Promise<boolean> {
  if (document.querySelector(`link[href="${href}"]`)) return true
  const link = Object.assign(createElement('link'), { rel: 'stylesheet', href })
  const loading = new Promise<boolean>(resolve => {
    for (const type of ['load', 'error']) link.addEventListener(type, () => resolve(type === 'load'))
  })
  document.head.append(link)
  const isLoaded = await withDeadline(loading, TIMEOUT_MS).catch(() => false)
  if (!isLoaded) link.remove()
  return isLoaded
}

export class TileSheetSource {
  private readonly list: ItemListElement
  private readonly path: string
  private copy: TileSheetCopy | undefined
  private fetching: Promise<void> | undefined
  private fetchedAt = 0
  private timer?: number
  private hadBasket: boolean
  private recipeMarks: number
  /** Stays set until the next request, so that a further change does not put it off. */
  private isUrgent = false

  constructor(list: ItemListElement, path: string) {
    this.list = list
    this.path = path
    this.hadBasket = hasBasket(list)
    this.recipeMarks = measureRecipeMarks(list)
    list.addEventListener('items-changed', () => this.scheduleRefresh())
  }

  private get isFresh(): boolean {
    return this.copy !== undefined && this.copy.version >= readListVersion(this.list)
  }

  /** This week's dishes and the first selection of the last trip also change with time. */
  private get isDue(): boolean {
    return !this.isFresh || Date.now() - this.fetchedAt > HOUR_MS
  }

  /** Returns the best copy that is available soon, with its styles loaded. Undefined if there is none. */
  async load(): Promise<TileSheetCopy | undefined> {
    const refreshing = this.refresh()
    if (this.isDue) {
      const [cached] = await Promise.all([
        this.copy ?? findCachedSheet(this.list, this.path),
        Promise.race([refreshing, sleep(FRESH_COPY_WAIT_MS)])
      ])
      // A copy in another language is better than none only without a connection.
      if (cached?.language !== document.documentElement.lang) await refreshing
      this.copy ??= cached
    }
    const { copy } = this
    return copy && (await loadStylesheet(copy.stylesheetUrl)) ? copy : undefined
  }

  /** Fetches the sheet if that is due. Returns the copy if it is then as new as the list. */
  async refresh(): Promise<TileSheetCopy | undefined> {
    // A request that is under way may be older than the list.
    if (this.fetching) await this.fetching
    if (this.isDue) {
      this.fetching ??= this.fetchCopy()
      await this.fetching
    }
    return this.isFresh ? this.copy : undefined
  }

  private async fetchCopy(): Promise<void> {
    this.isUrgent = false
    // With `purpose`, the server leaves a flash message for the next page.
    const headers = { accept: 'text/html', purpose: 'prefetch' }
    const response = await fetchOwnAppResponse(this.path, { headers, timeoutMs: TIMEOUT_MS })
    const copy = response?.ok && parseSheetCopy(this.list, response.text)
    if (copy) [this.copy, this.fetchedAt] = [copy, Date.now()]
    this.fetching = undefined
  }

  private scheduleRefresh(): void {
    clearTimeout(this.timer)
    if (this.isFresh || this.list.isOffline) return
    // A trip ends with an empty basket, and the next connection may be days away.
    const isTripOver = this.hadBasket && !hasBasket(this.list)
    this.hadBasket = hasBasket(this.list)
    // An undo may take a purchase out of the last trip again.
    const hasUndone = this.list.ownEntries.slice(-1)[0]?.action === 'anular'
    const hasNewRecipe = measureRecipeMarks(this.list) > this.recipeMarks
    this.recipeMarks = measureRecipeMarks(this.list)
    this.isUrgent ||= isTripOver || hasUndone || hasNewRecipe
    this.timer = setTimeout(() => void this.refresh(), this.isUrgent ? 0 : QUIET_MS)
  }
}
