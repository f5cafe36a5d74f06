// Decides which row each item of an addition goes into.

import { type Amounts, sumAmounts } from '../amounts/sums.ts'
import { decodeRow } from '../row/columns.ts'
import { isRecentPurchase } from '../row/recent-purchase.ts'
import { type Dish, getTotal } from '../row/row.ts'
import { withoutTiming } from '../row/timing.ts'
import { isInShopView } from '../shops/shop-view.ts'
import { createMergeCandidates } from './candidates.ts'
import { type MergeableItem, mergeShops } from './field-rules.ts'

/** An item to add, with what its text or recipe says about merging it. */
export interface IncomingItem<C = MergeableItem> {
  content: C
  isBasisAssumed?: boolean | undefined
  /** Set for a recipe's ingredient, which adds nothing if it has no amount. */
  dish?: Dish | undefined
  /** Set if the user has seen its sum with a listed amount, and agreed to it. */
  addsUp?: boolean | undefined
  /** The shop in whose view the item was entered, if it names no shop itself. */
  viewedShop?: string | undefined
}

/** A row of the list as it will be. */
export interface MergeRow<C = MergeableItem, I = C> {
  /** The row as it is; undefined for a new one. */
  item?: I
  content: C
}

export interface PlannedRow<C = MergeableItem> extends MergeRow<C> {
  /** What earlier lines of the same addition have stated for the household. */
  statedAmounts?: Amounts | undefined
}

export interface MergeResult<C> {
  content: C
  /** Set if the item's amount is left out: its product is already to buy, or the row has no room for it. */
  isDuplicate: boolean
}

export interface MergeTarget<C, I> {
  row: MergeRow<C, I>
  isDuplicate: boolean
  /** Another shop at which the product is to buy, if that is why the item has a row of its own. */
  otherShop?: string
}

interface MergeRule<C> {
  toKey(item: MergeableItem): string
  /** Returns undefined if the two must stay separate. */
  merge(row: PlannedRow<C>, line: IncomingItem<C>): MergeResult<C> | undefined
  /** Completes the row that a line gets beside a recent purchase, whose details it has. */
  toNewRow?(content: C, line: IncomingItem<C>): C
  now: number
  /** If set, a row that is to buy comes before any in the basket, and a second one is reported. */
  keepsOneRow: boolean
}

export const hasAmount = ({ content }: IncomingItem): boolean => getTotal(decodeRow(content)).length > 0

const isOpen = ({ content }: IncomingItem): boolean => content.doneAt === null

/**
 * Whether a line from a shop's view makes a listed row one for any shop: the view would not show it, or it returns from
 * the basket as a new purchase. A shop that another line has just given it stays.
 */
function clearsShop({ item, content }: MergeRow, line: IncomingItem): boolean {
  if (line.viewedShop === undefined || !isOpen(line) || item?.shop !== content.shop) return false
  return content.doneAt !== null || !isInShopView(content, line.viewedShop)
}

/**
 * Creates a function that returns the row of each line in turn: the best match among the listed rows and the earlier
 * lines, or a new one. A row's sum may exceed the maximum quantity.
 * @param listed the newest first; their contents are replaced
 */
export function createMergeTargetFinder<C extends MergeableItem, I extends C>(
  listed: readonly MergeRow<C, I>[],
  lineCount: number,
  { toKey, merge, toNewRow, now, keepsOneRow }: MergeRule<C>
): (line: IncomingItem<C>) => MergeTarget<C, I> {
  const candidates = createMergeCandidates(listed, lineCount, toKey)
  const listedShops = new Map(listed.filter(isOpen).map(({ content }) => [toKey(content), content.shop]))
  // Pasted text may contain an item twice, ticked and unticked. The second line must not untick the first.
  const tickedRows = new Set<MergeRow>()
  const statedAmounts = new Map<MergeRow, Amounts>()

  function place(line: IncomingItem<C>): MergeTarget<C, I> {
    const rows = candidates.find(line.content)
    const isInView = ({ content }: MergeRow) => isInShopView(content, line.viewedShop)
    rows.sort((a, b) => Number(isInView(b)) - Number(isInView(a)))
    if (keepsOneRow) rows.sort((a, b) => Number(isOpen(b)) - Number(isOpen(a)))
    for (const row of rows) {
      if (isOpen(line) ? tickedRows.has(row) : isOpen(row)) continue
      const listedContent = isOpen(line) && !isOpen(row) ? withoutTiming(row.content) : row.content
      const merged = merge({ ...row, content: listedContent, statedAmounts: statedAmounts.get(row) }, line)
      if (!merged) continue
      const content = clearsShop(row, line) ? { ...merged.content, shop: '' } : merged.content
      if (isOpen(line) && isRecentPurchase(row.content, now))
        return { row: { content: toNewRow?.(content, line) ?? content }, isDuplicate: false }
      row.content = content
      return { row, isDuplicate: merged.isDuplicate }
    }
    return { row: { content: line.content }, isDuplicate: false }
  }

  return line => {
    const target = place(line)
    const { row } = target
    candidates.put(row)
    if (!isOpen(line)) tickedRows.add(row)
    if (!line.dish && hasAmount(line))
      statedAmounts.set(row, sumAmounts([...(statedAmounts.get(row) ?? []), ...getTotal(decodeRow(line.content))]))
    const isNewToBuy = isOpen(row) && row.item?.doneAt !== null
    const otherShop = keepsOneRow && isNewToBuy && listedShops.get(toKey(row.content))
    return otherShop && mergeShops(otherShop, row.content.shop) === undefined ? { ...target, otherShop } : target
  }
}
