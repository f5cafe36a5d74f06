// Applies the step from a line to its product to the entries of a reading.

import type { Language } from '../../i18n/languages.ts'
import type { ParsedLine } from '../items/line.ts'
import type { LineRemark } from '../markup/remarks.ts'
import { withVocabulary } from '../words/vocabulary.ts'
import { readProducts } from './product.ts'

/** See `TextReading`. */
interface Items {
  entries: ParsedLine[]
  texts: string[]
}

/** Replaces each entry for which `isIngredient` holds with what is bought for it. */
export function readAsIngredients(
  { entries, texts }: Items,
  language: Language,
  isIngredient: (entry: ParsedLine, text: string) => boolean = () => true
): Items {
  const items = entries.flatMap((entry, index) => {
    const text = texts[index] ?? ''
    if (!isIngredient(entry, text)) return { entry, text }
    const products = withVocabulary(language, () => readProducts(entry, text, language))
    // A known name such as `1 inch ginger` must not take an amount back.
    return products.map(product => ({ entry: product, text: entry.explicit.quantity ? text : product.name }))
  })
  return { entries: items.map(({ entry }) => entry), texts: items.map(({ text }) => text) }
}

/** Removes the doubts about a number in a name, where that has become the ingredient's amount. */
export const dropSettledAmountDoubts = (doubts: readonly LineRemark[], entries: readonly ParsedLine[]): LineRemark[] =>
  doubts.filter(
    ({ line, why }) =>
      why.key !== 'doubt.js.amountInName' ||
      !entries.some(entry => entry.line === line && entry.explicit.quantity && !/[\d¼-¾]/.test(entry.name))
  )
