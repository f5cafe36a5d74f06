// Compares acknowledged writes with the list. It uses no DOM or network, so that tests can import it.

/** As `GET /carrinho/` tells programs. */
export interface ListedItem {
  id: number
  tipo: string
}

/** A write, with what is sent: the same each time. */
export interface LedgerWrite {
  kind: 'add' | 'remove'
  item: string
  tries: number
  fields: Record<string, string>
}

/** Plain data, so that it outlives a reload. Items are named `{mark} 1`, `{mark} 2`, … */
export interface Ledger {
  mark: string
  next: number
  added: string[]
  removed: string[]
  /** The write that was begun and is not acknowledged; sent again, the same, until it is. */
  pending: LedgerWrite | null
  totals: { added: number; removed: number }
  /** Missed by the last comparison. */
  missing: string[]
  /** Missed by one comparison and there in the next: the list was read from a node that lagged behind. */
  staleReads: number
}

export interface LedgerComparison {
  acknowledged: number
  present: number
  lost: string[]
  duplicated: string[]
  resurrected: string[]
  inDoubt: number
  verdict: 'good' | 'bad' | 'nothing'
}

/** Beside the words, so that no verdict is a colour alone. */
export const VERDICT_SYMBOLS = { good: '✓', bad: '✕', nothing: '–', unread: '…' } as const

/** In figures, as the text of a comparison has them. */
export const toComparisonCounts = ({ acknowledged, present, lost, duplicated }: LedgerComparison) => ({
  acknowledged,
  present,
  lost: lost.length,
  twice: duplicated.length
})

/**
 * Compares item names that were acknowledged, each written once, with the rows of a list. What is `inDoubt`, sent and not
 * yet answered, may be there or not, but not twice. `acknowledged` are those that have to be there: added, not removed
 * and not in doubt. A comparison in which nothing had to be there proves nothing, unless something is wrong.
 */
export function compareWritesWithList(
  acknowledgedAdds: string[],
  acknowledgedRemoves: string[],
  inDoubt: string[],
  listRows: ListedItem[]
): LedgerComparison {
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

/** The list is kept about this long. */
const TARGET_LIST_LENGTH = 24

export const createLedger = (mark: string): Ledger => ({
  mark,
  next: 1,
  added: [],
  removed: [],
  pending: null,
  totals: { added: 0, removed: 0 },
  missing: [],
  staleReads: 0
})

/** Other rows are other people's, say, the presenter's own. */
const isLedgerItem = (ledger: Ledger, { tipo }: ListedItem): boolean => tipo.startsWith(`${ledger.mark} `)

/** Compares, and forgets what is settled, so that the book stays small. */
export function reconcileLedger(ledger: Ledger, listRows: ListedItem[]): LedgerComparison {
  const rows = listRows.filter(row => isLedgerItem(ledger, row))
  const { pending } = ledger
  const result = compareWritesWithList(ledger.added, ledger.removed, pending?.tries ? [pending.item] : [], rows)

  const presentNames = new Set(rows.map(row => row.tipo))
  ledger.staleReads += ledger.missing.filter(name => presentNames.has(name)).length
  ledger.missing = result.lost
  // A forgotten item that comes back still counts as resurrected, as it is not in `added`.
  const settled = new Set(ledger.removed.filter(name => !presentNames.has(name)))
  ledger.added = ledger.added.filter(name => !settled.has(name))
  ledger.removed = ledger.removed.filter(name => !settled.has(name))
  return result
}

/** The write that was pending was carried out. */
export function acknowledgePendingWrite(ledger: Ledger): void {
  if (!ledger.pending) return
  const { kind, item } = ledger.pending
  const list = kind === 'add' ? 'added' : 'removed'
  ledger[list].push(item)
  ledger.totals[list] += 1
  ledger.pending = null
}

/** Every third write removes an item, and every second once there are enough. */
export function shouldRemoveNext({ added, removed, totals }: Ledger): boolean {
  const written = totals.added + totals.removed
  return added.length - removed.length > 0 && written % (added.length < TARGET_LIST_LENGTH ? 3 : 2) === 0
}

/** The rows to remove next, the oldest first. Unexpected rows stay, as evidence. */
export const findRemovableItems = (ledger: Ledger, listRows: ListedItem[]): ListedItem[] =>
  listRows
    .filter(({ tipo }) => ledger.added.includes(tipo) && !ledger.removed.includes(tipo))
    .sort((a, b) => a.id - b.id)

/** What is left to clean up, whatever it is. */
export const findLedgerItems = (ledger: Ledger, listRows: ListedItem[]): ListedItem[] =>
  listRows.filter(row => isLedgerItem(ledger, row))
