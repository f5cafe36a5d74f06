/** Rewrites the many ways in which recipes state an amount to the plain `number unit name (remark)`. */

import { parseQuantityToThousandths, QUANTITY_SCALE } from '../../model/amounts/quantity.ts'
import { convertQuantity } from '../../model/amounts/units.ts'
import { createLatinRegex, getFirstWord, ITEM_WORDS, toPattern, UNIT_WORDS } from '../words/index.ts'
import { cacheByVocabulary } from '../words/vocabulary.ts'
import { QUANTITY_REGEX_SOURCE } from './quantity-pattern.ts'
import { findRecipeUnitKind, isKnownUnit, isWeightOrVolume, toUnitKey } from './units.ts'

export const NUMBER = `(?:(?:\\d{1,4} ?)?[⅓⅔]|${QUANTITY_REGEX_SOURCE})`
const FRACTION = String.raw`(?:[¼-¾⅐-⅞]|\d[/⁄]\d{1,2})`
export const buildRangePattern = (): string => `(?: ?[-–—] ?| ${toPattern(ITEM_WORDS.range)} )`
const UNIT = String.raw`(?:fl\.? ?oz|fluid ounces?|\p{L}+)\.?`
/** A weight or volume that restates an amount, or gives a container's size: `7oz`, `14-ounce`, `2lb 4oz`. */
const buildSizePattern = (): string =>
  `${NUMBER}(?:${buildRangePattern()}${NUMBER})?[ -]?${UNIT}(?: ${NUMBER} ?(?:fl )?oz)?`
const LENGTH = /[\d¼-¾ -](?:cm|mm|in|inch)$/
const SPOON_SIZE = String.raw` ?(?:\( ?(?:de )?|de )(?:sopa|ch[aá]|caf[eé]|sobremesa|postre)(?: \p{L}+(?=\)))?(?: ?\))?`
const SIZE_WORD =
  '(?:very )?(?:small|medium|large|sm|md|med|lg|big|thin|thick|good|generous|scant|packed|whole|fat|fresh)(?:-sized?)?'
const SIZE_WORD_AFTER =
  '(?:grandes?|peque[nñ][oa]s?|m[eé]di(?:an)?[oa]s?|fin[oa]s?|gross[oa]s?|grues[oa]s?|americanos?)'

/** A rewrite returns undefined if the match turns out to mean something else. */
type Rewrite = [pattern: string, replace: (...groups: string[]) => string | undefined]

/** Returns whether a size such as `14-ounce` has a unit of weight or volume. */
const isSize = (size: string): boolean => isWeightOrVolume(/(?:fl oz|\p{L}+)(?=\.?$)/u.exec(size)?.[0] ?? '')

/** Returns whether a text such as `/2lb 4oz` only restates an amount, and so can be left out. */
const hasOnlyUnits = (text: string): boolean =>
  (text.match(/\p{L}+/gu) ?? []).every(word => isKnownUnit(word) || /^(?:fl|in|cm|to)$/.test(word))

function roundFraction(whole: string, fraction: string): string | undefined {
  const [numerator = 0, denominator = 0] = fraction.normalize('NFKD').split(/[/⁄]/).map(Number)
  const thousandths = String(Math.round((numerator * QUANTITY_SCALE) / denominator)).padStart(3, '0')
  // The leading zero marks the comma as a decimal one.
  return numerator < denominator ? `0${whole},${thousandths}` : undefined
}

/** Returns the upper end of a range, which is enough to buy. `2 - 500 g` is no range. */
function pickUpperEnd(from: string, to: string): string | undefined {
  const [low, high] = [from, to].map(end => parseQuantityToThousandths(end.replace(/[⅓⅔]|[12]\/3/, '½')))
  return low && high && high >= low && high <= 2 * low + 2 * QUANTITY_SCALE ? to : undefined
}

/** Moves a remark between the unit and the name: `1 cup (240 ml) water`, `1 cup plus 2 tbsp flour`, `1 lb 4 oz beef`. */
const buildRemarkRewrite = (): Rewrite => [
  `(${NUMBER} ?(${UNIT})(?:${SPOON_SIZE})?) ?(?:(?!${SPOON_SIZE})\\(([^()]+)\\),? ?|` +
    `((?:plus|minus|and|mais|más|\\+) ${NUMBER} ?${UNIT}(?:${SPOON_SIZE})?(?: ?/ ?${buildSizePattern()})?|${NUMBER} ?(?:oz|ounces?)) )([^ ].*)`,
  (amount, unit, remark, addition, name) =>
    isKnownUnit(unit.replace('.', '')) || /^[ct]\.?$/i.test(unit)
      ? `${amount} ${name} (${remark || addition.replace(/^(?=\d)/, '+ ')})`
      : undefined
]

