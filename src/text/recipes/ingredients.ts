// Reads a recipe's ingredients as items, and turns the items of a pasted recipe into its ingredients.

import type { Language } from '../../i18n/languages.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { MAX_METHOD_LENGTH } from '../../model/limits.ts'
import type { Recipe } from '../../model/recipes/recipe.ts'
import { hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH, truncate } from '../../shared/text.ts'
import { formatItemAsQuickEntry } from '../exports/format.ts'
import { type ParsedLine, type ParsedQuickEntryItem, parseItemLine, stripMarkersAndNumbering } from '../items/line.ts'
import { ONLY_LIST_MARKERS_REGEX } from '../markup/bullets-and-checkboxes.ts'
import { decodeTextLines } from '../markup/text-lines.ts'
import { parseHeadingMarks } from '../outline/headings.ts'
import { stripPrice } from '../prices/prices.ts'
import type { TextReading } from '../reader.ts'
import { withVocabulary } from '../words/vocabulary.ts'
import { dropSettledAmountDoubts, readAsIngredients } from './ingredient-entries.ts'
import { readMethod } from './method.ts'
import { isInRecipe, type TextRecipe } from './splitting.ts'

export type IngredientReading = Pick<TextReading, 'entries' | 'texts' | 'doubts' | 'asides'>

/** Returns the heading that a line is, such as `For the sauce:`. A last line or one with an amount is an ingredient. */
function findSectionHeading(ingredients: readonly string[], index: number): ReturnType<typeof parseHeadingMarks> {
  const line = ingredients[index] ?? ''
  return index === ingredients.length - 1 || /^[\d¼-¾⅐-⅞]/.test(line) ? undefined : parseHeadingMarks(line)
}

/** A line that cannot be read is an item as it stands, so that it does not keep the others from being added. */
function toLiteralItem(line: string): ParsedQuickEntryItem {
  const characters = Array.from(line)
  const note = characters.slice(MAX_TEXT_FIELD_LENGTH).join('').trim()
  return {
    name: characters.slice(0, MAX_TEXT_FIELD_LENGTH).join('').trim(),
    thousandths: QUANTITY_SCALE,
    unit: '',
    shop: '',
    done: false,
    explicit: { quantity: false, unit: false, shop: false },
    text: '',
    ...(note && { note, doubt: { key: 'doubt.js.longName' } })
  }
}

/** Reads each line as an ingredient. `firstLine` is the number that the first one gets. */
export function readIngredients(ingredients: readonly string[], language: Language, firstLine = 0): IngredientReading {
  const reading: IngredientReading = { entries: [], texts: [], doubts: [], asides: [] }
  for (const [index, written] of ingredients.entries()) {
    const line = firstLine + index
    const heading = findSectionHeading(ingredients, index)
    if (heading) reading.asides.push({ line, text: heading.text, kind: 'section' })
    if (heading || !hasVisibleCharacters(written) || ONLY_LIST_MARKERS_REGEX.test(written)) continue
    const { value } = withVocabulary(language, () => parseItemLine(stripPrice(written).replace(/:$/, '')))
    const { text, doubt, ...item } = value ?? toLiteralItem(written)
    reading.entries.push({ note: '', ...item, done: false, line })
    reading.texts.push(text)
    if (doubt) reading.doubts.push({ line, text: written, why: doubt })
  }
  const items = readAsIngredients(reading, language)
  return { ...reading, ...items, doubts: dropSettledAmountDoubts(reading.doubts, items.entries) }
}

/** Returns the first text in `written` that, parsed alone, gives this item. If none does, formats the item. */
function toIngredient(entry: ParsedLine, written: string[], language: Language): string {
  const plain = formatItemAsQuickEntry({ ...entry, done: false }, language)
  const readsBack = (line: string) => {
    const [item, second] = readIngredients([line], language).entries
    const isSame = item?.name === entry.name && item.thousandths === entry.thousandths && item.unit === entry.unit
    return !second && isSame
  }
  return written.map(line => line.replace(/\s+/g, ' ')).find(readsBack) ?? plain
}

/** Returns a pasted recipe as a value, with one ingredient for each of its entries. */
export function toRecipe(
  text: string,
  { entries, texts }: Pick<TextReading, 'entries' | 'texts'>,
  range: TextRecipe,
  language: Language
): Recipe {
  const { lines } = decodeTextLines(text)
  const ingredients = entries.flatMap((entry, index) => {
    if (!isInRecipe(entry, range)) return []
    const content = lines.find(({ line }) => line === entry.line)?.content ?? ''
    const written = [stripMarkersAndNumbering(content, /^\d+[.)] /.test(content)).text, texts[index] ?? '']
    return toIngredient(entry, written, language)
  })
  const method = truncate(readMethod(text, range, language), MAX_METHOD_LENGTH)
  const { title, url, servings } = range
  return { title, url, servings: servings?.count ?? null, ingredients, ...(method && { method }) }
}
