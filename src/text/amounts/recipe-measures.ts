/** Recognises the measures of recipes. */

import {
  hasUnitForms,
  inflectUnit,
  parseThousandthsWithUnitHint,
  QUANTITY_SCALE
} from '../../model/amounts/quantity.ts'
import type { Amount, NamedAmount } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { isDescriptor } from '../words/descriptions.ts'
import { createLatinRegex, ITEM_WORDS, UNIT_WORDS } from '../words/index.ts'
import { QUANTITY_REGEX_SOURCE } from './quantity-pattern.ts'
import { findRecipeUnitKind, toShortUnit } from './units.ts'

/** Matches the folded words that make any unit before them a product: `2 dentes de leão`. */
const NO_INGREDIENT = /^(?:a|o|or|ou|&|leao|leon)$/
/** Matches the folded units that are also tableware, which is bought by the half dozen: `6 copos de vinho`. */
const TABLEWARE = /^(?:colher|chavena|copo|taca|calice|caneca|taza|vaso|copa|cucharas|cucharilla|glass)/
/** Words that are a unit only before these products: `1 molho de coentros`, but not `1 molho de tomate`. */
const PRODUCTS_BY_UNIT: readonly [unit: RegExp, product: RegExp][] = [
  [
    /^molh(?:inh)?os?$/,
    /^(?:coentro|salsa|salsinha|hortela|espinafre|grelo|nabica|agri|espargo|rabanete|brocolo|cebolinh|manjeric)/
  ],
  [/^ears?$/, /\bcorn\b/],
  [/^fios?$/, /^(?:azeite|oleo|mel)\b/],
  [/^(?:paus?|palos?)$/, /^canela/]
]
/** One-letter abbreviations, whose case matters. */
const UNITS_BY_LETTER = new Map(Object.entries({ T: 'tbsp', t: 'tsp', c: 'cup', C: 'cup' }))

const HALF = '( (?:e mei[oa]|y medi[oa]|and a half|[ey] (?:½|1/2)))?'
const FULLNESS = String.raw`(?: \(?(?:bem |bien )?(?:chei[oa]|ras[oa]|sopera|colmada|copeteada|llena|generosa)s?\)?)*`
const SIZE = '(sopa|ch[aá]|caf[eé]|sobremesa|postre)'
/** Spoons and cups have a size: `colher de sopa`, `colher (chá)`, `c. sopa`, `cucharada de postre`. */
const SIZED_UNIT = String.raw`(c|colh?|colher(?:e?s)?|cuchar\p{L}+|x[ií]c\p{L}*|ch[aá]v\p{L}*|tazas?|copos?)(?:\(e?s\))?\.?${HALF}${FULLNESS}(?: d[ea]s?)?(?: ?\( ?|[ /]|\b)(?:de )?${SIZE}${FULLNESS}(?: ?\))?`
const PLAIN_UNIT = String.raw`(c[./] ?s\b|m[aã]os?[ -]cheias?|\p{L}+)(?:\(e?s\))?\.?${HALF}()`
const COUNT = `^(${QUANTITY_REGEX_SOURCE}) ?(?:(?:heaped|heaping|level|rounded|buena?|bom|boa) )?`
const INGREDIENT = `${FULLNESS}${HALF} (?:(d[eoa]s?|del|of) )?(.+)$`
const SIZED_MEASURE = createLatinRegex(COUNT + SIZED_UNIT + INGREDIENT)
const PLAIN_MEASURE = createLatinRegex(COUNT + PLAIN_UNIT + INGREDIENT)

/** Returns the unit that a word stands for, with the size that follows it. A cup's size is left out. */
function toUnit(word: string, size: string, ofWord: string): string {
  if (size !== '' && !/^(?:x|ch|t|cop)/i.test(word))
    return `c. ${foldCaseAndAccents(size).replace('cha', 'chá').replace('cafe', 'café')}`
  if (/^c$/i.test(word) && /^d/i.test(ofWord)) return 'colher'
  return /cheia/i.test(word) ? 'mão-cheia' : (UNITS_BY_LETTER.get(word) ?? toShortUnit(word.replace(/[./ ]/g, '')))
}

