// Reads a recipe's ingredients as items.

import type { Language } from '../../i18n/languages.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { hasVisibleCharacters, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { type ParsedLine, type ParsedQuickEntryItem, parseItemLine } from '../items/line.ts'
import { ONLY_LIST_MARKERS_REGEX } from '../markup/bullets-and-checkboxes.ts'
import type { LineRemark, OutlineLine } from '../markup/remarks.ts'
import { parseHeadingMarks } from '../outline/headings.ts'
import { stripPrice } from '../prices/prices.ts'
import { withVocabulary } from '../words/vocabulary.ts'
import { dropSettledAmountDoubts, readAsIngredients } from './ingredient-entries.ts'

export type IngredientReading = { entries: ParsedLine[]; texts: string[]; doubts: LineRemark[]; asides: OutlineLine[] }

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
