import { getDecimalSeparator, type Language } from '../../i18n/languages.ts'
import { createFieldErrorResult, type FieldValidationResult } from '../../shared/field-error.ts'
import { memoize } from '../../shared/memoize.ts'
import { foldCaseAndAccents, isTextTooLongToClean, stripInvisible } from '../../shared/text.ts'

/** Quantities are integer thousandths, so they are exact on every database, in JSON and in sums. */

export const QUANTITY_SCALE = 1000
export const MAX_QUANTITY = 9999
export const MAX_UNIT_LENGTH = 12
/** The maximum number of characters in an entered quantity, such as `9999,999` or `1 ½`. */
const MAX_QUANTITY_LENGTH = 24

export const VULGAR_FRACTIONS: Readonly<Record<string, number>> = {
  '½': 500,
  '¼': 250,
  '¾': 750,
  '⅛': 125,
  '⅜': 375,
  '⅝': 625,
  '⅞': 875,
  '⅕': 200,
  '⅖': 400,
  '⅗': 600,
  '⅘': 800,
  '⅒': 100
}

/** Thirds are rounded, so typed text has them only in a recipe's notation. */
const FRACTIONS: Readonly<Record<string, number>> = { ...VULGAR_FRACTIONS, '⅓': 333, '⅔': 667 }

/** The fractions that pages write. */
const SHOWN_FRACTIONS = ['½', '¼', '¾', '⅓', '⅔', '⅛', '⅜', '⅝', '⅞']

/** The weights and volumes of units.ts, which the script of a first visit does not have. */
const DECIMAL_UNIT = /^(?:k?g|dag|[mcd]?l|(?:fl )?oz|(?:lb|pound|libra|ounce|onza|pfund|pint|quart|qt|gal|gallon)s?)$/i

const DECIMAL = /^0*(\d{0,4})(?:[.,](\d{1,3}))?$/
const FRACTION = /^(?:(\d{1,4}) )?(\d{1,2})[/⁄](\d{1,2})$/
const MIXED_FRACTION = /^(\d{1,4})? ?(\D)$/

/**
 * Parses a quantity such as `1,5`, `1.5`, `½`, `1 ½` or `3/4` into thousandths. Returns undefined unless it is
 * positive, at most MAX_QUANTITY, and exact or written with `⅓` or `⅔`. A comma or point is always the decimal
 * separator, never a thousands separator.
 */
export function parseQuantityToThousandths(text: string): number | undefined {
  if (text === '') return undefined
  const thousandths = parseNumber(text.trim())
  return thousandths !== undefined && isValidQuantity(thousandths) ? thousandths : undefined
}

/** Returns whether a number's point or comma could be either a thousands or a decimal separator, as in `1.500`. */
export const hasAmbiguousDecimalSeparator = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(text)

/**
 * Parses a quantity in free text, where the unit resolves ambiguity: `1.500 kg` is one and a half, `1.500 g` is fifteen
 * hundred. With other units such a number gives undefined, unless it has a leading zero: `01,500`.
 */
export function parseThousandthsWithUnitHint(text: string, unit: string | undefined): number | undefined {
  if (!hasAmbiguousDecimalSeparator(text) || unit === 'kg' || unit === 'l') return parseQuantityToThousandths(text)
  return unit === 'g' || unit === 'ml' ? parseQuantityToThousandths(text.replace(/[.,]/, '')) : undefined
}

function parseNumber(text: string): number | undefined {
  const decimalMatch = /\d/.test(text) ? DECIMAL.exec(text) : null
  if (decimalMatch) return Number(decimalMatch[1]) * QUANTITY_SCALE + Number((decimalMatch[2] ?? '').padEnd(3, '0'))
  const [, integer = 0, numerator, denominator] = FRACTION.exec(text) ?? []
  if (numerator !== undefined) {
    const fractional = (Number(numerator) * QUANTITY_SCALE) / Number(denominator)
    return Number.isInteger(fractional) && fractional < QUANTITY_SCALE
      ? Number(integer) * QUANTITY_SCALE + fractional
      : undefined
  }
  const [, leading = 0, symbol = ''] = MIXED_FRACTION.exec(text) ?? []
  const fractional = FRACTIONS[symbol]
  return fractional === undefined ? undefined : Number(leading) * QUANTITY_SCALE + fractional
}

