/** Converts between cell references such as `B7` and indexes, which start at 0. */

export interface CellRange {
  top: number
  left: number
  bottom: number
  right: number
}

/** Returns the column of a reference: 0 for `A7`, 26 for `AA7`. */
export const toColumnIndex = (reference: string): number =>
  [...reference.replace(/[^a-z]/gi, '')].reduce((index, letter) => index * 26 + Number.parseInt(letter, 36) - 9, 0) - 1

export const toColumnName = (index: number): string =>
  index < 0 ? '' : toColumnName(Math.floor(index / 26) - 1) + String.fromCharCode(65 + (index % 26))

/** Parses `B2:C7`. Returns undefined for anything else, such as a single cell. */
export function parseCellRange(reference: string): CellRange | undefined {
  const [, left, top, right, bottom] = /^\$?([a-z]{1,3})\$?(\d+):\$?([a-z]{1,3})\$?(\d+)$/i.exec(reference) ?? []
  if (!left || !right) return undefined
  return { top: Number(top) - 1, left: toColumnIndex(left), bottom: Number(bottom) - 1, right: toColumnIndex(right) }
}
