import { setTimeout as sleep } from 'node:timers/promises'
import { toEmailLookupKey } from '../../shared/normalize-email.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { AccountDeps } from '../deps.ts'
import { backfillAccountLoginKey, findAccountByEmail } from '../find-account.ts'
import type { LoginInput } from '../schema.ts'
import { type Authenticated, type AuthRequestSource, getPasswordFingerprint } from './device-token.ts'
import { type AttemptCounters, type PasswordCheckFailure, throttleSubjectBuilders } from './throttle.ts'

/** On failure, `accountId` is the account that was tried, or undefined if no account has that e-mail address. */
export type LoginFailure = PasswordCheckFailure & { accountId: number | undefined }
type LoginResult = ({ status: 'authenticated' } & Authenticated) | LoginFailure

/** The minimum duration of a failed login, so that its timing does not reveal why it failed. */
const MIN_FAILURE_RESPONSE_MS = 300

/** Creates the password login part of the account service. */
export function createLoginOperations({ store, passwords, throttle, limits, queueAttempt }: AccountDeps) {
  /** Replaces an outdated password hash, and returns the hash that is stored afterwards. */
  const upgradeHash = async (db: DbSession, id: number, stored: string, password: string): Promise<string> => {
    if (!passwords.needsUpgrade(stored)) return stored
    const hash = await passwords.hash(password)
    const isReplaced = await db.withRetry(
      async maybeDone => (await store.accounts.upgradePassword(db, id, stored, hash)) || maybeDone
    )
    return isReplaced ? hash : stored
  }

  /**
   * Chooses the throttle counters for a login. A known device has its own counter, so that attackers cannot lock it
   * out.
   */
  const chooseSubjects = (
    account: { id: number; password: string } | undefined,
    key: string,
    { network, deviceTokens }: AuthRequestSource
  ): AttemptCounters => {
    const deviceToken = deviceTokens.find(({ accountId }) => accountId === account?.id)
    if (!deviceToken || !account)
      return [throttleSubjectBuilders.account(key), throttleSubjectBuilders.network(network, limits)]
    if (deviceToken.passwordFingerprint === getPasswordFingerprint(account.password))
      return [throttleSubjectBuilders.device(deviceToken.nonce)]
    // These share one counter: anyone who knew an earlier password could have obtained any number of device tokens.
    return [throttleSubjectBuilders.staleDevices(account.id)]
  }

  return {
    async logIn(db: DbSession, { email, password }: LoginInput, client: AuthRequestSource): Promise<LoginResult> {
      const respondAt = performance.now() + MIN_FAILURE_RESPONSE_MS
      const key = toEmailLookupKey(email)
      const result = await queueAttempt('login', `account ${key}`, async (): Promise<LoginResult> => {
        const account = await findAccountByEmail(store, db, email)
        const check = await throttle.attempt(db, chooseSubjects(account, key, client), () =>
          passwords.verify(account?.password, password)
        )
        if (check.status !== 'confirmed') return { ...check, accountId: account?.id }
        if (!account) return { status: 'wrongPassword', accountId: undefined }
        if (!account.isAdopted) await backfillAccountLoginKey(store, db, account.id, key)
        const stored = await upgradeHash(db, account.id, account.password, password)
        return {
          status: 'authenticated',
          account: { id: account.id, name: account.name, email: account.email },
          passwordFingerprint: getPasswordFingerprint(stored)
        }
      })
      if (result.status !== 'authenticated') await sleep(Math.max(0, respondAt - performance.now()))
      return result
    }
  }
}
