import { SUPPORTED_LANGUAGES } from '../../../i18n/index.ts'
import type { Aisle } from '../../aisles/aisle.ts'
import { guessAisle } from '../../aisles/guess.ts'
import { findAisleByHeading } from '../../aisles/headings.ts'
import {
  classifyPlace,
  createKnownShopCheck,
  type ShopPredicate,
  stripHeadingMarks
} from '../../quick-entry/headings.ts'
import { isInCapitals } from '../../quick-entry/line-roles.ts'
import { FIELD_WORDS } from '../../quick-entry/words/fields.ts'
import type { TableRow } from './table-types.ts'

/** Finds the rows of a table that are headings of the rows below, and not items. */

/** Creates a function that returns whether a name is that of one of the account's shops, or of a large chain. */
export const createShopPredicate = (shops: readonly string[] = []): ShopPredicate =>
  createKnownShopCheck([...shops, ...FIELD_WORDS.chains])

/** Returns the aisles that an item's name is guessed to be in, in any language. */
export const guessAisles = (name: string): Aisle[] =>
  SUPPORTED_LANGUAGES.map(language => guessAisle(name, language)).filter(aisle => aisle !== 'other')

export const isInAisle = (name: string, aisle: Aisle | undefined): boolean =>
  aisle !== undefined && guessAisles(name).includes(aisle)

/**
 * Returns the rows that are headings. A row with nothing but a name is usually an item without a quantity, so it needs
 * evidence: marks, capitals, the name of an aisle or shop that is no product, or an item of that aisle below it.
 */
export function findHeadingRows(rows: readonly TableRow[], isShop: ShopPredicate): Set<TableRow> {
  const filledRows = rows.filter(row => !row.isBare && row.getCell('name') !== '')
  const standsOutInCapitals =
    2 * rows.filter(row => isInCapitals(row.getCell('name')) && !row.isBare).length < Math.max(1, filledRows.length) &&
    rows.some(row => /\p{Ll}/u.test(row.getCell('name')))
  const headings = new Set<TableRow>()
  const likely: TableRow[] = []
  const unknown: TableRow[] = []
  let certainCount = 0
  let isPlausible = false
  let currentAisle: Aisle | undefined
  for (const [index, row] of rows.entries()) {
    const cell = row.getCell('name')
    if (!row.isBare || cell === '') continue
    const text = stripHeadingMarks(cell)
    const place = classifyPlace(text, isShop)
    const isCertain = place !== undefined && place !== 'aisleOrProduct'
    const isCapitals = standsOutInCapitals && isInCapitals(text)
    const next = rows[index + 1]
    const aisle = place && findAisleByHeading(text)
    const nextName = next?.getCell('name') ?? ''
    const standsOut = /^\p{Lu}/u.test(text) && /^\p{Ll}/u.test(nextName)
    const isConfirmed = () => (aisle !== currentAisle || standsOut) && isInAisle(nextName, aisle)
    const isLikely = () => (filledRows.length > 0 ? isCertain || isConfirmed() : isCertain && isConfirmed())
    const isBold = cell.startsWith('**')
    // `2. Bebidas`, `🥛 Dairy`.
    const isDecorated = isCertain && /^(?:\d+(?: ?[.)-]| \p{Lu})|\p{Extended_Pictographic})/u.test(text)
    if (isDecorated || (text !== cell && (place || (next && !isBold)))) headings.add(row)
    else if (isCapitals && place && (isCertain || isConfirmed())) headings.add(row)
    else if (next && place && isLikely()) {
      likely.push(row)
      // `Snacks` above `milk` is rather an item, and so is `Frutas` above `Legumes`.
      isPlausible ||=
        place === 'shop' ||
        ((guessAisles(nextName).length === 0 || isInAisle(nextName, aisle)) &&
          !(next.isBare && classifyPlace(nextName, isShop) === 'aisle'))
    } else {
      if (next && (isBold || isCapitals) && (place || !next.isBare)) unknown.push(row)
      continue
    }
    if (isCertain && row === likely.at(-1)) certainCount += 1
    currentAisle = aisle
  }
  // A table that is divided by headings starts with one. Beside marked headings, an unmarked name is an item.
  const isDivided = likely[0] === rows[0] ? certainCount > 0 || likely.length > 1 : certainCount > 1
  if (isDivided && isPlausible && headings.size === 0) for (const row of likely) headings.add(row)
  const [first] = rows
  if (first && (headings.has(first) || (unknown[0] === first && headings.size + unknown.length > 1)))
    for (const row of unknown) headings.add(row)
  return headings
}
