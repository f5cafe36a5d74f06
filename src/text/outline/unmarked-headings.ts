/**
 * Finds the headings of aisles that only a text's layout shows. Many of their names are products too (`pão`, `milk`), so
 * the layout must repeat, or the name must be one that nobody would buy.
 */

import { parseAmountOnlyText } from '../amounts/amount.ts'
import { stripBulletsAndCheckboxes, stripMarkdownEmphasis } from '../markup/bullets-and-checkboxes.ts'
import { stripPrice } from '../prices/prices.ts'
import { isAisleNumber } from './aisle-names.ts'
import { classifyHeading, isOnlyAisle, isStaple, type KnownPlaces, namesAisle, toUnmarkedHeading } from './headings.ts'
import { type ClassifiedLine, isCapitalised, isInCapitals, isListEntry, isPlainLine } from './line-roles.ts'

const AISLE_NUMBER = /^(?:aisle|corredor|pasillo) ?\d/i
const INLINE_ITEMS = /^([^:]{2,60}): *(\S.*)$/

/** The layouts that items have too. They need two names that are no products. */
const WEAK_LAYOUTS = ['inline', 'counted', 'paragraph'] as const
type Layout = 'numbered' | 'underlined' | 'aboveList' | 'capitals' | (typeof WEAK_LAYOUTS)[number]

function findLayout(line: ClassifiedLine, next: ClassifiedLine | undefined, places: KnownPlaces): Layout | undefined {
  const { content } = line
  if (AISLE_NUMBER.test(content) && namesAisle(content, places)) return 'numbered'
  if (INLINE_ITEMS.test(content)) return 'inline'
  if (!next || /\[[ xX]\]/.test(content)) return undefined
  if (/^\d+ \p{Ll}/u.test(content)) return 'counted'
  if (line.isUnderlined) return 'underlined'
  const isNumberAboveOther = /^\d/.test(content) && !/^\d+[.)]/.test(next.content)
  if (next.indent > line.indent) return 'aboveList'
  if (isListEntry(line) && !isNumberAboveOther) return undefined
  if (isListEntry(next)) return 'aboveList'
  if (isNumberAboveOther) return 'counted'
  if (isInCapitals(content) && !isInCapitals(next.content)) return 'capitals'
  return line.startsParagraph && !next.startsParagraph ? 'paragraph' : undefined
}

interface Candidate {
  line: ClassifiedLine
  text: string
  inlineItems?: string
}

function toCandidate(line: ClassifiedLine, layout: Layout, places: KnownPlaces): Candidate | undefined {
  const plain = stripMarkdownEmphasis(stripBulletsAndCheckboxes(line.content).text)
  if (layout !== 'inline') return { line, text: plain }
  const [, text = '', inlineItems = ''] = INLINE_ITEMS.exec(plain) ?? []
  const named = namesAisle(text, places) ? stripPrice(`_ ${inlineItems}`).slice(2) : ''
  // `Carne: 2 kg` is an item.
  if (!/\p{L}/u.test(named) || parseAmountOnlyText(named)) return undefined
  // So are `Fish: smoked` and `Bread: brown, sliced`, but not `Fish: cod, prawns`.
  const isProduct = !isOnlyAisle(text, places) && (isStaple(text) || !/[,;]\D/.test(named))
  return isProduct ? undefined : { line, text, inlineItems }
}

/** Where aisles are underlined or in capitals, other lines of that layout are headings too. */
export function classifyUnmarkedAisles(lines: readonly ClassifiedLine[], places: KnownPlaces): void {
  const isTable = lines.some(({ item }) => item)
  const byLayout = new Map<Layout, Candidate[]>()
  for (const [index, line] of lines.entries()) {
    // The aisles that a table's reader has found show the layout of its other headings.
    const layout =
      isPlainLine(line) || (isTable && line.heading?.aisle) ? findLayout(line, lines[index + 1], places) : undefined
    const candidate = layout && toCandidate(line, layout, places)
    if (!candidate) continue
    if (!byLayout.has(layout)) byLayout.set(layout, [])
    byLayout.get(layout)?.push(candidate)
  }
  for (const [layout, candidates] of byLayout) {
    const aisles = candidates.filter(({ text }) => namesAisle(text, places))
    const isWeak = WEAK_LAYOUTS.some(weak => weak === layout)
    const placeCount = aisles.filter(({ text }) => isOnlyAisle(text, places)).length
    const isRepeated = aisles.filter(({ text }) => isCapitalised(text) && !isStaple(text)).length > 1
    // `1 Produce`, `2 Dairy`. Other numbers are more likely quantities.
    const areCounted = aisles.length > 1 && aisles.every(({ text }, index) => Number.parseInt(text, 10) === index + 1)
    const isCertain = isWeak ? placeCount > 1 && (layout !== 'counted' || areCounted) : placeCount > 0 || isRepeated
    for (const { line } of aisles) line.mayBeHeading ||= areCounted && (isRepeated || placeCount > 0)
    if (!isCertain) continue
    const isPeer = ({ line, text }: Candidate) =>
      (layout === 'aboveList' && /^\d+[.)]/.test(text)) ||
      ((line.startsParagraph || isTable) && line !== lines[0] && (layout === 'underlined' || isInCapitals(text)))
    for (const { line, text, inlineItems } of [...(isWeak ? [] : candidates.filter(isPeer)), ...aisles])
      Object.assign(line, { heading: classifyHeading(toUnmarkedHeading(text), places), inlineItems })
  }
  const namesPlace = (text: string) => isAisleNumber(text) || isOnlyAisle(text.replace(/^[A-Z]{1,3}[.)] /, ''), places)
  const placeLines = lines.filter(
    line => isPlainLine(line) && /^\P{L}*\p{Lu}[^:]*$/u.test(line.content) && namesPlace(line.content)
  )
  for (const line of placeLines) line.mayBeHeading ||= placeLines.length > 1 || /\d/.test(line.content)
}
