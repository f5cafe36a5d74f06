import type { Store } from '../open-store.ts'
import { toLegacyLoginKey, toLoginKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { deleteAccountRows } from './data/purge.ts'

/** Tries the older form of the login key first, as some accounts have only that one. */
const findByEmail = async ({ accounts }: Store, db: DbSession, email: string) => {
  const legacyKey = toLegacyLoginKey(email)
  const key = toLoginKey(email)
  const account = legacyKey === key ? undefined : await accounts.findByEmailKey(db, legacyKey)
  return account ?? accounts.findByEmailKey(db, key)
}

/** Finds the account of an e-mail. One that another application added since the last `migrate` is not adopted yet. */
export async function findAccount(store: Store, db: DbSession, email: string) {
  const adopted = await findByEmail(store, db, email)
  const account = adopted ?? (await store.accounts.findUnadopted(db, toLoginKey(email)))
  return account && { ...account, isAdopted: adopted !== undefined }
}

/** Gives an account its login key. Does nothing if another account has that key by now. */
export async function adoptAccount(store: Store, db: DbSession, id: number, key: string): Promise<void> {
  const isNewlyAdopted = await db.withRetry(async maybeDone => {
    try {
      return (await store.accounts.setEmailKey(db, id, key)) || maybeDone
    } catch (error) {
      if (!db.isDuplicate(error, 'email')) throw error
      return false
    }
  })
  // Its items are its own. Other rows are left from an account with the same id that was deleted by hand.
  if (isNewlyAdopted) await deleteAccountRows(store, id, () => db, ['items'])
}
