import type { Amount } from '../../../src/model/amounts/units.ts'
import { parseStoredNeeds } from '../../../src/model/row/stored-needs.ts'
import { isSessionEndingPath, isSharedComputer, PUSH_STORAGE_KEY } from '../../shared/account.ts'
import { createNonSubmitButton, setElementTextIfChanged } from '../../shared/dom.ts'
import { t } from '../../shared/texts.ts'
import { type DisplayedItem, findItemRowCheckbox, findItemRowElements } from './item-rows.ts'
import { describeRemoteChanges, type RemoteChange } from './remote-changes.ts'

/** A row counts as seen after this long on the screen. */
const SEEN_AFTER_MS = 4_000
/** A tick treats a change off the screen as seen after this long, because the user has to scroll to its row. */
const OFF_SCREEN_EXPIRY_MS = 120_000
const STORAGE_PREFIX = 'carrinho-unseen-'

/** Importing `listIncreases` would add the table of units to the script of a first visit. */
function mayBeMore(item: DisplayedItem, earlier: DisplayedItem): boolean {
  const [now = [], before = []] = [item, earlier].map(row => parseStoredNeeds(row.needs)?.total ?? [row])
  const isNew = ({ thousandths, unit }: Amount) =>
    !before.some(old => old.unit === unit && old.thousandths >= thousandths)
  return (
    item.thousandths > earlier.thousandths ||
    (item.unit !== '' && earlier.unit === '') ||
    (item.needs !== '' && item.note !== earlier.note && now.some(isNew))
  )
}

/** Whether a change gives the shopper more to buy. */
const needsAttention = ({ kind, item, earlier }: RemoteChange): boolean =>
  kind === 'added' ||
  kind === 'unticked' ||
  (!item.isTicked && (mayBeMore(item, earlier ?? item) || Boolean(item.urgentAt && !earlier?.urgentAt)))

/** Returns an arrow towards a row that is out of sight, or an empty string. */
function getArrowTowards(row: Element): string {
  const { top, bottom } = row.getBoundingClientRect()
  const middle = (top + bottom) / 2
  if (middle < getHeaderBottom()) return '↑'
  return middle > innerHeight ? '↓' : ''
}

const getHeaderBottom = (): number =>
  Math.max(
    0,
    ...Array.from(document.querySelectorAll('.bar, .guest-bar, add-item'), part => part.getBoundingClientRect().bottom)
  )

/** Describes changes in a few words: one by name, and several by count. */
function summarize(changes: readonly RemoteChange[]): string {
  const sentences = describeRemoteChanges(changes)
  const count = changes.length
  if (count === 1) return sentences[0] as string
  if (changes.some(({ kind }) => kind !== 'added')) return t('news.js.changeCount', { count })
  const who = sentences.length === 1 && changes[0]?.who
  return t(who ? 'news.js.addedCountBy' : 'news.js.addedCount', { who, count })
}

/**
 * Marks the rows that others added or raised until the user has seen them. One line in the header names those that arrived
 * while the page was open, and leads to the first.
 */
class UnseenChanges extends HTMLElement {
  /** Who added the items that arrived while the page was open. */
  readonly addedBy = new Map<string, string>()
  private changes = new Map<string, RemoteChange & { expiresAt?: number | undefined }>()
  /** The ids of the items that the line names. Dismissing it leaves their rows marked. */
  private readonly namedIds = new Set<string>()
  private readonly timers = new Map<string, number>()
  private readonly button = createNonSubmitButton('show', '', () => this.showFirst())
  private readonly closeButton = createNonSubmitButton('close', '×', () => this.dismiss())

  connectedCallback(): void {
    this.closeButton.setAttribute('aria-label', t('list.js.forget'))
    for (const type of ['scroll', 'visibilitychange', 'items-changed'])
      document.addEventListener(type, () => this.update())
    try {
      this.changes = new Map(JSON.parse(sessionStorage.getItem(this.storageKey) ?? '[]'))
    } catch {
      // Storage is disabled, so marks last only as long as the page.
    }
    this.update()
  }

  add(changes: readonly RemoteChange[]): void {
    for (const change of changes.filter(needsAttention)) {
      const { id } = change.item
      const isOutOfSight = findItemRowElements(document, id).every(getArrowTowards)
      const expiresAt = isOutOfSight ? Date.now() + OFF_SCREEN_EXPIRY_MS : undefined
      // The first change that the user missed has the amount that they know, and says whether the item is new to them.
      this.changes.set(id, { ...(this.changes.get(id) ?? change), item: change.item, expiresAt })
      this.namedIds.add(id)
      if (change.kind === 'added') this.addedBy.set(id, change.who)
      this.stopTimer(id)
    }
    if (changes.length > 0) this.save()
  }

