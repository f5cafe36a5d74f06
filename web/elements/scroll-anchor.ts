const isInBasket = (row: Element): boolean => row.closest('.done') !== null

/**
 * Records the position of a list's rows before it changes, and returns a function that scrolls the visible rows back
 * there. Some browsers lack scroll anchoring, and others follow the focused row into the basket.
 */
export function captureScrollAnchor(list: Element): () => void {
  const isAtTop = scrollY <= 0
  const rows = Array.from(list.querySelectorAll('li'), row => ({
    id: row.id,
    wasInBasket: isInBasket(row),
    top: row.getBoundingClientRect().top
  }))

  return () => {
    const staysInPlace = ({ id, wasInBasket }: (typeof rows)[number]) => {
      const row = document.getElementById(id)
      return row !== null && isInBasket(row) === wasInBasket
    }
    // A page that was at the top stays there, so that new rows are visible.
    const anchor = rows.find(row => row.top >= 0 && row.top < innerHeight && staysInPlace(row))
    const row = anchor && document.getElementById(anchor.id)
    if (row) scrollBy(0, isAtTop ? -scrollY : row.getBoundingClientRect().top - anchor.top)
  }
}

/** Returns a text that changes whenever a row on the screen moves. */
export const describeVisibleRows = (list: Element): string =>
  Array.from(list.querySelectorAll('li'), row => {
    const { top, bottom } = row.getBoundingClientRect()
    return bottom > 0 && top < innerHeight ? `${row.id} ${Math.round(top)},` : ''
  }).join('')
