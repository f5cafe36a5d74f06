/** Finds the recipes in a text: their lines, title, servings and link. What stands beside a recipe is no part of it. */

import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH, truncate } from '../../shared/text.ts'
import { isListTitle, toHeadingWords, toTitle, toUnmarkedHeading } from './headings.ts'
import { type ClassifiedLine, isCapitalised, isItemLine, isPlainLine, markAsAside } from './line-roles.ts'
import { isRecipeFact } from './recipe-outline.ts'
import { introducesIngredients } from './recipe-sizes.ts'
import { endsInServings, findServings, type Servings } from './servings.ts'
import { ITEM_WORDS, OUTLINE_WORDS } from './words/index.ts'

export interface TextRecipe {
  title: string
  url: string
  servings: (Servings & { line: number }) | undefined
  firstLine: number
  lastLine: number
}

/** A run of lines that is at most one recipe. Without `isRecipe`, only its items can show that it is one. */
export type TextPart = TextRecipe & { isRecipe: boolean }

type Lines = readonly ClassifiedLine[]

export const isInRecipe = ({ line }: { line: number }, { firstLine, lastLine }: TextRecipe): boolean =>
  line >= firstLine && line <= lastLine

const SOURCE_LINK = /^(?:\p{L}+: )?(https?:\/\/\S+)$/u

const isTitle = ({ heading }: ClassifiedLine): boolean => heading?.kind === 'title'
const isMethod = ({ heading, content }: ClassifiedLine): boolean =>
  heading?.kind === 'section' && OUTLINE_WORDS.method.has(toHeadingWords(content))

function readServings(line: ClassifiedLine): TextRecipe['servings'] {
  const mayState = line.isAside ? isRecipeFact(line.content) : isTitle(line) || line.heading?.kind === 'section'
  const servings = mayState ? findServings(line.content) : undefined
  return servings && { ...servings, line: line.line }
}

/** Returns whether a fact or heading belongs to the items below it, and not to those above. */
function isAboveItsItems(lines: Lines, index: number): boolean {
  const [line, ...below] = lines.slice(index) as [ClassifiedLine, ...ClassifiedLine[]]
  const next = below.find(other => isTitle(other) || isItemLine(other))
  return next !== undefined && !isTitle(next) && (!line.isAside || line.startsParagraph || !below[0]?.startsParagraph)
}

/** Returns the index at which the recipe of `line` begins, if that is not the recipe of the lines in `part`. */
function findNextStart(part: Lines, line: ClassifiedLine, isAbove: () => boolean): number | undefined {
  if (isTitle(line)) return part.length
  const lastItem = part.map(isItemLine).lastIndexOf(true)
  if (lastItem < 0) return undefined
  const isRecipe = part.some(introducesIngredients)
  const servingsIndex = part.findIndex(readServings)
  const isClosed = servingsIndex > lastItem && line.startsParagraph && !line.isAside && !isMethod(line)
  if (isClosed || (isRecipe && line.heading?.kind === 'shop')) return part.length
  const hasOtherServings = servingsIndex >= 0 && readServings(line)
  if (!hasOtherServings && (isRecipe || !introducesIngredients(line))) return undefined
  if (isAbove()) return lastItem + 1
  const lastParagraph = part.map(({ startsParagraph }) => startsParagraph).lastIndexOf(true)
  return hasOtherServings && lastParagraph > servingsIndex ? lastParagraph : undefined
}

const isStaple = (text: string): boolean =>
  foldCaseAndAccents(text)
    .split(/[ ,&]+/)
    .every(word => ITEM_WORDS.staples.has(word))

/** Marks a recipe's first line as its title, if it is an unknown heading, or stands out from the ingredients. */
function markTitle([first, ...others]: Lines): void {
  if (first?.heading?.kind === 'label') first.heading = toTitle(first.heading)
  if (!first || !isPlainLine(first) || isStaple(first.content)) return
  const isBelowOtherText = first.line > 1 && first.startsParagraph && /^\p{Lu}[^\d@]*$/u.test(first.content)
  const standsOut = others[0]?.startsParagraph || !others.some(line => isItemLine(line) && isCapitalised(line.content))
  if (!(first.mayBeHeading || isBelowOtherText) || !standsOut) return
  first.heading = toTitle(toUnmarkedHeading(first.content))
  first.mayBeIngredient = others[0] !== undefined && isItemLine(others[0]) && !others[0].startsParagraph
}

/** Reads a part. In a recipe, it marks the title, and a lone link as an aside. */
function readPart(lines: Lines): TextPart {
  const [first, last] = [lines[0], lines[lines.length - 1]] as [ClassifiedLine, ClassifiedLine]
  const servings = lines.map(readServings).find(Boolean)
  const isRecipe = servings !== undefined || lines.some(line => introducesIngredients(line) || isMethod(line))
  if (isRecipe) markTitle(lines)
  const link = isRecipe ? lines.find(line => SOURCE_LINK.test(line.content)) : undefined
  if (link && isPlainLine(link)) markAsAside(link)
  const heading = isTitle(first) ? (first.heading?.text ?? '') : ''
  const title = readServings(first) ? heading.replace(/ ?(?:\([^()]*\d[^()]*\)|[–—] [^–—]*\d.*)$/, '') : heading
  return {
    title: isListTitle(title) ? '' : truncate(title.replace(/[\s\p{Cc}]+/gu, ' '), MAX_TEXT_FIELD_LENGTH),
    url: SOURCE_LINK.exec(link?.content ?? '')?.[1] ?? '',
    servings,
    firstLine: first.line,
    lastLine: last.line,
    isRecipe
  }
}

export function splitByRecipe(lines: Lines): TextPart[] {
  let part: ClassifiedLine[] = []
  const parts = [part]
  for (const [index, line] of lines.entries()) {
    if (line.heading?.kind === 'label' && endsInServings(line.heading.text)) line.heading = toTitle(line.heading)
    const start = findNextStart(part, line, () => isAboveItsItems(lines, index))
    if (start !== undefined) {
      part = part.splice(start)
      parts.push(part)
    }
    part.push(line)
  }
  return parts.filter(({ length }) => length > 0).map(readPart)
}
