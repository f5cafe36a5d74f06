const isInBasket = (row: Element): boolean => row.closest('.done') !== null

/**
 * Call this before a list changes. The returned function scrolls the visible rows back to where they were. Some browsers
 * lack scroll anchoring, and others follow the focused row into the basket.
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
    // At the top, what is new is to be seen.
    const anchor = rows.find(row => row.top >= 0 && row.top < innerHeight && staysInPlace(row))
    const row = anchor && document.getElementById(anchor.id)
    if (row) scrollBy(0, isAtTop ? -scrollY : row.getBoundingClientRect().top - anchor.top)
  }
}
