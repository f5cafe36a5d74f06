import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseThousandthsWithUnitHint, QUANTITY_REGEX_SOURCE } from '../items/quantity.ts'
import { RECIPE_UNITS } from './units.ts'
import { AND_WORDS, areOnlyDescriptorWords, OF_WORDS, PREPOSITIONS, THOUSANDTHS_BY_NUMBER_WORD } from './words.ts'

/** Recognises the measures and headings of pasted recipes. */

/** Matches the folded units that need no `of` or `de`. The others are also things to buy: `6 tazas blancas`. */
const UNIT_WITHOUT_OF =
  /^(?:c\. |cucharad|cd|dente|diente|clove|cup|pinch|sprig|slices|stalk|sticks|handful|t[bs]|\w+spoon)/
/** Matches folded words that show that the measure is the product: `6 colheres de pau`, `12 cup cakes`. */
const PRODUCT_WORD = /^(?:a|pau|madeira|madera|plastico|papel|inox|metal|vidro|porcelana|leao|leon|cakes?|holders?)$/

const NUMBER = `(?:(${QUANTITY_REGEX_SOURCE}) ?|(\\p{L}+)(?: a)? )`
/** Portuguese spoons and cups have a size: `colher de sopa`, `colher (chá)`, `c. sopa`. */
const SIZE = String.raw`(?: de | ?\((?:de )?| )(sopa|ch[aá]|caf[eé]|sobremesa)\)?`
const MEASURE = new RegExp(
  `^${NUMBER}(?:(?:heaped|heaping|level) )?` +
    String.raw`(?:(?:colher(?:es)?|col\.?|c\.?)${SIZE}|(\p{L}+)\.?(?: \(ch[aá]\)| de ch[aá](?= de ))?)` +
    '(?: (?:cheia|rasa|sopera|colmada)s?)* (.+)$',
  'iu'
)

/**
 * Parses a measure before a name: `2 tbsp olive oil`, `uma pitada de sal`. `colheres de sopa` is too long for a unit,
 * and becomes `c. sopa`.
 */
export function parseRecipeMeasure(text: string): { name: string; thousandths: number; unit: string } | undefined {
  const [, digits, spelled = '', size, word = '', rest] =
    MEASURE.exec(text.replace(/^(?=(?:pinch|handful) of |(?:pitada|pizca) de )/i, '1 ')) ?? []
  if (rest === undefined || (!size && !RECIPE_UNITS.has(foldCaseAndAccents(word)))) return undefined
  const unit = size ? `c. ${size.toLowerCase()}` : word
  const thousandths = digits
    ? parseThousandthsWithUnitHint(digits, unit)
    : THOUSANDTHS_BY_NUMBER_WORD[foldCaseAndAccents(spelled)]
  const words = rest.split(' ')
  const hasOfWord = OF_WORDS.has(foldCaseAndAccents(words[0] ?? ''))
  const name = words.slice(hasOfWord ? 1 : 0).join(' ')
  const folded = foldCaseAndAccents(name).split(' ')
  const [first = ''] = folded
  const isProduct =
    PRODUCT_WORD.test(first) ||
    PREPOSITIONS.has(first) ||
    AND_WORDS.has(first) ||
    folded.every(part => areOnlyDescriptorWords([part])) ||
    // `6 colheres de sopa` are cutlery.
    (/^colher/i.test(word) && /^(?:sopa|cha|cafe|sobremesa)$/.test(first)) ||
    !/\p{L}{2}|\p{Co}/u.test(name.replace(/\([^()]*\)/g, '')) ||
    !(hasOfWord || UNIT_WITHOUT_OF.test(foldCaseAndAccents(unit)))
  return typeof thousandths !== 'number' || isProduct ? undefined : { name, thousandths, unit }
}

const FOR_THE = '(?:for the|para (?:[oa]s?|el|l[ao]s?)) '
const RECIPE_PART =
  '(?:sauce|dressing|filling|topping|icing|frosting|glaze|marinade|dough|batter|crust|garnish|' +
  'molho|recheio|cobertura|massa|calda|marinada|salsa|relleno|masa|glaseado|alino)'
const HEADING = new RegExp(
  `^(?:${FOR_THE}.+|(?:for )?${RECIPE_PART}|(?:\\w+ )?ingrediente?s(?: .+)?|(?:to|for|para) (?:serv|decor|garnish|acompan)\\w*|` +
    'method|instructions|directions|(?:modo de )?prepar(?:o|acao|acion|ation)|elaboracion)$'
)
const UNMARKED_HEADING = new RegExp(`^${FOR_THE}${RECIPE_PART}$`)

/** Returns whether a heading's folded words name a part of a recipe: `for the sauce`, `recheio`. */
export const isRecipeHeading = (words: string): boolean => HEADING.test(words)

/** Returns whether a line is a recipe's heading even without a colon. `Molho` alone is an item. */
export const isUnmarkedRecipeHeading = (line: string): boolean => UNMARKED_HEADING.test(foldCaseAndAccents(line))
