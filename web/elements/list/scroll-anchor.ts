/** A row that has shifted by less is still under the user's finger. */
const MIN_MOVEMENT_PX = 4

/** A row that moves into or out of one of these groups is no anchor. */
const readGroup = (row: Element): number => ['.done', '#urgent', '#later'].findIndex(group => row.closest(group))

const measureVisibleRows = (list: Element) =>
  Array.from(list.querySelectorAll('section > ul > li, [open] > ul > li')).flatMap(row => {
    const { top, bottom } = row.getBoundingClientRect()
    return bottom > 0 && top < innerHeight ? { id: row.id, group: readGroup(row), top } : []
  })

/**
 * Runs `change`, and scrolls the list's visible rows back to where they were. Some browsers lack scroll anchoring, and
 * others follow the focused row into the basket. Returns the ids of the rows that have moved on the screen even so,
 * including those that have entered or left it.
 */
export function keepRowsInPlace(list: Element, change: () => void): string[] {
  const isAtTop = scrollY <= 0
  const rows = measureVisibleRows(list)
  change()
  for (const { id, group, top } of rows) {
    const row = document.getElementById(id)
    if (!row || top < 0 || readGroup(row) !== group) continue
    // A page that was at the top stays there, so that new rows are visible.
    scrollBy(0, isAtTop ? -scrollY : row.getBoundingClientRect().top - top)
    break
  }
  const both = [...rows, ...measureVisibleRows(list)]
  return both
    .filter(
      row =>
        !both.some(other => other !== row && other.id === row.id && Math.abs(other.top - row.top) < MIN_MOVEMENT_PX)
    )
    .map(({ id }) => id)
}
