// Finds what others changed on the open list, and announces it to screen readers.

import { isTemporaryItemId } from '../../outbox/entry.ts'
import { t } from '../../shared/texts.ts'
import { type DisplayedItem, readDisplayedItem } from './item-rows.ts'

/** The maximum number of items that a message names. Any further items are counted. */
const MAX_NAMES = 3
/** Changes that arrive within this time make one announcement. */
const ANNOUNCEMENT_DELAY_MS = 700

/** The kinds of change that the server attributes (src/lists/history/authors.ts). */
export type AuthoredKind = 'added' | 'removed' | 'ticked' | 'edited'

export interface RemoteChange {
  kind: AuthoredKind | 'unticked'
  /** The author's name; empty if it is the user's own account on another device, or is not disclosed. */
  who: string
  item: DisplayedItem
  /** The item before an edit. */
  earlier?: DisplayedItem
}

type ItemSnapshot = ReadonlyMap<string, DisplayedItem>

/** Returns the items that a list currently shows, by id. Unsent additions are left out, as they will get another id. */
export function snapshotDisplayedItems(list: Element): ItemSnapshot {
  const items = Array.from(list.querySelectorAll('li[data-item]:not(.gone)'), readDisplayedItem)
  return new Map(items.filter(({ id }) => !isTemporaryItemId(id)).map(item => [item.id, item]))
}

const EDITABLE_FIELDS = [
  'name',
  'thousandths',
  'unit',
  'note',
  'shop',
  'aisle',
  'price',
  'pricePer',
  'shelfPrice',
  'shelfUnit',
  'urgentAt',
  'snoozedUntil'
] as const

/**
 * Compares two snapshots.
 * @param findAuthor returns who made a change, or undefined if that is unknown or was this device
 */
export function findRemoteChanges(
  before: ItemSnapshot,
  after: ItemSnapshot,
  findAuthor: (id: string, kind: AuthoredKind | 'restored') => string | undefined
): RemoteChange[] {
  const changes: RemoteChange[] = []
  const add = (authored: AuthoredKind, item: DisplayedItem, details: Partial<RemoteChange> = {}) => {
    const who = findAuthor(item.id, authored)
    if (who !== undefined) changes.push({ kind: authored, who, item, ...details })
  }
  for (const [id, item] of after) {
    const earlier = before.get(id)
    if (!earlier && !item.isTicked && findAuthor(id, 'restored')) add('added', item, { kind: 'unticked' })
    else if (!earlier) add(item.isTicked ? 'ticked' : 'added', item)
    else if (earlier.isTicked !== item.isTicked) add('ticked', item, item.isTicked ? {} : { kind: 'unticked' })
    else if (EDITABLE_FIELDS.some(field => earlier[field] !== item[field])) add('edited', item, { earlier })
  }
  for (const [id, item] of before) if (!after.has(id)) add('removed', item)
  return changes
}

function formatNames(changes: readonly RemoteChange[]): string {
  const names = changes.slice(0, MAX_NAMES).map(({ item }) => item.name)
  return changes.length > MAX_NAMES ? `${names.join(', ')} +${changes.length - MAX_NAMES}` : names.join(', ')
}

/** Returns one sentence, without a full stop, for each author and kind of change. */
export function describeRemoteChanges(changes: readonly RemoteChange[]): string[] {
  const groups = new Map<string, RemoteChange[]>()
  for (const change of changes) {
    const key = `${change.kind} ${change.who}`
    groups.set(key, [...(groups.get(key) ?? []), change])
  }
  return Array.from(groups.values(), group => {
    const { kind, who } = group[0] as RemoteChange
    return t(who ? `news.js.${kind}By` : `news.js.${kind}`, { who, names: formatNames(group) })
  })
}

/** The latest unannounced change of each item, by id. */
const unannounced = new Map<string, RemoteChange>()
let isScheduled = false

export function announceRemoteChanges(changes: readonly RemoteChange[]): void {
  for (const change of changes) {
    const { id } = change.item
    const wasAdded = unannounced.get(id)?.kind === 'added'
    if (wasAdded && change.kind === 'removed') unannounced.delete(id)
    else if (!wasAdded || change.kind !== 'edited') unannounced.set(id, change)
  }
  if (unannounced.size === 0 || isScheduled) return
  isScheduled = true
  setTimeout(() => {
    const region = document.getElementById('others')
    const sentences = describeRemoteChanges(Array.from(unannounced.values()))
    if (region) region.textContent = sentences.map(sentence => `${sentence}.`).join(' ')
    unannounced.clear()
    isScheduled = false
  }, ANNOUNCEMENT_DELAY_MS)
}