/** Parses and validates a quantity from a form or JSON value, in thousandths. */
export function parseQuantityField(raw: unknown): FieldValidationResult<number> {
  if (Array.isArray(raw)) return createFieldErrorResult('field.repeated')
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string') return createFieldErrorResult('field.required')
  if (isTextTooLongToClean(text, MAX_QUANTITY_LENGTH))
    return createFieldErrorResult('field.amount', { max: MAX_QUANTITY })
  const number = stripInvisible(text).trim()
  if (number === '') return createFieldErrorResult('field.required')
  const value = parseQuantityToThousandths(number)
  return value === undefined ? createFieldErrorResult('field.amount', { max: MAX_QUANTITY }) : { value }
}

/** Formats thousandths with the language's decimal separator and without trailing zeros: `1,5`. */
export function formatQuantity(thousandths: number, language: Language): string {
  const rest = thousandths % QUANTITY_SCALE
  const integer = String((thousandths - rest) / QUANTITY_SCALE)
  return rest === 0
    ? integer
    : integer + getDecimalSeparator(language) + String(rest).padStart(3, '0').replace(/0+$/, '')
}

/** Formats a quantity with its unit, as it is stored and exported: `1,5 kg`, `2 latas` or `3`. */
export const formatQuantityWithUnit = (thousandths: number, unit: string, language: Language): string =>
  formatQuantity(thousandths, language) + (unit && ` ${inflectUnit(thousandths, unit)}`)

/** Formats a quantity for a page: `1½` for pieces, cups and spoons, and `1,5` for weights and volumes. */
export function formatQuantityLabel(thousandths: number, unit: string, language: Language): string {
  const fraction = SHOWN_FRACTIONS.find(symbol => FRACTIONS[symbol] === thousandths % QUANTITY_SCALE)
  return fraction && !DECIMAL_UNIT.test(unit)
    ? (Math.floor(thousandths / QUANTITY_SCALE) || '') + fraction
    : formatQuantity(thousandths, language)
}

/** Like `formatQuantityWithUnit`, but for a page: `⅓ cup`. */
export const formatAmountLabel = (thousandths: number, unit: string, language: Language): string =>
  formatQuantityLabel(thousandths, unit, language) + (unit && ` ${inflectUnit(thousandths, unit)}`)

/** Formats the amount shown next to an item's name. Returns an empty string for a quantity of 1 without a unit. */
export const formatItemQuantityLabel = (thousandths: number, unit: string, language: Language): string =>
  thousandths === QUANTITY_SCALE && unit === '' ? '' : formatAmountLabel(thousandths, unit, language)

/**
 * Formats an amount so that `parseThousandthsWithUnitHint` parses it back unchanged, adding a leading zero if it would
 * be ambiguous.
 */
export function formatRoundTripQuantity(thousandths: number, unit: string, language: Language): string {
  const amount = formatQuantityWithUnit(thousandths, unit, language)
  const number = formatQuantity(thousandths, language)
  return parseThousandthsWithUnitHint(number, unit) === thousandths ? amount : `0${amount}`
}

/** Returns the step of the − and + buttons, in thousandths: 100 units for grams and millilitres, 1 unit otherwise. */
export const getQuantityStep = (unit: string): number =>
  unit === 'g' || unit === 'ml' ? 100 * QUANTITY_SCALE : QUANTITY_SCALE

/** Returns whether a number of thousandths is a valid item quantity. */
export const isValidQuantity = (thousandths: number): boolean =>
  Number.isSafeInteger(thousandths) && thousandths >= 1 && thousandths <= MAX_QUANTITY * QUANTITY_SCALE

/**
 * Converts thousandths to the whole number for the legacy `quantity` column, rounding up so that it never understates
 * the amount.
 */
export const toLegacyQuantity = (thousandths: number): number =>
  Math.min(MAX_QUANTITY, Math.max(1, Math.ceil(thousandths / QUANTITY_SCALE)))

/**
 * Returns a row's quantity in thousandths. If the legacy whole `quantity` disagrees with `thousandths`, it was edited
 * by hand and takes precedence.
 */
export const getRowQuantityInThousandths = ({
  quantity,
  thousandths
}: {
  quantity: number
  thousandths: number | null
}): number =>
  thousandths !== null && toLegacyQuantity(thousandths) === quantity ? thousandths : quantity * QUANTITY_SCALE

/** Parses singulars with their plurals: `leaf/leaves`, `box+es`, and `cup` for one that adds `s`. */
const parseUnitForms = (list: string) =>
  list.split(' ').map((forms): [singular: string, plural: string] => {
    const [singular = '', sign, end = 's'] = forms.split(/([/+])/)
    return [singular, sign === '/' ? end : singular + end]
  })

