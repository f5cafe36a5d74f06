// Describes other users' changes to the open list in a sentence, for a polite screen reader announcement.

import { t } from '../shared/texts.ts'
import { findItemRowCheckbox, readItemNameFromRow } from './item-rows.ts'

/** The maximum number of items that a message names. Any further items are counted. */
const MAX_NAMES = 3

interface ItemSnapshot {
  type: string
  isTicked: boolean
}

/** Returns the name and ticked state of each item that a list currently shows, by id. */
export const snapshotDisplayedItems = (list: Element): Map<string, ItemSnapshot> =>
  new Map(
    Array.from(list.querySelectorAll('li[data-item]:not(.gone)'), row => [
      row.getAttribute('data-item') ?? '',
      { type: readItemNameFromRow(row), isTicked: findItemRowCheckbox(row)?.checked ?? false }
    ])
  )

const formatNames = (items: readonly ItemSnapshot[]): string => {
  const names = items.slice(0, MAX_NAMES).map(({ type }) => type)
  return items.length > MAX_NAMES ? `${names.join(', ')} +${items.length - MAX_NAMES}` : names.join(', ')
}

export function describeRemoteChanges(
  before: ReadonlyMap<string, ItemSnapshot>,
  after: ReadonlyMap<string, ItemSnapshot>
): string {
  const added = [...after].filter(([id]) => !before.has(id))
  const removed = [...before].filter(([id]) => !after.has(id))
  const ticked = [...after].filter(([id, { isTicked }]) => isTicked && before.get(id)?.isTicked === false)
  const parts = [
    ['list.js.others.came', added],
    ['list.js.others.ticked', ticked],
    ['list.js.others.went', removed]
  ] as const
  const nonEmpty = parts.filter(([, items]) => items.length > 0)
  if (nonEmpty.length === 0) return t('list.js.others')
  return nonEmpty.map(([key, items]) => t(key, { names: formatNames(items.map(([, item]) => item)) })).join(' ')
}
