import { and, eq, gt, isNull } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { accounts, passwordResets } from '../../store/tables.ts'

type ResetRow = typeof passwordResets.$inferSelect

/** Queries on `password_resets`, which stores each reset link under the hash of its token. */
export const passwordResetQueries = {
  /** Inserts a reset link. Idempotent. */
  async add(db: Db, row: ResetRow): Promise<void> {
    await db.insertIfAbsent(passwordResets, row)
  },

  /** Returns the link and its account, even if the link is used or expired. */
  async find(db: Db, hash: string) {
    const { accountId, expiresAt, closedAt } = passwordResets
    const [found] = await db
      .select({ accountId, name: accounts.name, email: accounts.email, expiresAt, closedAt })
      .from(passwordResets)
      .innerJoin(accounts, eq(accounts.id, accountId))
      .where(eq(passwordResets.hash, hash))
    return found
  },

  /** Marks the link as used. Returns false if it was already used or has expired. */
  async consume(db: Db, hash: string, now: number): Promise<boolean> {
    const isValid = and(
      eq(passwordResets.hash, hash),
      isNull(passwordResets.closedAt),
      gt(passwordResets.expiresAt, now)
    )
    return (await db.update(passwordResets).set({ closedAt: now }).where(isValid)).affectedRows > 0
  },

  async invalidateAll(db: Db, accountId: number, now: number): Promise<void> {
    const isUnused = and(eq(passwordResets.accountId, accountId), isNull(passwordResets.closedAt))
    await db.update(passwordResets).set({ closedAt: now }).where(isUnused)
  }
}
