import { getOutboxEntryListVersion, isPendingOutboxEntry, type OutboxEntry } from '../../outbox/entry.ts'

/** Whether a copy made at a list's version cannot show an entry yet. */
export const isEntryAfter = (entry: OutboxEntry, version: number): boolean =>
  isPendingOutboxEntry(entry) || (getOutboxEntryListVersion(entry) ?? 0) > version

/** An undo names its entry by the key at first, and by the version once that is known. */
export const undoesEntry = ({ action, fields }: OutboxEntry, entry: OutboxEntry): boolean =>
  action === 'anular' && [entry.key, String(getOutboxEntryListVersion(entry))].includes(fields.version ?? '')

/** Returns the outbox entries that a copy made at a list's version cannot show yet, except those that were undone. */
export const listEntriesAfter = (entries: readonly OutboxEntry[], version: number): OutboxEntry[] =>
  entries.filter(entry => isEntryAfter(entry, version) && !entries.some(undo => undoesEntry(undo, entry)))
