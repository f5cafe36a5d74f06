import type { Store } from '../open-store.ts'
import { toLoginKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { deleteAccountRows } from './data/purge.ts'
import type { AccountDeps } from './deps.ts'
import { type Account, type Authenticated, type ClientInfo, getPasswordFingerprint } from './login/device-token.ts'
import { type ThrottledResult, throttleSubjects, toThrottledResult } from './login/throttle.ts'
import type { SignupInput } from './schema.ts'

/**
 * An e-mail that nobody has yet, claimed by `claim`, unless so many came from there that it has to wait. Those who are told
 * that one is taken wait much sooner: each answer tells who has an account.
 */
export async function claimEmailThrottled<R>(
  { throttle, limits }: AccountDeps,
  db: DbSession,
  network: string,
  claim: () => Promise<R | undefined>
): Promise<R | 'taken' | ThrottledResult> {
  const signupSubject = throttleSubjects.signup(network, limits)
  const takenSubject = throttleSubjects.takenEmail(network, limits)
  const waitMs = await throttle.getWaitMs(db, [signupSubject, takenSubject])
  if (waitMs > 0) return toThrottledResult(waitMs)
  await throttle.record(db, [signupSubject])
  const claimed = await claim()
  if (claimed !== undefined) return claimed
  await throttle.record(db, [takenSubject])
  return 'taken'
}

/** Undefined when the e-mail is taken. @param password what is stored; no other account has the same */
export async function addAccount(
  store: Store,
  db: DbSession,
  { name, email, password }: SignupInput
): Promise<Account | undefined> {
  const { accounts } = store
  const key = toLoginKey(email)
  if (await accounts.findUnadopted(db, key)) return undefined
  const added = await db.withRetry(async maybeDone => {
    try {
      await accounts.add(db, { name, email, emailKey: key, password })
      return true
    } catch (error) {
      if (!db.isDuplicate(error, 'email')) throw error
      return maybeDone && (await accounts.findByEmailKey(db, key))?.password === password
    }
  })
  if (!added) return undefined
  const account = await accounts.findByEmailKey(db, key)
  if (!account) throw new Error('the account that was just inserted was not found')
  // The database may reuse the id of an account that was deleted by hand, whose other rows are still there.
  await deleteAccountRows(store, account.id, () => db)
  return { id: account.id, name, email }
}

/** Makes accounts. */
export function signupOperations(deps: AccountDeps) {
  const { store, passwords, hashQueue } = deps

  const create = async (db: DbSession, { name, email, password }: SignupInput): Promise<Authenticated | undefined> => {
    const hash = await passwords.hash(password)
    // Its salt is random: where it stands, an earlier try of this very sign-up put it.
    const account = await addAccount(store, db, { name, email, password: hash })
    return account && { account, passwordFingerprint: getPasswordFingerprint(hash) }
  }

  return {
    /** A visitor's own account. */
    signUp: (
      db: DbSession,
      input: SignupInput,
      { network }: ClientInfo
    ): Promise<Authenticated | 'taken' | ThrottledResult> =>
      hashQueue('signup', () => claimEmailThrottled(deps, db, network, () => create(db, input))),

    /** The operator's way: without a limit. Undefined when the e-mail is taken. */
    create
  }
}