const listRewrites = (): Rewrite[] => [
  [`(?:${toPattern(ITEM_WORDS.about)}|de(?= \\d+ a \\d)|u[nm][ao]?s) ?(?=${NUMBER})`, () => ''],
  [`(?:an? )?(?=${SIZE_WORD} (?:pinch|handful|knob|bunch|sprig|splash|dash) )`, () => '1 '],
  [`(?=${toPattern(UNIT_WORDS.impliesOne)} )`, () => '1 '],
  ["(\\d+)['’´](\\d{1,2} ?(?:kg|kilos?|l|litros?) )", (whole, rest) => `${whole},${rest}`],
  [`(${NUMBER}) ?k\\.? (?=de )`, number => `${number} kg `],
  // `1 e 1/2`, `1-1/2`, `1 e meia`
  [`(\\d+)(?: (?:e|y|and|&) | ?\\+ ?|-)(${FRACTION})`, (whole, fraction) => `${whole} ${fraction}`],
  ['(\\d+) (?:e mei[oa]|y medi[oa]|and a half) ', whole => `${whole} ½ `],
  // `3/4 de litro`, `½ a lemon`
  [`((?:\\d+ ?)?${FRACTION}) (?:de(?: u[nm]a?)?|of(?: an?)?|an?) (?=\\p{L})`, number => `${number} `],
  // `01 cebola`, `02 ovos`; `02 leite` may be the second line of a list.
  ['0(1(?= \\p{L})|[2-9](?= \\p{L}+s\\b))', count => count],
  // `2 x 400g cans`, `1 14-oz can`, `8 6-inch tortillas`
  [
    `([1-9]\\d?|½(?= ?[x×]))(?: ?[x×] ?| ?[-–] ?(?=\\d+ ?-?\\p{L}+\\.? (?:can|tin|jar|pack))| (?!\\d[/⁄]))(${buildSizePattern()})(?: ?/ ?(${buildSizePattern()}))? (…)`,
    (count, size, restated, rest) => {
      const isContainer = findRecipeUnitKind(rest.split(' ')[0] ?? '') === 'piece'
      const isMarked = isContainer || restated !== '' || /-\p{L}/u.test(size)
      return isMarked && hasOnlyUnits(restated) && (isSize(size) || LENGTH.test(size))
        ? `${count} ${rest} (${size})`
        : undefined
    }
  ],
  // `2-inch piece of ginger`
  [
    `(?:an? )?(${buildSizePattern()}|thumb[ -]sized?)(?: ?/ ?${NUMBER} ?(?:in|inch|cm))? ((?:piece|knob) …)`,
    (size, rest) => (LENGTH.test(size) || /^thumb/i.test(size) ? `1 ${rest} (${size})` : undefined)
  ],
  [
    `(${NUMBER})(?: ?(\\p{L}+))?${buildRangePattern()}(${NUMBER})(?= |\\p{L})( ?\\p{L}*)`,
    (from, unit, to, next) => {
      const end =
        unit === '' || convertQuantity(1, toUnitKey(unit), toUnitKey(next.trim())) === 1
          ? pickUpperEnd(from, to)
          : undefined
      return end && end + next
    }
  ],
  // Before a Portuguese or Spanish plural, `2/3` is a range.
  ['2/3 (?=\\p{L}+[aeo]s )(?!ounces)', () => '3 '],
  ['(?:(\\d{1,3})(?: |(?=[⅓⅔⅙⅚])))?([⅓⅔⅙⅚]|\\d[/⁄](?:3|6|16)(?!\\d))', roundFraction],
  // `200g/7oz`
  [
    `(${NUMBER} ?${UNIT})((?: ?/ ?${buildSizePattern()}){1,2})(?= )`,
    (amount, restated) => (hasOnlyUnits(restated) ? amount : undefined)
  ],
  [`(${NUMBER}) ?(?:fl\\.? ?oz|fluid ounces?)\\.? `, number => `${number} floz `],
  ['(\\d{2,4}) ?(?:cc|c\\.c|cm3)\\.? ', number => `${number} ml `],
  // `1 (14 oz) can`, `4 (6-ounce) fillets`
  [`(${NUMBER}) ?(\\([^()]*\\d[^()]*\\)) (…)`, (number, remark, rest) => `${number} ${rest} ${remark}`],
  // `1 large clove`, `1 lata grande de`
  [
    `(${NUMBER}) (${SIZE_WORD}) (\\p{L}+) (?!or |and |\\()(…)`,
    (number, size, unit, name) => (findRecipeUnitKind(unit) ? `${number} ${unit} ${name} (${size})` : undefined)
  ],
  [
    `(${NUMBER}) (\\p{L}+) (${SIZE_WORD_AFTER}) (de …)`,
    (number, unit, size, name) => (isKnownUnit(unit) ? `${number} ${unit} ${name} (${size})` : undefined)
  ],
  // `1 gr. Zwiebel` is no gram.
  [
    `([1-4]) (${toPattern([...UNIT_WORDS.sizes].filter(size => size.endsWith('.')))}) (…)`,
    (count, size, name) => (ITEM_WORDS.cutAtHome.has(getFirstWord(name)) ? `${count} ${name} (${size})` : undefined)
  ],
  // `1 gr. Dose`, `2 EL, gehäuft`
  [
    `(${NUMBER}) (?:(${toPattern(UNIT_WORDS.sizes)}) (\\p{L}+\\.?)|(\\p{L}+), (${toPattern(UNIT_WORDS.sizes)})) (…)`,
    (number, size, unit, earlyUnit, lateSize, name) =>
      findRecipeUnitKind((unit || earlyUnit).replace('.', ''))
        ? `${number} ${unit || earlyUnit} ${name} (${size || lateSize})`
        : undefined
  ],
  // A measure may have two remarks: `½ cup (1 stick) plus 2 tbsp butter`.
  buildRemarkRewrite(),
  buildRemarkRewrite(),
  [`(${NUMBER})-(pound|ounce|lb|oz)\\.? `, (number, unit) => `${number} ${unit} `],
  // `400g tin tomatoes`, `14-ounce can tomatoes`
  [
    `(${NUMBER})[ -]?(${UNIT}) (can|tin|jar|pack|packet|package|bag|pot|tub|carton|bottle|box|block|ball|piece) (?:of )?(…)`,
    (number, unit, container, name) =>
      isSize(unit) && !/^(?:foil|opener)/i.test(name) ? `${number} ${unit} ${name} (${container})` : undefined
  ]
]

