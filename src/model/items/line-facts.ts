import { parseRowAmounts, removeAmountLines } from '../amounts/row-amounts.ts'
import { type Amount, isOnePiece } from '../amounts/units.ts'
import type { MergeableItem } from '../merging/field-rules.ts'
import { recordEnteredPrice } from '../prices/row-price.ts'
import { listRecipeTitles } from '../recipes/marks.ts'
import { serializeShares } from '../recipes/shares.ts'
import { type ItemFacts, NO_FACTS } from './facts.ts'

/** What a request says about an item besides its fields. An item from another list brings its facts. */
export interface LineDetails extends Partial<ItemFacts> {
  /** Set if the user wrote the quantity 1, which otherwise stands for no amount. */
  isCounted?: boolean | undefined
  isIngredient?: boolean | undefined
  /** The id of an ingredient's recipe, if the list keeps it. */
  recipeId?: string | undefined
  /** Set if a text or a file does not say what the price buys, so that the list's choice decides. */
  isBasisAssumed?: boolean | undefined
  /** Set if a form or a program does not say so. */
  isBasisOmitted?: boolean | undefined
}

export const hasEnteredAmount = (line: Amount & LineDetails): boolean => line.isCounted === true || !isOnePiece(line)

/** Returns an item to add with the facts that its row is to remember. */
export function withLineFacts<C extends Omit<MergeableItem, keyof ItemFacts>>(
  item: C,
  line: LineDetails
): C & ItemFacts {
  const amountFact = line.amountFact ?? (line.isCounted && isOnePiece(item) ? 'stated' : '')
  const content = { ...item, ...NO_FACTS, amountFact, shares: line.shares ?? '' }
  if (line.isIngredient) {
    const [title = ''] = listRecipeTitles(item.recipes)
    const words = removeAmountLines(item.note).split('\n').filter(Boolean)
    content.shares = serializeShares([{ title, id: line.recipeId, amounts: parseRowAmounts(content).parts, words }])
  }
  if (item.price === null) return content
  if (line.priceFact !== undefined) return { ...content, priceFact: line.priceFact }
  return recordEnteredPrice(content, Boolean(line.isBasisAssumed || line.isBasisOmitted))
}
