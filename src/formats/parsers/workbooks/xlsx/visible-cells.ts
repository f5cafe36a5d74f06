/** Applies a sheet's merged ranges and hidden rows and columns to its cells. */

import type { SheetLayout, XlsxCell, XlsxRow } from './reader.ts'
import type { CellRange } from './references.ts'

interface MergedRange extends CellRange {
  value: XlsxCell
  /** The first visible column. */
  column: number | undefined
  isShown: boolean
}

/**
 * Puts the value of each merged range into its first visible column, and empties its other cells. Only rows with content
 * of their own repeat the value, so that an item which is two rows tall stays one item. Returns the indexes of those rows.
 */
function fillMergedCells(rows: XlsxRow[], { mergedRanges, hiddenColumns }: SheetLayout): number[] {
  const pending = mergedRanges.toSorted((a, b) => b.top - a.top)
  // With one range for each column, the work does not depend on the ranges' heights or overlaps.
  const rangeByColumn = new Map<number, MergedRange>()
  const repeatingRows: number[] = []
  for (const { index, cells, isHidden } of rows) {
    for (let next = pending.at(-1); next && next.top <= index; next = pending.at(-1)) {
      pending.pop()
      const value = next.top === index ? (cells[next.left] ?? '') : ''
      const range: MergedRange = { ...next, value, column: undefined, isShown: false }
      for (let column = next.left; column <= next.right && next.bottom >= index; column++) {
        rangeByColumn.set(column, range)
        if (!hiddenColumns.has(column)) range.column ??= column
      }
    }
    if (isHidden) continue
    const shown: [number, MergedRange][] = []
    for (const [column, range] of rangeByColumn) {
      if (range.bottom < index) rangeByColumn.delete(column)
      else if (column === range.column && range.value) shown.push([column, range])
      if (range.bottom >= index && range.column !== undefined && column < cells.length) cells[column] = ''
    }
    const hasOwnContent =
      shown.some(([, range]) => !range.isShown) || cells.some((cell, column) => cell && !hiddenColumns.has(column))
    if (!hasOwnContent) continue
    if (shown.some(([, range]) => range.isShown)) repeatingRows.push(index)
    for (const [column, range] of shown) {
      while (cells.length < column) cells.push('')
      cells[column] = range.value
      range.isShown = true
    }
  }
  return repeatingRows
}

/**
 * Returns the rows as a spreadsheet shows them, and the indexes of the affected rows and columns that have content.
 * @param filledRows the rows that have content, which this function modifies
 */
export function selectVisibleCells(filledRows: XlsxRow[], layout: SheetLayout) {
  filledRows.sort((a, b) => a.index - b.index)
  const mergedRows = fillMergedCells(filledRows, layout)
  const hiddenColumns = [...layout.hiddenColumns].filter(column => filledRows.some(({ cells }) => cells[column]))
  const hiddenRows: number[] = []
  /** `position` is the row's index without the hidden rows above it. */
  const rows: { position: number; cells: XlsxCell[] }[] = []
  for (const { index, cells, isHidden } of filledRows) {
    const position = index - hiddenRows.length
    if (isHidden) hiddenRows.push(index)
    else rows.push({ position, cells: cells.filter((_, column) => !layout.hiddenColumns.has(column)) })
  }
  return { rows, hiddenRows, hiddenColumns: hiddenColumns.sort((a, b) => a - b), mergedRows }
}
