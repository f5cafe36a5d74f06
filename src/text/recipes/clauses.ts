// Decides what each clause after an ingredient's name is for: the kitchen, the shopper, or telling products apart.

import type { Amount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseAmountText } from '../amounts/amount.ts'
import {
  isAdverb,
  isDescription,
  isEveryWordDescriptor,
  isPreparation,
  isRemark,
  stripPunctuation
} from '../words/descriptions.ts'
import { ITEM_WORDS, PRODUCT_WORDS, toPattern, UNIT_WORDS, type WordSet } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'
import { isSizeWord } from './sizes.ts'

/** A `variety` stays in the name, and a `remark` goes into the note. */
export type ClauseKind = 'kitchen' | 'optional' | 'measure' | 'remark' | 'variety'

export interface Clause {
  text: string
  kind: ClauseKind
  isBracketed: boolean
}

/** A longer clause is a sentence, and names no variety. */
const MAX_VARIETY_WORDS = 3
const SEPARATOR =
  /([()[\]]|,(?!\d)|[;|]| [-–—] |\*+| (?=(?:\+|plus|mais|más|ca\.|à) \d|z\. ?B\.|such as |I (?:use|like|prefer)))/u

const AMOUNT_WITH_PURPOSE = /^(plus [\d¼-¾]\S*(?: \w+)?) (?:extra |more )?(?:for|to) .*/

/** Folding has turned `º` into a letter. */
const TEMPERATURE = /\d ?(?:[°º]|o ?[cf]\b|degrees|grad\b)/

const getKitchenRemarkRegex = cacheByVocabulary(() => {
  const starts = toPattern([...PRODUCT_WORDS.kitchenRemarks, ...ITEM_WORDS.closingRemarks]).replace(/…/g, '\\w+')
  return new RegExp(`^${starts}(?:$|[ /])`)
})

export const isPreparationWord = (word: string): boolean =>
  [ITEM_WORDS.preparations, PRODUCT_WORDS.kitchenOnly, PRODUCT_WORDS.cutting].some(list => list.has(word))

/** Returns whether a text starts with a purpose or an instruction: `for the pan`, `to taste`, `cut into strips`. */
export const isKitchenRemark = (text: string): boolean =>
  getKitchenRemarkRegex().test(stripPunctuation(foldCaseAndAccents(text)))

export const parseClauseMeasure = (text: string): Amount | undefined =>
  /[\d¼-¾⅐-⅞ ]/.test(text)
    ? parseAmountText(text.replace(/^(?:plus |mais |más |[+à] ?)| (?:in )?total$/g, ''))
    : undefined

const startsWithAny = (words: readonly string[], list: WordSet): boolean =>
  list.has(words[0] ?? '') || list.has(words.slice(0, 2).join(' '))

/** Returns whether folded words are nothing but a step: `seeded and diced`, `for the pan`, `at 40 °C`. */
function isStep(words: readonly string[]): boolean {
  const text = words.join(' ')
  const [verb = '', next] = words.filter(word => !isAdverb(word))
  const isListed = (list: WordSet) =>
    list.has(text) ||
    (list.has(verb) && (next === undefined || ITEM_WORDS.and.has(next) || ITEM_WORDS.remarks.has(next)))
  return (
    [PRODUCT_WORDS.kitchenOnly, PRODUCT_WORDS.kitchenClauses, PRODUCT_WORDS.cutting].some(isListed) ||
    isKitchenRemark(text) ||
    TEMPERATURE.test(text)
  )
}

/** Returns whether folded words say how to treat a product, or which part of it to use. */
function isHandling(words: readonly string[]): boolean {
  const text = words.join(' ')
  const isPartOfFruit = words.every(word => ITEM_WORDS.citrusParts.has(word) || ITEM_WORDS.and.has(word))
  const isKnownPreparation = isPreparation(text) && (!isRemark(text) || words.some(isPreparationWord))
  // Unlike `freshly`, the German `frisch` is also a variety, so it does not count as an adverb.
  const rest = words.slice(1).join(' ')
  const isFreshlyDone =
    PRODUCT_WORDS.freshly.has(words[0] ?? '') && (isPreparation(rest) || PRODUCT_WORDS.ground.has(rest))
  return (
    isPartOfFruit || isKnownPreparation || isFreshlyDone || ITEM_WORDS.partHandling.has(words[words.length - 1] ?? '')
  )
}

