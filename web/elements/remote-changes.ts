// What others did to a list while it was open, in a sentence that a screen reader says when it has a moment.

import { say } from '../shared/texts.ts'
import { boxIn, typeIn } from './item-rows.ts'

/** More are counted, not named. */
const mostNames = 3

interface Seen {
  type: string
  isTicked: boolean
}

/** The items of a list, as it shows them now. */
export const seenOn = (list: Element): Map<string, Seen> =>
  new Map(
    Array.from(list.querySelectorAll('li[data-item]:not(.gone)'), row => [
      row.getAttribute('data-item') ?? '',
      { type: typeIn(row), isTicked: boxIn(row)?.checked ?? false }
    ])
  )

const namesOf = (items: readonly Seen[]): string => {
  const names = items.slice(0, mostNames).map(({ type }) => type)
  return items.length > mostNames ? `${names.join(', ')} +${items.length - mostNames}` : names.join(', ')
}

export function describeChange(before: ReadonlyMap<string, Seen>, after: ReadonlyMap<string, Seen>): string {
  const came = [...after].filter(([id]) => !before.has(id))
  const went = [...before].filter(([id]) => !after.has(id))
  const ticked = [...after].filter(([id, { isTicked }]) => isTicked && before.get(id)?.isTicked === false)
  const parts = [
    ['list.js.others.came', came],
    ['list.js.others.ticked', ticked],
    ['list.js.others.went', went]
  ] as const
  const told = parts.filter(([, items]) => items.length > 0)
  if (told.length === 0) return say('list.js.others')
  return told.map(([key, items]) => say(key, { names: namesOf(items.map(([, item]) => item)) })).join(' ')
}
