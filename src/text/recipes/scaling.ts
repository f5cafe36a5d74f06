/** Multiplies the amounts of an ingredient. */

import type { Language } from '../../i18n/languages.ts'
import { formatRoundTripQuantity, inflectUnit, MAX_QUANTITY, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import {
  formatRowAmounts,
  parseRowAmounts,
  removeAmountLines,
  scaleRowAmounts
} from '../../model/amounts/row-amounts.ts'
import type { Amount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { NUMBER, RANGE_WORD } from '../amounts/recipe-notation.ts'
import { isContainer, isDivisible, isInContainer } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import type { LineRemark } from '../remarks.ts'
import { createLatinRegex, ITEM_WORDS } from '../words/index.ts'
import { parseMeasure } from './bracketed-measures.ts'

/** A third is read as 0.333, so its multiples are off by a few thousandths. */
const TOLERANCE = 10

/** Rounds a measure to a useful precision, and pieces up to whole ones. A part of a piece may stay a part. */
export function scaleAmount({ thousandths, unit }: Amount, factor: number): Amount {
  const exact = Math.round(thousandths * factor)
  const isPart = thousandths < QUANTITY_SCALE && exact < QUANTITY_SCALE
  if (!isDivisible(unit) && !isPart)
    return { thousandths: Math.max(1, Math.ceil((exact - TOLERANCE) / QUANTITY_SCALE)) * QUANTITY_SCALE, unit }
  if ((unit === 'g' || unit === 'ml') && exact > MAX_QUANTITY * QUANTITY_SCALE)
    return { thousandths: Math.round(exact / 1000), unit: unit === 'g' ? 'kg' : 'l' }
  const keepsDecimals = unit === 'kg' || unit === 'l' || exact < 100 || exact % 125 === 0
  const step = exact >= 20 * QUANTITY_SCALE ? QUANTITY_SCALE : keepsDecimals ? 1 : 10
  return { thousandths: Math.max(1, Math.round(exact / step)) * step, unit }
}

export const formatAmount = ({ thousandths, unit }: Amount, language: Language): string =>
  formatRoundTripQuantity(thousandths, unit, language)

const AMOUNT = `${NUMBER}(?:${RANGE_WORD}${NUMBER})?`
/** Matches what may be a measure, with a multiplier before it and the word after it. */
const MEASURE = new RegExp(createLatinRegex(`(\\d+ ?[x×] ?)?${AMOUNT} ?(?:fl\\.? )?\\p{L}+(?=\\W*(\\p{L}*))`), 'gi')
const FRUIT_COUNT = createLatinRegex(`^(\\D+ (?:of|from|de) )(${AMOUNT})(?= )`)

/** Scales the measures in a text: `water (240 ml)`, but not `tomatoes (two 14 oz cans)`. */
export function scaleMeasures(text: string, factor: number, language: Language): string {
  return text.replace(MEASURE, (written, times: string | undefined, next: string) => {
    const isSize = times || isContainer(next, true) || /^(?:each|cada)$/.test(next)
    const measure = isSize ? undefined : parseMeasure(written)
    return measure && isDivisible(measure.unit) ? formatAmount(scaleAmount(measure, factor), language) : written
  })
}

/** Scales the count in `juice of 2 limes`, which the reader leaves in the name. */
export function scaleFruitCount(text: string, factor: number, language: Language): string {
  return text.replace(FRUIT_COUNT, (whole, start: string, written: string) => {
    const count = parseMeasure(written)
    const words = foldCaseAndAccents(start).split(' ')
    if (!count || !words.some(word => ITEM_WORDS.citrusParts.has(word))) return whole
    return start + formatAmount(scaleAmount(count, factor), language)
  })
}

/** Returns an ingredient for other servings. One without an amount stays as it is. */
export function scaleIngredient<E extends ParsedLine>(entry: E, factor: number, language: Language): E {
  if (factor === 1) return entry
  if (!entry.explicit.quantity) return { ...entry, name: scaleFruitCount(entry.name, factor, language) }
  // After a count, a measure may be the size of one piece.
  const scale = (text: string) => (isDivisible(entry.unit) ? scaleMeasures(text, factor, language) : text)
  const amounts = scaleRowAmounts(parseRowAmounts({ ...entry, amountFact: 'stated' }), part =>
    scaleAmount(part, factor)
  )
  const words = scale(removeAmountLines(entry.note))
  // A note without room keeps its lines as they were written.
  const scaled = formatRowAmounts(amounts, words, language) ?? { ...scaleAmount(entry, factor), note: entry.note }
  const { thousandths, unit, note } = scaled
  return { ...entry, thousandths, unit: inflectUnit(thousandths, unit), name: scale(entry.name), note }
}

/** Matches a count after the name: `1 lb onions (2 large)`, `500 g potatoes, about 3`, `3 eggs + 1 yolk`. */
const SECOND_COUNT = /(?:[(\n]|[,+] )(?:about |cerca de |un[oa]s )?\d+(?:[-–]\d+)?(?=$|[),]| (?!cm|mm|inch))[^,()]*/g

/** Returns a doubt for an ingredient with a second amount that `scaleIngredient` leaves alone, unless that is a size. */
export function listScalingDoubts(entry: ParsedLine, factor: number): LineRemark[] {
  const { name, unit, note, line, explicit } = entry
  if (factor === 1) return []
  const text = `${name}\n${removeAmountLines(note)}`
  const hasMeasure = (part: string) => scaleMeasures(part, 2, 'en') !== part
  const hasCount = text.match(SECOND_COUNT)?.some(clause => !hasMeasure(clause) && !/each|cada/.test(clause))
  const isStale = isDivisible(unit)
    ? hasCount
    : (hasCount || hasMeasure(text)) && !(explicit.quantity && isInContainer(entry))
  return isStale ? [{ line, text: name, why: { key: 'doubt.js.notScaled' } }] : []
}
