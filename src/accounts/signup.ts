import type { Store } from '../open-store.ts'
import { emailKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { clear } from './data/purge.ts'
import type { AccountParts } from './deps.ts'
import { type Account, passwordMark, type Recognised, type Visitor } from './login/device-token.ts'
import { subjects, type Throttled, throttled } from './login/throttle.ts'
import type { SignupInput } from './schema.ts'

/**
 * An e-mail that nobody has yet, claimed by `claim`, unless so many came from there that it has to wait. Those who are told
 * that one is taken wait much sooner: each answer tells who has an account.
 */
export async function unlessTaken<R>(
  { throttle, limits }: AccountParts,
  db: DbSession,
  network: string,
  claim: () => Promise<R | undefined>
): Promise<R | 'taken' | Throttled> {
  const attempts = subjects.signup(network, limits)
  const taken = subjects.taken(network, limits)
  const waitMs = await throttle.waitMs(db, [attempts, taken])
  if (waitMs > 0) return throttled(waitMs)
  await throttle.record(db, [attempts])
  const claimed = await claim()
  if (claimed !== undefined) return claimed
  await throttle.record(db, [taken])
  return 'taken'
}

/** Undefined when the e-mail is taken. @param password what is stored; no other account has the same */
export async function addAccount(
  store: Store,
  db: DbSession,
  { name, email, password }: SignupInput
): Promise<Account | undefined> {
  const { accounts } = store
  const key = emailKey(email)
  if (await accounts.findUnadopted(db, key)) return undefined
  const added = await db.repeatable(async maybeDone => {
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
  if (!account) throw new Error('an account just added cannot be found')
  // The database may reuse the id of an account that was deleted by hand, whose other rows are still there.
  await clear(store, account.id, () => db)
  return { id: account.id, name, email }
}

/** Makes accounts. */
export function signupRules(parts: AccountParts) {
  const { store, passwords, turn } = parts

  const create = async (db: DbSession, { name, email, password }: SignupInput): Promise<Recognised | undefined> => {
    const hash = await passwords.hash(password)
    // Its salt is random: where it stands, an earlier try of this very sign-up put it.
    const account = await addAccount(store, db, { name, email, password: hash })
    return account && { account, mark: passwordMark(hash) }
  }

  return {
    /** A visitor's own account. */
    signUp: (db: DbSession, input: SignupInput, { network }: Visitor): Promise<Recognised | 'taken' | Throttled> =>
      turn('signup', () => unlessTaken(parts, db, network, () => create(db, input))),

    /** The operator's way: without a limit. Undefined when the e-mail is taken. */
    create
  }
}
