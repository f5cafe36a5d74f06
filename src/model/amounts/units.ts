/** Converts and adds amounts. */

import { inflectUnit, isValidQuantity, MAX_QUANTITY, QUANTITY_SCALE, toUnitComparisonKey } from './quantity.ts'

export interface Amount {
  thousandths: number
  unit: string
}

export type NamedAmount = Amount & { name: string }

/** This is also how an item without an amount is stored. See ../row/columns.ts. */
export const ONE_PIECE: Amount = { thousandths: QUANTITY_SCALE, unit: '' }

export const isOnePiece = ({ thousandths, unit }: Amount): boolean => thousandths === QUANTITY_SCALE && unit === ''

/**
 * Units convert only within their dimension. Pints, fluid ounces, spoons and cups differ between countries, so they
 * convert neither to litres nor to each other.
 */
type Dimension = 'count' | 'weight' | 'volume' | 'pints' | 'fluidOunces' | 'spoons'

interface Unit {
  name: string
  dimension: Dimension
  /** The size, in the unit of its dimension whose factor is 1. */
  factor: number
  /** Other names, in the form of `toUnitComparisonKey`. */
  aliases?: readonly string[]
  isMetric?: true
}

const UNITS: readonly Unit[] = [
  { name: '', dimension: 'count', factor: 1 },
  { name: 'dozen', dimension: 'count', factor: 12, aliases: ['duzia', 'docena', 'doz', 'dz'] },
  { name: 'g', dimension: 'weight', factor: 1, isMetric: true },
  { name: 'kg', dimension: 'weight', factor: 1000, isMetric: true },
  { name: 'oz', dimension: 'weight', factor: 28.349523125, aliases: ['ounce', 'ounces', 'onza', 'onzas'] },
  { name: 'lb', dimension: 'weight', factor: 453.59237, aliases: ['pound', 'libra'] },
  { name: 'dag', dimension: 'weight', factor: 10, isMetric: true },
  { name: 'pfund', dimension: 'weight', factor: 500, isMetric: true },
  { name: 'ml', dimension: 'volume', factor: 1, isMetric: true },
  { name: 'cl', dimension: 'volume', factor: 10, isMetric: true },
  { name: 'dl', dimension: 'volume', factor: 100, isMetric: true },
  { name: 'l', dimension: 'volume', factor: 1000, isMetric: true },
  { name: 'pint', dimension: 'pints', factor: 1 },
  { name: 'quart', dimension: 'pints', factor: 2, aliases: ['qt'] },
  { name: 'gallon', dimension: 'pints', factor: 8, aliases: ['gal'] },
  { name: 'fl oz', dimension: 'fluidOunces', factor: 1 },
  { name: 'tsp', dimension: 'spoons', factor: 1, aliases: ['teaspoon', 'c. cha', 'cucharadita', 'cdta', 'tl'] },
  { name: 'dsp', dimension: 'spoons', factor: 2, aliases: ['c. sobremesa', 'c. postre'] },
  { name: 'tbsp', dimension: 'spoons', factor: 3, aliases: ['tablespoon', 'c. sopa', 'cucharada', 'cda', 'el'] }
]

/** The unit that is a thousand of a small one. */
export const LARGE_UNITS: ReadonlyMap<string, string> = new Map([
  ['g', 'kg'],
  ['ml', 'l']
])

const unitsByName = new Map(UNITS.flatMap(unit => [unit.name, ...(unit.aliases ?? [])].map(name => [name, unit])))

const findUnit = (unit: string): Unit | undefined => unitsByName.get(unit) ?? unitsByName.get(toUnitComparisonKey(unit))

export const findDimension = (unit: string): Dimension | undefined => findUnit(unit)?.dimension

/** Matches the folded singular of a spoon or a cup. */
export const SPOON_OR_CUP = /^(?:tb?sp|cup|c\. |colher|xicara|chavena|cuchar|cdt?a|taza|tasse|[et]l$)/

/** Returns whether a unit counts things, as opposed to weighing or measuring them. */
export const isCountUnit = (unit: string): boolean =>
  (findDimension(unit) ?? 'count') === 'count' && !SPOON_OR_CUP.test(toUnitComparisonKey(unit))

const PACKAGES = new Set(
  `tin can jar bottle carton box packet pack package tub bag lata frasco garrafa caixa pacote embalagem boiao saco
  bote tarro botella caja paquete bolsa brik
  dose flasche packung packchen paket becher glas kasten kiste tute beutel tube karton schachtel`.split(/\s+/)
)

