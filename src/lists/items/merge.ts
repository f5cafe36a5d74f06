import { fold, isLonger } from '../../shared/text.ts'
import type { ItemContent } from '../changes/diff.ts'
import { hashesIn, joined, MAX_OF_ITEM } from '../pictures/hashes.ts'
import { MAX_NOTE } from '../quick-entry/entries.ts'
import { shopsKey } from '../shops/shop-names.ts'
import { isQuantity, unitFor, unitKey } from './quantity.ts'

/** What an item on the list was, and what it becomes. */
interface Merged<I> {
  item: I
  now: ItemContent
}

/** Undefined where a sum is more than the largest quantity. */
type Merging<I> =
  | {
      changed: Merged<I>[]
      news: ItemContent[]
      /** For each addition its place in `changed` or, counted on from there, in `news`. */
      each: number[]
      /** The additions that were not counted, as they are to buy already. */
      again: number[]
    }
  | undefined

interface Row {
  now: ItemContent
  /** A line of this addition was ticked. */
  wasTicked: boolean
  /** It was to buy before this addition. */
  wasOpen: boolean
}

/** Items with the same key may be merged, if their shops allow it. */
export const nameOf = ({ type, unit }: Pick<ItemContent, 'type' | 'unit'>): string => `${fold(type)}\n${unitKey(unit)}`
const shopsOf = ({ shop }: ItemContent): string => shopsKey(shop)

/** Joins two notes, unless `there` has `added` as whole lines. Undefined where the result is too long for a note. */
function bothNotes(there: string, added: string): string | undefined {
  if (added === '' || `\n${there}\n`.includes(`\n${added}\n`)) return there
  const both = there === '' ? added : `${there}\n${added}`
  return isLonger(both, MAX_NOTE) ? undefined : both
}

/** Joins the pictures of two items; undefined where they are too many for one item. */
function bothPictures(there: string | null, added: string | null): string | null | undefined {
  if (added === null) return there
  const both = [...new Set([...hashesIn(there), ...hashesIn(added)])]
  return both.length > MAX_OF_ITEM ? undefined : joined(both)
}

/**
 * Whether `added` is more of an item with the same name and unit: both have the same shop, or one of them has none. What is
 * added as ticked off, being in the basket, is not added to an item that is still to buy. Items whose notes or pictures do not
 * fit into one stay apart.
 */
const isMoreOf = (there: ItemContent, added: ItemContent): boolean =>
  (shopsOf(there) === '' || shopsOf(added) === '' || shopsOf(there) === shopsOf(added)) &&
  bothNotes(there.note, added.note) !== undefined &&
  bothPictures(there.pictures, added.pictures) !== undefined &&
  (added.doneAt === null || there.doneAt !== null)

/** How well they fit: the same shop counts most, then whether both are ticked off or neither is. */
const fits = (there: ItemContent, added: ItemContent): number =>
  (shopsOf(there) === shopsOf(added) ? 2 : 0) + ((there.doneAt === null) === (added.doneAt === null) ? 1 : 0)

function sum(there: ItemContent, added: ItemContent): ItemContent {
  const isBack = there.doneAt !== null && added.doneAt === null
  const thousandths = isBack ? added.thousandths : there.thousandths + added.thousandths
  return {
    ...there,
    thousandths,
    unit: unitFor(thousandths, there.unit),
    doneAt: added.doneAt === null ? null : there.doneAt,
    shop: there.shop || added.shop,
    note: bothNotes(there.note, added.note) ?? there.note,
    pictures: bothPictures(there.pictures, added.pictures) ?? there.pictures
  }
}

/**
 * Adds items to those that are there. An item goes to the one that fits best; of equals to the first.
 * @param countsAgain whether what is to buy already becomes more; otherwise it gets the shop and the note of the addition alone
 */
export function merge<I extends ItemContent>(
  there: readonly I[],
  added: readonly ItemContent[],
  contentOf: (item: I) => ItemContent,
  countsAgain = true
): Merging<I> {
  const known = there.map(item => ({
    ...{ item, now: contentOf(item), wasTicked: false },
    wasOpen: item.doneAt === null
  }))
  const news: Row[] = []
  const again: number[] = []
  const became: Row[] = []
  const byName = new Map<string, Row[]>()
  const rowsOf = (content: ItemContent): Row[] => {
    const name = nameOf(content)
    const rows = byName.get(name) ?? []
    byName.set(name, rows)
    return rows
  }
  for (const row of known) rowsOf(row.now).push(row)
  for (const [index, content] of added.entries()) {
    const isTicked = content.doneAt !== null
    const rows = rowsOf(content)
    // A pasted text may have a thing twice, ticked and not ticked. The second line must not untick the first.
    const fitting = rows.filter(row => isMoreOf(row.now, content) && (isTicked || !row.wasTicked))
    const [best] = fitting.sort((a, b) => fits(b.now, content) - fits(a.now, content))
    if (best) {
      const { thousandths, unit } = best.now
      const isAgain = !countsAgain && best.wasOpen && !isTicked
      if (isAgain) again.push(index)
      best.now = { ...sum(best.now, content), ...(isAgain && { thousandths, unit }) }
      best.wasTicked ||= isTicked
      if (!isQuantity(best.now.thousandths)) return undefined
      became.push(best)
    } else {
      const row = { now: content, wasTicked: isTicked, wasOpen: false }
      news.push(row)
      became.push(row)
      rows.unshift(row)
    }
  }
  const places = new Map<Row, number>([...known, ...news].map((row, place) => [row, place]))
  return {
    changed: known.map(({ item, now }) => ({ item, now })),
    news: news.map(({ now }) => now),
    each: became.map(row => places.get(row) as number),
    again
  }
}
