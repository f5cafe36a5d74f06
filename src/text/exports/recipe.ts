// Turns the items of a pasted recipe into the ingredients that are kept.

import type { Language } from '../../i18n/languages.ts'
import { MAX_METHOD_LENGTH } from '../../model/limits.ts'
import type { Recipe } from '../../model/recipes/recipe.ts'
import { truncate } from '../../shared/text.ts'
import { type ParsedLine, stripMarkersAndNumbering } from '../items/line.ts'
import { decodeTextLines } from '../markup/text-lines.ts'
import { stripPrice } from '../prices/prices.ts'
import type { TextReading } from '../reader.ts'
import { readIngredients } from '../recipes/ingredients.ts'
import { readMethod } from '../recipes/method.ts'
import { isInRecipe, type TextRecipe } from '../recipes/splitting.ts'
import { formatItemAsQuickEntry } from './format.ts'

/** Returns the first text in `written` that, parsed alone, gives this item. If none does, formats the item. */
function toIngredient(entry: ParsedLine, written: string[], language: Language): string {
  const plain = formatItemAsQuickEntry({ ...entry, done: false }, language)
  const readsBack = (line: string) => {
    const [item, second] = readIngredients([line], language).entries
    const isSame = item?.name === entry.name && item.thousandths === entry.thousandths && item.unit === entry.unit
    return !second && isSame
  }
  return written.map(line => stripPrice(line.replace(/\s+/g, ' '))).find(readsBack) ?? plain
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
