import { emailKey, formerEmailKey } from '../login-key.ts'
import type { Store } from '../open-store.ts'
import type { DbSession } from '../store/db-session.ts'
import { clear } from './clearing.ts'

/** By its key; first by what was the key once, as some may be found by that alone. */
const findByEmail = async ({ accounts }: Store, db: DbSession, email: string) => {
  const former = formerEmailKey(email)
  const key = emailKey(email)
  const account = former === key ? undefined : await accounts.findByEmailKey(db, former)
  return account ?? accounts.findByEmailKey(db, key)
}

/** Whose e-mail this is; also whom another application has added since the last `migrate`: that one is not adopted yet. */
export async function findAccount(store: Store, db: DbSession, email: string) {
  const known = await findByEmail(store, db, email)
  const account = known ?? (await store.accounts.findUnadopted(db, emailKey(email)))
  return account && { ...account, isAdopted: known !== undefined }
}

/** From now on its key finds it. Where another was quicker to have the e-mail, nothing changes. */
export async function adopt(store: Store, db: DbSession, id: number, key: string): Promise<void> {
  const isFirst = await db.repeatable(async maybeDone => {
    try {
      return (await store.accounts.setEmailKey(db, id, key)) || maybeDone
    } catch (error) {
      if (!db.isDuplicate(error, 'email')) throw error
      return false
    }
  })
  // Its items came with it. All else is of an account that was deleted by hand, whose id the other application gave again.
  if (isFirst) await clear(store, id, () => db, ['items'])
}
