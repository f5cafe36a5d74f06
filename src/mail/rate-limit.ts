import { LOGIN_FAILURE_WINDOW_MS } from '../accounts/login/throttle.ts'
import { computeSha256Digest } from '../shared/crypto.ts'
import { toEmailLookupKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import type { MailKind } from '../store/tables.ts'
import { getMailboxRateLimitKey } from './mailbox-key.ts'
import type { mailQueueQueries, QueuedMailRow } from './queries.ts'

/**
 * The maximum number of mails of each kind per mailbox and hour. Twelve is the most that the `/recuperar` throttle
 * allows for one address, so only aliases are delayed.
 */
const MAILS_PER_HOUR: Readonly<Record<MailKind, number>> = { reset: 12, password: 3, email: 3, formerEmail: 3 }
/** How long a mail holds its rate limit slot. Slots are pruned with the login failures, so they cannot last longer. */
const SLOT_MS = LOGIN_FAILURE_WINDOW_MS
/** The length of a slot's id, which is that of `login_failures.id`. */
const SLOT_ID_LENGTH = 22
const MAX_MERGED = 100

/**
 * Counts a mail against the rate limit of its mailbox and kind. The limit is a fixed set of slots, and a mail holds one
 * for an hour. Taking a slot is atomic across web servers, and a retried mail renews the slot that it holds.
 * @returns `reserved`, or `full` with the time at which the next slot is free
 */
export async function reserveMailRateLimitSlot(
  { mails }: { mails: typeof mailQueueQueries },
  db: DbSession,
  { id: mailId, kind }: Pick<QueuedMailRow, 'id' | 'kind'>,
  address: string
): Promise<{ status: 'reserved' } | { status: 'full'; freeAt: number }> {
  const mailbox = getMailboxRateLimitKey(address)
  const ids = Array.from({ length: MAILS_PER_HOUR[kind] }, (_, n) =>
    computeSha256Digest('mail', kind, mailbox, n).slice(0, SLOT_ID_LENGTH)
  )
  return db.withRetry(async () => {
    const slots = await mails.findSlots(db, ids)
    const now = Date.now()
    const ownSlot = slots.find(slot => slot.mailId === mailId)
    if (ownSlot && (await mails.takeSlot(db, { ...ownSlot, takenAt: now }, ownSlot))) return { status: 'reserved' }
    let freeAt = Number.POSITIVE_INFINITY
    for (const id of ids) {
      const slot = slots.find(found => found.id === id)
      // A slot dated far ahead was taken by a server with a wrong clock, and would otherwise be held until then.
      if (slot && Math.abs(now - slot.takenAt) < SLOT_MS) freeAt = Math.min(freeAt, slot.takenAt + SLOT_MS)
      else if (await mails.takeSlot(db, { id, mailId, takenAt: now }, slot)) return { status: 'reserved' }
      else freeAt = Math.min(freeAt, now + SLOT_MS)
    }
    return { status: 'full', freeAt }
  })
}

/**
 * Keeps only the newest of `mail` and the untried mails with the same account, kind and address, because it reports the
 * latest change.
 */
export async function mergeDuplicateMails(
  { mails }: { mails: typeof mailQueueQueries },
  db: DbSession,
  mail: QueuedMailRow
): Promise<void> {
  const untried = await mails.listUntried(db, mail, MAX_MERGED)
  const duplicates = untried.filter(
    ({ id, address }) => id !== mail.id && toEmailLookupKey(address ?? '') === toEmailLookupKey(mail.address ?? '')
  )
  // Ties are broken by id, so that two servers never remove each other's newest.
  const [, ...older] = [mail, ...duplicates].sort((a, b) => b.queuedAt - a.queuedAt || (a.id < b.id ? -1 : 1))
  for (const { id } of older) await db.withRetry(() => mails.remove(db, id))
}
