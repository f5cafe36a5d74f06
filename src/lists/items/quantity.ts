import { type FieldResult, failField } from '../../shared/field-error.ts'
import { foldText, isFarLongerThan, isLongerThan, stripInvisible } from '../../shared/text.ts'

/**
 * Quantities are whole thousandths: exact on every database, in JSON and when two of them are added. For web servers and
 * browsers alike, the oldest included.
 */

export const QUANTITY_SCALE = 1000
export const MAX_QUANTITY = 9999
export const MAX_UNIT_LENGTH = 12
/** The most characters in a written quantity, such as `9999,999` or `1 ½`. */
const MAX_QUANTITY_LENGTH = 24

const VULGAR_FRACTIONS: Readonly<Record<string, number>> = {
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

/** A number as people write it, for a larger pattern; what it says is `thousandthsOf`. */
export const NUMBER_PATTERN = String.raw`(?:\d{1,4} ?)?[${Object.keys(VULGAR_FRACTIONS).join('')}]|(?:\d{1,4} )?\d{1,2}[/⁄]\d{1,2}|\d*[.,]\d{1,3}|\d+`

const DECIMAL = /^0*(\d{0,4})(?:[.,](\d{1,3}))?$/
const FRACTION = /^(?:(\d{1,4}) )?(\d{1,2})[/⁄](\d{1,2})$/
const MIXED_FRACTION = /^(\d{1,4})? ?(\D)$/

/**
 * `1,5`, `1.5`, `½`, `1 ½`, `3/4`: thousandths, if it is more than nothing, at most MAX_QUANTITY and exact. One comma or
 * point is the decimal one: there are no separators of thousands.
 */
export function parseThousandths(text: string): number | undefined {
  if (text === '') return undefined
  const thousandths = parseNumber(text.trim())
  return thousandths !== undefined && isValidQuantity(thousandths) ? thousandths : undefined
}

/** A number whose point or comma may separate either thousands or decimals. */
export const isAmbiguousNumber = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(text)

/**
 * `thousandthsOf` for free text, where the unit decides: `1.500 kg` is one and a half, `1.500 g` is fifteen hundred. With other
 * units such a number is ambiguous and gives undefined, unless a zero leads: `01,500`.
 */
export function parseThousandthsForUnit(text: string, unit: string | undefined): number | undefined {
  if (!isAmbiguousNumber(text) || unit === 'kg' || unit === 'l') return parseThousandths(text)
  return unit === 'g' || unit === 'ml' ? parseThousandths(text.replace(/[.,]/, '')) : undefined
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
  const fractional = VULGAR_FRACTIONS[symbol]
  return fractional === undefined ? undefined : Number(leading) * QUANTITY_SCALE + fractional
}

/** A quantity as a form or JSON has it, in thousandths. */
export function parseQuantityField(raw: unknown): FieldResult<number> {
  if (Array.isArray(raw)) return failField('field.repeated')
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string') return failField('field.required')
  if (isFarLongerThan(text, MAX_QUANTITY_LENGTH)) return failField('field.amount', { max: MAX_QUANTITY })
  const number = stripInvisible(text).trim()
  if (number === '') return failField('field.required')
  const value = parseThousandths(number)
  return value === undefined ? failField('field.amount', { max: MAX_QUANTITY }) : { value }
}

const DECIMAL_SEPARATORS = { pt: ',', en: '.', es: ',' } as const

/** As it is read back, without zeros that say nothing: `1,5`. */
export function formatQuantity(thousandths: number, language: keyof typeof DECIMAL_SEPARATORS): string {
  const rest = thousandths % QUANTITY_SCALE
  const integer = String((thousandths - rest) / QUANTITY_SCALE)
  return rest === 0
    ? integer
    : integer + DECIMAL_SEPARATORS[language] + String(rest).padStart(3, '0').replace(/0+$/, '')
}

/** `1,5 kg`, `2 latas`, or `3` of what has no unit. */
export const formatAmount = (thousandths: number, unit: string, language: keyof typeof DECIMAL_SEPARATORS): string =>
  formatQuantity(thousandths, language) + (unit && ` ${inflectUnit(thousandths, unit)}`)

/** The amount beside a name: none for one of what has no unit. */
export const formatAmountLabel = (
  thousandths: number,
  unit: string,
  language: keyof typeof DECIMAL_SEPARATORS
): string => (thousandths === QUANTITY_SCALE && unit === '' ? '' : formatAmount(thousandths, unit, language))

/** `formatAmount` for a line, where `thousandthsInLine` reads it as it was. */
export function formatParsableAmount(
  thousandths: number,
  unit: string,
  language: keyof typeof DECIMAL_SEPARATORS
): string {
  const amount = formatAmount(thousandths, unit, language)
  const number = formatQuantity(thousandths, language)
  return parseThousandthsForUnit(number, unit) === thousandths ? amount : `0${amount}`
}

/** By how many thousandths − and + change a quantity: grams and millilitres by a hundred, all else by one. */
export const getQuantityStep = (unit: string): number =>
  unit === 'g' || unit === 'ml' ? 100 * QUANTITY_SCALE : QUANTITY_SCALE

/** Whether an item may have so much. */
export const isValidQuantity = (thousandths: number): boolean =>
  Number.isSafeInteger(thousandths) && thousandths >= 1 && thousandths <= MAX_QUANTITY * QUANTITY_SCALE

/** The guide's whole number for a quantity: never less than there is to buy. */
export const toLegacyQuantity = (thousandths: number): number =>
  Math.min(MAX_QUANTITY, Math.max(1, Math.ceil(thousandths / QUANTITY_SCALE)))

/** A row's quantity in thousandths. If the guide's whole number disagrees with them, somebody changed it by hand, and it wins. */
export const resolveThousandths = ({
  quantity,
  thousandths
}: {
  quantity: number
  thousandths: number | null
}): number =>
  thousandths !== null && toLegacyQuantity(thousandths) === quantity ? thousandths : quantity * QUANTITY_SCALE

/** Other names of a unit, folded. Pieces need none. */
const UNIT_ALIASES: Readonly<Record<string, string>> = {
  kg: 'kgs kilo kilos quilo quilos kilogram kilograms kilogramo kilogramos quilograma quilogramas kilogramme kilogrammes',
  g: 'gr grs grama gramas gram grams gramo gramos gramme grammes',
  l: 'lt lts ltr litro litros litre litres liter liters',
  ml: 'mililitro mililitros millilitre millilitres milliliter milliliters',
  '': 'x un und unid unids unidade unidades unit units ud uds unidad unidades'
}
const unitsByAlias = new Map<string, string>()
for (const unit of Object.keys(UNIT_ALIASES)) {
  for (const name of [unit, ...(UNIT_ALIASES[unit] ?? '').split(' ')]) unitsByAlias.set(name, unit)
}

/** `kg`, `g`, `l`, `ml` or none, if that is what the word says: `Kg`, `quilos`, `litres`, `unid.`. */
export const findStandardUnit = (word: string): string | undefined =>
  unitsByAlias.get(foldText(word).replace(/\.$/, ''))

/** A unit as a form or JSON has it. Beside the known ones it is a word of one's own, left as it was typed. */
export function parseUnitField(raw: unknown): FieldResult<string> {
  if (raw === undefined || raw === null) return { value: '' }
  if (Array.isArray(raw)) return failField('field.repeated')
  if (typeof raw !== 'string') return failField('field.invalid')
  const word = stripInvisible(raw).trim().replace(/ +/g, ' ')
  const standard = findStandardUnit(word)
  if (standard !== undefined) return { value: standard }
  if (isLongerThan(word, MAX_UNIT_LENGTH)) return failField('field.tooLong', { max: MAX_UNIT_LENGTH })
  return /^\p{L}[\p{L}\p{M}\p{N} .'’/%-]*$/u.test(word) ? { value: word } : failField('field.unit')
}

/** What things come in, one and several of it, in the three languages: `2 caixas` are more of `1 caixa`. */
const UNIT_FORMS = (
  'caixa/caixas pacote/pacotes lata/latas garrafa/garrafas garrafão/garrafões frasco/frascos boião/boiões saco/sacos ' +
  'embalagem/embalagens pack/packs cuvete/cuvetes grade/grades maço/maços molho/molhos dúzia/dúzias par/pares ' +
  'fatia/fatias barra/barras rolo/rolos tablete/tabletes saqueta/saquetas tubo/tubos copo/copos peça/peças ' +
  'caja/cajas paquete/paquetes botella/botellas bote/botes tarro/tarros manojo/manojos docena/docenas ' +
  'bolsa/bolsas loncha/lonchas rebanada/rebanadas tableta/tabletas rollo/rollos sobre/sobres bandeja/bandejas pieza/piezas ' +
  'box/boxes packet/packets can/cans tin/tins bottle/bottles jar/jars carton/cartons tub/tubs bunch/bunches dozen/dozens ' +
  'bag/bags pair/pairs slice/slices bar/bars roll/rolls tube/tubes cup/cups piece/pieces lb/lbs pound/pounds pint/pints loaf/loaves'
)
  .split(' ')
  .map(pair => pair.split('/') as [singular: string, plural: string])

const pairsByForm = new Map(UNIT_FORMS.flatMap(pair => pair.map(form => [foldText(form), pair] as const)))

const findUnitForms = (unit: string) => pairsByForm.get(foldText(unit))

/** A key that is equal for all spellings of a unit, singular and plural. */
export const unitKey = (unit: string): string => foldText(findUnitForms(unit)?.[0] ?? unit)

/**
 * A unit in the form that goes with a quantity: that of several above one. What both forms have in common stays as it was
 * written, and so does a unit that is not known.
 */
export function inflectUnit(thousandths: number, unit: string): string {
  if (unit === '') return unit
  const target = findUnitForms(unit)?.[thousandths > 1000 ? 1 : 0]
  if (target === undefined || foldText(target) === foldText(unit)) return unit
  let prefixLength = 0
  while (prefixLength < unit.length && foldText(unit.charAt(prefixLength)) === foldText(target.charAt(prefixLength)))
    prefixLength += 1
  const inflected = unit.slice(0, prefixLength) + target.slice(prefixLength)
  return /\p{Ll}/u.test(unit) ? inflected : inflected.toUpperCase()
}
