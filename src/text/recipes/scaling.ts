/** Multiplies the amounts of an ingredient. */

import type { Language } from '../../i18n/languages.ts'
import {
  formatRoundTripQuantity,
  inflectUnit,
  isValidQuantity,
  MAX_QUANTITY,
  QUANTITY_SCALE
} from '../../model/amounts/quantity.ts'
import { restateAmount, sumAmounts } from '../../model/amounts/sums.ts'
import type { Amount } from '../../model/amounts/units.ts'
import { isNoteTooLong, joinNote, splitNote } from '../../model/row/columns.ts'
import { parseAmountText } from '../amounts/amount.ts'
import { buildRangePattern, NUMBER } from '../amounts/recipe-notation.ts'
import { isContainer, isDivisible, isInContainer } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import type { LineRemark } from '../markup/remarks.ts'
import { createLatinRegex, getLastWord, PRODUCT_WORDS, toMeanings } from '../words/index.ts'
import { cacheByVocabulary, withVocabulary } from '../words/vocabulary.ts'

/** A third is read as 0.333, so its multiples are off by a few thousandths. */
const TOLERANCE = 10

/** Rounds a measure to a useful precision, and pieces up to whole ones. A part of a piece may stay a part. */
function scaleAmount({ thousandths, unit }: Amount, factor: number): Amount {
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

const formatAmount = ({ thousandths, unit }: Amount, language: Language): string =>
  formatRoundTripQuantity(thousandths, unit, language)

const buildAmountPattern = (): string => `${NUMBER}(?:${buildRangePattern()}${NUMBER})?`
/** Matches what may be a measure, with a multiplier before it and the word after it. */
const getMeasureRegex = cacheByVocabulary(
  () =>
    new RegExp(createLatinRegex(`(\\d+ ?[x×] ?)?${buildAmountPattern()} ?(?:fl\\.? )?\\p{L}+(?=\\W*(\\p{L}*))`), 'gi')
)

/** Scales the measures in a text: `water (240 ml)`, but not `tomatoes (two 14 oz cans)`. */
function scaleMeasures(text: string, factor: number, language: Language): string {
  return text.replace(getMeasureRegex(), (written, times: string | undefined, next: string) => {
    const isSize = times || isContainer(next, true) || /^(?:each|cada)$/.test(next)
    const measure = isSize ? undefined : parseAmountText(written)
    return measure && isDivisible(measure.unit) ? formatAmount(scaleAmount(measure, factor), language) : written
  })
}

const getPluralEndings = cacheByVocabulary(() => toMeanings(PRODUCT_WORDS.pluralEndings))

function scaleEntry<E extends ParsedLine>(entry: E, factor: number, language: Language): E {
  if (!entry.explicit.quantity) return entry
  // After a count, a measure may be the size of one piece.
  const scale = (text: string) => (isDivisible(entry.unit) ? scaleMeasures(text, factor, language) : text)
  const { words, restated, further } = splitNote(entry.note)
  const written = { amounts: [entry], restated }
  const amounts = [entry, ...further].map(({ thousandths, unit }) => ({ thousandths, unit }))
  const [amount, ...scaled] = sumAmounts(amounts).map(part => scaleAmount(part, factor)) as [Amount, ...Amount[]]
  const lines = joinNote({ words: scale(words), restated: restateAmount(amount, [written]), further: scaled }, language)
  // A note without room keeps its lines as they were written.
  const fits = !isNoteTooLong(lines) && scaled.every(part => isValidQuantity(part.thousandths))
  const [{ thousandths, unit }, note] = [amount, fits ? lines : entry.note]
  const ending = unit === '' && thousandths > QUANTITY_SCALE && getPluralEndings().get(getLastWord(entry.name))
  return { ...entry, thousandths, unit: inflectUnit(thousandths, unit), name: scale(entry.name) + (ending || ''), note }
}

/** Returns an ingredient for other servings. One without an amount stays as it is. */
export const scaleIngredient = <E extends ParsedLine>(entry: E, factor: number, language: Language): E =>
  factor === 1 ? entry : withVocabulary(language, () => scaleEntry(entry, factor, language))

/** Matches a count after the name: `1 lb onions (2 large)`, `500 g potatoes, about 3`, `3 eggs + 1 yolk`. */
const SECOND_COUNT = /(?:[(\n]|[,+] )(?:about |cerca de |un[oa]s )?\d+(?:[-–]\d+)?(?=$|[),]| (?!cm|mm|inch))[^,()]*/g

function hasUnscaledAmount(entry: ParsedLine): boolean | undefined {
  const { name, unit, note, explicit } = entry
  const text = `${name}\n${splitNote(note).words}`
  const hasMeasure = (part: string) => scaleMeasures(part, 2, 'en') !== part
  const hasCount = text.match(SECOND_COUNT)?.some(clause => !hasMeasure(clause) && !/each|cada/.test(clause))
  return isDivisible(unit) ? hasCount : (hasCount || hasMeasure(text)) && !(explicit.quantity && isInContainer(entry))
}

/** Returns a doubt for an ingredient with a second amount that `scaleIngredient` leaves alone, unless that is a size. */
export const listScalingDoubts = (entry: ParsedLine, factor: number, language?: Language): LineRemark[] =>
  factor !== 1 && withVocabulary(language, () => hasUnscaledAmount(entry))
    ? [{ line: entry.line, text: entry.name, why: { key: 'doubt.js.notScaled' } }]
    : []