  /** Returns an item as the user last saw it, if its quantity has gone up since. */
  findLastSeen(id: string): DisplayedItem | undefined {
    const { earlier, expiresAt = Number.POSITIVE_INFINITY } = this.changes.get(id) ?? {}
    return earlier?.isTicked || expiresAt < Date.now() ? undefined : earlier
  }

  markSeen(id: string): void {
    this.removeMark(id)
    this.update()
  }

  private removeMark(id: string): void {
    this.stopTimer(id)
    this.namedIds.delete(id)
    if (!this.changes.delete(id)) return
    for (const row of findItemRowElements(document, id)) row.classList.remove('unread')
    this.save()
  }

  private stopTimer(id: string): void {
    clearTimeout(this.timers.get(id))
    this.timers.delete(id)
  }

  private get storageKey(): string {
    return `${STORAGE_PREFIX}${document.body.dataset.user}-${document.querySelector('item-list')?.getAttribute('list')}`
  }

  private save(): void {
    if (isSharedComputer()) return
    try {
      if (this.changes.size === 0) sessionStorage.removeItem(this.storageKey)
      else sessionStorage.setItem(this.storageKey, JSON.stringify(Array.from(this.changes)))
    } catch {
      // Storage is disabled or full.
    }
  }

  /** Times how long an item's rows are in sight. Returns the arrow towards them. */
  private watchRows(id: string): string {
    const arrows = findItemRowElements(document, id).map(getArrowTowards)
    const isInSight = arrows.includes('')
    if (document.hidden || !isInSight) this.stopTimer(id)
    else if (!this.timers.has(id)) {
      const timer = setTimeout(() => this.markSeen(id), SEEN_AFTER_MS)
      this.timers.set(id, timer)
    }
    return isInSight ? '' : (arrows[0] as string)
  }

  private update(): void {
    // All rows are marked before any is measured, or the browser would lay out the page once for each.
    for (const id of Array.from(this.changes.keys())) {
      const rows = findItemRowElements(document, id)
      if (findItemRowCheckbox(rows[0])?.checked !== false) this.removeMark(id)
      else for (const row of rows) row.classList.add('unread')
    }
    const arrows = new Map(Array.from(this.changes.keys(), id => [id, this.watchRows(id)]))
    const ids = Array.from(this.namedIds)
    if (ids.length === 0) {
      this.replaceChildren()
      return
    }
    setElementTextIfChanged(this.button, summarize(ids.flatMap(id => this.changes.get(id) ?? [])))
    this.button.dataset.arrow = ids.map(id => arrows.get(id)).find(Boolean) ?? ''
    if (!this.button.isConnected) this.append(this.button, this.closeButton)
  }

  private dismiss(): void {
    this.namedIds.clear()
    this.parentElement?.querySelector('summary')?.focus({ preventScroll: true })
    this.update()
  }

  /** Scrolls to the first row that is out of sight, or else to the first one, which then counts as seen. */
  private showFirst(): void {
    const rows = Array.from(this.namedIds).flatMap(id => findItemRowElements(document, id)[0] ?? [])
    const row = rows.find(candidate => getArrowTowards(candidate) !== '') ?? rows[0]
    if (!row) return
    row.scrollIntoView({ block: 'center' })
    findItemRowCheckbox(row)?.focus({ preventScroll: true })
    row.classList.add('new')
    this.markSeen(row.getAttribute('data-item') ?? '')
  }
}

// The stored marks contain item names, notifications must not resume, and some browsers ignore `Clear-Site-Data`.
addEventListener('submit', ({ target }) => {
  if (!isSessionEndingPath((target as Element).getAttribute('action') ?? '')) return
  try {
    for (const key of Object.keys(sessionStorage)) if (key.startsWith(STORAGE_PREFIX)) sessionStorage.removeItem(key)
    localStorage.removeItem(PUSH_STORAGE_KEY)
  } catch {
    // Storage is disabled.
  }
})

declare global {
  interface HTMLElementTagNameMap {
    'unseen-changes': UnseenChanges
  }
}
customElements.define('unseen-changes', UnseenChanges)
