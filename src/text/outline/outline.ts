/** Classifies the lines of a text. What a line is can depend on the lines around it. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseAmountOnlyText } from '../amounts/amount.ts'
import { stripBulletsAndCheckboxes, stripMarkdownEmphasis } from '../markup/bullets-and-checkboxes.ts'
import type { TextLine } from '../markup/text-lines.ts'
import { isEveryWordDescriptor } from '../words/descriptions.ts'
import { OUTLINE_WORDS } from '../words/index.ts'
import {
  classifyHeading,
  isListTitle,
  isNameHeader,
  isOnlyPlace,
  isStaple,
  type KnownPlaces,
  parseHeadingMarks,
  toTitle,
  toUnmarkedHeading
} from './headings.ts'
import { type ClassifiedLine, isCapitalised, isItemLine, isListEntry, isPlainLine, markAsAside } from './line-roles.ts'
import type { OwnLayout } from './own-layouts.ts'
import { isTotalLine } from './totals.ts'
import { classifyUnmarkedAisles } from './unmarked-headings.ts'

interface OutlineOptions {
  places: KnownPlaces
  /** In a file, a likely title names the list. Typed text needs more evidence. */
  isFile: boolean
  ownLayout: OwnLayout | undefined
  classifyRecipeLines(lines: Lines, places: KnownPlaces): void
}

type Lines = readonly ClassifiedLine[]

const isTopLevel = ({ content }: TextLine): boolean => /^#(?:\s|$)/.test(content)

function classifyMarkedHeadings(lines: Lines, { places, isFile, ownLayout }: OutlineOptions): void {
  const topLevel = lines.filter(isTopLevel)
  const hasCheckboxes = lines.some(({ content }) => /^[-*+] \[[ xX]\] /.test(content))
  const standsApart = (next?: TextLine) => !next || next.startsParagraph || next.content.startsWith('#')
  const hashesNameLists = isFile
    ? lines.some((line, index) => isTopLevel(line) && standsApart(lines[index + 1])) ||
      (topLevel.length === 1 && hasCheckboxes)
    : ownLayout?.kind === 'export'
  for (const [index, line] of lines.entries()) {
    const marked = isPlainLine(line) ? parseHeadingMarks(line.content) : undefined
    const next = lines[index + 1]
    if (!marked) continue
    const isEmphasisOnly = marked.mark === 'emphasis' && !/:\**$/.test(line.content)
    if (isEmphasisOnly && !(next && (isFile || next.item || isListEntry(next) || isOnlyPlace(marked.text, places))))
      continue
    const isTitle = (index === 0 || marked.mark === 'colon') && marked.mark !== 'atSign' && isListTitle(marked.text)
    const isKnown = places.isShop(marked.text) || places.findNamedAisle(marked.text)
    line.heading = isTitle && !isKnown ? toTitle(marked) : classifyHeading(marked, places)
  }
  const keepsPlaces = topLevel.filter(({ heading }) => heading?.kind === 'aisle').length > 1
  for (const line of hashesNameLists ? topLevel : []) {
    const { heading } = line
    const isPlace =
      heading?.kind === 'aisle' ? keepsPlaces : (keepsPlaces || !isFile) && places.isShop(heading?.text ?? '')
    if (heading && !isPlace) line.heading = toTitle(heading)
  }
}

/** The amount of a total may stand on the next line. */
function classifyTotals(lines: Lines): void {
  for (const [index, line] of lines.entries()) {
    const next = lines[index + 1]
    const isAmountBelow = next && /^\P{L}*(?:R\$|EUR|USD|euros?)\P{L}*$|^\P{L}+$/u.test(next.content)
    const parts = isAmountBelow ? [line, next] : [line]
    if (!line.item && isTotalLine(parts.map(({ content }) => content).join(' '))) parts.forEach(markAsAside)
  }
}

