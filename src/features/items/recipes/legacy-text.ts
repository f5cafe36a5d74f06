// The pages of release 1.2 hold a recipe as text in the add field. This module writes and scales that text for them.

import { type Language, toParserLanguage } from '../../../i18n/languages.ts'
import { hasAnyPrice } from '../../../model/prices/price.ts'
import type { Recipe } from '../../../model/recipes/recipe.ts'
import { stripInvisible } from '../../../shared/text.ts'
import { parseQuickEntryText } from '../../../text/entries.ts'
import { formatItemAsQuickEntry, formatListAsText } from '../../../text/exports/format.ts'
import { type ParsedQuickEntryItem, parseItemLine, stripMarkersAndNumbering } from '../../../text/items/line.ts'
import { stripMarkup } from '../../../text/markup/markup.ts'
import { INLINE_BREAK, LINE_BREAK, MAX_QUICK_ENTRY_LINE_LENGTH } from '../../../text/markup/text-lines.ts'
import { classifyHeading } from '../../../text/outline/headings.ts'
import { readLine } from '../../../text/reader.ts'
import { restatesAmount } from '../../../text/recipes/bracketed-measures.ts'
import { findSectionHeading, readIngredients } from '../../../text/recipes/ingredients.ts'
import { formatAmount, scaleAmount, scaleFruitCount, scaleMeasures } from '../../../text/recipes/scaling.ts'
import { isInRecipe } from '../../../text/recipes/splitting.ts'

/** The text is parsed again, so these are the parser's words and no translations. */
const HEADINGS = {
  pt: { ingredients: 'Ingredientes', servings: 'Doses' },
  en: { ingredients: 'Ingredients', servings: 'Servings' },
  es: { ingredients: 'Ingredientes', servings: 'Raciones' }
}

function formatIngredient(ingredients: readonly string[], index: number, ingredientsHeading: string): string {
  const heading = findSectionHeading(ingredients, index)
  // Any other heading would become a shop, an aisle or a note of all lines below it.
  if (heading)
    return classifyHeading(heading).kind === 'section' ? `${heading.text}:` : `${ingredientsHeading} (${heading.text}):`
  const text = ingredients[index] ?? ''
  // The bullet keeps a line with commas from being split, or read as a table's row.
  const line = `- ${text.replace(/:$/, '')}`
  const isReadable = line.length <= MAX_QUICK_ENTRY_LINE_LENGTH && parseItemLine(line).value
  return isReadable ? line : formatListAsText(readIngredients([text], 'en').entries, 'en')
}

export function formatRecipeAsText({ title, servings, ingredients }: Omit<Recipe, 'url'>, language: Language): string {
  const headings = HEADINGS[toParserLanguage(language)]
  return [
    ...(title ? [`# ${title}`] : []),
    ...(servings ? [`${headings.servings}: ${servings}`] : []),
    `${headings.ingredients}:`,
    ...ingredients.map((_, index) => formatIngredient(ingredients, index, headings.ingredients))
  ].join('\n')
}

function scaleItem(item: ParsedQuickEntryItem, factor: number, language: Language): string {
  const amount = scaleAmount(item, factor)
  const [name = '', note = ''] = [item.name, item.note ?? ''].map(text =>
    restatesAmount(item, item.text) ? scaleMeasures(text, factor, language) : text
  )
  const readsBack = (text: string) => {
    const { thousandths, unit } = parseItemLine(text).value ?? {}
    return thousandths === amount.thousandths && (unit !== '' || amount.unit === '')
  }
  // Some words are a unit only before `of`: `2 fatias de pão`.
  const candidates = [' ', / of /.test(item.text) ? ' of ' : ' de '].map(
    gap => formatAmount(amount, language) + gap + name
  )
  const plain = item.shop || hasAnyPrice(item) ? undefined : candidates.find(readsBack)
  const line = plain ?? formatItemAsQuickEntry({ ...item, ...amount, name, note }, language)
  if (note === '') return line
  const withComma = line.replace(name, () => `${name}, ${note}`)
  const withBrackets = line.replace(name, () => `${name} (${note})`)
  return parseItemLine(withBrackets).value?.note === note && parseItemLine(withComma).value?.note !== note
    ? withBrackets
    : withComma
}

/** Rewrites a line with its amounts multiplied. A line without an amount stays as it is. */
export function scaleIngredientLine(line: string, factor: number, language: Language): string {
  if (factor === 1) return line
  const content = stripInvisible(line).trim()
  const { text } = stripMarkersAndNumbering(content, /^\d+[.)] /.test(content))
  // After a bullet, a line is always one item.
  const items = (text === content ? readLine(text, false, {}).value?.items : undefined) ?? [parseItemLine(text).value]
  const scaled = items.map(item => item?.explicit.quantity && scaleItem(item, factor, language))
  if (!scaled.every(Boolean)) return scaleFruitCount(line, factor, language)
  return content.replace(text, () => scaled.join(', '))
}

/** A recipe's text, with what is needed to scale it again without adding up rounding errors. */
export interface ScaledRecipe {
  text: string
  /** Two lines for each scaled line: its original, after the servings for which that was written, and the result. */
  originals: string
}

const ORIGINAL = new RegExp(`^([1-9]\\d{0,2}) (.{1,${MAX_QUICK_ENTRY_LINE_LENGTH}})\\r?\\n(.*)`, 'gm')

/**
 * Rewrites the first recipe that states its servings. A line is scaled from its original, unless the user has edited it
 * since. Returns undefined if the text states no servings, or is invalid.
 */
export function changeServings(recipe: ScaledRecipe, count: number, language: Language): ScaledRecipe | undefined {
  const plain = stripMarkup(recipe.text).text.split(INLINE_BREAK).join('\n')
  const parsed = parseQuickEntryText(plain)
  const range = parsed.ok ? parsed.recipes?.find(({ servings }) => servings) : undefined
  if (!parsed.ok || !range?.servings) return undefined
  const { servings } = range
  const earlier = Array.from(recipe.originals.matchAll(ORIGINAL), ([, base, text = '', shown]) => ({
    base: Number(base),
    text,
    shown
  }))
  const itemLines = new Set(parsed.entries.filter(entry => isInRecipe(entry, range)).map(({ line }) => line))
  const originals: string[] = []
  const lines = plain.split(LINE_BREAK).map((shown, index) => {
    const line = index + 1
    if (line === servings.line) return servings.before + count + servings.after
    if (!itemLines.has(line)) return shown
    // Two lines may have been rounded to the same text, so each original is used once.
    const position = earlier.findIndex(original => original.shown === shown)
    const [{ base, text } = { base: servings.count, text: shown }] = position < 0 ? [] : earlier.splice(position, 1)
    const scaled = scaleIngredientLine(text, count / base, language)
    originals.push(`${base} ${text}`, scaled)
    return scaled
  })
  return { text: lines.join('\n'), originals: originals.join('\n') }
}
