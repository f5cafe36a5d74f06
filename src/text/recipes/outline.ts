/** Finds the lines of a recipe that are no ingredients: its title, introduction, facts, headings and method. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseAmountOnlyText } from '../amounts/amount.ts'
import { stripMarkdownEmphasis } from '../markup/bullets-and-checkboxes.ts'
import { type KnownPlaces, toHeadingWords, toTitle, toUnmarkedHeading } from '../outline/headings.ts'
import {
  type ClassifiedLine,
  isCapitalised,
  isItemLine,
  isListEntry,
  isPlainLine,
  markAsAside
} from '../outline/line-roles.ts'
import { findServings } from '../outline/servings.ts'
import { getFirstWord, getLastWord, hasCapitalisedNouns, OUTLINE_WORDS, toPattern } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'
import { isStaple } from './staples.ts'

const buildLead = (): string => `(?:${toPattern(OUTLINE_WORDS.factLeads)} )?`
const getLabelledFactRegex = cacheRegex(() => `^${toPattern(OUTLINE_WORDS.factLabels)}(?: ?(:)| ${buildLead()}(\\w+))`)
const getCountedFactRegex = cacheRegex(
  () => `^${buildLead()}(\\d+|\\w+ )(?: ?(?:-|to|a) ?\\d+)? ?${toPattern(OUTLINE_WORDS.factUnits)}(?:\\W*$| [|·•\\d])`
)
const getIngredientsRegex = cacheRegex(
  () =>
    `^${toPattern(OUTLINE_WORDS.ingredients)}(?: ${buildLead()}(?:\\w+ )?${toPattern([...OUTLINE_WORDS.factUnits, ...OUTLINE_WORDS.factLeads])})?$|` +
    `^${toPattern(OUTLINE_WORDS.ingredients)} ${toPattern(OUTLINE_WORDS.servingsLeads)} `
)
const getUnmarkedSectionRegex = cacheRegex(
  () =>
    `^(?:${toPattern(OUTLINE_WORDS.forThe)} ${toPattern(OUTLINE_WORDS.recipeParts)}|${toPattern(OUTLINE_WORDS.servingParts)})$`
)
const getSectionInRecipeRegex = cacheRegex(
  () => `^${toPattern(OUTLINE_WORDS.forThe)}(?: \\w+){1,3}$|^(?:\\w+ )?${toPattern(OUTLINE_WORDS.ingredients)}\\b`
)
const getNumberedStepRegex = cacheRegex(() => `^(?:\\d+[.)º]|${toPattern(OUTLINE_WORDS.step)} \\d)`, 'i')

/** @param words those of `toHeadingWords` */
export const isIngredientsHeading = (words: string): boolean => getIngredientsRegex().test(words)

