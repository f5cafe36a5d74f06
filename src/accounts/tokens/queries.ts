import { and, asc, desc, eq, gt, isNull, lt, or, sql } from 'drizzle-orm'
import type { Db } from '../../store/db.ts'
import { definePrebuiltSqlQuery } from '../../store/prebuilt-statements.ts'
import { accounts, tokens } from '../../store/tables.ts'

type TokenRow = typeof tokens.$inferSelect

const visibleColumns = {
  id: tokens.id,
  accountId: tokens.accountId,
  name: tokens.name,
  scope: tokens.scope,
  createdAt: tokens.createdAt,
  expiresAt: tokens.expiresAt,
  revokedAt: tokens.revokedAt,
  lastUsedAt: tokens.lastUsedAt
}
/** The details of an API token that its owner can see. The secret is not among them. */
type ApiToken = Pick<TokenRow, keyof typeof visibleColumns>

export type ApiTokenWithAccount = Omit<ApiToken, 'name' | 'createdAt'> &
  Pick<TokenRow, 'language'> & { accountName: string; email: string }

const isUnrevokedToken = (accountId: number, id: string) =>
  and(eq(tokens.id, id), eq(tokens.accountId, accountId), isNull(tokens.revokedAt))

const isValidToken = (accountId: number, now: number) =>
  and(
    eq(tokens.accountId, accountId),
    isNull(tokens.revokedAt),
    or(isNull(tokens.expiresAt), gt(tokens.expiresAt, now))
  )

const selectByHash = definePrebuiltSqlQuery(db => {
  const { id, accountId, scope, language, expiresAt, revokedAt, lastUsedAt } = tokens
  const { name: accountName, email } = accounts
  return db
    .select({ id, accountId, accountName, email, scope, language, expiresAt, revokedAt, lastUsedAt })
    .from(tokens)
    .innerJoin(accounts, eq(accounts.id, accountId))
    .where(eq(tokens.hash, sql.placeholder('hash')))
})

/** Queries on `tokens`, which stores each API token under its hash. */
export const apiTokenQueries = {
  /** Finds revoked and expired tokens too, so that the caller can report why they are rejected. */
  async findByHash(db: Db, hash: string): Promise<ApiTokenWithAccount | undefined> {
    const [token] = await selectByHash(db, { hash })
    return token
  },

  /** Lists the account's valid tokens, newest first. */
  listValid: async (db: Db, accountId: number, now: number, limit: number): Promise<ApiToken[]> =>
    db
      .select(visibleColumns)
      .from(tokens)
      .where(isValidToken(accountId, now))
      .orderBy(desc(tokens.createdAt), asc(tokens.id))
      .limit(limit),

  /** @throws a `duplicate` error if the id already exists */
  async add(db: Db, token: typeof tokens.$inferInsert): Promise<void> {
    await db.insert(tokens).values(token)
  },

  /** Returns false if the account has no such token, or it was already revoked. */
  async revoke(db: Db, accountId: number, id: string, now: number, forgetAt: number): Promise<boolean> {
    const { affectedRows } = await db
      .update(tokens)
      .set({ revokedAt: now, forgetAt })
      .where(isUnrevokedToken(accountId, id))
    return affectedRows > 0
  },

  /** Revokes the account's valid tokens and returns their number. */
  async revokeAll(db: Db, accountId: number, now: number, forgetAt: number): Promise<number> {
    return (await db.update(tokens).set({ revokedAt: now, forgetAt }).where(isValidToken(accountId, now))).affectedRows
  },

  /** Updates `lastUsedAt`, unless a use has been recorded since `before`. */
  async touch(db: Db, id: string, now: number, before: number): Promise<void> {
    await db
      .update(tokens)
      .set({ lastUsedAt: now })
      .where(and(eq(tokens.id, id), or(isNull(tokens.lastUsedAt), lt(tokens.lastUsedAt, before))))
  }
}