/** The forms of custom units in the parser languages, so that `2 caixas` merges with `1 caixa`. */
export const UNIT_FORMS = /* @__PURE__ */ parseUnitForms(
  'caixa pacote lata garrafa garrafão/garrafões frasco boião/boiões saco embalagem/embalagens pack cuvete grade ' +
    'maço molho dúzia par+es fatia barra rolo tablete saqueta tubo copo peça caja paquete botella bote tarro manojo ' +
    'docena bolsa loncha rebanada tableta rollo sobre bandeja pieza box+es packet can tin bottle jar carton tub ' +
    'bunch+es dozen bag pair slice bar roll tube cup piece lb pound pint loaf/loaves colher+es colherinha taça dose ' +
    'pedacinho chávena xícara cálice caneca concha dente pitada folha ramo raminho galho haste talo punhado ' +
    'mão-cheia/mãos-cheias rodela tira pedaço gota fio pau molhinho caixinha pacotinho latinha pote vidro sachê cubo ' +
    'cabeça cucharada cucharadita cuchara cucharilla cucharón/cucharones cda cdta taza tacita vaso vasito copa libra ' +
    'diente pizca pellizco hoja rama ramita ramillete tallo puñado lonja feta rodaja trozo trocito chorro chorrito ' +
    'palo sobrecito tarrina brik brick pastilla cubito cabeza lámina atado tablespoon teaspoon quart gallon clove ' +
    'pinch+es sprig stick stalk handful knob dash+es rasher splash+es drizzle dollop scoop glug glass+es leaf/leaves ' +
    'drop strip sheet rib package pot container envelope sachet punnet block head bulb ear cube ball'
)

/** German units. Only some users' text is read with them, but every member of a list sees and adds them. */
export const FURTHER_UNIT_FORMS = /* @__PURE__ */ parseUnitForms(
  'Dose+n Flasche+n Packung+en Paket+e Glas/Gläser Kasten/Kästen Kiste+n Tüte+n Netz+e Schale+n Tube+n Tafel+n ' +
    'Rolle+n Karton Sack/Säcke Schachtel+n Bund+ Becher+ Beutel+ Päckchen+ Knolle+n Kopf/Köpfe Kugel+n Tasse+n ' +
    'Prise+n Zehe+n Scheibe+n Stange+n Zweig+e Stiel+e Blatt/Blätter'
)

const indexUnitForms = () =>
  new Map(
    [...FURTHER_UNIT_FORMS, ...UNIT_FORMS].flatMap(pair => pair.map(form => [foldCaseAndAccents(form), pair] as const))
  )

// The annotations keep the units' forms out of the script of a first visit.
const pairsByForm = /* @__PURE__ */ indexUnitForms()

/** Sums and prices compare a row's unit dozens of times, and folding is slow outside Latin-1. */
const foldUnit = /* @__PURE__ */ memoize(foldCaseAndAccents, 1000)

/** The capital letter tells the German `Dose` from the Portuguese `dose`, whose plural is `doses`. */
const findUnitForms = (unit: string) => pairsByForm.get(unit === 'Dose' ? 'dosen' : foldUnit(unit))

export const hasUnitForms = (unit: string): boolean => findUnitForms(unit) !== undefined

/** Builds a key that is equal for all spellings of a unit, singular and plural. */
export const toUnitComparisonKey = (unit: string): string => foldUnit(findUnitForms(unit)?.[0] ?? unit)

/**
 * Returns a unit in the singular or, for a quantity above 1, the plural. The prefix that both forms share keeps its
 * spelling, and an unknown unit is returned unchanged.
 */
export function inflectUnit(thousandths: number, unit: string): string {
  if (unit === '') return unit
  const target = findUnitForms(unit)?.[thousandths > QUANTITY_SCALE ? 1 : 0]
  if (target === undefined || foldCaseAndAccents(target) === foldCaseAndAccents(unit)) return unit
  let prefixLength = 0
  while (
    prefixLength < unit.length &&
    foldCaseAndAccents(unit.charAt(prefixLength)) === foldCaseAndAccents(target.charAt(prefixLength))
  )
    prefixLength += 1
  const inflected = unit.slice(0, prefixLength) + target.slice(prefixLength)
  return /\p{Ll}/u.test(unit) ? inflected : inflected.toUpperCase()
}

/** Converts a quantity to integer thousandths. Returns undefined if it has more than three decimals. */
export function toThousandths(quantity: number): number | undefined {
  const thousandths = Math.round(quantity * QUANTITY_SCALE)
  return Math.abs(quantity * QUANTITY_SCALE - thousandths) < 1e-6 ? thousandths : undefined
}
