// Merges an added item into a row of its product, and decides when the user has to be asked first.

import type { Language } from '../../i18n/languages.ts'
import { inflectUnit } from '../amounts/quantity.ts'
import { type Amounts, findRelated, subtractAmounts } from '../amounts/sums.ts'
import { type Amount, areUnitsRelated, isOnePiece, type NamedAmount, toCanonicalUnit } from '../amounts/units.ts'
import type { PriceBasis } from '../prices/basis.ts'
import { decodeRow, fitsColumns, withRow } from '../row/columns.ts'
import { setTotal } from '../row/edit.ts'
import { countOpenNeed, mergeNeeds, preferRestated, renewNeeds, withoutAmounts } from '../row/merge.ts'
import { addPrices, type BasisFinder, followPrice, PRICE_FOR_EACH, reusePrice } from '../row/pricing.ts'
import { getOwnAmounts, getQuantity, getTotal, hasOpenNeed, listOwnNeeds, type Row } from '../row/row.ts'
import { mergeTiming } from '../row/timing.ts'
import { type MergeableItem, mergeShops } from './field-rules.ts'
import type { IncomingItem, MergeResult, MergeRow, PlannedRow } from './targets.ts'

/** Returns the basis that the list's users chose for an item's product, or else a guess. */
export type PriceBasisFinder = (item: NamedAmount) => PriceBasis

export interface OneRowOptions {
  /** Decides the decimal separator of further amounts. */
  language: Language
  /**
   * What becomes of an amount that the row already has in a related unit.
   * - `report`: it is left out and reported, because the user may have forgotten the row.
   * - `larger`: the household's amount becomes the larger of the two, because nobody can be asked.
   * - `join`: it adds up, because it comes from another row.
   * - `addUp`: it adds up on request, and an open need counts as one piece.
   * - `sum`: the same for a program, whose prices never add up.
   */
  mode: 'report' | 'larger' | 'join' | 'addUp' | 'sum'
  findPriceBasis: PriceBasisFinder
}

/** False for a new row, and for one that an earlier line of the same text has given its unit. */
const isListedAmount = ({ item, content }: MergeRow): boolean =>
  item?.doneAt === null && areUnitsRelated(item.unit, content.unit)

/**
 * Whether a line may only repeat what was listed before its text. The lines of one text add up without a question, and so
 * does the household's amount with a recipe's.
 */
function mayRepeat(row: MergeRow, added: Row, isIngredient: boolean): boolean {
  if (!row.item || !isListedAmount(row)) return false
  const listed = decodeRow(row.item)
  const [amount, quantity] = [getTotal(added)[0], getQuantity(listed)]
  if (!amount) return isIngredient || listOwnNeeds(listed).length > 0
  if (!quantity || !areUnitsRelated(quantity.unit, amount.unit)) return false
  return isIngredient || findRelated(getOwnAmounts(listed), quantity.unit) !== undefined
}

interface MergedAmounts {
  merged: Row | undefined
  isDuplicate: boolean
  /** Set if the line speaks of what is listed, rather than of more. */
  isRestated?: boolean
}

/** Adds what a text states beyond the amounts that the household had listed before it. */
function mergeLargerAmounts({ statedAmounts = [] }: PlannedRow, own: Amounts, listed: Row, added: Row) {
  const amounts = subtractAmounts(getTotal(added), subtractAmounts(own, statedAmounts))
  const beyond = amounts.length > 0 ? setTotal(added, amounts) : withoutAmounts(added)
  return { merged: mergeNeeds(listed, beyond), isDuplicate: amounts.length === 0, isRestated: true }
}

