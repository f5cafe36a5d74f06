import { setTimeout as sleep } from 'node:timers/promises'
import { computeSha256Digest } from '../../shared/crypto.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { toEmailLookupKey } from '../../shared/normalize-email.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { Rollback } from '../../store/errors.ts'
import type { AccountDeps } from '../deps.ts'
import { findAccountByEmail } from '../find-account.ts'
import type { AuthRequestSource } from '../login/device-token.ts'
import { getAccountThrottleSubjects, type ThrottledResult, throttleSubjectBuilders } from '../login/throttle.ts'
import { buildNotificationMails } from '../notifications.ts'
import { type KeptCredentials, type RevokedCredentials, setPasswordAndRevokeCredentials } from './change-password.ts'
import { findPasswordWeakness } from './policy.ts'
import { createPasswordResetToken, findPasswordResetLink, type InvalidResetLinkReason } from './reset-links.ts'

/** The minimum duration of a password reset request, so that its timing does not reveal whether the account exists. */
const MIN_RESPONSE_MS = 300
/** An id that no account has. */
const NO_ACCOUNT_ID = 0

/**
 * A reset never keeps an OpenID login: another person may have registered at the provider with this e-mail address,
 * unverified.
 */
type KeptByReset = Pick<KeptCredentials, 'tokens'>

type ResetResult =
  | { status: 'reset'; accountId: number; revoked: RevokedCredentials }
  | { status: InvalidResetLinkReason }
type SetPasswordResult =
  | { status: 'set'; revoked: RevokedCredentials }
  | { status: 'unknownAccount' }
  | { status: 'weakPassword'; error: FieldError }

/** Creates the part of the account service that sets a new password without the old one. */
export function createPasswordResetOperations(deps: AccountDeps) {
  const { store, passwords, throttle, limits, hashQueue, queueAttempt } = deps

  return {
    /**
     * Queues a mail with a reset link. The returned account id is for the log only and must never reach the response.
     */
    async requestReset(
      db: DbSession,
      email: string,
      { network, language }: AuthRequestSource
    ): Promise<{ status: 'queued'; accountId: number | undefined } | ThrottledResult> {
      const respondAt = performance.now() + MIN_RESPONSE_MS
      const key = toEmailLookupKey(email)
      const subjects = [
        throttleSubjectBuilders.reset(key),
        throttleSubjectBuilders.resetByNetwork(network, limits)
      ] as const
      // Every request counts as a failed attempt, whatever its outcome.
      const check = await queueAttempt('reset', `reset ${key}`, () => throttle.attempt(db, subjects, async () => false))
      if (check.status === 'throttled') return check
      const account = await findAccountByEmail(store, db, email)
      // A mail is queued for an unknown address too, so that both cases take the same time. The mail worker drops it.
      const recipient = { accountId: account?.id ?? NO_ACCOUNT_ID, language }
      for (const mail of buildNotificationMails(deps, recipient, [{ kind: 'reset', address: null }])) {
        await db.withRetry(() => store.mails.add(db, mail))
      }
      await sleep(Math.max(0, respondAt - performance.now()))
      return { status: 'queued', accountId: account?.id }
    },

    /**
     * Creates a reset token for the operator to hand over without mail. Returns undefined if the account does not
     * exist.
     */
    async createResetToken(db: DbSession, email: string): Promise<string | undefined> {
      const account = await findAccountByEmail(store, db, email)
      return account && createPasswordResetToken(store, db, account.id)
    },

    findResetLink: (db: DbSession, token: string) => findPasswordResetLink(store, db, token),

    /** Sets the password of the link's account, and clears the account's failed login attempts. */
    async resetPassword(
      db: DbSession,
      token: string,
      password: string,
      { deviceTokens, language }: AuthRequestSource,
      { tokens }: KeptByReset = {}
    ): Promise<ResetResult> {
      const link = await findPasswordResetLink(store, db, token)
      if (link.status !== 'valid') return link
      const { id: accountId, email } = link.account
      const hash = await hashQueue('reset', () => passwords.hash(password))
      const notifications = buildNotificationMails(deps, { accountId, language }, [
        { kind: 'password', address: email }
      ])
      const beforeReplace = async (tx: Db) => {
        if (!(await store.resets.consume(tx, computeSha256Digest(token), Date.now()))) throw new Rollback('used')
        for (const { id } of getAccountThrottleSubjects(link.account, deviceTokens))
          await store.loginFailures.removeAll(tx, id)
      }
      try {
        const replacement = { accountId, hash, keep: { tokens }, notifications, beforeReplace }
        return { status: 'reset', accountId, revoked: await setPasswordAndRevokeCredentials(store, db, replacement) }
      } catch (error) {
        if (!(error instanceof Rollback)) throw error
        return { status: 'used' }
      }
    },

    /** Sets a password without the old one. For the operator's command line. */
    async setPassword(
      db: DbSession,
      email: string,
      password: string,
      { tokens }: KeptByReset = {}
    ): Promise<SetPasswordResult> {
      const account = await findAccountByEmail(store, db, email)
      if (!account) return { status: 'unknownAccount' }
      const weakness = findPasswordWeakness(password, account)
      if (weakness) return { status: 'weakPassword', error: { key: weakness } }
      const hash = await passwords.hash(password)
      const beforeReplace = async (tx: Db) => {
        if (!account.isAdopted) await store.accounts.setEmailKey(tx, account.id, toEmailLookupKey(email))
      }
      const replacement = { accountId: account.id, hash, keep: { tokens }, beforeReplace }
      return { status: 'set', revoked: await setPasswordAndRevokeCredentials(store, db, replacement) }
    }
  }
}
