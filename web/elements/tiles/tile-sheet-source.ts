// Fetches a list's sheet of tiles, and holds a copy of it. The service worker caches what is fetched here.

import { readAccountIdFromPage } from '../../shared/account.ts'
import { withDeadline } from '../../shared/deadline.ts'
import { createElement, parseHtmlPage } from '../../shared/dom.ts'
import { fetchOwnAppResponse, sleep } from '../../shared/request.ts'
import type { ItemListElement } from '../list/item-list.ts'
import { readListVersion } from '../list/item-rows.ts'

const TIMEOUT_MS = 10_000
/** How long an outdated copy waits for the network before it is shown. */
const FRESH_COPY_WAIT_MS = 300
const CACHE_TIMEOUT_MS = 1_000
/** The copy is refreshed once the list has not changed for this long, so that a trip's ticks cause few requests. */
const QUIET_MS = 30_000

export interface TileSheetCopy {
  /** The element `#tiles`, to be cloned. */
  sheet: HTMLElement
  /** The list's version when the sheet was rendered. */
  version: number
  stylesheetUrl: string
  texts: Partial<Record<string, string>>
}

const hasBasket = (list: Element): boolean => list.querySelector('input[name="done"]:checked') !== null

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
  private timer?: number
  private hadBasket: boolean

  constructor(list: ItemListElement, path: string) {
    this.list = list
    this.path = path
    this.hadBasket = hasBasket(list)
    list.addEventListener('items-changed', () => this.scheduleRefresh())
  }

  private get isFresh(): boolean {
    return this.copy !== undefined && this.copy.version >= readListVersion(this.list)
  }

  /** Returns the best copy that is available soon, with its styles loaded. Undefined if there is none. */
  async load(): Promise<TileSheetCopy | undefined> {
    const refreshing = this.refresh()
    if (!this.isFresh) {
      const [cached] = await Promise.all([
        this.copy ?? this.findCached(),
        Promise.race([refreshing, sleep(FRESH_COPY_WAIT_MS)])
      ])
      if (!cached) await refreshing
      this.copy ??= cached
    }
    const { copy } = this
    return copy && (await loadStylesheet(copy.stylesheetUrl)) ? copy : undefined
  }

  /** Fetches the sheet, unless the copy is as new as the list. Returns the copy if it then is. */
  async refresh(): Promise<TileSheetCopy | undefined> {
    // A request that is under way may be older than the list.
    if (this.fetching) await this.fetching
    if (!this.isFresh) {
      this.fetching ??= this.fetchCopy()
      await this.fetching
    }
    return this.isFresh ? this.copy : undefined
  }

  private async fetchCopy(): Promise<void> {
    // With `purpose`, the server leaves a flash message for the next page.
    const headers = { accept: 'text/html', purpose: 'prefetch' }
    const response = await fetchOwnAppResponse(this.path, { headers, timeoutMs: TIMEOUT_MS })
    this.copy = (response?.ok && this.parse(response.text)) || this.copy
    this.fetching = undefined
  }

  private async findCached(): Promise<TileSheetCopy | undefined> {
    try {
      const response = await withDeadline(caches.match(this.path, { ignoreVary: true }), CACHE_TIMEOUT_MS)
      return response && this.parse(await response.text())
    } catch {
      // There are no caches on plain HTTP.
      return undefined
    }
  }

  /** Returns undefined for the login page, the page of an earlier release, and the sheet of another account or list. */
  private parse(html: string): TileSheetCopy | undefined {
    const page = parseHtmlPage(html)
    const sheet = page.getElementById('tiles')
    const stylesheetUrl = page.querySelector('link[href^="/static/tiles."]')?.getAttribute('href')
    if (!sheet || !stylesheetUrl || page.body.dataset.user !== readAccountIdFromPage()) return undefined
    // A first list has the id 0 until its first change.
    const listIds = [Number(sheet.dataset.list), this.list.listId]
    if (!listIds.includes(0) && listIds[0] !== listIds[1]) return undefined
    const texts = JSON.parse(page.getElementById('texts')?.textContent ?? '{}') as TileSheetCopy['texts']
    return { sheet, version: Number(sheet.dataset.version), stylesheetUrl, texts }
  }

  private scheduleRefresh(): void {
    clearTimeout(this.timer)
    if (this.isFresh || this.list.isOffline) return
    // A trip ends with an empty basket, and the next connection may be days away.
    const isTripOver = this.hadBasket && !hasBasket(this.list)
    this.hadBasket = hasBasket(this.list)
    this.timer = setTimeout(() => void this.refresh(), isTripOver ? 0 : QUIET_MS)
  }
}
