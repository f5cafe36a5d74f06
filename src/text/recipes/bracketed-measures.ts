/** Moves the measures that restate or extend an amount out of a name, where they would make it another product. */

import type { Language } from '../../i18n/languages.ts'
import { formatQuantityWithUnit, isValidQuantity, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { sumAmounts } from '../../model/amounts/sums.ts'
import { type Amount, convertQuantity } from '../../model/amounts/units.ts'
import { isNoteTooLong, joinNote } from '../../model/row/columns.ts'
import { hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { parseAmountText } from '../amounts/amount.ts'
import { isDivisible, isInContainer, isWeightOrVolume } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'

const BRACKET = / ?\((plus |mais |más |\+ ?)?[~≈]? ?([^()]*[\d¼-¾⅐-⅞][^()]*)\)/g
/** Matches a clause of a note, such as `about 300 g`. */
const ESTIMATE = /(?:^|, )((?:about|around|approx\S*|cerca de|aprox\S*) \d(?:[^,\n]|,\d)*)/
/** Matches the size of each piece: `4 (6 oz) fillets`, `2 x 150 g steaks`, `4 fillets (6-ounce)`. */
const SIZE_OF_EACH = /^\S+(?: ?[(x×]| \d)|\d-\p{L}/u

type Item = Pick<ParsedLine, 'name' | 'unit' | 'explicit'>

/**
 * Returns whether a measure in an ingredient's brackets is its whole amount, and not the size of a piece or container.
 * @param written its text
 */
const restatesAmount = (item: Item, written: string): boolean =>
  item.explicit.quantity &&
  (isDivisible(item.unit) ||
    !(isInContainer({ ...item, name: item.name.replace(BRACKET, '') }) || SIZE_OF_EACH.test(written)))

/** In `2 l milk (1 l)`, the bracket is a size. Recipes round by less than a quarter, or by a few grams. */
function contradicts(measure: Amount, { thousandths, unit }: Amount): boolean {
  const converted = isWeightOrVolume(unit) && convertQuantity(measure.thousandths, measure.unit, unit)
  const tolerance = Math.max(thousandths / 4, unit === 'g' || unit === 'ml' ? 5 * QUANTITY_SCALE : 0)
  return Boolean(converted && Math.abs(converted - thousandths) > tolerance)
}

/** Turns `milk (240 ml)` into milk with a restated amount, and `flour (plus 2 tbsp)` into flour with a further one. */
export function moveMeasuresToNote<E extends ParsedLine>(entry: E, written: string, language: Language): E {
  // One spelling of a size keeps equal containers in one row.
  if (!restatesAmount(entry, written)) return { ...entry, name: entry.name.replace(/(\(\d+)(k?g|m?l|oz)\)$/, '$1 $2)') }
  let restated: Amount | undefined
  const extensions: Amount[] = []
  const take = (match: string, plus: string | undefined, text: string) => {
    const measure = parseAmountText(text.replace(/ (?:in )?total$/, ''))
    if (!measure || !isDivisible(measure.unit)) return match
    if (!plus && contradicts(measure, entry)) return match
    if (plus) extensions.push(measure)
    else restated ??= measure
    return ''
  }
  const name = entry.name.replace(BRACKET, take).trim()
  const words = entry.note.replace(ESTIMATE, (match, text) => take(match, undefined, text)).replace(/^, /, '')
  const { thousandths, unit } = entry
  const [amount, ...further] = sumAmounts([{ thousandths, unit }, ...extensions])
  const note = joinNote({ words, restated, further }, language)
  const fits = name !== '' && !isNoteTooLong(note) && isValidQuantity(amount?.thousandths ?? 0)
  return fits ? { ...entry, ...amount, name, note } : entry
}

/** Like `moveMeasuresToNote`, for an ingredient. There, `400 g tin of tomatoes` is one tin, whose size stays. */
export function readRecipeMeasures<E extends ParsedLine>(entry: E, written: string, language: Language): E {
  const [, product, container = ''] = /^(.+) \((\p{L}+)\)$/u.exec(entry.name) ?? []
  const isOneContainer = isWeightOrVolume(entry.unit) && !written.includes(`(${container})`) && !/s$/i.test(container)
  if (!product || !isOneContainer || !isInContainer({ name: '', unit: container }))
    return moveMeasuresToNote(entry, written, language)
  const name = `${product} (${formatQuantityWithUnit(entry.thousandths, entry.unit, language)})`
  const fits = !hasMoreCodePointsThan(name, MAX_TEXT_FIELD_LENGTH)
  return fits ? { ...entry, thousandths: QUANTITY_SCALE, unit: container.toLowerCase(), name } : entry
}
