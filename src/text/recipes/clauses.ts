// Decides what each clause after an ingredient's name is for: the kitchen, the shopper, or telling products apart.

import type { Amount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import {
  isAdverb,
  isDescription,
  isEveryWordDescriptor,
  isPreparation,
  isRemark,
  stripPunctuation
} from '../items/descriptions.ts'
import { ITEM_WORDS, PRODUCT_WORDS, toPattern, UNIT_WORDS, type WordSet } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'
import { parseMeasure } from './bracketed-measures.ts'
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
/** A single word after `or` is a product of its own, unlike those in `chicken or beef stock`. */
const SEPARATOR =
  /([()[\]]|,(?!\d)|;| [-–—] |\*+| (?=(?:\+|plus|mais|más|ca\.|à) \d|z\. ?B\.|such as |I (?:use|like|prefer)|(?:or|ou|o|oder) \p{L}+(?:$|,| \()))/u

const AMOUNT_WITH_PURPOSE = /^(plus [\d¼-¾]\S*(?: \w+)?) (?:extra |more )?(?:for|to) .*/

const getKitchenRemarkRegex = cacheByVocabulary(() => {
  const starts = toPattern([...PRODUCT_WORDS.kitchenRemarks, ...ITEM_WORDS.closingRemarks]).replace(/…/g, '\\w+')
  return new RegExp(`^${starts}(?:$|[ /])`)
})

export const isPreparationWord = (word: string): boolean =>
  ITEM_WORDS.preparations.has(word) || PRODUCT_WORDS.kitchenOnly.has(word)

/** Returns whether a text starts with a purpose or an instruction: `for the pan`, `to taste`, `cut into strips`. */
export const isKitchenRemark = (text: string): boolean =>
  getKitchenRemarkRegex().test(stripPunctuation(foldCaseAndAccents(text)))

export const parseClauseMeasure = (text: string): Amount | undefined =>
  parseMeasure(text.replace(/^(?:plus |mais |más |[+~≈à] ?)| (?:in )?total$/g, ''))

function classify(text: string): ClauseKind {
  const all = stripPunctuation(foldCaseAndAccents(text)).replace(/ & /g, ' and ').split(' ')
  const words = ITEM_WORDS.and.has(all[0] ?? '') ? all.slice(1) : all
  const [folded, first = '', last = ''] = [words.join(' '), words[0], words[words.length - 1]]
  const startsWith = (list: WordSet) => list.has(first) || list.has(words.slice(0, 2).join(' '))
  if (PRODUCT_WORDS.optional.has(folded) || (PRODUCT_WORDS.optional.has(first) && !/\d/.test(text))) return 'optional'
  if (parseClauseMeasure(text)) return 'measure'
  const [verb = '', next] = words.filter(word => !isAdverb(word))
  const isStep = [PRODUCT_WORDS.kitchenOnly, PRODUCT_WORDS.kitchenClauses].some(
    list => list.has(folded) || (list.has(verb) && (next === undefined || ITEM_WORDS.and.has(next)))
  )
  if (isStep || isKitchenRemark(folded)) return 'kitchen'
  if (PRODUCT_WORDS.qualities.has(folded)) return 'remark'
  if (
    startsWith(ITEM_WORDS.remarks) ||
    /^(?:i|we|from \d\S*) /.test(folded) ||
    isSizeWord(text) ||
    (UNIT_WORDS.sizes.has(text) && !isPreparationWord(folded))
  )
    return 'remark'
  const isPartOfFruit = words.every(word => ITEM_WORDS.citrusParts.has(word) || ITEM_WORDS.and.has(word))
  const isKnownPreparation = isPreparation(folded) && (!isRemark(folded) || words.some(isPreparationWord))
  if (isPartOfFruit || isKnownPreparation || ITEM_WORDS.partHandling.has(last)) return 'kitchen'
  if (ITEM_WORDS.varieties.has(first)) return 'variety'
  // An unknown participle may decide the purchase: `coconut, desiccated`.
  return isPreparation(folded, true) || words.length > MAX_VARIETY_WORDS ? 'remark' : 'variety'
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
    index => index > 0 && name[index - 1] !== '-' && !isEveryWordDescriptor(foldCaseAndAccents(name.slice(0, index)))
  )
  const [head, rest] = [
    name
      .slice(0, end)
      .replace(/ (?:or|ou|o|oder)$/, '')
      .trim(),
    end === undefined ? '' : name.slice(end)
  ]
  // In `pitted (black) olives`, the name goes on.
  const goesOn = /^\([^()]*\) \p{L}/u.test(rest) && classify(rest.replace(/^[^)]*\) |[,(].*/g, '').trim()) === 'variety'
  return goesOn || /[([]/.test(head) || head === ''
    ? { head: name, clauses: [] }
    : { head, clauses: splitIntoClauses(rest) }
}

export const joinClauses = (head: string, clauses: readonly Clause[]): string =>
  head +
  clauses
    .map(({ text, isBracketed }) => (isBracketed ? ` (${text})` : `${text.startsWith('+') ? '' : ','} ${text}`))
    .join('')
