/** Finds the recipes in a text: their lines, title, servings and link. What stands beside a recipe is no part of it. */

import { MAX_TEXT_FIELD_LENGTH, truncate } from '../../shared/text.ts'
import { stripMarkdownEmphasis } from '../markup/bullets-and-checkboxes.ts'
import {
  isListTitle,
  isOnlyPlace,
  type KnownPlaces,
  toHeadingWords,
  toTitle,
  toUnmarkedHeading
} from '../outline/headings.ts'
import { type ClassifiedLine, isCapitalised, isItemLine, isPlainLine, markAsAside } from '../outline/line-roles.ts'
import { endsInServings, findServings } from '../outline/servings.ts'
import { OUTLINE_WORDS } from '../words/index.ts'
import { isRecipeFact } from './outline.ts'
import { introducesIngredients } from './sizes.ts'
import { isStaple } from './staples.ts'

type LineRange = Record<'firstLine' | 'lastLine', number>

export interface TextRecipe {
  title: string
  url: string
  servings: { count: number; line: number } | undefined
  firstLine: number
  lastLine: number
  /** The lines of its method. They may go beyond `lastLine`, because a line that is too long to parse is in no part. */
  method?: LineRange
}

/** A run of lines that is at most one recipe. Without `isRecipe`, only its items can show that it is one. */
export type TextPart = TextRecipe & { isRecipe: boolean }

type Lines = readonly ClassifiedLine[]

export const isInRecipe = ({ line }: { line: number }, { firstLine, lastLine }: LineRange): boolean =>
  line >= firstLine && line <= lastLine

const SOURCE_LINK = /^(?:\p{L}+: )?(https?:\/\/\S+)$/u

const isTitle = ({ heading }: ClassifiedLine): boolean => heading?.kind === 'title'
export const isMethodHeading = (text: string): boolean => OUTLINE_WORDS.method.has(toHeadingWords(text))
const isMethod = (line: ClassifiedLine): boolean => line.heading?.kind === 'section' && isMethodHeading(line.content)

function readServings(line: ClassifiedLine): TextRecipe['servings'] {
  const mayState = line.isAside ? isRecipeFact(line.content) : isTitle(line) || line.heading?.kind === 'section'
  const count = mayState ? findServings(line.content) : undefined
  return count === undefined ? undefined : { count, line: line.line }
}

/** Returns for each line whether, as a fact or heading, it belongs to the items below it, and not to those above. */
function findLinesAboveTheirItems(lines: Lines): boolean[] {
  const result = lines.map(() => false)
  let isItemNext = false
  for (let index = lines.length - 1; index >= 0; index -= 1) {
    const line = lines[index] as ClassifiedLine
    result[index] = isItemNext && (!line.isAside || line.startsParagraph || !lines[index + 1]?.startsParagraph)
    if (isTitle(line) || isItemLine(line)) isItemNext = !isTitle(line)
  }
  return result
}

/** The lines of a part so far, and what they show. An index is -1 if there is no such line. */
class OpenPart {
  readonly lines: ClassifiedLine[] = []
  lastItem = -1
  lastParagraph = -1
  servingsIndex = -1
  isRecipe = false

  add(line: ClassifiedLine): void {
    const index = this.lines.push(line) - 1
    if (isItemLine(line)) this.lastItem = index
    if (line.startsParagraph) this.lastParagraph = index
    if (this.servingsIndex < 0 && readServings(line)) this.servingsIndex = index
    this.isRecipe ||= introducesIngredients(line)
  }
}

