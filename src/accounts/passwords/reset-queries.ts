import { and, eq, gt, isNull } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { accounts, passwordResets } from '../../store/tables.ts'

type ResetRow = typeof passwordResets.$inferSelect

/** `password_resets`: links that set a new password, under a hash of each. */
export const resetQueries = {
  /** The same again changes nothing. */
  async add(db: Db, row: ResetRow): Promise<void> {
    await db.insertIfAbsent(passwordResets, row)
  },

  /** Also one that can no longer be used, and whose it is. */
  async find(db: Db, hash: string) {
    const { accountId, expiresAt, closedAt } = passwordResets
    const [found] = await db
      .select({ accountId, name: accounts.name, email: accounts.email, expiresAt, closedAt })
      .from(passwordResets)
      .innerJoin(accounts, eq(accounts.id, accountId))
      .where(eq(passwordResets.hash, hash))
    return found
  },

  /** Uses the link up. False if it was used before or has expired. */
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
