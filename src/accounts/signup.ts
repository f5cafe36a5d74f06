import { toEmailLookupKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { deleteAccountRows } from './data/purge.ts'
import type { AccountDeps } from './deps.ts'
import {
  type Account,
  type Authenticated,
  type AuthRequestSource,
  getPasswordFingerprint
} from './login/device-token.ts'
import { type ThrottledResult, throttleSubjectBuilders, toThrottledResult } from './login/throttle.ts'
import type { SignupInput } from './schema.ts'
import type { AccountStore } from './store.ts'

export type SignupFailure = { status: 'emailTaken' } | ThrottledResult
type CreatedAccount = { status: 'created' } & Authenticated
type SignupResult = CreatedAccount | SignupFailure

/**
 * Runs `claim` under the network's sign-up throttle. `claim` returns undefined if the e-mail address is taken. That
 * outcome is throttled much sooner, because it reveals who has an account.
 */
export async function claimEmailWithSignupThrottle<const R extends { status: string }>(
  { throttle, limits }: AccountDeps,
  db: DbSession,
  network: string,
  claim: () => Promise<R | undefined>
): Promise<R | SignupFailure> {
  const signupSubject = throttleSubjectBuilders.signup(network, limits)
  const takenSubject = throttleSubjectBuilders.takenEmail(network, limits)
  const waitMs = await throttle.getWaitMs(db, [signupSubject, takenSubject])
  if (waitMs > 0) return toThrottledResult(waitMs)
  await throttle.record(db, [signupSubject])
  const claimed = await claim()
  if (claimed !== undefined) return claimed
  await throttle.record(db, [takenSubject])
  return { status: 'emailTaken' }
}

/**
 * Inserts an account. Returns undefined if the e-mail address is taken. `password` is the value to store, and must be
 * unique to this account.
 */
export async function addAccount(
  store: AccountStore,
  db: DbSession,
  { name, email, password }: SignupInput
): Promise<Account | undefined> {
  const { accounts } = store
  const key = toEmailLookupKey(email)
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
  // The database may reuse the id of a manually deleted account whose other rows still exist.
  await deleteAccountRows(store, account.id, () => db)
  return { id: account.id, name, email }
}

/** Creates the sign-up part of the account service. */
export function createSignupOperations(deps: AccountDeps) {
  const { store, passwords, hashQueue } = deps

  const create = async (db: DbSession, { name, email, password }: SignupInput): Promise<CreatedAccount | undefined> => {
    const hash = await passwords.hash(password)
    // The salt is random, so if this hash is stored, an earlier attempt of this same sign-up stored it.
    const account = await addAccount(store, db, { name, email, password: hash })
    return account && { status: 'created', account, passwordFingerprint: getPasswordFingerprint(hash) }
  }

  return {
    /** Creates an account for a visitor, subject to the network's sign-up throttle. */
    signUp: (db: DbSession, input: SignupInput, { network }: AuthRequestSource): Promise<SignupResult> =>
      hashQueue('signup', () => claimEmailWithSignupThrottle(deps, db, network, () => create(db, input))),

    /** Creates an account without throttling, for the operator. Returns undefined if the e-mail address is taken. */
    create
  }
}
