import type { AddedItem } from '../../../lists/items/service.ts'
import { dropSettledPriceDoubts, PRICE_FOR_EACH_DOUBT } from '../../../text/items/price-doubts.ts'
import type { LineRemark } from '../../../text/markup/remarks.ts'
import type { QuickEntryParseInfo } from './add-message.ts'

/** Returns the doubts of an addition: those of its text that the list has not settled, and those that a merge raised. */
export function listOpenDoubts(items: readonly AddedItem[], parsed: QuickEntryParseInfo['parsed']): LineRemark[] {
  const completed = items.map(item => item.completed)
  const ofText = parsed ? dropSettledPriceDoubts(parsed, [], completed).doubts : []
  const ofMerges = items.flatMap(({ isPriceMultiplied, requested }, index) =>
    isPriceMultiplied
      ? { line: parsed?.entries[index]?.line ?? 1, text: requested.name, why: PRICE_FOR_EACH_DOUBT }
      : []
  )
  return [...ofText, ...ofMerges]
}
