import { eq } from 'drizzle-orm'
import type { Db } from './db.ts'
import { accounts } from './tables.ts'

/**
 * Locks an account's row until the transaction ends, so that a count of the rows it owns is still valid at the commit.
 */
export async function lockAccountRow(tx: Db, accountId: number): Promise<void> {
  await tx.forUpdate(tx.select({ id: accounts.id }).from(accounts).where(eq(accounts.id, accountId)))
}
