import { type Line, listOf } from '../workload/history.ts'
import { LONGEST_LIST } from '../workload/shopping.ts'
import { followLists, judgeRead } from './anomalies.ts'
import { gatherWrites } from './writes.ts'

export interface Ledger {
  /** Items whose adding was acknowledged. */
  acknowledged: number
  /** Of those that must be there at the end, how many are. */
  present: number
  /** Acknowledged, not taken away by anybody, and not there. */
  lost: number
  /** There more than once. */
  twice: number
  /** Taken away with an acknowledgement, or never accepted, and there. */
  back: number
  /** There, but ticked or counted otherwise than was acknowledged; or no order of the writes explains what was answered. */
  altered: number
  /** Writes of which no attempt was ever answered for certain: either end is right. */
  unknown: number
}

export interface LedgerVerdict {
  ledger: Ledger
  verdict: 'good' | 'bad' | 'nothing proved'
  /** The items or the reasons behind the verdict, at most ten. */
  evidence: string[]
}

/**
 * Customers who remove nearly all they add leave little to be looked for: at least half of what was acknowledged is there at the
 * end, or half a full list for each.
 */
export const provesMuch = ({ acknowledged, present }: Ledger, lists: number): boolean =>
  present > 0 && present >= Math.min(acknowledged / 2, (lists * LONGEST_LIST) / 2)

/**
 * Compares what the customers were told with what their lists hold at the end, which is the last read of each. A customer without
 * a final list proves nothing about its items.
 */
export function checkLedger(history: readonly Line[]): LedgerVerdict {
  const finals = new Map<string, Line>()
  for (const line of history) if (line.what === 'final' && line.items) finals.set(listOf(line), line)
  const unknown = gatherWrites(history).filter(({ outcome }) => outcome === 'unknown').length
  const ledger: Ledger = { acknowledged: 0, present: 0, lost: 0, twice: 0, back: 0, altered: 0, unknown }
  const bad: string[] = []
  const unread = new Set<string>()
  const lists = followLists(history)
  for (const [list, fates] of lists) {
    const final = finals.get(list)
    if (!final) unread.add(list)
    const there = new Set(final?.items)
    for (const [item, { writes, moments }] of fates) {
      if (writes.some(({ what, outcome }) => what === 'add' && outcome === 'ok')) ledger.acknowledged += 1
      const ends = moments.at(-1)?.states ?? []
      if (there.has(item) && ends.length > 0 && ends.every(end => end !== null)) ledger.present += 1
      if (ends.length > 0) continue
      ledger.altered += 1
      bad.push(`no order of its writes explains their answers: ${item}`)
    }
  }
  for (const [list, final] of finals) {
    for (const { kind, text } of judgeRead(final, lists.get(list) ?? new Map())) {
      ledger[kind] += 1
      bad.push(text)
    }
  }

  if (bad.length > 0) return { ledger, verdict: 'bad', evidence: bad.slice(0, 10) }
  const doubts: string[] = []
  if (ledger.acknowledged === 0) doubts.push('no write was acknowledged')
  if (unread.size > 0) doubts.push(`no final list of ${[...unread].sort().join(', ')}`)
  if (ledger.acknowledged > 0 && ledger.present === 0) doubts.push('no acknowledged item was left to be looked for')
  if (doubts.length > 0) return { ledger, verdict: 'nothing proved', evidence: doubts }
  return {
    ledger,
    verdict: 'good',
    evidence: [`${ledger.acknowledged} acknowledged, ${ledger.present} to be there and there`]
  }
}
