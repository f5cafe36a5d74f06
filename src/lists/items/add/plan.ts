// The second step of an addition: decides what to create, merge and report. It changes nothing, and waits only for
// other requests to run.

import type { Language } from '../../../i18n/languages.ts'
import { toExistingAisle, withAisleId } from '../../../model/aisles/item-aisle.ts'
import { isValidQuantity } from '../../../model/amounts/quantity.ts'
import type { PriceBasisFinder } from '../../../model/merging/one-row.ts'
import { type PriceBasis, toPricePer } from '../../../model/prices/basis.ts'
import { mapYielding } from '../../../shared/event-loop.ts'
import { extend } from '../../../shared/extend.ts'
import { groupBy } from '../../../shared/group-by.ts'
import { Rollback } from '../../../store/errors.ts'
import { isPriceForEachDoubtful } from '../../../text/items/price-doubts.ts'
import { guessPriceBasis } from '../../../text/prices/packs.ts'
import { withGuessedAisle } from '../../aisles/assign.ts'
import { findCorrectedAisle } from '../../aisles/corrections.ts'
import type { ItemContent } from '../../changes/diff.ts'
import type { Item } from '../../changes/rows.ts'
import { findPriceBasisChoice, toPriceBasisKey } from '../../prices/basis-choices.ts'
import { chooseListCurrency } from '../../prices/list-currency.ts'
import { assertCapacity } from '../capacity.ts'
import { createItemTargetFinder, type ItemTarget, type MergedRow } from '../merge.ts'
import { completeItems, toContent } from './complete.ts'
import { createRowPricer } from './row-prices.ts'
import {
  type Addition,
  type AdditionContext,
  isEntered,
  isFromApiFields,
  type ListState,
  type NewItem
} from './types.ts'

export interface AdditionPlan {
  /** Each requested item as it was completed, with its row. */
  lines: (ItemTarget & { content: ItemContent })[]
  /** @see ChangeDetail.multiplied */
  multiplied: number[]
  /** The listed rows that items go into, newest first. Their content may stay the same. */
  merged: Required<MergedRow>[]
  created: MergedRow[]
  /** Set if the first of the new rows is to be the newest, so that entered lines are shown in their order. */
  keepsOrder: boolean
  removed: readonly Item[]
  currency: string
  /** The choices to remember, keyed by `toPriceBasisKey`. */
  priceBases: Map<string, PriceBasis>
}

/** Gives an item the aisle and the price basis that the list's users chose for its product. */
function applyChoices(
  item: NewItem,
  { source }: Addition,
  { corrections, aisleNames, priceBases }: ListState,
  language: Language | undefined
): NewItem {
  const given = toExistingAisle(item.aisle ?? '', aisleNames)
  const corrected = toExistingAisle(findCorrectedAisle(corrections, item.name, language) ?? '', aisleNames)
  const aisle = withAisleId(corrected, source ? corrected || given : given || corrected)
  const basis = item.isBasisAssumed && findPriceBasisChoice(priceBases, item, language)
  return extend(item, { aisle, ...(basis && { pricePer: toPricePer(basis, item) }) })
}

/** @throws `Rollback` with status `otherCurrency`, `outOfBounds` or `full` */
export async function planAddition(
  addition: Addition,
  state: ListState,
  context: AdditionContext
): Promise<AdditionPlan> {
  const { ifListed, source } = addition
  const currency = chooseListCurrency(state.currency, addition.items, context.assumedCurrency)
  const items = await mapYielding(completeItems(addition, { language: context.language, ...state }), item =>
    applyChoices(item, addition, state, context.language)
  )
  const { at, language = 'en' } = context
  // Another reading of an urgent line is as urgent, and is no new request.
  const urgentAt = state.replaced.find(item => item.urgentAt)?.urgentAt
  const lines = await mapYielding(items, item =>
    extend(item, { content: { ...toContent(item, at, language), ...(urgentAt && { urgentAt }) } })
  )
  const findPriceBasis: PriceBasisFinder = isFromApiFields(addition)
    ? () => 'each'
    : item => findPriceBasisChoice(state.priceBases, item, language) ?? guessPriceBasis(item)
  const targets: ItemTarget[] =
    ifListed === 'separate'
      ? lines.map(({ content }) => ({ row: { content }, isDuplicate: false }))
      : await mapYielding(
          lines,
          createItemTargetFinder(
            state.listed,
            lines.length,
            { language, mode: ifListed, findPriceBasis },
            addition.renewsBasket ? Infinity : at
          )
        )

  const itemsByRow = groupBy(items, (_, index) => (targets[index] as ItemTarget).row)
  const rows = [...itemsByRow.keys()]
  const created = rows.filter(({ item }) => !item)
  const merged = rows.filter((row): row is Required<MergedRow> => row.item !== undefined)
  if (!rows.every(({ content }) => isValidQuantity(content.thousandths))) throw new Rollback({ status: 'outOfBounds' })
  assertCapacity(state.itemCount - state.replaced.length, created.length)

  const priceRow = createRowPricer(addition, state, findPriceBasis, language)
  await mapYielding([...itemsByRow], ([row, rowItems]) => {
    const { aisle } = (source && row.item) || withGuessedAisle(row.content, context.language)
    row.content = { ...priceRow(row, rowItems), aisle }
  })
  const multiplied = items.flatMap((item, index) => {
    const { content } = (targets[index] as ItemTarget).row
    const isAssumed =
      item.isBasisAssumed && item.price === content.price && !findPriceBasisChoice(state.priceBases, item, language)
    return isAssumed && !isPriceForEachDoubtful(item) && isPriceForEachDoubtful({ ...item, ...content }) ? index : []
  })
  return {
    multiplied,
    lines: lines.map(({ content }, index) => ({ content, ...(targets[index] as ItemTarget) })),
    merged: merged.sort((a, b) => b.item.id - a.item.id),
    created,
    keepsOrder: isEntered(addition),
    removed: state.replaced,
    currency,
    priceBases: new Map(items.flatMap(item => (item.chosenBasis ? [[toPriceBasisKey(item), item.chosenBasis]] : [])))
  }
}
