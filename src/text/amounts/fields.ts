// Reads an editor's quantity fields as the add field reads an amount.

import { getDecimalSeparator, type Language } from '../../i18n/languages.ts'
import { formatQuantity, hasAmbiguousDecimalSeparator, parseQuantityField } from '../../model/amounts/quantity.ts'
import type { AmountFields } from '../../model/items/amount-fields.ts'
import { withVocabulary } from '../words/vocabulary.ts'
import { parseAmountText } from './amount.ts'
import { parseUnit } from './units.ts'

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

/** Returns the plain number and unit for `2-3`, `about 2 kg` or `1,500`, or undefined if the fields can stay as they are. */
export const readTypedAmount = (fields: AmountFields, page: Language, input: Language): AmountFields | undefined =>
  withVocabulary(input, () => toPlainAmount(fields, page))
