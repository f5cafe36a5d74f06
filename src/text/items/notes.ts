/** Finds the end of an item's text that is its note. */

import { MAX_NOTE_LENGTH } from '../../model/limits.ts'
import { foldCaseAndAccents, MAX_TEXT_FIELD_LENGTH } from '../../shared/text.ts'
import { isKitchenMeasure, isMeasureUnit } from '../amounts/units.ts'
import {
  areOnlyDescriptorWords,
  isEveryWordDescriptor,
  isPreparation,
  stripPunctuation
} from '../words/descriptions.ts'
import { getFirstWord, getLastWord, ITEM_WORDS, toPattern } from '../words/index.ts'
import { cacheRegex } from '../words/vocabulary.ts'

/** @param unit undefined for an item without an amount */
type NoteSplitter = (text: string, unit?: string) => { name: string; note: string } | undefined

/** Matches the punctuation or space before a word, outside brackets. A bracket counts if it ends its clause. */
const BOUNDARY = /(?: ?,(?: |(?=\D))| [-–—] | (?=(\(\D[^()]*\)(?:$|,)))| )(?![^()]*\))/g
const getNoteHintRegex = cacheRegex(
  () => `[,(]| - | q\\. | ${toPattern(ITEM_WORDS.closingRemarks)}|${toPattern(ITEM_WORDS.cutAtHome)}s? `
)

/** Splits a text at each boundary, from the first on, where the rest fits into a note. */
const findSplits = (text: string) =>
  Array.from(text.matchAll(BOUNDARY), ({ 0: boundary = '', 1: bracket, index = 0 }) => ({
    name: text.slice(0, index).replace(/[;:]$/, ''),
    note: text.slice(index + boundary.length),
    isPunctuated: boundary !== ' ' || bracket !== undefined
  })).filter(({ name, note }) => name !== '' && note.length <= MAX_NOTE_LENGTH)

/** Splits off a preparation: `garlic, crushed`, `salt to taste`, `1 cebola picada`. */
export const splitOffPreparation: NoteSplitter = (text, unit) => {
  const [, leading, rest = ''] = /^(q\.? ?b\.?) (?:de )?(.+)/i.exec(text) ?? []
  if (leading) return { name: rest, note: leading }
  if (!getNoteHintRegex().test(foldCaseAndAccents(text))) return undefined
  const hasAmount = unit !== undefined
  const isMeasured = hasAmount && unit !== 'kg' && isMeasureUnit(unit)
  const split = findSplits(text).find(({ name, note, isPunctuated }) => {
    const last = getLastWord(name)
    const clause = foldCaseAndAccents(/^\(?([^,;()]*)/.exec(note)?.[1] ?? '')
    if (ITEM_WORDS.prepositions.has(last) || ITEM_WORDS.and.has(last)) return false
    if (ITEM_WORDS.closingRemarks.has(stripPunctuation(clause))) return isPunctuated || !note.startsWith('(')
    const isIngredient = (isMeasured || unit === '') && ITEM_WORDS.cutAtHome.has(last.replace(/s$/, ''))
    if (!isPunctuated)
      return (
        isIngredient && areOnlyDescriptorWords(note.split(/,? /, 2).map(foldCaseAndAccents)) && isPreparation(clause)
      )
    if (/^(?:lim|lemon|[ln]aranja)/.test(last) && ITEM_WORDS.citrusParts.has(clause)) return hasAmount
    // As in a recipe, a longer bracket is a sentence, and names no variety.
    if (/^\((?:[^\d ,]+ ){3,}[^\d ,]+\)$/.test(note) && !ITEM_WORDS.varieties.has(getFirstWord(clause))) return true
    // `presente, para a Ana` is another item than `presente`.
    if (isMeasured && clause.includes(' ') && ITEM_WORDS.purposes.has(getFirstWord(clause))) return true
    const isVariety = !isMeasured && ITEM_WORDS.soldPrepared.has(last) && ITEM_WORDS.preparations.has(clause)
    return !isVariety && isPreparation(clause, hasAmount, isMeasured && isKitchenMeasure(unit))
  })
  return split && { name: split.name, note: split.note.replace(/^\(([^()]*)\)/, '$1') }
}

/** Splits a text that is too long for a name at its first punctuation, or else after the last word that fits. */
export const splitOffExcess: NoteSplitter = text => {
  const longestName = [...text].slice(0, MAX_TEXT_FIELD_LENGTH).join('')
  const splits = findSplits(text).filter(({ name }) => name.length <= longestName.length)
  const split = splits.find(({ name, isPunctuated }) => isPunctuated && !isEveryWordDescriptor(name)) ?? splits.pop()
  return split && { name: split.name, note: split.note }
}