/** The first rule that fits decides. */
function classify(text: string): ClauseKind {
  const all = stripPunctuation(foldCaseAndAccents(text)).replace(/ & /g, ' and ').split(' ')
  const words = ITEM_WORDS.and.has(all[0] ?? '') ? all.slice(1) : all
  const folded = words.join(' ')
  const isSize = isSizeWord(text) || (UNIT_WORDS.sizes.has(text) && !isPreparationWord(folded))
  if (PRODUCT_WORDS.optional.has(folded) || (startsWithAny(words, PRODUCT_WORDS.optional) && !/\d|using/.test(text)))
    return 'optional'
  if (parseClauseMeasure(text)) return 'measure'
  if (isStep(words)) return 'kitchen'
  if (isSize || PRODUCT_WORDS.qualities.has(folded)) return 'remark'
  if (startsWithAny(words, ITEM_WORDS.remarks) || /^(?:i|we|from \d\S*) /.test(folded)) return 'remark'
  if (isHandling(words) || ITEM_WORDS.purposes.has(words[0] ?? '')) return 'kitchen'
  // `salted or unsalted` leaves the choice.
  if (words.some(word => /^(?:or|oder|bzw|ou)$/.test(word))) return 'remark'
  // An unknown participle may name a variety: `cherries, candied`.
  const isSentence = words.length > MAX_VARIETY_WORDS && !startsWithAny(words, ITEM_WORDS.varieties)
  return isSentence || isRemark(folded) ? 'remark' : 'variety'
}

/** Splits a text at its commas, dashes and brackets, however those are nested. */
export function splitIntoClauses(text: string): Clause[] {
  const clauses: Clause[] = []
  let depth = 0
  let previous: Clause | undefined
  for (const [index, part] of text.split(SEPARATOR).entries()) {
    depth = Math.max(0, depth + Number(/^[([]$/.test(part)) - Number(/^[)\]]$/.test(part)))
    if (/^[()[\]]$/.test(part)) previous = undefined
    const clause = part.replace(/^[ .:–—-]+| +$/g, '').replace(AMOUNT_WITH_PURPOSE, '$1')
    if (index % 2 === 1 || clause === '') continue
    const own = classify(clause)
    // `(basil, dill)` gives examples.
    if (own === 'variety' && depth > 0 && previous?.kind === own && !isDescription(foldCaseAndAccents(clause)))
      previous.kind = 'remark'
    // `such as basil, dill` is one remark, and in `plus more to serve, optional` only that is optional.
    const continues =
      own === 'variety'
        ? previous?.kind === 'remark' && !isDescription(foldCaseAndAccents(clause))
        : own === 'optional' && previous?.text.startsWith('plus ')
    previous = { text: clause, kind: (continues && previous?.kind) || own, isBracketed: depth > 0 }
    clauses.push(previous)
  }
  return clauses
}

/** Splits a name into its product and the clauses after that. In `boneless, skinless thighs`, the comma ends nothing. */
export function splitOffClauses(name: string): { head: string; clauses: Clause[] } {
  if (/^[(\-–—]/.test(name)) {
    const clauses = splitIntoClauses(name)
    const product = clauses.find(({ kind }) => kind === 'variety')
    if (product) return { head: product.text, clauses: clauses.filter(clause => clause !== product) }
  }
  const end = Array.from(name.matchAll(new RegExp(SEPARATOR, 'gu')), ({ index = 0 }) => index).find(
    index => index > 0 && !isEveryWordDescriptor(foldCaseAndAccents(name.slice(0, index)))
  )
  const rest = name.slice(end ?? name.length)
  const head = name.slice(0, end).trim()
  // In `pitted (black) olives`, the name goes on.
  const goesOn = /^\([^()]*\) \p{L}/u.test(rest) && classify(rest.replace(/^[^)]*\) |[,(].*/g, '').trim()) === 'variety'
  return goesOn || /[([]/.test(head) || head === ''
    ? { head: name, clauses: [] }
    : { head: head.replace(/ (?:or|ou|o|oder)$/, ''), clauses: splitIntoClauses(rest) }
}

function formatClause({ text, kind, isBracketed }: Clause): string {
  if (isBracketed || kind === 'measure') return ` (${text})`
  return text.startsWith('+') ? ` ${text}` : `, ${text}`
}

export const joinClauses = (head: string, clauses: readonly Clause[]): string =>
  head + clauses.map(formatClause).join('')
