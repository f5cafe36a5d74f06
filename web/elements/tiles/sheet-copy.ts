// Reads a list's sheet of tiles from its page, which the service worker caches.

import { readAccountIdFromPage } from '../../shared/account.ts'
import { withDeadline } from '../../shared/deadline.ts'
import { parseHtmlPage } from '../../shared/dom.ts'
import type { ItemListElement } from '../list/item-list.ts'

const CACHE_TIMEOUT_MS = 1_000

export interface TileSheetCopy {
  /** The element `#tiles`, to be cloned. */
  sheet: HTMLElement
  /** The list's version when the sheet was rendered. */
  version: number
  language: string
  stylesheetUrl: string
  texts: Partial<Record<string, string>>
}

/** Returns undefined for the login page, and for the sheet of another account or list. */
export function parseSheetCopy(list: ItemListElement, html: string): TileSheetCopy | undefined {
  const page = parseHtmlPage(html)
  const sheet = page.getElementById('tiles')
  const stylesheetUrl = page.querySelector('link[href^="/static/tiles."]')?.getAttribute('href')
  if (!sheet || !stylesheetUrl || page.body.dataset.user !== readAccountIdFromPage()) return undefined
  // A first list has the id 0 until its first change.
  const listIds = [Number(sheet.dataset.list), list.listId]
  if (!listIds.includes(0) && listIds[0] !== listIds[1]) return undefined
  const texts = JSON.parse(page.getElementById('texts')?.textContent ?? '{}') as TileSheetCopy['texts']
  return { sheet, version: Number(sheet.dataset.version), language: page.documentElement.lang, stylesheetUrl, texts }
}

export async function findCachedSheet(list: ItemListElement, path: string): Promise<TileSheetCopy | undefined> {
  try {
    const response = await withDeadline(caches.match(path, { ignoreVary: true }), CACHE_TIMEOUT_MS)
    return response && parseSheetCopy(list, await response.text())
  } catch {
    // There are no caches on plain HTTP.
    return undefined
  }
}
