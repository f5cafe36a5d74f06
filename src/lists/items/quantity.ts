import { type Field, fail } from '../../shared/field-error.ts'
import { fold, isFarLonger, isLonger, withoutUnseen } from '../../shared/text.ts'

/**
 * Quantities are whole thousandths: exact on every database, in JSON and when two of them are added. For web servers and
 * browsers alike, the oldest included.
 */

export const ONE = 1000
export const MAX_QUANTITY = 9999
export const MAX_UNIT = 12
/** The most characters in a written quantity, such as `9999,999` or `1 ½`. */
const MAX_DIGITS = 24

const vulgar: Readonly<Record<string, number>> = {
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
export const NUMBER = String.raw`(?:\d{1,4} ?)?[${Object.keys(vulgar).join('')}]|(?:\d{1,4} )?\d{1,2}[/⁄]\d{1,2}|\d*[.,]\d{1,3}|\d+`

const decimal = /^0*(\d{0,4})(?:[.,](\d{1,3}))?$/
const fraction = /^(?:(\d{1,4}) )?(\d{1,2})[/⁄](\d{1,2})$/
const mixed = /^(\d{1,4})? ?(\D)$/

/**
 * `1,5`, `1.5`, `½`, `1 ½`, `3/4`: thousandths, if it is more than nothing, at most MAX_QUANTITY and exact. One comma or
 * point is the decimal one: there are no separators of thousands.
 */
export function thousandthsOf(text: string): number | undefined {
  if (text === '') return undefined
  const thousandths = readNumber(text.trim())
  return thousandths !== undefined && isQuantity(thousandths) ? thousandths : undefined
}

/** A number whose point or comma may separate either thousands or decimals. */
export const isAmbiguous = (text: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(text)

/**
 * `thousandthsOf` for free text, where the unit decides: `1.500 kg` is one and a half, `1.500 g` is fifteen hundred. With other
 * units such a number is ambiguous and gives undefined, unless a zero leads: `01,500`.
 */
export function thousandthsInLine(text: string, unit: string | undefined): number | undefined {
  if (!isAmbiguous(text) || unit === 'kg' || unit === 'l') return thousandthsOf(text)
  return unit === 'g' || unit === 'ml' ? thousandthsOf(text.replace(/[.,]/, '')) : undefined
}

function readNumber(text: string): number | undefined {
  const plain = /\d/.test(text) ? decimal.exec(text) : null
  if (plain) return Number(plain[1]) * ONE + Number((plain[2] ?? '').padEnd(3, '0'))
  const [, ones = 0, over, under] = fraction.exec(text) ?? []
  if (over !== undefined) {
    const part = (Number(over) * ONE) / Number(under)
    return Number.isInteger(part) && part < ONE ? Number(ones) * ONE + part : undefined
  }
  const [, before = 0, sign = ''] = mixed.exec(text) ?? []
  const part = vulgar[sign]
  return part === undefined ? undefined : Number(before) * ONE + part
}

/** A quantity as a form or JSON has it, in thousandths. */
export function readQuantity(raw: unknown): Field<number> {
  if (Array.isArray(raw)) return fail('field.repeated')
  const text = typeof raw === 'number' ? String(raw) : raw
  if (typeof text !== 'string') return fail('field.required')
  if (isFarLonger(text, MAX_DIGITS)) return fail('field.amount', { max: MAX_QUANTITY })
  const number = withoutUnseen(text).trim()
  if (number === '') return fail('field.required')
  const value = thousandthsOf(number)
  return value === undefined ? fail('field.amount', { max: MAX_QUANTITY }) : { value }
}

const decimalSigns = { pt: ',', en: '.', es: ',' } as const

/** As it is read back, without zeros that say nothing: `1,5`. */
export function formatQuantity(thousandths: number, language: keyof typeof decimalSigns): string {
  const rest = thousandths % ONE
  const ones = String((thousandths - rest) / ONE)
  return rest === 0 ? ones : ones + decimalSigns[language] + String(rest).padStart(3, '0').replace(/0+$/, '')
}

/** `1,5 kg`, `2 latas`, or `3` of what has no unit. */
export const formatAmount = (thousandths: number, unit: string, language: keyof typeof decimalSigns): string =>
  formatQuantity(thousandths, language) + (unit && ` ${unitFor(thousandths, unit)}`)

/** The amount beside a name: none for one of what has no unit. */
export const amountBeside = (thousandths: number, unit: string, language: keyof typeof decimalSigns): string =>
  thousandths === ONE && unit === '' ? '' : formatAmount(thousandths, unit, language)

/** `formatAmount` for a line, where `thousandthsInLine` reads it as it was. */
export function amountForLine(thousandths: number, unit: string, language: keyof typeof decimalSigns): string {
  const amount = formatAmount(thousandths, unit, language)
  const number = formatQuantity(thousandths, language)
  return thousandthsInLine(number, unit) === thousandths ? amount : `0${amount}`
}

/** By how many thousandths − and + change a quantity: grams and millilitres by a hundred, all else by one. */
export const stepOf = (unit: string): number => (unit === 'g' || unit === 'ml' ? 100 * ONE : ONE)

/** Whether an item may have so much. */
export const isQuantity = (thousandths: number): boolean =>
  Number.isSafeInteger(thousandths) && thousandths >= 1 && thousandths <= MAX_QUANTITY * ONE

/** The guide's whole number for a quantity: never less than there is to buy. */
export const wholeOf = (thousandths: number): number =>
  Math.min(MAX_QUANTITY, Math.max(1, Math.ceil(thousandths / ONE)))

/** A row's quantity in thousandths. If the guide's whole number disagrees with them, somebody changed it by hand, and it wins. */
export const quantityIn = ({ quantity, thousandths }: { quantity: number; thousandths: number | null }): number =>
  thousandths !== null && wholeOf(thousandths) === quantity ? thousandths : quantity * ONE

/** Other names of a unit, folded. Pieces need none. */
const otherNames: Readonly<Record<string, string>> = {
  kg: 'kgs kilo kilos quilo quilos kilogram kilograms kilogramo kilogramos quilograma quilogramas kilogramme kilogrammes',
  g: 'gr grs grama gramas gram grams gramo gramos gramme grammes',
  l: 'lt lts ltr litro litros litre litres liter liters',
  ml: 'mililitro mililitros millilitre millilitres milliliter milliliters',
  '': 'x un und unid unids unidade unidades unit units ud uds unidad unidades'
}
const units = new Map<string, string>()
for (const unit of Object.keys(otherNames)) {
  for (const name of [unit, ...(otherNames[unit] ?? '').split(' ')]) units.set(name, unit)
}

/** `kg`, `g`, `l`, `ml` or none, if that is what the word says: `Kg`, `quilos`, `litres`, `unid.`. */
export const knownUnit = (word: string): string | undefined => units.get(fold(word).replace(/\.$/, ''))

/** A unit as a form or JSON has it. Beside the known ones it is a word of one's own, left as it was typed. */
export function readUnit(raw: unknown): Field<string> {
  if (raw === undefined || raw === null) return { value: '' }
  if (Array.isArray(raw)) return fail('field.repeated')
  if (typeof raw !== 'string') return fail('field.invalid')
  const word = withoutUnseen(raw).trim().replace(/ +/g, ' ')
  const known = knownUnit(word)
  if (known !== undefined) return { value: known }
  if (isLonger(word, MAX_UNIT)) return fail('field.tooLong', { max: MAX_UNIT })
  return /^\p{L}[\p{L}\p{M}\p{N} .'’/%-]*$/u.test(word) ? { value: word } : fail('field.unit')
}

/** What things come in, one and several of it, in the three languages: `2 caixas` are more of `1 caixa`. */
const unitPairs = (
  'caixa/caixas pacote/pacotes lata/latas garrafa/garrafas garrafão/garrafões frasco/frascos boião/boiões saco/sacos ' +
  'embalagem/embalagens pack/packs cuvete/cuvetes grade/grades maço/maços molho/molhos dúzia/dúzias par/pares ' +
  'fatia/fatias barra/barras rolo/rolos tablete/tabletes saqueta/saquetas tubo/tubos copo/copos peça/peças ' +
  'caja/cajas paquete/paquetes botella/botellas bote/botes tarro/tarros manojo/manojos docena/docenas ' +
  'bolsa/bolsas loncha/lonchas rebanada/rebanadas tableta/tabletas rollo/rollos sobre/sobres bandeja/bandejas pieza/piezas ' +
  'box/boxes packet/packets can/cans tin/tins bottle/bottles jar/jars carton/cartons tub/tubs bunch/bunches dozen/dozens ' +
  'bag/bags pair/pairs slice/slices bar/bars roll/rolls tube/tubes cup/cups piece/pieces lb/lbs pound/pounds pint/pints loaf/loaves'
)
  .split(' ')
  .map(pair => pair.split('/') as [one: string, several: string])

const pairsByForm = new Map(unitPairs.flatMap(pair => pair.map(form => [fold(form), pair] as const)))

const pairOf = (unit: string) => pairsByForm.get(fold(unit))

/** A key that is equal for all spellings of a unit, singular and plural. */
export const unitKey = (unit: string): string => fold(pairOf(unit)?.[0] ?? unit)

/**
 * A unit in the form that goes with a quantity: that of several above one. What both forms have in common stays as it was
 * written, and so does a unit that is not known.
 */
export function unitFor(thousandths: number, unit: string): string {
  if (unit === '') return unit
  const right = pairOf(unit)?.[thousandths > 1000 ? 1 : 0]
  if (right === undefined || fold(right) === fold(unit)) return unit
  let same = 0
  while (same < unit.length && fold(unit.charAt(same)) === fold(right.charAt(same))) same += 1
  const made = unit.slice(0, same) + right.slice(same)
  return /\p{Ll}/u.test(unit) ? made : made.toUpperCase()
}
