import { and, count, desc, eq, isNull, notLike, type SQL } from 'drizzle-orm'
import { toLoginKey } from '../shared/normalize-email.ts'
import type { Db } from '../store/db.ts'
import { accounts, DELETED_ACCOUNT_MARKER } from '../store/tables.ts'

export interface AccountWithPassword {
  id: number
  name: string
  email: string
  /** As stored: argon2id, one of Werkzeug's, or a plaintext of the lab guide's. */
  password: string
}

interface NewAccount {
  name: string
  email: string
  emailKey: string
  password: string
}

/** What an account is called. */
export interface AccountIdentity {
  name: string
  email: string
}

/** Stored as the password of an account that signs in only by this OpenID login. No password matches it. */
export const buildNoPasswordMarker = (openIdLoginId: string): string => `*openid: ${openIdLoginId}`

export const hasPassword = (stored: string | undefined): boolean => !stored?.startsWith(buildNoPasswordMarker(''))

/** Accounts without a login key that are looked through at once. */
const MAX_UNADOPTED_SCAN = 1000

const columns = { id: accounts.id, name: accounts.name, email: accounts.email, password: accounts.password }
/** As this application and Werkzeug write hashes; and what stands in the place of one. */
const HASH_PATTERNS = [
  `${buildNoPasswordMarker('')}%`,
  '$argon2id$%',
  'pbkdf2:%$%$%',
  'scrypt:%$%$%',
  'sha%$%$%',
  'md5$%$%'
]

const countAccounts = async (db: Db, condition?: SQL): Promise<number> => {
  const [row] = await db.select({ n: count() }).from(accounts).where(condition)
  return row?.n ?? 0
}

/** `clientes`: who has lists. */
export const accountQueries = {
  /** By the e-mail's login key, byte for byte, whatever the database takes for the same; undefined if nobody has it. */
  async findByEmailKey(db: Db, key: string): Promise<AccountWithPassword | undefined> {
    const rows = await db
      .select({ account: columns, emailKey: accounts.emailKey })
      .from(accounts)
      .where(eq(accounts.emailKey, key))
    return rows.find(row => row.emailKey === key)?.account
  },

  /**
   * Rows put there by other means have no login key yet; the oldest whose e-mail makes this one. `migrate` gives keys to
   * all that can have one, so only what came since is looked through, and of that no more than the newest `UNADOPTED`.
   */
  async findUnadopted(db: Db, key: string): Promise<AccountWithPassword | undefined> {
    const rows = await db
      .select(columns)
      .from(accounts)
      .where(isNull(accounts.emailKey))
      .orderBy(desc(accounts.id))
      .limit(MAX_UNADOPTED_SCAN)
    return rows.findLast(row => toLoginKey(row.email ?? '') === key)
  },

  async findPassword(db: Db, id: number): Promise<string | undefined> {
    const [account] = await db.select({ password: accounts.password }).from(accounts).where(eq(accounts.id, id))
    return account?.password
  },

  /** @throws an error with verdict `duplicate` when the e-mail is taken */
  async add(db: Db, account: NewAccount): Promise<void> {
    await db.insert(accounts).values(account)
  },

  async setPassword(db: Db, id: number, password: string): Promise<void> {
    await db.update(accounts).set({ password }).where(eq(accounts.id, id))
  },

  /** Replaces a hash only if it is still the one that was verified, so that a change made meanwhile stands. */
  async upgradePassword(db: Db, id: number, from: string, to: string): Promise<boolean> {
    const isUnchanged = and(eq(accounts.id, id), eq(accounts.password, from))
    return (await db.update(accounts).set({ password: to }).where(isUnchanged)).affectedRows > 0
  },

  /** Sets the login key if there is none, and says whether it did. @throws a `duplicate` error when the e-mail is taken */
  async setEmailKey(db: Db, id: number, emailKey: string): Promise<boolean> {
    const hasNoKey = and(eq(accounts.id, id), isNull(accounts.emailKey))
    return (await db.update(accounts).set({ emailKey }).where(hasNoKey)).affectedRows > 0
  },

  async findIdentity(db: Db, id: number): Promise<AccountIdentity | undefined> {
    const { name, email } = accounts
    const [found] = await db.select({ name, email }).from(accounts).where(eq(accounts.id, id))
    return found
  },

  async setName(db: Db, id: number, name: string): Promise<void> {
    await db.update(accounts).set({ name }).where(eq(accounts.id, id))
  },

  /** Another spelling of the same e-mail. */
  async setEmailSpelling(db: Db, id: number, email: string): Promise<void> {
    await db.update(accounts).set({ email }).where(eq(accounts.id, id))
  },

  /** Another e-mail. @throws an error with verdict `duplicate` when it is taken */
  async changeEmail(db: Db, id: number, email: string, emailKey: string): Promise<void> {
    await db.update(accounts).set({ email, emailKey }).where(eq(accounts.id, id))
  },

  /** From now on nobody can log in to it, and its e-mail is free. What it has is still there. */
  async close(db: Db, id: number): Promise<void> {
    const placeholder = `deleted ${id}`
    await db
      .update(accounts)
      .set({ name: placeholder, email: placeholder, emailKey: null, password: DELETED_ACCOUNT_MARKER })
      .where(eq(accounts.id, id))
  },

  /** Finds up to 100 accounts that `blank` has closed. */
  async findClosed(db: Db): Promise<number[]> {
    const rows = await db
      .select({ id: accounts.id })
      .from(accounts)
      .where(eq(accounts.password, DELETED_ACCOUNT_MARKER))
      .limit(100)
    return rows.map(({ id }) => id)
  },

  /** Deletes the row of a closed account. @throws an error while it still has items */
  async removeClosed(db: Db, id: number): Promise<void> {
    await db.delete(accounts).where(and(eq(accounts.id, id), eq(accounts.password, DELETED_ACCOUNT_MARKER)))
  },

  /** How many there are, how many cannot log in as their password is no hash, how many for want of a login key. */
  count: async (db: Db): Promise<{ accounts: number; plaintext: number; withoutKey: number }> => ({
    accounts: await countAccounts(db),
    plaintext: await countAccounts(db, and(...HASH_PATTERNS.map(pattern => notLike(accounts.password, pattern)))),
    withoutKey: await countAccounts(db, isNull(accounts.emailKey))
  })
}
