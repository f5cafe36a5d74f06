// The step from a recipe's line to what is bought: its amount, its product, and a note with what decides the purchase.
// What is done in the kitchen stays in the recipe.

import type { Language } from '../../i18n/languages.ts'
import { QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { removeAmountLines } from '../../model/amounts/row-amounts.ts'
import { type Amount, convertQuantity, ONE_PIECE } from '../../model/amounts/units.ts'
import { MAX_NOTE_LENGTH } from '../../model/limits.ts'
import { OPTIONAL_NOTES } from '../../model/merging/needs.ts'
import { hasAnyPrice } from '../../model/prices/price.ts'
import { foldCaseAndAccents, hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { parseNameAndAmount } from '../amounts/amount.ts'
import { isDivisible, isKitchenMeasure, isSpoonOrCup } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import { isListed, isTin, toProductStem } from '../product-names.ts'
import type { TextReading } from '../reader.ts'
import type { LineRemark } from '../remarks.ts'
import { ITEM_WORDS, PRODUCT_WORDS, toPattern } from '../words/index.ts'
import { cacheByVocabulary, withVocabulary } from '../words/vocabulary.ts'
import { parseMeasure, readRecipeMeasures } from './bracketed-measures.ts'
import { type Clause, joinClauses, parseClauseMeasure, splitIntoClauses, splitOffClauses } from './clauses.ts'
import { mayHideAmount, moveTrailingUnit, parseInnerAmount } from './inner-amounts.ts'
import { isQuality, removePreparation, splitOffQuality } from './preparation.ts'
import { moveSizeToNote } from './sizes.ts'
import { isSeasoning } from './staples.ts'

/** An ingredient in its parts. */
interface Parts {
  head: string
  amount: Amount | undefined
  /** Those of the name, and then those of the note. */
  clauses: Clause[]
}

const toRemark = (text: string): Clause => ({ text, kind: 'remark', isBracketed: false })

const getLeadRegex = cacheByVocabulary(() => {
  const [optional, vague] = [PRODUCT_WORDS.optional, PRODUCT_WORDS.vagueAmounts].map(toPattern)
  return new RegExp(`^(?:(${optional})[.:,]? )?((?:${vague} )*)(?=\\S)`, 'i')
})

/** Reads what stands before the product of a line without an amount: `optional: 1 lime`, `a few sprigs of thyme`. */
function readLead({ head, clauses }: Parts): Parts {
  const [lead = '', optional, vague] = getLeadRegex().exec(head) ?? []
  const rest = head.slice(lead.length)
  const all: Clause[] = optional ? [...clauses, { text: optional, kind: 'optional', isBracketed: false }] : clauses
  const found = parseInnerAmount(rest) ?? (lead === '' ? undefined : parseNameAndAmount(rest))
  if (found) return { head: found.name, amount: found, clauses: all }
  const measured = vague ? parseNameAndAmount(`2 ${rest}`) : undefined
  // In `salt, about 1 tsp`, the clause is the amount.
  const measure = all.find(({ kind, text }) => kind === 'measure' && parseMeasure(text))
  return {
    head: measured && isKitchenMeasure(measured.unit) ? measured.name : rest,
    amount: measure && parseMeasure(measure.text),
    clauses: all.filter(clause => clause !== measure)
  }
}

/**
 * A preparation after the name makes another product in `beef, minced` and in `1 tin tomatoes, chopped`. In `almonds,
 * sliced`, the shopper decides.
 */
function keepSoldPreparations(parts: Parts): Parts {
  const { head, amount } = parts
  const isTinned = isTin(amount?.unit)
  if (!isTinned && isListed('preparedAtHome', head)) return parts
  const clauses = parts.clauses.map((clause): Clause => {
    if (clause.kind !== 'kitchen' || !isListed('soldPrepared', `${clause.text} ${head}`)) return clause
    return { ...clause, kind: isTinned || PRODUCT_WORDS.minced.has(clause.text) ? 'variety' : 'remark' }
  })
  return { ...parts, clauses }
}

const getWholeProducts = cacheByVocabulary(() => {
  const pairs = Array.from(PRODUCT_WORDS.boughtAs, entry => entry.split(' > '))
  return new Map(pairs.map(([part = '', whole = '']) => [toProductStem(part), whole]))
})

function readProduct({ head, amount, clauses }: Parts): Parts {
  const plain = removePreparation(head, isTin(amount?.unit))
  const { name, ...counted } = moveTrailingUnit({ ...(amount ?? ONE_PIECE), name: plain }, amount !== undefined)
  const { name: product = name, quality = '' } = splitOffQuality(name) ?? {}
  // The amount of `2 egg yolks` holds for the eggs, but that of `1 tsp lemon zest` needs its note.
  const whole = getWholeProducts().get(toProductStem(product))
  const remarks = [quality, whole ? product : ''].filter(Boolean).map(toRemark)
  // Beside a weight or a spoon, `4 fillets` is no size.
  const isCount = ({ text, kind }: Clause) => {
    const measure = kind === 'measure' ? parseClauseMeasure(text) : undefined
    return (
      isDivisible(amount?.unit ?? '') && (measure ? !isDivisible(measure.unit) : /^(?:\p{L}+ )?\d+ \p{L}/u.test(text))
    )
  }
  return {
    head: whole ?? product,
    amount: amount && counted,
    clauses: [
      ...remarks,
      ...clauses.map(clause =>
        clause.kind !== 'kitchen' && (isQuality(clause.text, product) || isCount(clause))
          ? toRemark(clause.text)
          : clause
      )
    ]
  }
}

/** The grams or millilitres of the tin that a recipe means unless it says otherwise. */
const USUAL_TIN = { min: 380, max: 460 }

/** Moves the usual size of a tin into the note, so that it shares a row with a tin that has no size. */
function readTin<E extends ParsedLine>(entry: E): E {
  if (!isTin(entry.unit)) return entry
  const [, product = '', size = ''] = /^(.+) \((?:à )?([^()]+)\)$/.exec(entry.name) ?? []
  const measure = parseMeasure(size.replace(/ each$/, ''))
  const [content = 0] = ['g', 'ml'].flatMap(
    unit => (measure && convertQuantity(measure.thousandths / QUANTITY_SCALE, measure.unit, unit)) || []
  )
  const isUsual = content >= USUAL_TIN.min && content <= USUAL_TIN.max
  return isUsual ? { ...entry, name: product, note: `${size}\n${entry.note}`.trim() } : entry
}

function readOne<E extends ParsedLine & { label?: string }>(entry: E, written: string, language: Language): E {
  // Further lines are the user's own, or a heading.
  const [firstLine = '', ...otherLines] = entry.note.split('\n')
  const isOwnLine = firstLine === entry.label || removeAmountLines(firstLine) === ''
  const noted = splitIntoClauses(isOwnLine ? '' : firstLine).map(clause =>
    clause.kind === 'variety' ? toRemark(clause.text) : clause
  )
  const { head, clauses } = splitOffClauses(entry.name)
  const amount = entry.explicit.quantity ? { thousandths: entry.thousandths, unit: entry.unit } : undefined
  const split = { head, amount, clauses: [...clauses, ...noted] }
  const parts = keepSoldPreparations(amount ? split : readLead(split))
  const sized = moveSizeToNote({ ...entry, ...parts.amount, name: parts.head, note: '' })
  const product = readProduct(parts.amount ? { ...parts, head: sized.name } : parts)

  const select = (...kinds: Clause['kind'][]) => product.clauses.filter(({ kind }) => kinds.includes(kind))
  const inName = select('variety', 'measure').map(clause => ({
    ...clause,
    isBracketed: clause.isBracketed || clause.kind === 'measure'
  }))
  const sizes = parts.amount ? splitIntoClauses(sized.note).filter(({ kind }) => kind !== 'kitchen') : []
  const remarks = [...sizes, ...select('remark')].map(({ text }) => text).join(', ')
  const optional = select('optional').map(({ text }) =>
    OPTIONAL_NOTES.includes(text.toLowerCase()) ? text.toLowerCase() : OPTIONAL_NOTES[0]
  )
  const name = joinClauses(product.head, inName)
  const note = [remarks, optional[0], isOwnLine && firstLine, ...otherLines].filter(Boolean).join('\n')
  // As one piece, an amount that cannot be read adds up with others, and scales.
  const counted = product.amount ?? (mayHideAmount(`${name} ${remarks}`) ? ONE_PIECE : undefined)
  const explicit = { ...entry.explicit, quantity: counted !== undefined, unit: Boolean(counted?.unit) }
  const result = {
    ...entry,
    thousandths: (counted ?? entry).thousandths,
    unit: (counted ?? entry).unit,
    name,
    note,
    explicit
  }
  // Without an amount, `pepper` is the spice.
  if (product.amount?.unit === '' && foldCaseAndAccents(name) === 'pepper') result.name += 's'
  const measured = readTin(readRecipeMeasures(result, amount ? written : `1 ${name}`, language))
  const isTooLong =
    hasMoreCodePointsThan(measured.name, MAX_TEXT_FIELD_LENGTH) || hasMoreCodePointsThan(measured.note, MAX_NOTE_LENGTH)
  return isTooLong || !/\p{L}/u.test(measured.name) ? entry : measured
}

const getSeasoningSeparator = cacheByVocabulary(
  () => new RegExp(`(?:, | ?[&/+] ?| ${toPattern(ITEM_WORDS.and)} )(?![^(]*\\))`, 'i')
)

/**
 * Returns what to buy for an ingredient: one item, or several for `salt and pepper`. A quoted name stays as it is, and so does
 * a line with a price.
 * @param written the entry's text; empty for a quoted name
 */
function readProducts<E extends ParsedLine>(entry: E, written: string, language: Language): E[] {
  if (written === '') return [entry]
  if (hasAnyPrice(entry)) return [readRecipeMeasures(entry, written, language)]
  const names = isSpoonOrCup(entry.unit) ? [] : entry.name.split(getSeasoningSeparator())
  const parts = names.length > 1 ? names.map(name => readOne({ ...entry, name }, written, language)) : []
  const areProducts = names.slice(2).every(name => splitIntoClauses(name)[0]?.kind === 'variety')
  return parts.length > 0 && parts.slice(0, 2).every(isSeasoning) && areProducts
    ? parts
    : [readOne(entry, written, language)]
}

type Items = Pick<TextReading, 'entries' | 'texts'>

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

/** Removes the doubts about a number in a name that has none any more. */
export const dropSettledAmountDoubts = (doubts: readonly LineRemark[], entries: readonly ParsedLine[]): LineRemark[] =>
  doubts.filter(
    ({ line, why }) =>
      why.key !== 'doubt.js.amountInName' ||
      !entries.some(entry => entry.line === line && entry.explicit.quantity && !/[\d¼-¾]/.test(entry.name))
  )
