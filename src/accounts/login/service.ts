import { setTimeout as sleep } from 'node:timers/promises'
import { emailKey } from '../../shared/normalize-email.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { AccountParts } from '../deps.ts'
import { adopt, findAccount } from '../find-account.ts'
import type { LoginInput } from '../schema.ts'
import { passwordMark, type Recognised, type Visitor } from './device-token.ts'
import { type Subjects, subjects, type Throttled, throttled } from './throttle.ts'

/** `accountId` is the account that was tried; undefined when the e-mail has none. */
type LoginResult =
  | Recognised
  | { failed: true; accountId: number | undefined }
  | (Throttled & { accountId: number | undefined })

/** A login that does not succeed is answered no sooner, so that it takes the same whatever was wrong with it. */
const FAILURE_MS = 300

/** Finds out whose e-mail and password these are. */
export function loginRules({ store, passwords, throttle, limits, guessInTurn }: AccountParts) {
  /** Replaces an older kind of hash, and returns the hash that is stored afterwards. */
  const upgrade = async (db: DbSession, id: number, stored: string, password: string): Promise<string> => {
    if (!passwords.needsUpgrade(stored)) return stored
    const hash = await passwords.hash(password)
    const isReplaced = await db.repeatable(
      async maybeDone => (await store.accounts.upgradePassword(db, id, stored, hash)) || maybeDone
    )
    return isReplaced ? hash : stored
  }

  /** Chooses the counters for a login. A known browser has its own, so that strangers cannot lock it out. */
  const countedFor = (
    account: { id: number; password: string } | undefined,
    key: string,
    { network, proofs }: Visitor
  ): Subjects => {
    const proof = proofs.find(({ accountId }) => accountId === account?.id)
    if (!proof || !account) return [subjects.account(key), subjects.network(network, limits)]
    if (proof.mark === passwordMark(account.password)) return [subjects.browser(proof.nonce)]
    // Whoever knew an earlier password could have made any number of these.
    return [subjects.formerBrowsers(account.id)]
  }

  return {
    async logIn(db: DbSession, { email, password }: LoginInput, visitor: Visitor): Promise<LoginResult> {
      const answerAt = performance.now() + FAILURE_MS
      const key = emailKey(email)
      const result = await guessInTurn('login', `account ${key}`, async (): Promise<LoginResult> => {
        const account = await findAccount(store, db, email)
        const right = await throttle.guess(db, countedFor(account, key, visitor), () =>
          passwords.verify(account?.password, password)
        )
        if (typeof right === 'object') return { ...throttled(right.waitMs), accountId: account?.id }
        if (!right || !account) return { failed: true, accountId: account?.id }
        if (!account.isAdopted) await adopt(store, db, account.id, key)
        const stored = await upgrade(db, account.id, account.password, password)
        return { account: { id: account.id, name: account.name, email: account.email }, mark: passwordMark(stored) }
      })
      if (!('mark' in result)) await sleep(Math.max(0, answerAt - performance.now()))
      return result
    }
  }
}
