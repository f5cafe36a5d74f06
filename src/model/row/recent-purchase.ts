/** For this long, a ticked row is in somebody's basket. After that, it is at home, although nobody has cleared it. */
const RECENT_PURCHASE_MS = 12 * 60 * 60_000

export const isRecentPurchase = ({ doneAt }: { doneAt?: number | null | undefined }, now: number): boolean =>
  typeof doneAt === 'number' && now - doneAt < RECENT_PURCHASE_MS