function mergeAmounts(row: PlannedRow, line: IncomingItem, listed: Row, added: Row, requested: OneRowOptions['mode']) {
  const isIngredient = line.dish !== undefined
  const own =
    requested === 'larger' && !isIngredient && row.item?.doneAt === null ? getOwnAmounts(decodeRow(row.item)) : []
  if (getTotal(added).some(({ unit }) => findRelated(own, unit))) return mergeLargerAmounts(row, own, listed, added)
  const mode = requested === 'larger' ? 'report' : requested
  const report = () => ({ merged: mergeNeeds(listed, withoutAmounts(added)), isDuplicate: true })
  if (mode === 'report' && !line.addsUp && mayRepeat(row, added, isIngredient)) return report()

  const isOwnOnBoth = listOwnNeeds(listed).length > 0 && listOwnNeeds(added).length > 0
  // `milk` twice in one text is two, as it is after *One more*.
  const isRepeated = mode === 'report' && hasOpenNeed(added) && !row.statedAmounts
  const countsPieces = isOwnOnBoth && (mode === 'addUp' || mode === 'sum' || isRepeated)
  let [a, b] = [listed, added]
  if (countsPieces && areUnitsRelated(row.content.unit, line.content.unit))
    [a, b] = [countOpenNeed(a), countOpenNeed(b)]
  if (line.addsUp) b = preferRestated(b, a)
  if (line.addsUp) a = preferRestated(a, b)
  const merged = mergeNeeds(a, b)
  if (!merged || !fitsColumns(merged)) {
    const needsOwnRow = mode !== 'report' || added.price || getTotal(added).length !== 1
    return needsOwnRow || !merged ? { merged: undefined, isDuplicate: false } : report()
  }
  // `1 cabbage` after `cabbage` changes nothing that the user sees.
  const looksTheSame = getTotal(listed).length === 0 && getTotal(merged).every(isOnePiece) && hasOpenNeed(listed)
  return { merged, isDuplicate: mode === 'report' && looksTheSame && row.item?.doneAt === null && !isIngredient }
}

/** Returns an amount with the spelling of a row's unit, if that is the same. */
function keepSpelling(existing: Amount, { thousandths, unit }: Amount): Amount {
  const isSameUnit = toCanonicalUnit(existing.unit) === toCanonicalUnit(unit)
  return { thousandths, unit: inflectUnit(thousandths, isSameUnit ? existing.unit : unit) }
}

/** Merges a line into a row of its product. Returns undefined if their shops, notes or amounts need two rows. */
export function mergeIntoOneRow<C extends MergeableItem>(
  row: PlannedRow<C>,
  line: IncomingItem<C>,
  { language, mode, findPriceBasis }: OneRowOptions
): MergeResult<C> | undefined {
  const existing = row.content
  const [listed, added] = [decodeRow(existing), decodeRow(line.content)]
  const shop = mergeShops(existing.shop, line.content.shop)
  const isRenewed = existing.doneAt !== null && line.content.doneAt === null
  const { merged, isDuplicate, isRestated }: MergedAmounts = isRenewed
    ? { merged: renewNeeds(listed, added), isDuplicate: false }
    : mergeAmounts(row, line, listed, added, mode)
  if (shop === undefined || !merged || !fitsColumns(merged)) return undefined

  // Of each kind of price, the added one wins.
  const findBasis: BasisFinder = count => findPriceBasis({ ...count, name: existing.name })
  const older = isRenewed
    ? listed.price && reusePrice(listed.price, merged, findBasis)
    : followPrice(listed, merged, findBasis)
  const newer = followPrice(added, merged, line.isBasisAssumed ? findBasis : PRICE_FOR_EACH)
  const priced = { ...merged, price: newer ?? older ?? listed.price, shelfPrice: added.shelfPrice ?? listed.shelfPrice }
  // Two prices are for two parts of the row, unless the added one corrects that of a listed row.
  const isOnePart = isListedAmount(row) && !(getQuantity(listed) && getTotal(added)[0])
  const isCorrection = isDuplicate || isOnePart || isRenewed || mode === 'sum' || isRestated
  if (listed.price && added.price && !isCorrection) priced.price = addPrices(listed, added, priced)

  const content = {
    ...withRow(existing, priced, language),
    ...mergeTiming(existing, line.content),
    shop,
    doneAt: isRenewed ? null : existing.doneAt
  }
  if (listed.price && added.price && !isCorrection && content.price === null) return undefined
  return { content: isRenewed ? { ...content, ...keepSpelling(existing, content) } : content, isDuplicate }
}
