import { toEmailLookupKey, toLegacyEmailLookupKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { deleteAccountRows } from './data/purge.ts'
import type { AccountStore } from './store.ts'

/** Tries the legacy form of the login key first, because some accounts have only that form. */
const findByEmail = async ({ accounts }: AccountStore, db: DbSession, email: string) => {
  const legacyKey = toLegacyEmailLookupKey(email)
  const key = toEmailLookupKey(email)
  const account = legacyKey === key ? undefined : await accounts.findByEmailKey(db, legacyKey)
  return account ?? accounts.findByEmailKey(db, key)
}

/**
 * Finds an account by e-mail address. `isAdopted` is false if another application added it since the last `migrate`, so
 * that it has no login key yet.
 */
export async function findAccountByEmail(store: AccountStore, db: DbSession, email: string) {
  const adopted = await findByEmail(store, db, email)
  const account = adopted ?? (await store.accounts.findUnadopted(db, toEmailLookupKey(email)))
  return account && { ...account, isAdopted: adopted !== undefined }
}

/**
 * Sets the login key of an account that another application created. Does nothing if another account has taken that
 * key.
 */
export async function backfillAccountLoginKey(
  store: AccountStore,
  db: DbSession,
  id: number,
  key: string
): Promise<void> {
  const isNewlyAdopted = await db.withRetry(async maybeDone => {
    try {
      return (await store.accounts.setEmailKey(db, id, key)) || maybeDone
    } catch (error) {
      if (!db.isDuplicate(error, 'email')) throw error
      return false
    }
  })
  // The items belong to this account. Any other rows are left over from a manually deleted account with the same id.
  if (isNewlyAdopted) await deleteAccountRows(store, id, () => db, ['items'])
}
