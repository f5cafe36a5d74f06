// Decides which entry is sent next and when, and which wait for the user.

import { mustFollowOutboxEntry } from './dependencies.ts'
import type { OutboxEntry } from './entry.ts'

/** The outbox's delay before it tries to send again. It doubles from the first value to the second during an outage. */
export const INITIAL_OUTBOX_RETRY_MS = 500
export const MAX_OUTBOX_RETRY_MS = 5_000

/**
 * The age above which an entry is sent only after confirmation: another user may have bought the same item meanwhile.
 */
const HOLD_AFTER_MS = 12 * 60 * 60_000
const FAILURES_UNTIL_STUCK = 3
const INITIAL_STUCK_DELAY_MS = 5_000
const MAX_STUCK_DELAY_MS = 60_000
/** The longest delay between retries of a stuck picture upload. Each retry may cost mobile data. */
const MAX_UPLOAD_DELAY_MS = 60 * 60_000

/** The device's clock may have been set back. */
export const elapsedSince = (time: number): number => Math.abs(Date.now() - time)

export const isTooOldToSendUnconfirmed = ({ at }: OutboxEntry): boolean => elapsedSince(at) > HOLD_AFTER_MS

/**
 * Whether an outbox entry keeps failing while the application is reachable. Such an entry is retried rarely, and
 * entries for other items may overtake it.
 */
export const isStuckOutboxEntry = ({ failures }: OutboxEntry): boolean => (failures?.count ?? 0) >= FAILURES_UNTIL_STUCK

function isDue(entry: OutboxEntry): boolean {
  const { failures, file } = entry
  if (!failures || !isStuckOutboxEntry(entry)) return true
  const delayMs = INITIAL_STUCK_DELAY_MS * 2 ** (failures.count - FAILURES_UNTIL_STUCK)
  return elapsedSince(failures.at) >= Math.min(delayMs, file ? MAX_UPLOAD_DELAY_MS : MAX_STUCK_DELAY_MS)
}

/** Returns the oldest outbox entry that can be sent without overtaking another one for the same item. */
export function findNextOutboxEntryToSend(pending: readonly OutboxEntry[]): OutboxEntry | undefined {
  const skipped: OutboxEntry[] = []
  for (const entry of pending) {
    if (
      !isTooOldToSendUnconfirmed(entry) &&
      isDue(entry) &&
      !skipped.some(earlier => mustFollowOutboxEntry(entry, earlier))
    )
      return entry
    skipped.push(entry)
  }
  return undefined
}
