import { PARSER_LANGUAGES } from '../../../i18n/languages.ts'
import type { Aisle } from '../../../model/aisles/aisle.ts'
import { guessAisle } from '../../../model/aisles/guess.ts'
import { findAisleByHeading } from '../../../text/outline/aisle-names.ts'
import {
  classifyHeading,
  createKnownPlaces,
  type Heading,
  isOnlyAisle,
  type KnownPlaces,
  type PlaceNames,
  parseHeadingMarks,
  toUnmarkedHeading
} from '../../../text/outline/headings.ts'
import { type ClassifiedLine, isPlainLine } from '../../../text/outline/line-roles.ts'
import { FIELD_WORDS } from '../../../text/words/index.ts'

/** Recognises a table's headings with what only the server has: the products' aisles, and the names of large chains. */

/** In a table, the large chains count as known shops. */
export const createTablePlaces = ({ shops = [], aisleNames }: PlaceNames = {}): KnownPlaces =>
  createKnownPlaces({ shops: [...shops, ...FIELD_WORDS.chains], aisleNames })

/** Typos are not corrected, or `martes` would be a product. Any language serves, as the others are tried too. */
export const isProduct = (name: string): boolean => guessAisle(name, 'en', false) !== 'other'

export const isInAisle = (name: string, aisle: Aisle | undefined): boolean =>
  aisle !== undefined &&
  aisle !== 'other' &&
  PARSER_LANGUAGES.some(language => guessAisle(name, language, false) === aisle)

/**
 * Marks the rows that name a shop or an aisle. A row with nothing but a name is usually an item without a quantity, so
 * an aisle needs an item of its own below it, and a table that is divided by headings starts with one.
 */
export function markHeadingRows<Line extends ClassifiedLine>(lines: Line[], places: KnownPlaces): Line[] {
  const aisleRows: { line: Line; heading: Heading; isConfirmed: boolean }[] = []
  for (const [index, line] of lines.entries()) {
    const next = lines[index + 1]
    if (!next || !isPlainLine(line)) continue
    const heading = classifyHeading(parseHeadingMarks(line.content) ?? toUnmarkedHeading(line.content), places)
    if (heading.kind === 'shop') line.heading = heading
    if (heading.kind !== 'aisle') continue
    const isNewAisle = heading.aisle !== aisleRows.at(-1)?.heading.aisle
    // No product is known to belong to a list's own aisle, so an earlier heading has to confirm it.
    const continuesLayout = Boolean(next.item && aisleRows[0]?.line === lines[0] && places.findNamedAisle(heading.text))
    const isConfirmed =
      isNewAisle &&
      !isOnlyAisle(next.content, places) &&
      (continuesLayout || isInAisle(next.item?.value?.name ?? next.content, findAisleByHeading(heading.text)))
    if (isOnlyAisle(heading.text, places) || (isConfirmed && next.item)) aisleRows.push({ line, heading, isConfirmed })
  }
  const placeCount = aisleRows.filter(({ heading }) => isOnlyAisle(heading.text, places)).length
  const startsWithHeading = lines[0]?.heading || aisleRows[0]?.line === lines[0]
  const isDivided = startsWithHeading ? placeCount > 0 || aisleRows.length > 1 : placeCount > 1
  if (isDivided && aisleRows.some(({ isConfirmed }) => isConfirmed))
    for (const { line, heading } of aisleRows) line.heading = heading
  return lines
}
