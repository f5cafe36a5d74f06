import { isOnlyPlace, type KnownPlaces } from '../../../text/outline/headings.ts'
import { isTotalLabel, splitTotalLabel } from '../../../text/outline/totals.ts'
import { OUTLINE_WORDS } from '../../../text/words/index.ts'
import { isProduct } from './headings.ts'
import type { TableRow } from './types.ts'

/** Returns whether a row adds up the others; undefined if its name, such as `Total Ana`, leaves that open. */
export function isTotalRow({ getCell, getColumn, cells, isBare }: TableRow, places: KnownPlaces): boolean | undefined {
  const name = getCell('name')
  if (!/\p{L}/u.test(name)) return cells.some(cell => isTotalLabel(cell))
  if (getCell('list') !== '' || (getCell('shop') !== '' && getCell('quantity') !== '')) return false
  const { words, others } = splitTotalLabel(name)
  if (others.length === 0) return isTotalLabel(name)
  if (!words.some(word => OUTLINE_WORDS.sums.has(word))) return false
  if (words.some(word => word.startsWith('subtota')) || isOnlyPlace(others.join(' '), places)) return true
  // `Colgate Total` is a product.
  if (words[0] === others[0]) return isProduct(others.join(' ')) ? false : undefined
  const lacksQuantity = getColumn('quantity') !== undefined && getCell('quantity') === '' && !isBare
  return words[1] !== others[0] || lacksQuantity || undefined
}
