// Loaded by app.ts on a list's page. It shows the sheet of tiles on top of the list.

import { findCachedSheet } from '../elements/tiles/sheet-copy.ts'
import type { TileAdditions } from '../elements/tiles/tile-additions.ts'
import { TileDialog } from '../elements/tiles/tile-dialog.ts'
import { TileSheetSource } from '../elements/tiles/tile-sheet-source.ts'
import { showIconsOnUnsentRows } from '../elements/tiles/unsent-icons.ts'

let source: TileSheetSource | undefined
let additions: TileAdditions | undefined
let isOpening = false

function connect(link: HTMLAnchorElement) {
  const list = document.querySelector('item-list')
  if (!list) throw new Error('the page has no list')
  source ??= new TileSheetSource(list, link.pathname)
  return { list, source }
}

export async function preload(link: HTMLAnchorElement): Promise<void> {
  const { list, source } = connect(link)
  const copy = (await source.refresh()) ?? (await findCachedSheet(list, link.pathname))
  if (copy) showIconsOnUnsentRows(list, copy.sheet)
}

export async function open(link: HTMLAnchorElement): Promise<boolean> {
  if (isOpening || document.getElementById('tiles')) return true
  const parts = connect(link)
  isOpening = true
  link.setAttribute('aria-busy', 'true')
  const copy = await parts.source.load()
  // This module is in the same bundle. Importing it only now keeps the parser's slow start out of `preload`.
  const { TileAdditions } = await import('../elements/tiles/tile-additions.ts')
  additions ??= new TileAdditions(parts.list)
  link.removeAttribute('aria-busy')
  isOpening = false
  if (copy) new TileDialog({ ...parts, additions, copy, link }).open()
  return copy !== undefined
}
