import type { SeenFields } from '../../../src/model/items/seen-fields.ts'
import { parseStoredNeeds } from '../../../src/model/row/stored-needs.ts'
import { type DisplayedItem, readDisplayedItem, readListVersion } from './item-rows.ts'
import { readViewedShop } from './viewed-shop.ts'

/**
 * Returns the fields by which a change says what its user saw of a row: the list's version, and the row itself if it
 * shows something else, such as their own unsent changes.
 * @param earlier the row as they last saw it, if it has changed out of their sight
 */
export function describeSeenRow(list: Element, row: Element, earlier?: DisplayedItem): Record<string, string> {
  const shown = String(readListVersion(list))
  if (!earlier && !row.hasAttribute('data-own')) return { shown }
  const { name, thousandths, unit, amountFact, needs: json, urgentAt } = earlier ?? readDisplayedItem(row)
  const stored = parseStoredNeeds(json)
  const seen: SeenFields = {
    name,
    isTicked: row.querySelector('input')?.defaultChecked === true,
    ...(row.matches('[data-snoozed-until], [data-shop-snoozes]') && { isPutOff: true }),
    ...(urgentAt && { isUrgent: true }),
    thousandths,
    unit,
    amountFact,
    ...(stored && {
      needs: { needs: stored.needs.map(({ dish, amounts }) => ({ dish, amounts })), total: stored.total }
    })
  }
  return { shown, seen: JSON.stringify(seen) }
}

export const describeTick = (
  list: Element,
  { value: id, checked }: HTMLInputElement,
  row: Element
): Record<string, string> => ({
  [checked ? 'done' : 'open']: id,
  ...(checked && readViewedShop() && { vista: readViewedShop() as string }),
  ...describeSeenRow(list, row, checked ? document.querySelector('unseen-changes')?.findLastSeen(id) : undefined)
})
