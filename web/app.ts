// On every page: what the list needs at the first tap, and the page of an outage. All of it works without this file: it spares
// reloads, and keeps trying when a server does not answer.

import './elements/toast-region.ts'
import { restoreDraft } from './elements/draft.ts'
import { ItemList } from './elements/item-list.ts'
import { ListChanges } from './elements/list-changes.ts'
import './elements/quantity-stepper.ts'
import './elements/add-item.ts'
import './elements/outbox-state.ts'
import './elements/try-again.ts'
import './elements/send-again.ts'
import './outbox/leaving.ts'
import { startOutbox } from './outbox/page.ts'
import './shared/menus.ts'
import './shared/times.ts'

function hasEarlier(): boolean {
  try {
    return Object.keys(sessionStorage).some(name => name.startsWith('carrinho-kept-'))
  } catch {
    // Storage is off.
    return false
  }
}
if (hasEarlier()) import('./earlier.ts').then(({ takeOverEarlier }) => takeOverEarlier()).then(startOutbox, startOutbox)
else startOutbox()

/** Once; where it cannot be had, the list goes without. */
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
    import('./live.ts')
      .then(async ({ watchLists, keepListsHere }) => {
        watchLists(
          () => list.number,
          news => list.hear(news)
        )
        // What is needed later is to be there without a signal, too.
        if (await keepListsHere()) await Promise.all([fetchMorph(), fetchHints()])
      })
      .catch(() => {})
  })
}

restoreDraft()
const entry = document.querySelector<HTMLTextAreaElement>('#quick textarea')
const fetchHints = (): Promise<Partial<typeof import('./hints.ts')>> => import('./hints.ts').catch(() => ({}))
ListChanges.editing = fetchHints
entry?.addEventListener('focus', fetchHints, { once: true })
const lookForText = () => {
  if (entry && (entry.value || entry === document.activeElement)) void fetchHints()
}
// Somebody may be at it before this runs; what was typed before Back is there again only when the page is.
lookForText()
addEventListener('pageshow', lookForText)
