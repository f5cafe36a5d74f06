const isInBasket = (row: Element): boolean => row.closest('.done') !== null

const measureVisibleRows = (list: Element) =>
  Array.from(list.querySelectorAll('li')).flatMap(row => {
    const { top, bottom } = row.getBoundingClientRect()
    return bottom > 0 && top < innerHeight ? { id: row.id, wasInBasket: isInBasket(row), top } : []
  })

const describeRows = (rows: { id: string; top: number }[]): string =>
  rows.map(({ id, top }) => `${id} ${Math.round(top)}`).join()

/**
 * Runs `change`, and scrolls the list's visible rows back to where they were. Some browsers lack scroll anchoring, and
 * others follow the focused row into the basket. Returns true if a row on the screen has moved even so.
 */
export function keepRowsInPlace(list: Element, change: () => void): boolean {
  const isAtTop = scrollY <= 0
  const rows = measureVisibleRows(list)
  change()
  for (const { id, wasInBasket, top } of rows) {
    const row = document.getElementById(id)
    if (!row || top < 0 || isInBasket(row) !== wasInBasket) continue
    // A page that was at the top stays there, so that new rows are visible.
    scrollBy(0, isAtTop ? -scrollY : row.getBoundingClientRect().top - top)
    break
  }
  return describeRows(measureVisibleRows(list)) !== describeRows(rows)
}
