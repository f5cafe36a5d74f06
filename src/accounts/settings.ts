import { toEmailLookupKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { closeAccount } from './data/purge.ts'
import type { AccountDeps } from './deps.ts'
import { findAccountByEmail } from './find-account.ts'
import { type AuthRequestSource, getPasswordFingerprint } from './login/device-token.ts'
import { type PasswordCheckFailure, type PasswordCheckResult, throttleSubjectBuilders } from './login/throttle.ts'
import { buildNotificationMails, type NotificationMailRow } from './notifications.ts'
import {
  type KeptCredentials,
  type RevokedCredentials,
  setPasswordAndRevokeCredentials
} from './passwords/change-password.ts'
import { type AccountNameAndEmail, accountHasPassword } from './queries.ts'
import type { PasswordChangeInput } from './schema.ts'
import { claimEmailWithSignupThrottle } from './signup.ts'

type PasswordChanged = { status: 'changed'; passwordFingerprint: string; revoked: RevokedCredentials }

type IdentityChangeResult =
  | { status: 'changed'; isEmailChanged: boolean }
  | { status: 'emailTaken' }
  | { status: 'emailThrottled'; waitSeconds: number }
  | PasswordCheckFailure

/**
 * Creates the part of the account service with which signed-in users change their own account. Each change requires
 * re-authentication.
 */
export function createAccountSettingsOperations(deps: AccountDeps) {
  const { store, passwords, throttle, queueAttempt } = deps
  const { accounts, sessions } = store

  const setOwnPassword = async (
    db: DbSession,
    accountId: number,
    newPassword: string,
    keep: KeptCredentials,
    { language }: AuthRequestSource
  ): Promise<PasswordChanged> => {
    const hash = await passwords.hash(newPassword)
    const { email = '' } = (await accounts.findIdentity(db, accountId)) ?? {}
    const notifications = buildNotificationMails(deps, { accountId, language }, [{ kind: 'password', address: email }])
    const revoked = await setPasswordAndRevokeCredentials(store, db, { accountId, hash, keep, notifications })
    return { status: 'changed', passwordFingerprint: getPasswordFingerprint(hash), revoked }
  }

  /** Runs `action` if `currentPassword` is the account's password. Attempts are throttled. */
  const withPasswordConfirmation = <const R extends { status: string }>(
    db: DbSession,
    accountId: number,
    currentPassword: string,
    action: () => Promise<R>
  ): Promise<R | PasswordCheckFailure> =>
    queueAttempt('session', `session ${accountId}`, async () => {
      const check = await throttle.attempt(db, [throttleSubjectBuilders.session(accountId)], async () =>
        passwords.verify(await accounts.findPassword(db, accountId), currentPassword)
      )
      return check.status === 'confirmed' ? action() : check
    })

  /**
   * Updates the name and e-mail address. Returns false if the address is taken. Pass `notifications` only for a new
   * address, not for another spelling of the same one.
   */
  const setIdentity = (
    db: DbSession,
    id: number,
    { name, email }: Partial<AccountNameAndEmail>,
    notifications?: NotificationMailRow[]
  ) =>
    db.withRetry(async (): Promise<boolean> => {
      try {
        await db.transaction(async tx => {
          if (name !== undefined) await accounts.setName(tx, id, name)
          if (email === undefined) return
          if (!notifications) return accounts.setEmailSpelling(tx, id, email)
          await accounts.changeEmail(tx, id, email, toEmailLookupKey(email))
          // Outstanding reset links went to the old mailbox.
          await store.resets.invalidateAll(tx, id, Date.now())
          for (const notification of notifications) await store.mails.add(tx, notification)
        })
        return true
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
        return false
      }
    })

  return {
    /** Checks the signed-in account's password before an action whose effect outlives the session. */
    confirmPassword: (db: DbSession, accountId: number, currentPassword: string): Promise<PasswordCheckResult> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => ({ status: 'confirmed' })),

    /** Sets the password, and revokes the account's credentials except those to keep. */
    changePassword: (
      db: DbSession,
      accountId: number,
      { current: currentPassword, next: newPassword }: PasswordChangeInput,
      keep: KeptCredentials,
      client: AuthRequestSource
    ): Promise<PasswordChanged | PasswordCheckFailure> =>
      withPasswordConfirmation(db, accountId, currentPassword, () =>
        setOwnPassword(db, accountId, newPassword, keep, client)
      ),

    /**
     * Like `changePassword`, for an account without a password. The caller must have just re-authenticated the user
     * with OpenID Connect, so that login stays. Returns undefined if the account already has a password.
     */
    async setFirstPassword(
      db: DbSession,
      accountId: number,
      newPassword: string,
      keep: Omit<KeptCredentials, 'openId'>,
      client: AuthRequestSource
    ): Promise<PasswordChanged | undefined> {
      return accountHasPassword(await accounts.findPassword(db, accountId))
        ? undefined
        : setOwnPassword(db, accountId, newPassword, { ...keep, openId: true }, client)
    },

    /** Checks whether the account has a password. An account created through OpenID Connect starts without one. */
    hasPassword: async (db: DbSession, accountId: number): Promise<boolean> =>
      accountHasPassword(await accounts.findPassword(db, accountId)),

    /** Checks the password, then ends the account's other sessions. */
    endOtherSessions: (
      db: DbSession,
      accountId: number,
      currentPassword: string,
      keepSessionHash: string
    ): Promise<{ status: 'ended'; ended: number } | PasswordCheckFailure> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => ({
        status: 'ended',
        ended: await db.withRetry(() => sessions.removeAll(db, accountId, keepSessionHash))
      })),

    /**
     * Changes the name, the e-mail address or both. Sessions stay valid. A new address counts towards the network's
     * sign-up limit, because the response also reveals whether an address is taken.
     */
    changeIdentity: (
      db: DbSession,
      accountId: number,
      currentPassword: string,
      { name, email }: Partial<AccountNameAndEmail>,
      { network, language }: AuthRequestSource
    ): Promise<IdentityChangeResult> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => {
        const before = await accounts.findIdentity(db, accountId)
        const isEmailChanged = email !== undefined && toEmailLookupKey(email) !== toEmailLookupKey(before?.email ?? '')
        const changed = { status: 'changed', isEmailChanged } as const
        if (!isEmailChanged)
          return (await setIdentity(db, accountId, { name, email })) ? changed : { status: 'emailTaken' }
        const notifications = buildNotificationMails(deps, { accountId, language }, [
          { kind: 'email', address: email },
          { kind: 'formerEmail', address: before?.email ?? '' }
        ])
        const result = await claimEmailWithSignupThrottle(deps, db, network, async () => {
          const owner = await findAccountByEmail(store, db, email)
          if (owner !== undefined && owner.id !== accountId) return undefined
          return (await setIdentity(db, accountId, { name, email }, notifications)) ? changed : undefined
        })
        return result.status === 'throttled' ? { ...result, status: 'emailThrottled' } : result
      }),

    /** Checks the password, then closes the account. */
    close: (
      db: DbSession,
      accountId: number,
      currentPassword: string,
      { deviceTokens }: AuthRequestSource
    ): Promise<{ status: 'closed' } | PasswordCheckFailure> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => {
        await closeAccount(store, db, accountId, deviceTokens)
        return { status: 'closed' }
      })
  }
}