/** Releases up to 1.4 exported these notations as part of a name. */
const listTypedRewrites = (): Rewrite[] => [
  [`[~≈] ?(?=${NUMBER})`, () => ''],
  // `x6`, `2-3x`, but not `x64`
  [
    `([x×] ?)(${NUMBER})(?=[ –-])`,
    (sign, count) => (/X/.test(sign) || (sign === 'x' && Number(count) > 50) ? undefined : count)
  ],
  [`(\\d+[–-]\\d+) ?[x×] `, range => `${range} `],
  // `1'500 g`, `1 000 g`. In `1 500 g`, the first number may be a count.
  ["([1-9])(?:['’]| (?=0))(\\d{3})(?!\\d)", (thousands, rest) => thousands + rest],
  [
    '(\\d{1,3})[.,](\\d{6,20})(?= )',
    (whole, decimals) =>
      Number(`${whole}.${decimals}`)
        .toFixed(3)
        .replace(/^(?!0)/, '0')
  ],
  // `1 large (9 oz) onion`, `1 thumb-size piece ginger`
  [`(${NUMBER} ${SIZE_WORD}) (\\([^()]*\\d[^()]*\\)) (…)`, (start, remark, name) => `${start} ${name} ${remark}`],
  ['1 (?=thumb[ -]sized? piece )', () => ''],
  // `2 1- to 2-pound lobsters`
  [
    `(?:([1-9]\\d?) |an? )??(${NUMBER}-?${buildRangePattern()}${NUMBER}-${UNIT}) (?=\\p{L})`,
    (count, size) => (isSize(size) || LENGTH.test(size) ? `${count || 1} (${size}) ` : undefined)
  ]
]

/** Creates the function that tries each rewrite once, in their order, on the start of a line. `…` is the rest of it. */
function createRewriter(list: () => Rewrite[]): (text: string) => string {
  const getRewrites = cacheByVocabulary(() =>
    list().map(([pattern, replace]) => [createLatinRegex(`^${pattern.replace('…', '[^\\s(].*')}`), replace] as const)
  )
  return text =>
    getRewrites().reduce((line, [pattern, replace]) => {
      const match = pattern.exec(line)
      const replacement = match ? replace(...match.slice(1).map(group => group ?? '')) : undefined
      return match && replacement !== undefined ? replacement + line.slice(match[0].length) : line
    }, text)
}

/**
 * Returns a line with its leading amount in plain notation. A range becomes its upper end, thirds are rounded, and a
 * size or remark moves behind the name.
 */
export const normalizeRecipeAmount = createRewriter(listRewrites)
/** Comes before that, for a line that we did not write. */
export const normalizeTypedAmount = createRewriter(listTypedRewrites)

const getRangeRegex = cacheByVocabulary(() =>
  createLatinRegex(`[\\d¼-¾](?: ?\\p{L}+)?${buildRangePattern()}\\d+(?!\\d|[/⁄])`)
)

export const hasRange = (text: string): boolean => getRangeRegex().test(text)
