/**
 * Finds the headings of aisles that only a text's layout shows. Many of their names are products too (`pão`, `milk`), so
 * the layout must repeat, or the name must be one that nobody would buy.
 */

import { findAisleByHeading } from '../aisles/headings.ts'
import { parseAmountOnlyText } from './amount.ts'
import { stripBulletsAndCheckboxes, stripMarkdownEmphasis } from './bullets-and-checkboxes.ts'
import { classifyHeading, isOnlyPlace, type ShopPredicate, toUnmarkedHeading } from './headings.ts'
import { type ClassifiedLine, isCapitalised, isInCapitals, isItemLine, isListEntry } from './line-roles.ts'
import { stripPrice } from './prices.ts'

const AISLE_NUMBER = /^(?:aisle|corredor|pasillo) ?\d/i
const INLINE_ITEMS = /^([^:]{2,60}): *(\S.*)$/

/** The layouts that items have too. They need two names that are no products. */
const WEAK_LAYOUTS = ['inline', 'paragraph', 'aboveLowerCase'] as const
type Layout = 'numbered' | 'underlined' | 'aboveList' | 'capitals' | (typeof WEAK_LAYOUTS)[number]

function findLayout(line: ClassifiedLine, next: ClassifiedLine | undefined): Layout | undefined {
  const { content } = line
  if (AISLE_NUMBER.test(content) && findAisleByHeading(content)) return 'numbered'
  if (INLINE_ITEMS.test(content)) return 'inline'
  if (!next || /\[[ xX]\]|^\d+ ?\p{Ll}/u.test(content)) return undefined
  if (line.isUnderlined) return 'underlined'
  const isNumberAboveOther = /^\d/.test(content) && !/^\d+[.)]/.test(next.content)
  if (next.indent > line.indent) return 'aboveList'
  if (isListEntry(line) && !isNumberAboveOther) return undefined
  if (isListEntry(next)) return 'aboveList'
  if (isInCapitals(content) && !isInCapitals(next.content)) return 'capitals'
  if (isCapitalised(content) && !isCapitalised(next.content)) return 'aboveLowerCase'
  return line.startsParagraph && !next.startsParagraph ? 'paragraph' : undefined
}

interface Candidate {
  line: ClassifiedLine
  text: string
  inlineItems?: string
}

function toCandidate(line: ClassifiedLine, layout: Layout): Candidate | undefined {
  const plain = stripMarkdownEmphasis(stripBulletsAndCheckboxes(line.content).text)
  if (layout !== 'inline') return { line, text: plain }
  const [, text = '', inlineItems = ''] = INLINE_ITEMS.exec(plain) ?? []
  const named = findAisleByHeading(text) ? stripPrice(`_ ${inlineItems}`).slice(2) : ''
  // `Carne: 2 kg` is an item.
  return /\p{L}/u.test(named) && !parseAmountOnlyText(named) ? { line, text, inlineItems } : undefined
}

/** Where aisles are underlined or in capitals, other lines of that layout are headings too. */
export function classifyUnmarkedAisles(lines: readonly ClassifiedLine[], isShop: ShopPredicate): void {
  const byLayout = new Map<Layout, Candidate[]>()
  for (const [index, line] of lines.entries()) {
    const layout = isItemLine(line) ? findLayout(line, lines[index + 1]) : undefined
    const candidate = layout && toCandidate(line, layout)
    if (!candidate) continue
    // A text whose items start with either case has its headings at the start of paragraphs.
    for (const key of layout === 'aboveLowerCase' && line.startsParagraph ? [layout, 'paragraph' as const] : [layout]) {
      if (!byLayout.has(key)) byLayout.set(key, [])
      byLayout.get(key)?.push(candidate)
    }
  }
  for (const [layout, candidates] of byLayout) {
    const aisles = candidates.filter(({ text }) => findAisleByHeading(text))
    const placeCount = aisles.filter(({ text }) => isOnlyPlace(text)).length
    const isWeak = WEAK_LAYOUTS.some(weak => weak === layout)
    if (isWeak ? placeCount < 2 : placeCount === 0 && aisles.filter(({ text }) => isCapitalised(text)).length < 2) {
      if (aisles.length > 1 && (placeCount > 0 || layout !== 'paragraph'))
        for (const { line } of aisles) line.mayBeHeading = true
      continue
    }
    const isPeer = ({ line, text }: Candidate) =>
      !isWeak && line.startsParagraph && line !== lines[0] && (layout === 'underlined' || isInCapitals(text))
    for (const { line, text, inlineItems } of [...candidates.filter(isPeer), ...aisles])
      Object.assign(line, { heading: classifyHeading(toUnmarkedHeading(text), isShop), inlineItems })
  }
  const places = lines.slice(0, -1).filter(line => /^[\d .)-]*\p{Lu}/u.test(line.content) && isOnlyPlace(line.content))
  if (places.length > 1) for (const line of places) line.mayBeHeading = !line.content.includes(':')
}
