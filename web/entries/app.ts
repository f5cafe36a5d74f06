// Loaded on every page. All pages work without it: it avoids reloads, and retries when no server answers.

import '../elements/toast-region.ts'
import { restoreDraft } from '../elements/draft.ts'
import { ItemList } from '../elements/item-list.ts'
import { ListChanges } from '../elements/list-actions.ts'
import { reportSiteState } from '../elements/notices.ts'
import '../elements/quantity-stepper.ts'
import '../elements/add-item.ts'
import '../elements/outbox-state.ts'
import '../elements/outage-reload.ts'
import '../elements/auto-resubmit.ts'
import '../outbox/sign-out.ts'
import { isCachedPage, startOutbox } from '../outbox/page-outbox.ts'
import { watchLists } from '../shared/live-updates.ts'
import '../shared/menus.ts'
import { keepListsHere } from '../shared/register-worker.ts'
import '../shared/times.ts'

function hasEarlier(): boolean {
  try {
    return Object.keys(sessionStorage).some(name => name.startsWith('carrinho-kept-'))
  } catch {
    // Storage is off.
    return false
  }
}
if (hasEarlier())
  import('./legacy-outbox.ts').then(({ takeOverEarlier }) => takeOverEarlier()).then(startOutbox, startOutbox)
else startOutbox()

/** Fetched once. If that fails, the list replaces its rows instead of morphing them. */
let fetched: Promise<Partial<typeof import('./morph.ts')>> | undefined
const fetchMorph = () => {
  fetched ??= import('./morph.ts').catch(() => ({}))
  return fetched
}
ItemList.morphing = async () => (await fetchMorph()).morph
const list = document.querySelector('item-list')
if (list) {
  for (const begin of ['pointerdown', 'keydown']) addEventListener(begin, fetchMorph, { once: true })
  addEventListener('load', () => {
    watchLists(
      () => list.number,
      news => list.hear(news),
      reportSiteState
    )
    keepListsHere(() => Promise.all([fetchMorph(), fetchHints()])).catch(() => {})
  })
}

restoreDraft()
const entry = document.querySelector<HTMLTextAreaElement>('#quick textarea')
const fetchHints = (): Promise<Partial<typeof import('./hints.ts')>> => import('./hints.ts').catch(() => ({}))
ListChanges.editing = ItemList.filtering = fetchHints
if (list && isCachedPage()) void list.resumeCachedPage()
entry?.addEventListener('focus', fetchHints, { once: true })
const lookForText = () => {
  if (entry && (entry.value || entry === document.activeElement)) void fetchHints()
}
// The field may be in use before this runs. After Back, the browser restores its text only by `pageshow`.
lookForText()
addEventListener('pageshow', lookForText)
