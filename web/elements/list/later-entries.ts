import { getOutboxEntryListVersion, isPendingOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'

/** Returns the outbox entries that a copy made at a list's version cannot show yet, except those that were undone. */
export function listEntriesAfter(entries: readonly OutboxEntry[], version: number): OutboxEntry[] {
  const undone = new Set(entries.flatMap(({ action, fields }) => (action === 'anular' ? fields.version : [])))
  return entries.filter(entry => {
    const own = getOutboxEntryListVersion(entry) ?? 0
    return (isPendingOutboxEntry(entry) || own > version) && !undone.has(entry.key) && !undone.has(String(own))
  })
}