/** Returns whether a unit counts what a shop sells, even in a recipe. */
export const isPackageUnit = (unit: string): boolean => PACKAGES.has(toUnitComparisonKey(unit))

/** Returns one name for all spellings of a unit: `lb` for `Pounds`. */
export const toCanonicalUnit = (unit: string): string => findUnit(unit)?.name ?? toUnitComparisonKey(unit)

/** Names of one container, in the form of `toUnitComparisonKey`. `pack` is missing, because `6 pack` is a size. */
const CONTAINER_SYNONYMS = [
  ['tin', 'can'],
  ['packet', 'package'],
  ['packung', 'packchen', 'paket']
]

const synonymsByName = new Map(CONTAINER_SYNONYMS.flatMap(names => names.map(name => [name, names])))

function listSynonyms(unit: string): string[] {
  const key = toUnitComparisonKey(unit)
  return synonymsByName.get(key) ?? [key]
}

/** Returns the canonical names of the units that a unit converts to, including its own. */
export function listRelatedUnits(unit: string): string[] {
  const dimension = findDimension(unit)
  const related = UNITS.filter(other => other.dimension === dimension)
  return dimension ? related.map(({ name }) => name) : listSynonyms(unit)
}

/** Like `toRelatedUnitsKey`, but keeps the synonyms of a container apart. It is stored, so it must not change. */
export const toUnitGroupKey = (unit: string): string => findDimension(unit) ?? `unit ${toUnitComparisonKey(unit)}`

/** Returns a key that is equal for units that convert to each other. */
export const toRelatedUnitsKey = (unit: string): string => findDimension(unit) ?? `unit ${listSynonyms(unit)[0]}`

export const areUnitsRelated = (a: string, b: string): boolean =>
  a === b || toRelatedUnitsKey(a) === toRelatedUnitsKey(b)

const getFactor = (unit: string): number => findUnit(unit)?.factor ?? 1

/** Removes the error of floating-point arithmetic, so that an exact result is an integer. */
const removeFloatError = (value: number): number => Number(value.toPrecision(13))

/** Converts a quantity to another unit. The result may be a fraction, and is undefined for unrelated units. */
export const convertQuantity = (quantity: number, from: string, to: string): number | undefined =>
  areUnitsRelated(from, to) ? removeFloatError((quantity * getFactor(from)) / getFactor(to)) : undefined

/** Every sum of a recipe's halves, thirds and eighths is a multiple of this. */
const FRACTION_STEP = QUANTITY_SCALE / 24

/** Returns the thousandths that an amount stands for: 0.333 cups are a third, whereas 0.333 kg are 333 g. */
function getExactThousandths({ thousandths, unit }: Amount): number {
  const fraction = Math.round(thousandths / FRACTION_STEP) * FRACTION_STEP
  return Math.round(fraction) === thousandths && !findUnit(unit)?.isMetric ? fraction : thousandths
}

/**
 * Adds two amounts of related units. The sum has the larger unit if it is exact and at least 1 in that, or else the
 * smaller if it is exact in that, or else it is rounded in the unit of `a`. Pieces stay pieces.
 * Too many grams or millilitres become kilograms or litres. Any other sum may exceed the maximum quantity.
 */
export function addAmounts(a: Amount, b: Amount): Amount {
  const total = getExactThousandths(a) * getFactor(a.unit) + getExactThousandths(b) * getFactor(b.unit)
  const getSumIn = (unit: string) => removeFloatError(total / getFactor(unit))
  const [larger, smaller] = getFactor(b.unit) > getFactor(a.unit) ? [b.unit, a.unit] : [a.unit, b.unit]
  const preferred = getSumIn(larger) >= QUANTITY_SCALE ? [larger, smaller] : [smaller]
  const unit =
    a.unit === '' || getFactor(larger) === getFactor(smaller)
      ? a.unit
      : (preferred.find(candidate => isValidQuantity(getSumIn(candidate))) ??
        (isValidQuantity(Math.round(getSumIn(a.unit))) ? a.unit : larger))
  const thousandths = Math.round(getSumIn(unit))
  const large = thousandths > MAX_QUANTITY * QUANTITY_SCALE && LARGE_UNITS.get(unit)
  if (large) return { thousandths: Math.round(getSumIn(large)), unit: large }
  return { thousandths, unit: inflectUnit(thousandths, unit) }
}

/** Subtracts a smaller amount of a related unit. */
export const subtractAmount = (a: Amount, b: Amount): Amount => addAmounts(a, { ...b, thousandths: -b.thousandths })