/** Returns the index at which the recipe of `line` begins, if that is not the recipe of the lines in `part`. */
function findNextStart(part: OpenPart, line: ClassifiedLine, isAboveItsItems: boolean): number | undefined {
  const { lines, lastItem, lastParagraph, servingsIndex, isRecipe } = part
  if (isTitle(line)) return lines.length
  if (lastItem < 0) return undefined
  const isClosed = servingsIndex > lastItem && line.startsParagraph && !line.isAside && !isMethod(line)
  if (isClosed || (isRecipe && line.heading?.kind === 'shop')) return lines.length
  // What follows the method is other shopping, unless it is a further part of the recipe.
  if (
    lines[lines.length - 1]?.isStep &&
    !line.isAside &&
    line.heading?.kind !== 'section' &&
    !SOURCE_LINK.test(line.content)
  )
    return lines.length
  const hasOtherServings = servingsIndex >= 0 && readServings(line)
  if (!hasOtherServings && (isRecipe || !introducesIngredients(line))) return undefined
  if (isAboveItsItems) return lastItem + 1
  return hasOtherServings && lastParagraph > servingsIndex ? lastParagraph : undefined
}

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

/** Returns the first line if it was read as an item, but may be a recipe's title. If the user has chosen so, marks it. */
export function readPossibleTitle([first]: Lines, places: KnownPlaces, isChosen = false): ClassifiedLine | undefined {
  if (!first?.mayBeHeading || !isPlainLine(first) || isOnlyPlace(first.content, places)) return undefined
  const heading = toTitle(toUnmarkedHeading(stripMarkdownEmphasis(first.content)))
  return isChosen ? Object.assign(first, { heading, isChosenTitle: true }) : first
}

/** A method runs from its heading or first step to the first line after its steps that is no remark. */
function findMethod(lines: Lines, nextPart: Lines | undefined): LineRange | undefined {
  const steps = lines.filter(line => line.isStep || isMethod(line))
  const [first, last] = [steps[0], steps[steps.length - 1]]
  if (!first || !last) return undefined
  const isOther = (line: ClassifiedLine) =>
    isItemLine(line) || introducesIngredients(line) || SOURCE_LINK.test(line.content)
  const next = lines.find(line => line.line > last.line && isOther(line)) ?? nextPart?.[0]
  return { firstLine: first.line, lastLine: (next?.line ?? Number.MAX_SAFE_INTEGER) - 1 }
}

/** Reads a part. In a recipe, it marks the title, and a lone link as an aside. */
function readPart(lines: Lines, index: number, parts: readonly Lines[]): TextPart {
  const [first, last] = [lines[0], lines[lines.length - 1]] as [ClassifiedLine, ClassifiedLine]
  const servings = lines.map(readServings).find(Boolean)
  const isRecipe = servings !== undefined || lines.some(line => introducesIngredients(line) || isMethod(line))
  if (isRecipe) markTitle(lines)
  const link = isRecipe ? lines.find(line => SOURCE_LINK.test(line.content)) : undefined
  if (link && isPlainLine(link)) markAsAside(link)
  const heading = isTitle(first) ? (first.heading?.text ?? '') : ''
  const title = readServings(first) ? heading.replace(/ ?(?:\([^()]*\d[^()]*\)|[–—] [^–—]*\d.*)$/, '') : heading
  const method = findMethod(lines, parts[index + 1])
  return {
    title: isListTitle(title) ? '' : truncate(title.replace(/[\s\p{Cc}]+/gu, ' '), MAX_TEXT_FIELD_LENGTH),
    url: SOURCE_LINK.exec(link?.content ?? '')?.[1] ?? '',
    servings,
    firstLine: first.line,
    lastLine: last.line,
    ...(method && { method }),
    isRecipe
  }
}

/** Takes time linear in the lines, because an imported table has thousands. */
export function splitByRecipe(lines: Lines): TextPart[] {
  const areAboveTheirItems = findLinesAboveTheirItems(lines)
  let part = new OpenPart()
  const parts = [part.lines]
  for (const [index, line] of lines.entries()) {
    if (line.heading?.kind === 'label' && endsInServings(line.heading.text)) line.heading = toTitle(line.heading)
    const start = findNextStart(part, line, areAboveTheirItems[index] === true)
    if (start !== undefined) {
      const moved = part.lines.splice(start)
      part = new OpenPart()
      parts.push(part.lines)
      for (const earlier of moved) part.add(earlier)
    }
    part.add(line)
  }
  return parts.filter(({ length }) => length > 0).map(readPart)
}