const KIND_OF_COFFEE = /caf[eé] (?:sol[uú]|instant|em p[oó]|mo[ií]do|forte)/i

/** Matches a measure. In `1 taza de café soluble`, the word for a size is the product. */
function matchMeasure(text: string): RegExpExecArray | null {
  const sized = SIZED_MEASURE.exec(text)
  const [whole = '', , word = '', , size, , ofWord] = sized ?? []
  const isSize =
    ofWord !== undefined || whole.includes(`${size})`) || (/^c(?:ol|$)/i.test(word) && !KIND_OF_COFFEE.test(whole))
  return isSize ? sized : PLAIN_MEASURE.exec(text)
}

/**
 * Parses a measure before a name: `2 tbsp olive oil`, `1 pitada de sal`. `colheres de sopa` is too long for a unit,
 * and becomes `c. sopa`.
 */
export function parseRecipeMeasure(text: string): NamedAmount | undefined {
  const match = matchMeasure(text)
  if (!match) return undefined
  const [, digits = '', word = '', half, size = '', lateHalf, ofWord = '', name = ''] = match
  const unit = toUnit(word, size, ofWord)
  const count = parseThousandthsWithUnitHint(digits, unit)
  if (count === undefined || !isUnitBefore(name, unit, count, ofWord !== '')) return undefined
  return { name, thousandths: count + (half || lateHalf ? QUANTITY_SCALE / 2 : 0), unit }
}

/** Returns whether a word is a unit before this name, and not the start of the product's name. */
function isUnitBefore(name: string, unit: string, thousandths: number, hasOfWord: boolean): boolean {
  const kind = findRecipeUnitKind(unit)
  const [foldedUnit, foldedName] = [foldCaseAndAccents(unit), foldCaseAndAccents(name)]
  if (kind === undefined)
    return PRODUCTS_BY_UNIT.some(([word, product]) => word.test(foldedUnit) && product.test(foldedName))
  const words = foldedName.split(' ')
  const [first = '', second] = words
  const isTableware = TABLEWARE.test(foldedUnit)
  const isProduct =
    NO_INGREDIENT.test(first) ||
    [ITEM_WORDS.prepositions, ITEM_WORDS.and].some(productWords => productWords.has(first)) ||
    (hasOfWord
      ? (kind !== 'measure' || unit.startsWith('c. ')) && UNIT_WORDS.productsAfterOf.has(first)
      : (kind !== 'measure' || second === undefined) && UNIT_WORDS.products.has(first.replace(/s$/, ''))) ||
    words.every(isDescriptor) ||
    (isTableware && thousandths >= 6 * QUANTITY_SCALE && /^(?:vinho|vino|wine|cava|cha|cafe|te)$/.test(foldedName)) ||
    // `6 colheres de sopa` are cutlery.
    (foldedUnit.startsWith('colher') && /^(?:sopa|cha|cafe|sobremesa)$/.test(first) && !KIND_OF_COFFEE.test(name)) ||
    !/\p{L}{2}|\p{Co}/u.test(name.replace(/\([^()]*\)/g, ''))
  if (isProduct) return false
  if (hasOfWord || kind === 'measure') return true
  // Terse recipes leave out the preposition: `1 taza harina`.
  if (kind.endsWith('BeforeOf'))
    return /^(?:colher|chavena|taza)/.test(foldedUnit) && thousandths < 4 * QUANTITY_SCALE && /^\p{Ll}/u.test(name)
  const isPlural = foldedUnit.endsWith('s') || (hasUnitForms(unit) && inflectUnit(thousandths, unit) === unit)
  return thousandths <= QUANTITY_SCALE || isPlural || foldedUnit === 'package'
}

/** Returns whether an amount without a name is more likely an item: `6 cups`, but not `2 tbsp` or `1 taza`. */
export const mayBeTableware = ({ thousandths, unit }: Amount): boolean =>
  thousandths >= 4 * QUANTITY_SCALE &&
  (unit === 'cups' || unit.startsWith('c. ') || TABLEWARE.test(foldCaseAndAccents(unit)))
