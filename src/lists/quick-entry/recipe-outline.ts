/** Finds the lines of a recipe that are no ingredients: its title, introduction, facts, headings and method. */

import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseAmountOnlyText, startsWithAmount } from './amount.ts'
import { stripMarkdownEmphasis } from './bullets-and-checkboxes.ts'
import { type ShopPredicate, toHeadingWords, toTitle, toUnmarkedHeading } from './headings.ts'
import { type ClassifiedLine, isCapitalised, isItemLine, isListEntry } from './line-roles.ts'
import { OUTLINE_WORDS, toPattern } from './words/index.ts'

const { factLabels, factLeads, factUnits, forThe, ingredients, method, recipeParts, servingParts, step } = OUTLINE_WORDS
const LEAD = `(?:${toPattern(factLeads)} )?`
const LABELLED_FACT = new RegExp(`^${toPattern(factLabels)}(?: ?(:)| ${LEAD}(\\w+))`)
const COUNTED_FACT = new RegExp(
  `^${LEAD}(\\d+|\\w+ )(?: ?(?:-|to|a) ?\\d+)? ?${toPattern(factUnits)}(?:\\W*$| [|·•\\d])`
)
const INGREDIENTS = new RegExp(
  `^${toPattern(ingredients)}(?: ${LEAD}(?:\\w+ )?${toPattern([...factUnits, ...factLeads])})?$`
)
const UNMARKED_SECTION = new RegExp(`^(?:${toPattern(forThe)} ${toPattern(recipeParts)}|${toPattern(servingParts)})$`)
const SECTION_IN_RECIPE = new RegExp(`^${toPattern(forThe)}(?: \\w+){1,3}$|^(?:\\w+ )?${toPattern(ingredients)}\\b`)
const NUMBERED_STEP = new RegExp(`^(?:\\d+[.)º]|${toPattern(step)} \\d)`, 'i')

/** Returns whether a line is a fact such as `Serves 4`, `Para 4 pessoas` or `Dificultad: fácil`. */
function isRecipeFact(content: string): boolean {
  const text = foldCaseAndAccents(content.replace(/^[^\p{L}\d"]+|[*_]/gu, ''))
  const [, colon, number = COUNTED_FACT.exec(text)?.[1]] = LABELLED_FACT.exec(text) ?? []
  return Boolean(colon || (number && (/^\d/.test(number) || parseAmountOnlyText(number.trim()))))
}

const isSentence = (text: string): boolean =>
  (/ .*[.!?]$/.test(text) || text.split(' ').length > 7) && !/^\W*[\d¼-¾]+[ a-z]/.test(text)
const isStep = (text = ''): boolean => NUMBERED_STEP.test(text) || isSentence(text)

/**
 * Marks the title above a recipe's first fact or its list of ingredients. A line that may be the last item of a list
 * above the recipe stays an item.
 */
function markTitle(above: readonly ClassifiedLine[], start: ClassifiedLine, isShop: ShopPredicate): void {
  for (const [index, line] of [...above.entries()].reverse()) {
    const { content, heading, startsParagraph } = line
    if (line.isAside) continue
    if (heading) {
      const isUnknown = heading.kind !== 'section' && heading.mark !== 'atSign' && !isShop(heading.text)
      if (isUnknown) line.heading = toTitle(heading)
      return
    }
    if (line.item || isListEntry(line) || startsWithAmount(content) || content.includes('@')) return
    const isAmongFacts = above[index - 1]?.isAside && above[index + 1]?.isAside && !startsParagraph
    const isIntroduction = isSentence(content) || /^(?:by|por) /i.test(content) || isAmongFacts
    line.isAside = Boolean(start.heading && index > 0 && isIntroduction)
    if (line.isAside) continue
    const isWrittenAlike = isCapitalised(content) || !isCapitalised(start.content) || above.some(other => other.isAside)
    if (startsParagraph && isWrittenAlike) line.heading = toTitle(toUnmarkedHeading(stripMarkdownEmphasis(content)))
    else line.mayBeHeading = true
    return
  }
}

/** How many lines above a recipe's ingredients are searched for its title. */
const MAX_INTRODUCTION_LINES = 20

export function classifyRecipeLines(lines: readonly ClassifiedLine[], isShop: ShopPredicate): void {
  // `Massa` above an amount may be a part of the recipe, or an ingredient.
  const isPart = ({ content }: ClassifiedLine) =>
    /^\p{Lu}\p{L}+$/u.test(content) && recipeParts.has(toHeadingWords(content))
  const possibleParts = new Set(
    lines.filter((line, index) => /^\W*\d/.test(lines[index + 1]?.content ?? '') && isPart(line))
  )
  let part: 'ingredients' | 'method' | undefined
  for (const [index, line] of lines.entries()) {
    const { content, heading } = line
    const [previous, next] = [lines[index - 1], lines[index + 1]]
    if (line.item) continue
    const isPlain = isItemLine(line) && !isListEntry(line) && !/^\d|["@]|:./.test(stripMarkdownEmphasis(content))
    const words = isPlain || heading?.kind === 'section' ? toHeadingWords(content) : ''
    const startsIngredients = INGREDIENTS.test(words)
    // `Method` is also a brand.
    const startsMethod = method.has(words) && !/\d/.test(content) && (part !== undefined || isStep(next?.content))
    const mayBePart = part !== undefined && possibleParts.has(line)
    const isSection =
      UNMARKED_SECTION.test(words) ||
      (part !== undefined && SECTION_IN_RECIPE.test(words)) ||
      (mayBePart && (line.startsParagraph || possibleParts.size > 1))
    if (mayBePart) line.mayBeHeading = true
    // `Pancakes (serves 4)`
    if (index === 0 && isPlain && isRecipeFact(/[(–—] ?(.+)/.exec(content)?.[1] ?? ''))
      line.heading = toTitle(toUnmarkedHeading(content))
    if (startsIngredients || startsMethod || isSection)
      line.heading ??= { ...toUnmarkedHeading(stripMarkdownEmphasis(content)), kind: 'section' }
    else if (isRecipeFact(content) || (previous?.isAside && /^[\d-]+$/.test(content))) {
      Object.assign(line, { heading: undefined, isAside: true })
      part = part === 'method' ? part : 'ingredients'
    } else {
      const endsMethod = heading ? heading.kind !== 'section' : line.startsParagraph && !previous?.heading
      if (part === 'method' && endsMethod && !isStep(content) && !isStep(next?.content)) part = 'ingredients'
      if (part === 'method') Object.assign(line, { heading: undefined, isAside: true })
      if (line.heading?.kind !== 'section') continue
    }
    if (startsIngredients || startsMethod) part = startsMethod ? 'method' : 'ingredients'
    if (next && (startsIngredients || line.isAside || previous?.heading))
      markTitle(lines.slice(Math.max(0, index - MAX_INTRODUCTION_LINES), index), line, isShop)
  }
}
