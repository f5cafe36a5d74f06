import { toEmailLookupKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { Rollback } from '../store/errors.ts'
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
/** The permit's invitation was used or revoked after it was checked. */
export type SignupClosed = { status: 'closed' }
type SignupResult = CreatedAccount | SignupFailure | SignupClosed

/** Lets a visitor sign up. Where sign-up is closed, it names their invitation. */
export interface SignupPermit {
  invitationId?: string
}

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
 * @throws `Rollback` if the permit is no longer valid, see `toSignupClosed`
 */
export async function addAccount(
  store: AccountStore,
  db: DbSession,
  { name, email, password }: SignupInput,
  { invitationId }: SignupPermit = {}
): Promise<Account | undefined> {
  const { accounts, members } = store
  const key = toEmailLookupKey(email)
  if (await accounts.findUnadopted(db, key)) return undefined
  const added = await db.withRetry(async maybeDone => {
    try {
      await db.transaction(async tx => {
        await accounts.add(tx, { name, email, emailKey: key, password })
        if (invitationId !== undefined && !(await members.markSignedUp(tx, invitationId, Date.now())))
          throw new Rollback<SignupClosed>({ status: 'closed' })
      })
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

export function toSignupClosed(error: unknown): SignupClosed {
  if (error instanceof Rollback) return error.outcome as SignupClosed
  throw error
}

/** Creates the sign-up part of the account service. */
export function createSignupOperations(deps: AccountDeps) {
  const { store, passwords, hashQueue } = deps

  const create = async (
    db: DbSession,
    { name, email, password }: SignupInput,
    permit?: SignupPermit
  ): Promise<CreatedAccount | undefined> => {
    const hash = await passwords.hash(password)
    // The salt is random, so if this hash is stored, an earlier attempt of this same sign-up stored it.
    const account = await addAccount(store, db, { name, email, password: hash }, permit)
    return account && { status: 'created', account, passwordFingerprint: getPasswordFingerprint(hash) }
  }

  return {
    /** Creates an account for a visitor, subject to the network's sign-up throttle. */
    signUp: (
      db: DbSession,
      input: SignupInput,
      { network }: AuthRequestSource,
      permit: SignupPermit
    ): Promise<SignupResult> =>
      hashQueue('signup', () => claimEmailWithSignupThrottle(deps, db, network, () => create(db, input, permit))).catch(
        toSignupClosed
      ),

    /** Creates an account without throttling, for the operator. Returns undefined if the e-mail address is taken. */
    create
  }
}