/** Returns whether a line is a fact such as `Serves 4`, `Para 4 pessoas` or `Dificultad: fácil`. */
export function isRecipeFact(content: string): boolean {
  const text = foldCaseAndAccents(content.replace(/^[^\p{L}\d"]+|[*_]/gu, ''))
  const [, colon, number = getCountedFactRegex().exec(text)?.[1]] = getLabelledFactRegex().exec(text) ?? []
  return Boolean(colon || (number && (/^\d/.test(number) || parseAmountOnlyText(number.trim()))))
}

const hasAmount = (text: string): boolean =>
  /^\W*[\d¼-¾](?:\S*[^\s.)])? \p{Ll}/u.test(hasCapitalisedNouns() && !/[.!?]$/.test(text) ? text.toLowerCase() : text)
const isSentence = (text: string): boolean => (/[.!?]$/.test(text) || text.split(' ').length > 7) && !hasAmount(text)
const isStep = (text = ''): boolean => getNumberedStepRegex().test(text) || isSentence(text)

const markAsStep = (line: ClassifiedLine) => Object.assign(markAsAside(line), { isStep: true })

type Lines = readonly ClassifiedLine[]

/** Returns the words of a line that is a recipe's heading, or could be one without marks. */
function getSectionWords(line: ClassifiedLine): string {
  const isBare = isPlainLine(line) && !isListEntry(line) && !/^\d|["@]|:./.test(stripMarkdownEmphasis(line.content))
  return isBare || line.heading?.kind === 'section' ? toHeadingWords(line.content) : ''
}

const mayBeTitle = (line: ClassifiedLine): boolean =>
  isPlainLine(line) && /^\p{Lu}[^\d@:,]*$/u.test(line.content) && !isSentence(line.content) && !isStaple(line.content)

/** How many lines above a recipe's ingredients are searched for its title. */
const MAX_INTRODUCTION_LINES = 20

const isIngredient = (line: ClassifiedLine) =>
  line.item || isListEntry(line) || hasAmount(line.content) || line.content.includes('@')

/** Whether a line is a web page's rating or button, such as `5 from 32 votes`, `4.6` or `Print Recipe`. */
function isPageLine({ content, item }: ClassifiedLine): boolean {
  if (item) return false
  const words = foldCaseAndAccents(content).match(/\p{L}+/gu)
  if (!words) return /[★☆(]|\d[.,]\d/.test(content)
  const rest = words.filter(word => !OUTLINE_WORDS.pageFillers.has(word))
  return rest.length > 0 && rest.every(word => OUTLINE_WORDS.pageWords.has(word))
}

/** Marks the ratings and buttons above the heading of the ingredients, and the labels that such a page has after its facts. */
function classifyPageHeader(lines: Lines, heading: number): void {
  const header: ClassifiedLine[] = []
  for (const line of lines.slice(Math.max(0, heading - MAX_INTRODUCTION_LINES), heading).reverse()) {
    if (isIngredient(line) && !isPageLine(line) && !isRecipeFact(line.content)) break
    header.unshift(line)
  }
  if (!header.some(isPageLine)) return
  let followsFact = false
  for (const line of header) {
    followsFact = isRecipeFact(line.content) || (followsFact && !line.startsParagraph)
    if (followsFact || isPageLine(line)) markAsAside(line)
  }
}

/** The buttons below that heading which multiply the amounts: `1x2x3x`. */
const SCALE_BUTTONS = /^(?:\dx ?){2,}$/
const BYLINE = /^(?:(?:recipe |submitted )?by|por) | team$/i

/** Marks a recipe's title, and what stands between it and `start`. Other short lines may be the items of a list. */
function classifyIntroduction(lines: Lines, start: number, places: KnownPlaces): void {
  const above = lines.slice(Math.max(0, start - MAX_INTRODUCTION_LINES), start)
  const doubtful: ClassifiedLine[] = []
  const hasFacts = above.some(({ isAside }) => isAside)
  for (let line = above.pop(); line; line = above.pop()) {
    const { content, heading, startsParagraph } = line
    if (line.isAside) continue
    if (heading && heading.kind !== 'section' && heading.mark !== 'atSign' && !places.isShop(heading.text))
      line.heading = toTitle(heading)
    if (heading || (isIngredient(line) && !(hasFacts && above.length === 0 && lines[start]?.heading))) return
    const followsFact = !startsParagraph && above[above.length - 1]?.isAside
    if (above.length > 0 && (followsFact || isSentence(content) || BYLINE.test(content))) markAsAside(line)
    else doubtful.push(Object.assign(line, { mayBeHeading: true }))
    if (line.isAside || !startsParagraph) continue
    const isWrittenAlike = isCapitalised(content) || !isCapitalised(lines[start]?.content ?? '')
    if (doubtful.length === 1 && (hasFacts || isWrittenAlike))
      line.heading = toTitle(toUnmarkedHeading(stripMarkdownEmphasis(content)))
    return
  }
}

/** Only German puts the verb last. In other languages, such a line is a product: `Pasta bake`. */
const hasStepVerb = (text: string): boolean =>
  isCapitalised(text) &&
  (OUTLINE_WORDS.stepVerbs.has(getFirstWord(text)) ||
    (hasCapitalisedNouns() && OUTLINE_WORDS.stepVerbs.has(getLastWord(text))))

/** Whether a line below a method is a step without a full stop, such as `Cut into squares`, rather than a product or a title. */
const isShortStep = (line: ClassifiedLine, next: string): boolean =>
  isPlainLine(line) &&
  (/^\p{Lu}\p{Ll}+ [\p{Ll}\d]\S* [^@]+$/u.test(line.content) || hasStepVerb(line.content)) &&
  !(hasAmount(next) || isRecipeFact(next) || isIngredientsHeading(toHeadingWords(next)))

/** Marks the steps below a method's heading, and the notes after them. They end at a heading or paragraph that has none. */
function classifySteps(lines: Lines, start: number): void {
  let isInEnding = false
  for (let index = start; index < lines.length; index += 1) {
    const line = lines[index] as ClassifiedLine
    const next = lines[index + 1]?.content ?? ''
    isInEnding = OUTLINE_WORDS.methodEndings.has(toHeadingWords(line.content)) || (isInEnding && !line.startsParagraph)
    if (!line.item && (isInEnding || isShortStep(line, next))) {
      markAsStep(line)
      continue
    }
    const startsOther = line.heading ? line.heading.kind !== 'section' : line.startsParagraph && index > start
    // After a full stop, a step would be a sentence.
    const isTyped = /[.!]$/.test(lines[index - 1]?.content ?? '') && /^\p{Ll}|^\p{L}+(?: \p{L}+)?$/u.test(line.content)
    const isOther = ((startsOther || isTyped) && !isStep(next)) || hasAmount(line.content) || hasAmount(next)
    if (line.item || (isOther && !isStep(line.content)) || isIngredientsHeading(getSectionWords(line))) return
    markAsStep(line)
  }
}

/**
 * Marks the titles that state their servings, as in `Pancakes (serves 4)`, and those of further recipes: the line above a
 * second `Serves 2` or `Ingredients`.
 */
function classifyTitles(lines: Lines): void {
  const seen = new Set<string>()
  for (const [index, line] of lines.entries()) {
    const [{ content }, previous, words] = [line, lines[index - 1], getSectionWords(line)]
    const leadsToItems = lines.slice(index + 1, index + 3).some(isIngredient)
    const mayState = words && !isIngredientsHeading(words) && !isRecipeFact(content) && !line.heading?.aisle
    const fact = mayState ? /[(–—] ?(\p{L}.+)/u.exec(content)?.[1] : undefined
    if (
      fact &&
      isRecipeFact(fact) &&
      (index === 0 || ((seen.size > 0 || line.startsParagraph) && leadsToItems && findServings(fact)))
    ) {
      line.heading = toTitle(toUnmarkedHeading(content))
      seen.add('servings')
      continue
    }
    const opening = isIngredientsHeading(words) ? words : isRecipeFact(content) && findServings(content) && 'servings'
    if (!opening) continue
    if (seen.has(opening) && leadsToItems && previous && mayBeTitle(previous))
      previous.heading = toTitle(toUnmarkedHeading(previous.content))
    seen.add(opening)
  }
}

export function classifyRecipeLines(lines: Lines, places: KnownPlaces): void {
  classifyTitles(lines)
  let isRecipe = false
  /** `Massa` above an amount may be a part of the recipe, or an ingredient. */
  const possibleParts: ClassifiedLine[] = []
  const markSection = (line: ClassifiedLine) => {
    line.heading ??= { ...toUnmarkedHeading(stripMarkdownEmphasis(line.content)), kind: 'section' }
  }
  for (const [index, line] of lines.entries()) {
    if (!isIngredientsHeading(getSectionWords(line))) continue
    classifyPageHeader(lines, index)
    const next = lines[index + 1]
    if (next && SCALE_BUTTONS.test(next.content)) markAsAside(next)
  }
  for (const [index, line] of lines.entries()) {
    const { content } = line
    const [previous, next, words] = [lines[index - 1], lines[index + 1]?.content ?? '', getSectionWords(line)]
    if (line.item || line.isAside || line.heading?.aisle) continue
    // Above a time, `Preparation` is the label of a fact, unless the ingredients have come.
    const followsItems = isRecipe && previous !== undefined && isItemLine(previous)
    if (
      OUTLINE_WORDS.method.has(words) &&
      !/\d/.test(content) &&
      (isRecipeFact(next) ? followsItems && /^\p{L}/u.test(next) : isRecipe || isStep(next))
    ) {
      markSection(line)
      classifySteps(lines, index + 1)
    } else if (
      isRecipeFact(content) ||
      (OUTLINE_WORDS.factLabels.has(words) && /^\d/.test(next)) ||
      (previous?.isAside && /^[\d-]+$/.test(content))
    ) {
      markAsAside(line)
      const mayFollowTitle = !isRecipe || (previous?.startsParagraph && findServings(content))
      if (mayFollowTitle && next) classifyIntroduction(lines, index + 1, places)
      isRecipe = true
    } else if (
      isIngredientsHeading(hasAmount(next) ? words.replace(/ d[aeo]l? .*/, '') : words) ||
      (line.heading?.kind === 'section' && previous?.heading)
    ) {
      markSection(line)
      classifyIntroduction(lines, index, places)
      isRecipe = true
    } else if (getUnmarkedSectionRegex().test(words) || (isRecipe && getSectionInRecipeRegex().test(words)))
      markSection(line)
    else if (isRecipe && getNumberedStepRegex().test(content) && /^\S+ \p{Lu}.* .*\.$/u.test(content)) markAsStep(line)
    else if (isRecipe && OUTLINE_WORDS.recipeParts.has(words) && isCapitalised(content) && hasAmount(next))
      possibleParts.push(line)
    // A further dish, or a part of this one.
    else if (isRecipe && line.startsParagraph && mayBeTitle(line) && hasAmount(next)) line.mayBeHeading = true
  }
  const isDivided = possibleParts.length > 1 && possibleParts[0] === lines.find(isItemLine)
  for (const line of possibleParts) {
    if (line.startsParagraph || isDivided) markSection(line)
    else line.mayBeHeading = true
  }
}
