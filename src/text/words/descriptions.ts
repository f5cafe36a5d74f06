import { ITEM_WORDS, toPattern } from './index.ts'
import { cacheRegex } from './vocabulary.ts'

/** Recognises folded text that describes an item without naming one. */

/** These endings do not match `seed`, `jelly` and `semente`. */
const ENGLISH_PARTICIPLE = /[^e]ed$/
const ADVERB = /(?:[^l]|al|ul)ly$|..[ael]mente$/
const getRemarkRegex = cacheRegex(() =>
  [
    `^${toPattern([...ITEM_WORDS.remarks, ...ITEM_WORDS.closingRemarks])}(?:$|[ /])`,
    ` ${toPattern(ITEM_WORDS.partHandling)}\\b`,
    `^(?:in|em|en|a|as|aos) ${toPattern(ITEM_WORDS.cuts)}`,
    `^${toPattern(ITEM_WORDS.foodParts)} (?:on|off|in|and|\\w+ly|\\w+ed|cut|torn)\\b`,
    `^(?:(?:o|a|el|la|the) )?${toPattern(ITEM_WORDS.citrusParts)} (?:(?:and|e|y) (?:\\w+ )?${toPattern(ITEM_WORDS.citrusParts)}|of(?:$| \\d| half))`,
    '^(?:for \\w+ing|para \\w+[aei]r|(?:\\w+mente |bem |bien )?batid[oa]s?\\b(?! de )|[\\d/⁄ .]+-?(?:inch|cm) \\w+)\\b',
    '^\\w+s (?:cut|torn|\\w+[^e]ed) (?:from|into|off|out)\\b',
    '^(?:um pouco|un poco|a little|a few|raspas?|ralladura|leaves|pinch of)$',
    '^(?:one|two|three|the other|the rest)(?:-(?:half|third|quarter)| \\w+ly \\w+$| \\w+ed$| cut in)'
  ].join('|')
)
const VARIETY = /^(?:\(|full fat$|\d+[ -]?(?:pack|pk|ct|count)$|[\d/⁄ .]+-?(?:inch|cm)\b)/

/** Returns whether a text is a remark that no name starts with: `or thyme`, `stems removed`, `to taste`. */
export const isRemark = (text: string): boolean => getRemarkRegex().test(stripPunctuation(text))

export const isAdverb = (word: string): boolean =>
  ITEM_WORDS.adverbs.has(word) || (ADVERB.test(word) && !ITEM_WORDS.lookalikes.has(word))
export const isDescriptor = (word: string): boolean =>
  ITEM_WORDS.varieties.has(word) || ITEM_WORDS.preparations.has(word) || isAdverb(word) || ENGLISH_PARTICIPLE.test(word)
const continuesDescription = (word: string | undefined): boolean =>
  word === undefined ||
  isDescriptor(word) ||
  /^[\d(¼-¾]/.test(word) ||
  [
    ITEM_WORDS.prepositions,
    ITEM_WORDS.and,
    ITEM_WORDS.particles,
    ITEM_WORDS.qualifiers,
    ITEM_WORDS.remarks,
    ITEM_WORDS.closingRemarks
  ].some(words => words.has(word))

/** Returns whether words only describe an item: `fatiado fino` and `fresco do dia`, but not `white bread`. */
export const areOnlyDescriptorWords = ([first = '', second]: readonly string[]): boolean =>
  isDescriptor(first) && continuesDescription(second)

export const isEveryWordDescriptor = (text: string): boolean => text.split(/,? /).every(isDescriptor)

export const stripPunctuation = (text: string): string => text.replace(/[.*!:]+(?= |$)/g, '')
const splitWords = (text: string): string[] => stripPunctuation(text).split(/ |\/(?=..)/)

/** Returns whether a text after a comma says how to choose or prepare an item: `sem sal`, `roughly chopped`, `q.b.` */
export function isDescription(text: string): boolean {
  const words = splitWords(text)
  const [first = ''] = words
  const isQualified = ITEM_WORDS.prepositions.has(first) || ITEM_WORDS.qualifiers.has(first) || VARIETY.test(text)
  return isQualified || isRemark(text) || areOnlyDescriptorWords(words)
}

/**
 * Returns whether a text says what to do with an item, as opposed to which variety to buy. The more a line looks like a
 * recipe's, the more unknown participles count.
 */
export function isPreparation(text: string, hasAmount = false, hasKitchenMeasure = false): boolean {
  if (isRemark(text) || /^(?:\w+ly ground|recien molid.|moid. na hora)$/.test(text)) return true
  const [first = '', second] = splitWords(text).filter(word => !isAdverb(word))
  if (ITEM_WORDS.varieties.has(first) || ITEM_WORDS.likeParticiples.has(first.replace(/s$/, ''))) return false
  const isParticiple =
    (hasAmount && ENGLISH_PARTICIPLE.test(first)) || (hasKitchenMeasure && /..[ai]d[oa]s?$/.test(first))
  return (ITEM_WORDS.preparations.has(first) || isParticiple) && continuesDescription(second)
}
