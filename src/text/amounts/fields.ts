// Reads an editor's quantity fields as the add field reads an amount.

import { getDecimalSeparator, type Language } from '../../i18n/languages.ts'
import { formatQuantity, hasAmbiguousDecimalSeparator, parseQuantityField } from '../../model/amounts/quantity.ts'
import { listAmountEntries } from '../../model/items/amount-fields.ts'
import { withVocabulary } from '../words/vocabulary.ts'
import { parseAmountText } from './amount.ts'
import { parseUnit } from './units.ts'

type AmountFields = Record<'quantity' | 'unit', string>

function toPlainAmount({ quantity, unit }: AmountFields, language: Language): AmountFields | undefined {
  const text = quantity
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^(\d) (?=\d{3}\b)/, '$1')
  const isAmbiguous = hasAmbiguousDecimalSeparator(text)
  if (!isAmbiguous && !parseQuantityField(text).error) return text === quantity ? undefined : { quantity: text, unit }
  const [alone, withUnit] = [parseAmountText(text), parseAmountText(`${text} ${parseUnit(unit) ?? ''}`.trim())]
  const amount = alone?.unit ? alone : (withUnit ?? alone)
  if (amount) return { quantity: formatQuantity(amount.thousandths, language), unit: alone?.unit || unit }
  // Where the unit does not explain `1,500`, the page's language does.
  return isAmbiguous && !text.includes(getDecimalSeparator(language))
    ? { quantity: text.replace(/[.,]/, ''), unit }
    : undefined
}

/**
 * Returns the fields of an item's form that the user has changed to `2-3`, `about 2 kg` or `1,500`, as plain numbers and
 * units.
 */
export function toPlainAmountFields(
  fields: Readonly<Record<string, unknown>>,
  languages: Record<'page' | 'input', Language>
): Record<string, string> {
  const entries = [
    { names: { quantity: 'quantity', unit: 'unit' }, shown: fields.seen_quantity },
    ...listAmountEntries(fields).map(({ names, seen }) => ({
      names,
      shown: formatQuantity(seen.thousandths, languages.page)
    }))
  ]
  const pairs = entries.flatMap(({ names, shown }) => {
    const [quantity, unit = ''] = [fields[names.quantity], fields[names.unit]]
    if (typeof quantity !== 'string' || typeof unit !== 'string' || quantity === shown) return []
    const plain = withVocabulary(languages.input, () => toPlainAmount({ quantity, unit }, languages.page))
    return plain ? Object.entries({ [names.quantity]: plain.quantity, [names.unit]: plain.unit }) : []
  })
  return Object.fromEntries(pairs)
}
