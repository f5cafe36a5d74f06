// Loaded on every page except a guest link's. All pages work without it: it avoids reloads, and retries when no server
// responds.

import { readItemNameFromRow } from '../elements/list/item-rows.ts'
import '../shared/bundled-texts.ts'
import type { KeptRecipe } from '../../src/model/recipes/recipe.ts'
import '../elements/messages/toast-region.ts'
import '../elements/list/unseen-changes.ts'
import '../elements/list/items-left.ts'
import { restoreQuickEntryDraft } from '../elements/entry/draft.ts'
import { ItemListElement } from '../elements/list/item-list.ts'
import { hasListPrices } from '../elements/list/item-rows.ts'
import { ListUserActionHandler } from '../elements/list/list-actions.ts'
import { showConnectivityOrLoginNotice } from '../elements/messages/notices.ts'
import '../elements/entry/add-item.ts'
import '../elements/messages/outbox-state.ts'
import '../elements/pages/outage-reload.ts'
import '../elements/pages/auto-resubmit.ts'
import '../elements/pages/revoked-session.ts'
import '../outbox/sign-out.ts'
import { isPageFromOfflineCache, startSendingOutbox } from '../outbox/page-outbox.ts'
import { subscribeToListUpdates } from '../shared/live-updates.ts'
import '../shared/menus.ts'
import { registerServiceWorker } from '../shared/register-worker.ts'
import { loadCompleteStylesheet } from '../shared/stylesheet.ts'
import '../shared/local-times.ts'

/** The build sets this to the URL of hints.ts. */
declare const HINTS_URL: string

function hasLegacyOutbox(): boolean {
  try {
    return Object.keys(sessionStorage).some(name => name.startsWith('carrinho-kept-'))
  } catch {
    // Storage is disabled.
    return false
  }
}
if (hasLegacyOutbox())
  import('./legacy-outbox.ts')
    .then(({ takeOverEarlier }) => takeOverEarlier())
    .then(startSendingOutbox, startSendingOutbox)
else startSendingOutbox()

/** Loaded once. If that fails, the list replaces its rows instead of morphing them. */
let morphModule: Promise<Partial<typeof import('./morph.ts')>> | undefined
const loadMorph = () => {
  morphModule ??= import('./morph.ts').catch(() => ({}))
  return morphModule
}
ItemListElement.loadMorph = async () => (await loadMorph()).morph

/** A script that shows a linked page on top of the list. */
interface Overlay {
  /** Resolves to false if it cannot be shown, so that the link is followed instead. */
  open(link: HTMLAnchorElement): Promise<boolean>
  /** Fetches what `open` needs without a connection. */
  preload?(link: HTMLAnchorElement): Promise<unknown>
}

/** The scripts by their link's selector. */
const OVERLAYS: Record<string, () => Promise<Overlay>> = {
  '.open-tiles': () => import('./tiles.ts'),
  '.bar h1 a': () => import('./switcher.ts')
}

async function openOverlay(link: HTMLAnchorElement, load: () => Promise<Overlay>): Promise<void> {
  const [overlay] = await Promise.all([load().catch(() => undefined), loadCompleteStylesheet()])
  if (!(await overlay?.open(link))) location.assign(link.href)
}

function onOverlayLinkClick(event: MouseEvent): void {
  if (event.ctrlKey || event.metaKey || event.shiftKey) return
  for (const [selector, load] of Object.entries(OVERLAYS)) {
    const link = (event.target as Element).closest<HTMLAnchorElement>(selector)
    if (!link) continue
    event.preventDefault()
    void openOverlay(link, load)
  }
}

const preloadOverlays = (): Promise<unknown> =>
  Promise.allSettled(
    Object.entries(OVERLAYS).map(async ([selector, load]) => {
      const link = document.querySelector<HTMLAnchorElement>(selector)
      if (link) await (await load()).preload?.(link)
    })
  )

/** Fetches the hints without running them, which would block a slow phone just as the list becomes usable. */
const prefetchHints = (): Promise<unknown> => fetch(HINTS_URL).then(response => response.blob())

const list = document.querySelector('item-list')
if (list) {
  document.addEventListener('click', onOverlayLinkClick)
  for (const eventType of ['pointerdown', 'keydown']) addEventListener(eventType, loadMorph, { once: true })
  // Preload the editor, so that it works offline even without a service worker.
  list.addEventListener('click', () => loadHints(), { once: true })
  const onLoad = () => {
    subscribeToListUpdates(
      () => list.listId,
      updates => list.onLiveUpdate(updates),
      showConnectivityOrLoginNotice
    )
    registerServiceWorker(() => Promise.allSettled([loadMorph(), prefetchHints(), preloadOverlays()])).catch(() => {})
  }
  // This script runs after `load` if its first request failed (retry-scripts.ts).
  if (document.readyState === 'complete') onLoad()
  else addEventListener('load', onLoad)
}

if (document.querySelector('quantity-stepper')) import('./stepper.ts').catch(() => {})

restoreQuickEntryDraft()
const quickEntry = document.querySelector<HTMLTextAreaElement>('#quick textarea')
async function loadHints(): Promise<Partial<typeof import('./hints.ts')>> {
  const [, hints] = await Promise.all([loadCompleteStylesheet(), import('./hints.ts').catch(() => ({}))])
  return hints
}
ListUserActionHandler.loadEditor = ItemListElement.loadShopFilter = loadHints
if (list && isPageFromOfflineCache()) void Promise.all([list.resumeCachedPage(), loadHints()])
const lastChange = document.getElementById('last-change')
lastChange?.closest('details')?.addEventListener('toggle', async ({ target }) => {
  lastChange.hidden = true
  if (list && (target as HTMLDetailsElement).open) await (await loadHints()).showLastChange?.(list, lastChange)
})
/** Sums and rows that move need the hints, and so does an untick that joins a purchase with its product's other row. */
const loadHintsForRows = () => {
  const readNames = (rows: string) => Array.from(document.querySelectorAll(rows), readItemNameFromRow)
  const bought = new Set(readNames('.done li'))
  if (
    hasListPrices() ||
    list?.querySelector('#later, [data-own]') ||
    readNames('.items:not(.done) li').some(name => bought.has(name))
  )
    void loadHints()
}
loadHintsForRows()
document.addEventListener('items-changed', loadHintsForRows)
quickEntry?.addEventListener('focus', loadHints, { once: true })
document.addEventListener('open-recipe', async event => {
  event.preventDefault()
  const { detail } = event as CustomEvent<KeptRecipe>
  await loadHints()
  const preview = document.querySelector('entry-preview')
  if (preview?.openRecipe) preview.openRecipe(detail)
  else location.assign(`receitas/${detail.id}${location.search}`)
})
const loadHintsIfInUse = () => {
  if (quickEntry && (quickEntry.value || quickEntry === document.activeElement)) void loadHints()
}
// The field may be in use before this runs. After Back, the browser restores its text only by `pageshow`.
loadHintsIfInUse()
addEventListener('pageshow', loadHintsIfInUse)
