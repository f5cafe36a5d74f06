import type { Store } from '../open-store.ts'
import { emailKey, formerEmailKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { clear } from './data/purge.ts'

/** Tries the older form of the login key first, as some accounts have only that one. */
const findByEmail = async ({ accounts }: Store, db: DbSession, email: string) => {
  const former = formerEmailKey(email)
  const key = emailKey(email)
  const account = former === key ? undefined : await accounts.findByEmailKey(db, former)
  return account ?? accounts.findByEmailKey(db, key)
}

/** Finds the account of an e-mail. One that another application added since the last `migrate` is not adopted yet. */
export async function findAccount(store: Store, db: DbSession, email: string) {
  const known = await findByEmail(store, db, email)
  const account = known ?? (await store.accounts.findUnadopted(db, emailKey(email)))
  return account && { ...account, isAdopted: known !== undefined }
}

/** Gives an account its login key. Does nothing if another account has that key by now. */
export async function adopt(store: Store, db: DbSession, id: number, key: string): Promise<void> {
  const isFirst = await db.repeatable(async maybeDone => {
    try {
      return (await store.accounts.setEmailKey(db, id, key)) || maybeDone
    } catch (error) {
      if (!db.isDuplicate(error, 'email')) throw error
      return false
    }
  })
  // Its items are its own. Other rows are left from an account with the same id that was deleted by hand.
  if (isFirst) await clear(store, id, () => db, ['items'])
}
