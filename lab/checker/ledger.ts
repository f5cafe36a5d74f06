import { getListName, type RequestRecord } from '../workload/history.ts'
import { MAX_WORKLOAD_LIST_ITEMS } from '../workload/shopping.ts'
import { buildListTimelines, findReadAnomalies } from './anomalies.ts'
import { collectWrites } from './writes.ts'

export interface WriteLedger {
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
  ledger: WriteLedger
  verdict: 'good' | 'bad' | 'nothing proved'
  /** The items or the reasons behind the verdict, at most ten. */
  evidence: string[]
}

/**
 * Customers who remove nearly all they add leave little to be looked for: at least half of what was acknowledged is there at the
 * end, or half a full list for each.
 */
export const hasEnoughCoverage = ({ acknowledged, present }: WriteLedger, listCount: number): boolean =>
  present > 0 && present >= Math.min(acknowledged / 2, (listCount * MAX_WORKLOAD_LIST_ITEMS) / 2)

/**
 * Compares what the customers were told with what their lists hold at the end, which is the last read of each. A customer without
 * a final list proves nothing about its items.
 */
export function checkLedger(history: readonly RequestRecord[]): LedgerVerdict {
  const finalReads = new Map<string, RequestRecord>()
  for (const request of history)
    if (request.what === 'final' && request.items) finalReads.set(getListName(request), request)
  const unknown = collectWrites(history).filter(({ outcome }) => outcome === 'unknown').length
  const ledger: WriteLedger = { acknowledged: 0, present: 0, lost: 0, twice: 0, back: 0, altered: 0, unknown }
  const violations: string[] = []
  const unreadLists = new Set<string>()
  const lists = buildListTimelines(history)
  for (const [list, timelines] of lists) {
    const final = finalReads.get(list)
    if (!final) unreadLists.add(list)
    const finalItems = new Set(final?.items)
    for (const [item, { writes, moments }] of timelines) {
      if (writes.some(({ what, outcome }) => what === 'add' && outcome === 'ok')) ledger.acknowledged += 1
      const finalStates = moments.at(-1)?.states ?? []
      if (finalItems.has(item) && finalStates.length > 0 && finalStates.every(state => state !== null))
        ledger.present += 1
      if (finalStates.length > 0) continue
      ledger.altered += 1
      violations.push(`no order of its writes explains their responses: ${item}`)
    }
  }
  for (const [list, final] of finalReads) {
    for (const { kind, text } of findReadAnomalies(final, lists.get(list) ?? new Map())) {
      ledger[kind] += 1
      violations.push(text)
    }
  }

  if (violations.length > 0) return { ledger, verdict: 'bad', evidence: violations.slice(0, 10) }
  const inconclusiveReasons: string[] = []
  if (ledger.acknowledged === 0) inconclusiveReasons.push('no write was acknowledged')
  if (unreadLists.size > 0) inconclusiveReasons.push(`no final list of ${[...unreadLists].sort().join(', ')}`)
  if (ledger.acknowledged > 0 && ledger.present === 0)
    inconclusiveReasons.push('no acknowledged item remained to be checked')
  if (inconclusiveReasons.length > 0) return { ledger, verdict: 'nothing proved', evidence: inconclusiveReasons }
  return {
    ledger,
    verdict: 'good',
    evidence: [`${ledger.acknowledged} acknowledged, ${ledger.present} expected and present`]
  }
}
