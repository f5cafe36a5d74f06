// The step from a recipe's line to what is bought: its amount, its product, and a note with what decides the purchase.
// What is done in the kitchen stays in the recipe.

import type { Language } from '../../i18n/languages.ts'
import { isValidQuantity, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { type Amount, convertQuantity, ONE_PIECE } from '../../model/amounts/units.ts'
import { isNoteTooLong, splitNote } from '../../model/row/columns.ts'
import { isSizeNote, OPTIONAL_NOTES } from '../../model/row/merge.ts'
import { foldCaseAndAccents, hasMoreCodePointsThan, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { parseAmountText } from '../amounts/amount.ts'
import { parseNameAndAmount } from '../amounts/named-amount.ts'
import { isDivisible, isKitchenMeasure, isSpoonOrCup, isWeightOrVolume } from '../amounts/units.ts'
import type { ParsedLine } from '../items/line.ts'
import { isListed, isTin, toProductName, toProductStem } from '../items/product-names.ts'
import { isDescription, isDescriptor, isEveryWordDescriptor } from '../words/descriptions.ts'
import { getFirstWord, getLastWord, ITEM_WORDS, PRODUCT_WORDS, toPattern } from '../words/index.ts'
import { cacheByVocabulary, cacheRegex } from '../words/vocabulary.ts'
import { splitOffAlternative } from './alternatives.ts'
import { readRecipeMeasures } from './bracketed-measures.ts'
import { type Clause, joinClauses, parseClauseMeasure, splitIntoClauses, splitOffClauses } from './clauses.ts'
import { mayHideAmount, moveTrailingUnit, parseImpliedAmount, parseInnerAmount } from './inner-amounts.ts'
import { isQuality, isSoldPrepared, removePreparation, splitOffQuality } from './preparation.ts'
import { moveSizeToNote } from './sizes.ts'
import { isSeasoning, isStaple } from './staples.ts'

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
  const found =
    parseInnerAmount(rest) ?? parseImpliedAmount(rest) ?? (lead === '' ? undefined : parseNameAndAmount(rest))
  if (found) return { head: found.name, amount: found, clauses: all }
  const measured = vague ? parseNameAndAmount(`2 ${rest}`) : undefined
  // In `salt, about 1 tsp`, the clause is the amount.
  const measure = all.find(({ kind, text }) => kind === 'measure' && parseAmountText(text))
  return {
    head: measured && isKitchenMeasure(measured.unit) ? measured.name : rest,
    amount: measure && parseAmountText(measure.text),
    clauses: all.filter(clause => clause !== measure)
  }
}

/** A preparation after the name makes another product in `beef, minced` and in `1 tin tomatoes, chopped`. */
function keepSoldPreparations(parts: Parts): Parts {
  const { head, amount, clauses } = parts
  if (!isTin(amount?.unit) && isListed('preparedAtHome', getLastWord(head))) return parts
  const isSold = ({ kind, text }: Clause) =>
    kind === 'kitchen' &&
    !text.includes(' ') &&
    isSoldPrepared(`${text} ${head}`.split(' ')) &&
    !isSoldPrepared(head.split(' '))
  return { ...parts, clauses: clauses.map(clause => (isSold(clause) ? { ...clause, kind: 'variety' } : clause)) }
}

const getWholeProducts = cacheByVocabulary(() => {
  const pairs = Array.from(PRODUCT_WORDS.boughtAs, entry => entry.split(' > '))
  return new Map(pairs.map(([part = '', whole = '']) => [toProductStem(part), whole]))
})

/** Beside a weight or a spoon, `4 fillets` is no size. */
function isSecondCount({ text, kind }: Clause, amount: Amount | undefined): boolean {
  if (!amount || !isDivisible(amount.unit)) return false
  const measure = kind === 'measure' ? parseClauseMeasure(text) : undefined
  return measure ? !isDivisible(measure.unit) : /^(?:\p{L}+ )?\d+ \p{L}{2}/u.test(text)
}

const LENGTH = /^thumb|[\d¼-¾ -](?:cm|in|inch|inches)$/i

/** Takes everything off the head that does not name the product. */
function readHead({ head, amount, clauses }: Parts): Parts {
  const { name: first = head, alternative = '' } = splitOffAlternative(head) ?? {}
  const sized = moveSizeToNote({ name: first, unit: amount?.unit ?? '', note: '' })
  const plain = removePreparation(sized.name, isTin(amount?.unit))
  const { name, ...counted } = moveTrailingUnit({ ...(amount ?? ONE_PIECE), name: plain }, amount !== undefined)
  const { name: product = name, quality = '' } = splitOffQuality(name) ?? {}
  // The amount of `2 egg yolks` holds for the eggs, but that of `1 tsp lemon zest` needs its note.
  const whole = getWholeProducts().get(toProductStem(product))
  const remarks = [quality, whole && amount?.unit !== '' ? product : '', alternative].filter(Boolean).map(toRemark)
  const isLength = ({ text }: Clause) => LENGTH.test(text) && isListed('soldByLength', toProductName(product))
  const isRemark = (clause: Clause) =>
    clause.kind !== 'kitchen' && (isQuality(clause.text, product) || isSecondCount(clause, amount) || isLength(clause))
  const spoons = whole && isListed('citrus', whole) && convertQuantity(counted.thousandths, counted.unit, 'tbsp')
  // A fruit gives about a tablespoon of zest.
  const fruits = spoons && { thousandths: Math.ceil(spoons / QUANTITY_SCALE) * QUANTITY_SCALE, unit: '' }
  // `spring onions (scallions)`
  const others = clauses.filter(
    ({ text }) => toProductStem(toProductName(text)) !== toProductStem(toProductName(product))
  )
  return {
    // Without an amount, `pepper` is the spice.
    head: whole ?? (amount?.unit === '' ? product.replace(/^pepper$/i, '$&s') : product),
    amount: amount && (fruits || counted),
    clauses: [
      ...splitIntoClauses(sized.note),
      ...remarks,
      ...others.map(clause => (isRemark(clause) ? toRemark(clause.text) : clause))
    ]
  }
}

/** @param remark the end of the entry's line, which the reader of lines has taken for a note */
function splitEntry({ name, thousandths, unit, explicit }: ParsedLine, remark: string): Parts {
  const { head, clauses } = splitOffClauses(name)
  const noted = splitIntoClauses(remark).map(clause =>
    clause.kind === 'variety' && !isDescriptor(foldCaseAndAccents(clause.text).split(' ')[0] ?? '')
      ? toRemark(clause.text)
      : clause
  )
  const parts = { head, amount: undefined, clauses: [...clauses, ...noted] }
  // `2 x 500 g mince` is a weight, but `2 x 150 g steaks` are counted.
  const each = explicit.quantity && unit === '' && /^\d.*[^s]$/.test(head) && parseNameAndAmount(head)
  if (each && isWeightOrVolume(each.unit) && isValidQuantity((each.thousandths * thousandths) / QUANTITY_SCALE))
    return {
      ...parts,
      head: each.name,
      amount: { thousandths: (each.thousandths * thousandths) / QUANTITY_SCALE, unit: each.unit }
    }
  // `a bit of salt` has no amount.
  const isVague = unit === '' && thousandths === QUANTITY_SCALE && getLeadRegex().exec(head)?.[2]
  return explicit.quantity && !isVague ? { ...parts, amount: { thousandths, unit } } : readLead(parts)
}

function joinParts({ head, amount, clauses }: Parts): { name: string; lines: string[]; amount: Amount | undefined } {
  const select = (...kinds: Clause['kind'][]) => clauses.filter(({ kind }) => kinds.includes(kind))
  const name = joinClauses(head, select('variety', 'measure'))
  const texts = select('remark').map(({ text }) => text)
  // A size has its own line, which goes if the row gets pieces of another size.
  const size = isSizeNote(texts[0] ?? '') ? (texts.shift() as string) : ''
  const remarks = texts.join(', ')
  const [optional = ''] = select('optional').map(
    ({ text }) => OPTIONAL_NOTES.find(note => note === text.toLowerCase()) ?? 'optional'
  )
  // As one piece, an amount that cannot be read adds up with others, and scales.
  return {
    name,
    lines: [size, remarks, optional],
    amount: amount ?? (mayHideAmount(`${name} ${remarks}`) ? ONE_PIECE : undefined)
  }
}

/** See `TextEntry`. */
type Entry = ParsedLine & { label?: string; hasOwnNote?: true }

function readProduct<E extends Entry>(entry: E, written: string, language: Language): E {
  // Any other line of the note is the user's own, a heading or an amount.
  const [firstLine = '', ...otherLines] = entry.note.split('\n')
  const isKept = entry.hasOwnNote || firstLine === entry.label || splitNote(firstLine).words === ''
  const { name, lines, amount } = joinParts(readHead(keepSoldPreparations(splitEntry(entry, isKept ? '' : firstLine))))
  const { thousandths, unit } = amount ?? entry
  const note = [...lines, isKept && firstLine, ...otherLines].filter(Boolean).join('\n')
  const explicit = { ...entry.explicit, quantity: amount !== undefined, unit: unit !== '' }
  const plain = { ...entry, thousandths, unit, name, note, explicit }
  const product = readRecipeMeasures(plain, entry.explicit.quantity ? written : `1 ${name}`, language)
  const isTooLong = hasMoreCodePointsThan(product.name, MAX_TEXT_FIELD_LENGTH) || isNoteTooLong(product.note)
  return isTooLong || !/\p{L}/u.test(product.name) ? entry : product
}

/** A line with more is a sentence. */
const MAX_PRODUCTS_PER_LINE = 5

const getListSeparator = cacheRegex(() => `(?:, | ?[&/+] ?| ${toPattern(ITEM_WORDS.and)} )(?![^(]*\\))`, 'i')

const isProduct = (name: string): boolean =>
  splitIntoClauses(name)[0]?.kind === 'variety' && !isDescription(foldCaseAndAccents(name.replace(/, .*/, '')))

/** Splits `salt and pepper` and `salt, cumin, paprika`, but not `salt and vinegar crisps`. */
function splitSeasonings<E extends Entry>(entry: E, written: string, language: Language): E[] | undefined {
  const names = isSpoonOrCup(entry.unit) ? [] : entry.name.split(getListSeparator())
  // In `salt and pepper, white`, the last part describes the one before it.
  if (names.length > 2 && !isProduct(names[names.length - 1] ?? '')) names.push(names.splice(-2).join(', '))
  if (names.length < 2 || names.length > MAX_PRODUCTS_PER_LINE) return undefined
  const parts = names.map(name => readProduct({ ...entry, name }, written, language))
  const [first, second] = parts as [E, E]
  const isPair =
    isSeasoning({ ...second, name: splitOffClauses(second.name).head }) ||
    (entry.name.includes(',') ? isListed('nouns', second.name) : isStaple(second.name))
  // In `crisps, salt and vinegar`, the seasoning is a flavour.
  const isSeasoned = names.length === entry.name.split(', ').length ? parts.some(isSeasoning) : isSeasoning(first)
  const isList = (isSeasoning(first) && isPair) || (isSeasoned && names.length > 2 && isProduct(second.name))
  return isList && names.slice(2).every(isProduct) ? parts : undefined
}

/** Splits `1 tsp each cumin and salt` and `je 1 rote und gelbe Paprika`, whose amount is that of each product. */
function splitEach<E extends Entry>(entry: E, written: string, language: Language): E[] | undefined {
  const [first = '', ...rest] = entry.name.split(/:? /)
  const [isInName, isBeforeAmount] = [first, getFirstWord(written)].map(word => PRODUCT_WORDS.each.has(word))
  if (!entry.explicit.quantity || !(isInName || isBeforeAmount)) return undefined
  const names = (isInName ? rest.join(' ') : entry.name).replace(/, (?=and )/, ' ').split(getListSeparator())
  if (names.length > MAX_PRODUCTS_PER_LINE || names.some(name => name.endsWith('-'))) return undefined
  // In `each ground cumin and coriander`, neither is fresh.
  const shared = PRODUCT_WORDS.dried.has(getFirstWord(names[0] ?? '')) && names[0]?.split(' ')[0]
  const complete = (name: string) => {
    if (isEveryWordDescriptor(foldCaseAndAccents(name))) return `${name} ${rest[rest.length - 1]}`
    return shared && isListed('soldFresh', splitOffClauses(name).head) ? `${shared} ${name}` : name
  }
  return names.map(name => readProduct({ ...entry, name: complete(name) }, written, language))
}

/**
 * Returns what to buy for an ingredient: one item, or one for each product. A quoted name stays as it is.
 * @param written the entry's text; empty for a quoted name
 */
export function readProducts<E extends Entry>(entry: E, written: string, language: Language): E[] {
  if (written === '') return [entry]
  return (
    splitEach(entry, written, language) ??
    splitSeasonings(entry, written, language) ?? [readProduct(entry, written, language)]
  )
}