function classifyFirstLine([first, second, ...others]: Lines, { places, isFile }: OutlineOptions): void {
  if (!first || !second || first.isAside || first.item || isListEntry(first)) return
  const marked = first.heading ?? toUnmarkedHeading(stripMarkdownEmphasis(first.content))
  const { text, mark, level } = marked
  if (places.isShop(text) || mark === 'atSign' || first.heading?.kind === 'aisle') return
  const rest = [second, ...others]
  if (isNameHeader(text)) markAsAside(first)
  else if (first.heading) {
    const isOnlyOfLevel = !rest.some(({ heading }) => heading?.mark === mark && heading.level <= level)
    // `Here is your list:` is no shop.
    const introduces = second.heading
      ? mark === 'hashes' || text.split(' ').length > 3
      : isFile && mark === 'colon' && first.line === 1 && rest.every(isListEntry)
    if (isOnlyOfLevel && introduces && first.heading.kind !== 'section') first.heading = toTitle(marked)
  } else {
    const isAboveList = isListEntry(second) && others.every(line => isListEntry(line) || !isItemLine(line))
    const isAboveHeading = second.heading && (second.heading.kind === 'aisle' || second.heading.mark === 'emphasis')
    const isAboveAmounts = [second, others[0]].every(line => /^\d/.test(line?.content ?? ''))
    const isLikely = (isAboveList || (isAboveHeading && isCapitalised(text))) && !/^\d/.test(text)
    if (isListTitle(text) || (isLikely && isFile)) first.heading = toTitle(marked)
    else if ((isLikely || isAboveAmounts) && /^\p{Lu}[^\d@]*(?:$|\()/u.test(text)) first.mayBeHeading = true
  }
}

/** Finds known shops on lines of their own, and the plain lines of a text in which each stands above a list. */
function classifyBareHeadings(lines: Lines, { places, isFile }: OutlineOptions): void {
  const bare = lines.flatMap((line, index) =>
    isPlainLine(line) && !isListEntry(line) ? { line, next: lines[index + 1] } : []
  )
  const areHeadings =
    bare.length >= (isFile ? 1 : 2) && bare.every(({ line, next }) => line.startsParagraph && isListEntry(next))
  const shops = bare.filter(({ line, next }) => next && places.isShop(line.content))
  const isDivided = areHeadings || shops.length > 1 || lines.some(({ heading }) => heading)
  for (const { line, next } of areHeadings ? bare : shops) {
    if (isDivided || isListEntry(next))
      line.heading = classifyHeading(toUnmarkedHeading(stripMarkdownEmphasis(line.content)), places)
    else line.mayBeHeading = true
  }
}

const CHECKBOX_ENTRY = /^(?:[-*+] )?(?:\[[ xX]\]|[☐☑])/

/** Finds the headings that are underlined, and the plain bullets that stand above indented checkboxes. */
function classifyLaidOutHeadings(lines: Lines, { places }: OutlineOptions): void {
  for (const [index, line] of lines.entries()) {
    const next = lines[index + 1]
    if (!next || !isPlainLine(line) || CHECKBOX_ENTRY.test(line.content)) continue
    const text = stripMarkdownEmphasis(stripBulletsAndCheckboxes(line.content).text)
    // A rule below the last of several items only divides them.
    const startsGroup =
      line.startsParagraph || (lines[0]?.isUnderlined && lines[0].heading && !lines[index - 1]?.heading)
    const isUnderlined =
      line.isUnderlined && startsGroup && !next.isUnderlined && !isListEntry(line) && isCapitalised(text)
    const isParent = isListEntry(line) && next.indent > line.indent && CHECKBOX_ENTRY.test(next.content)
    if ((isUnderlined || isParent) && !/^\d|["@]/.test(text))
      line.heading = classifyHeading(toUnmarkedHeading(text), places)
  }
}

/** Finds the headings of a text in which each unindented line has indented ones below it. */
function classifyIndentedHeadings(lines: Lines, { places }: OutlineOptions): void {
  const outer = lines.flatMap((line, index) => (line.indent === 0 && isPlainLine(line) ? { line, index } : []))
  const isIndented = (index: number) => (lines[index]?.indent ?? 0) > 0
  if (
    outer.length < 2 ||
    !outer.every(({ line, index }) => isIndented(index + 1) && /^\p{Lu}[^@"]*$/u.test(line.content))
  )
    return
  // A single line may only describe the product above it.
  const areGroups = outer.some(({ index }) => isIndented(index + 2))
  for (const { line } of outer) {
    if (areGroups && !isStaple(line.content)) line.heading = classifyHeading(toUnmarkedHeading(line.content), places)
    else line.mayBeHeading = true
  }
}

/** In `Bread:` above `wholemeal` or `300 g`, the heading is the product. */
function joinProductHeadings(lines: Lines): void {
  for (const [index, { heading }] of lines.entries()) {
    const next = lines[index + 1]
    if (heading?.kind !== 'aisle' || !isStaple(heading.text) || !next || !isPlainLine(next)) continue
    const { text } = stripBulletsAndCheckboxes(next.content)
    const folded = foldCaseAndAccents(text)
    if (parseAmountOnlyText(text) || isEveryWordDescriptor(folded) || OUTLINE_WORDS.kinds.has(folded))
      next.content = next.content.replace(text, () => `${heading.text}: ${text}`)
  }
}

const IMAGE = /^(?:[-*+] )?\[?!\[[^\]]*\]\([^()]*\)(?:\]\([^()]*\))?$/

export function classifyLines(textLines: readonly TextLine[], options: OutlineOptions): ClassifiedLine[] {
  const lines: ClassifiedLine[] = textLines.map(line => ({ ...line }))
  for (const line of lines) if (!options.ownLayout && isPlainLine(line) && IMAGE.test(line.content)) markAsAside(line)
  classifyMarkedHeadings(lines, options)
  if (!options.isFile && (options.ownLayout || lines.length === 1)) {
    // An export names its currency in italics.
    if (options.ownLayout) for (const line of lines) line.isAside ||= line.content.startsWith('*')
    return lines
  }
  classifyTotals(lines)
  options.classifyRecipeLines(lines, options.places)
  classifyUnmarkedAisles(lines, options.places)
  classifyFirstLine(lines, options)
  classifyBareHeadings(lines, options)
  classifyLaidOutHeadings(lines, options)
  classifyIndentedHeadings(lines, options)
  joinProductHeadings(lines)
  return lines
}
