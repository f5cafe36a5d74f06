import { eq } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { accounts, openIdLogins } from '../../store/tables.ts'
import type { Account } from '../login/device-token.ts'

type OpenIdLoginRow = typeof openIdLogins.$inferSelect

/** Queries on `openid_logins`, which links OpenID Connect users to accounts. */
export const openIdAccountLinkQueries = {
  async findAccount(db: Db, id: string): Promise<Account | undefined> {
    const [found] = await db
      .select({ id: accounts.id, name: accounts.name, email: accounts.email })
      .from(openIdLogins)
      .innerJoin(accounts, eq(accounts.id, openIdLogins.accountId))
      .where(eq(openIdLogins.id, id))
    return found
  },

  /** Checks whether the account has any OpenID Connect login. */
  async isLinked(db: Db, accountId: number): Promise<boolean> {
    const found = await db
      .select({ id: openIdLogins.id })
      .from(openIdLogins)
      .where(eq(openIdLogins.accountId, accountId))
      .limit(1)
    return found.length > 0
  },

  /** @throws a `duplicate` error if this login is already linked to an account */
  async add(db: Db, row: OpenIdLoginRow): Promise<void> {
    await db.insert(openIdLogins).values(row)
  },

  /** Deletes the account's logins and returns their number. */
  async removeAll(db: Db, accountId: number): Promise<number> {
    return (await db.delete(openIdLogins).where(eq(openIdLogins.accountId, accountId))).affectedRows
  }
}
