/** Reads an item's text, without its shop and price, as a name, an amount and a note. */

import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import type { Amount } from '../../model/amounts/units.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { foldCaseAndAccents, hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { looksLikePrice, mayHaveAmount } from '../amounts/amount.ts'
import { MAX_TRAILING_COUNT, parseNameAndAmount } from '../amounts/named-amount.ts'
import type { AmountContext } from '../amounts/notations.ts'
import { getNumbersByWord, isArticle, toDigits } from '../amounts/number-words.ts'
import { maskSizes } from '../amounts/sizes.ts'
import { getAllUnitWords } from '../amounts/units.ts'
import { containsPrice } from '../prices/prices.ts'
import { isEveryWordDescriptor } from '../words/descriptions.ts'
import { ITEM_WORDS, toPattern } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'
import { splitOffExcess, splitOffPreparation } from './notes.ts'

interface ItemText {
  name: string
  amount: Amount | undefined
  /** The text without its note. */
  text: string
  note?: string
  doubt?: FieldError
}

/** Returns a doubt if a name still has a price, or a number that nothing explains. */
function findDoubt({ name, amount, text }: ItemText): FieldError | undefined {
  if (!mayHaveAmount(name)) return undefined
  const words = foldCaseAndAccents(maskSizes(name).replace(/ ?\([^()]*\)/g, '')).split(' ')
  const phrases = words.map((word, index) =>
    /^\d/.test(word) || (getNumbersByWord().has(word) && !isArticle(word))
      ? toDigits(words.slice(index, index + 4).join(' '))
      : ''
  )
  if (containsPrice([name, ...phrases].join('; ')) || looksLikePrice(words[words.length - 1] ?? ''))
    return { key: 'doubt.js.priceInName' }
  if (words.some(word => ITEM_WORDS.beforeNumber.has(word))) return undefined
  const hasAmount = phrases.some((phrase, index) => {
    // Fractions and years are left out: `leite meio gordo`, `agenda 2027`.
    const [match, next = ''] = /^(?!0|(?:19|20)\d\d\b)\d[\d.,-]*(?:$| (\S+))/.exec(phrase) ?? []
    const previous = words[index - 1] ?? ''
    const isExplained = [ITEM_WORDS.afterNumber, ITEM_WORDS.afterNumberWord].some(list => list.has(next))
    if (!match || isExplained || ITEM_WORDS.prepositions.has(previous)) return false
    if (ITEM_WORDS.and.has(previous) || previous.endsWith(',')) return true
    // `pasta dos dentes` and `Purina One` have no number.
    if (index > 0 && /^(?:dos|one|u[mn]a?)$/.test(words[index] ?? '')) return false
    // A second count follows a leading one: `two milks six eggs`.
    const isCount =
      next.endsWith('s') && !getAllUnitWords().has(next) && Number.parseFloat(phrase) <= MAX_TRAILING_COUNT
    if (amount) return isCount && text.endsWith(name)
    const isInRange = /^\d/.test(words[index - 2] ?? '') && ITEM_WORDS.afterNumber.has(previous)
    return isInRange ? getAllUnitWords().has(next) : index === 0 || next === '' || isCount
  })
  return hasAmount ? { key: 'doubt.js.amountInName' } : undefined
}

function parseBody(body: string, context: AmountContext): ItemText {
  const parse = (text: string): ItemText => {
    const amount = parseNameAndAmount(text, context)
    return { name: amount?.name ?? text, amount, text }
  }
  const whole = parse(body)
  if (context.isOwnFormat || whole.name === context.placeholder) return whole
  const unit = whole.amount?.unit
  // The text is split before its amount is read, because that moves a size behind the name.
  const split = splitOffPreparation(body, unit)
  const head = split && { ...parse(split.name), note: split.note }
  // The amount may also follow the preparation: `garlic, crushed x2`.
  const isHeadComplete = head && (unit === undefined || head.amount?.unit === unit)
  const noted = isHeadComplete
    ? head
    : { ...whole, ...(whole.amount && body.startsWith(whole.name) && splitOffPreparation(whole.name, unit)) }
  // In `2 cups peeled, cored and sliced apples`, the name comes last.
  const item = noted.note && isEveryWordDescriptor(foldCaseAndAccents(noted.name)) ? whole : noted
  if (hasMoreCodePointsThan(item.name, MAX_TEXT_FIELD_LENGTH)) {
    const excess = splitOffExcess(item.note ? `${item.name}, ${item.note}` : item.name)
    return { ...item, ...excess, text: '', doubt: { key: 'doubt.js.longName' } }
  }
  const doubt = findDoubt(item)
  return doubt ? { ...item, doubt } : item
}

const getPluralMarkRegex = cacheByVocabulary(() => {
  const ending = `(${toPattern(ITEM_WORDS.pluralMarks)})`
  return new RegExp(String.raw`(\p{L}{2}) ?(?:\(${ending}\)|/${ending})(?=$|[ ,;])`, 'gu')
})

/** A name such as `Zwiebel(n)` gets the number that fits its amount. */
export function parseItemText(body: string, context: AmountContext): ItemText {
  const plural = body.replace(getPluralMarkRegex(), '$1$2$3')
  const item = parseBody(plural, context)
  if (plural === body || !item.amount || item.amount.thousandths > QUANTITY_SCALE) return item
  const singular = parseBody(body.replace(getPluralMarkRegex(), '$1'), context)
  return item.amount.unit === '' ? singular : { ...item, amount: singular.amount }
}
