import type { Store } from '../../open-store.ts'
import { digest, newSecret } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'

const LINK_MS = 60 * 60_000

/** Why a link sets no password any more. `used`: also where one was set in another way since. */
export type ClosedReset = 'used' | 'expired'

export interface Reset {
  account: { id: number; name: string; email: string }
  closed: ClosedReset | undefined
}

/** Makes a link that sets a new password once, within an hour. Its token is told now and never again. */
export async function makeResetToken({ resets }: Store, db: DbSession, accountId: number): Promise<string> {
  const token = newSecret()
  const createdAt = Date.now()
  const row = { hash: digest(token), accountId, createdAt, expiresAt: createdAt + LINK_MS, closedAt: null }
  await db.repeatable(() => resets.add(db, row))
  return token
}

/** Whose password a link sets; undefined where there is no such link. Nothing is used up. */
export async function findReset({ resets }: Store, db: DbSession, token: string): Promise<Reset | undefined> {
  const found = await resets.find(db, digest(token))
  if (!found) return undefined
  const { accountId: id, name, email, closedAt, expiresAt } = found
  const closed = closedAt !== null ? 'used' : expiresAt <= Date.now() ? 'expired' : undefined
  return { account: { id, name, email }, closed }
}
