// Compares acknowledged writes with the list. It uses no DOM or network, so that tests can import it.

/** An item in the JSON response of `GET /carrinho/`. `tipo` is its name. */
export interface LegacyJsonListItem {
  id: number
  tipo: string
}

/** An addition or removal by the test writer, with its form fields, which are identical for every retry. */
export interface PendingTestWrite {
  kind: 'add' | 'remove'
  item: string
  tries: number
  fields: Record<string, string>
}

/**
 * The record of the test writer's acknowledged writes. It is plain data, stored in sessionStorage so that it survives a
 * reload. Items are named `{mark} 1`, `{mark} 2`, …
 */
export interface TestWriteLedger {
  mark: string
  next: number
  added: string[]
  removed: string[]
  /** The write that was started but not yet acknowledged. It is retried unchanged until it is. */
  pending: PendingTestWrite | null
  totals: { added: number; removed: number }
  /** The items that were missing at the last comparison. */
  missing: string[]
  /**
   * How many items were missing in one comparison but present in the next, because the list was read from a lagging
   * node.
   */
  staleReads: number
}

export interface LedgerVsListComparison {
  acknowledged: number
  present: number
  lost: string[]
  duplicated: string[]
  resurrected: string[]
  inDoubt: number
  verdict: 'good' | 'bad' | 'nothing'
}

/** Symbols shown beside the text of a verdict, so that none relies on colour alone. */
export const LEDGER_VERDICT_SYMBOLS = { good: '✓', bad: '✕', nothing: '–', unread: '…' } as const

/** Converts a ledger comparison into the counts that its message shows. */
export const toLedgerComparisonCounts = ({ acknowledged, present, lost, duplicated }: LedgerVsListComparison) => ({
  acknowledged,
  present,
  lost: lost.length,
  twice: duplicated.length
})

/**
 * Compares the names of acknowledged items, each written once, with the rows of a list. An `inDoubt` item, sent but not
 * yet acknowledged, may be present or absent, but not duplicated. The result's `acknowledged` counts the items that
 * must be present: added, not removed and not in doubt. If there are none and nothing is wrong, the verdict is
 * `nothing`.
 */
export function compareAckedWritesWithList(
  acknowledgedAdds: string[],
  acknowledgedRemoves: string[],
  inDoubt: string[],
  listRows: LegacyJsonListItem[]
): LedgerVsListComparison {
  const counts = new Map<string, number>()
  for (const { tipo } of listRows) counts.set(tipo, (counts.get(tipo) ?? 0) + 1)
  const added = new Set(acknowledgedAdds)
  const removed = new Set(acknowledgedRemoves)
  const doubtful = new Set(inDoubt)

  const expected = [...added].filter(name => !removed.has(name) && !doubtful.has(name))
  const lost = expected.filter(name => !counts.has(name))
  const duplicated = [...counts].filter(([, count]) => count > 1).map(([name]) => name)
  const resurrected = [...counts.keys()].filter(name => removed.has(name) || (!added.has(name) && !doubtful.has(name)))
  const present = expected.length - lost.length
  const isBad = lost.length + duplicated.length + resurrected.length > 0
  return {
    acknowledged: expected.length,
    present,
    lost,
    duplicated,
    resurrected,
    inDoubt: doubtful.size,
    verdict: isBad ? 'bad' : present > 0 ? 'good' : 'nothing'
  }
}

/** The writer keeps the list at about this length. */
const TARGET_LIST_LENGTH = 24

export const createTestWriteLedger = (mark: string): TestWriteLedger => ({
  mark,
  next: 1,
  added: [],
  removed: [],
  pending: null,
  totals: { added: 0, removed: 0 },
  missing: [],
  staleReads: 0
})

/** Other rows were added by a user, such as the presenter. */
const isLedgerItem = (ledger: TestWriteLedger, { tipo }: LegacyJsonListItem): boolean =>
  tipo.startsWith(`${ledger.mark} `)

/** Compares the ledger with the list, and drops confirmed removals from it so that it stays small. */
export function reconcileLedgerWithList(
  ledger: TestWriteLedger,
  listRows: LegacyJsonListItem[]
): LedgerVsListComparison {
  const rows = listRows.filter(row => isLedgerItem(ledger, row))
  const { pending } = ledger
  const result = compareAckedWritesWithList(ledger.added, ledger.removed, pending?.tries ? [pending.item] : [], rows)

  const presentNames = new Set(rows.map(row => row.tipo))
  ledger.staleReads += ledger.missing.filter(name => presentNames.has(name)).length
  ledger.missing = result.lost
  // A dropped item that reappears still counts as resurrected, as it is not in `added`.
  const settled = new Set(ledger.removed.filter(name => !presentNames.has(name)))
  ledger.added = ledger.added.filter(name => !settled.has(name))
  ledger.removed = ledger.removed.filter(name => !settled.has(name))
  return result
}

/** Records in the ledger that its pending write has succeeded. */
export function markTestWriteAcknowledged(ledger: TestWriteLedger): void {
  if (!ledger.pending) return
  const { kind, item } = ledger.pending
  const list = kind === 'add' ? 'added' : 'removed'
  ledger[list].push(item)
  ledger.totals[list] += 1
  ledger.pending = null
}

/**
 * Whether the next test write should remove an item: every third write does, and every second once the list is long
 * enough.
 */
export function shouldNextTestWriteRemove({ added, removed, totals }: TestWriteLedger): boolean {
  const written = totals.added + totals.removed
  return added.length - removed.length > 0 && written % (added.length < TARGET_LIST_LENGTH ? 3 : 2) === 0
}

/** Returns the ledger's items that may be removed next, oldest first. Unexpected rows stay, as evidence. */
export const findRemovableTestItems = (ledger: TestWriteLedger, listRows: LegacyJsonListItem[]): LegacyJsonListItem[] =>
  listRows
    .filter(({ tipo }) => ledger.added.includes(tipo) && !ledger.removed.includes(tipo))
    .sort((a, b) => a.id - b.id)

/** Returns all rows whose name has the ledger's prefix, expected or not, for cleaning up. */
export const findItemsWithLedgerPrefix = (
  ledger: TestWriteLedger,
  listRows: LegacyJsonListItem[]
): LegacyJsonListItem[] => listRows.filter(row => isLedgerItem(ledger, row))
