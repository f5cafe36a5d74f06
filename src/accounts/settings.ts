import { toLoginKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { revokeAccountAccess } from './data/purge.ts'
import type { AccountDeps } from './deps.ts'
import { findAccount } from './find-account.ts'
import { type ClientInfo, getPasswordFingerprint } from './login/device-token.ts'
import {
  getAccountThrottleSubjects,
  type ThrottledResult,
  throttleSubjects,
  toThrottledResult
} from './login/throttle.ts'
import { buildNotifications, type MailNotification } from './notifications.ts'
import { replacePassword } from './passwords/change-password.ts'
import { type AccountIdentity, hasPassword } from './queries.ts'
import type { PasswordChangeInput } from './schema.ts'
import { claimEmailThrottled } from './signup.ts'

/** What somebody who is logged in changes of the own account: each asks for the password again. */
export function settingsOperations(deps: AccountDeps) {
  const { store, passwords, throttle, queueAttempt } = deps
  const { accounts, sessions } = store

  const setOwnPassword = async (
    db: DbSession,
    accountId: number,
    newPassword: string,
    keepSessionHash: string,
    { language }: ClientInfo
  ) => {
    const hash = await passwords.hash(newPassword)
    const { email = '' } = (await accounts.findIdentity(db, accountId)) ?? {}
    const notifications = buildNotifications(deps, { accountId, language }, [{ kind: 'password', address: email }])
    const ended = await replacePassword(store, db, { accountId, hash, notifications, keepSessionHash })
    return { passwordFingerprint: getPasswordFingerprint(hash), ended }
  }

  /** Runs `then` if `current` is the password of the account whose session this is. */
  const withPasswordConfirmation = <R>(
    db: DbSession,
    accountId: number,
    currentPassword: string,
    action: () => Promise<R>
  ): Promise<R | 'wrong' | ThrottledResult> =>
    queueAttempt('session', `session ${accountId}`, async () => {
      const outcome = await throttle.attempt(db, [throttleSubjects.session(accountId)], async () =>
        passwords.verify(await accounts.findPassword(db, accountId), currentPassword)
      )
      if (typeof outcome === 'object') return toThrottledResult(outcome.waitMs)
      return outcome ? action() : 'wrong'
    })

  /** `notices` is given when the e-mail is a new one, not only spelled differently. Undefined when it is taken. */
  const setIdentity = (
    db: DbSession,
    id: number,
    { name, email }: Partial<AccountIdentity>,
    notifications?: MailNotification[]
  ) =>
    db.withRetry(async (): Promise<true | undefined> => {
      try {
        await db.transaction(async tx => {
          if (name !== undefined) await accounts.setName(tx, id, name)
          if (email === undefined) return
          if (!notifications) return accounts.setEmailSpelling(tx, id, email)
          await accounts.changeEmail(tx, id, email, toLoginKey(email))
          // They went to a mailbox that is no longer the account's.
          await store.resets.invalidateAll(tx, id, Date.now())
          for (const notification of notifications) await store.mails.add(tx, notification)
        })
        return true
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
        return undefined
      }
    })

  return {
    /** Whether `current` is the password of the account whose session this is; for what outlives a session. */
    confirmPassword: (
      db: DbSession,
      accountId: number,
      currentPassword: string
    ): Promise<'right' | 'wrong' | ThrottledResult> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => 'right' as const),

    /** Sets the password and ends the account's other sessions. */
    changePassword: (
      db: DbSession,
      accountId: number,
      { current: currentPassword, next: newPassword }: PasswordChangeInput,
      keepSessionHash: string,
      client: ClientInfo
    ): Promise<{ passwordFingerprint: string; ended: number } | 'wrong' | ThrottledResult> =>
      withPasswordConfirmation(db, accountId, currentPassword, () =>
        setOwnPassword(db, accountId, newPassword, keepSessionHash, client)
      ),

    /**
     * The same for an account that has none yet: whoever calls knows that its owner has just signed in by OpenID Connect again.
     * Undefined where it has one.
     */
    async setFirstPassword(
      db: DbSession,
      accountId: number,
      newPassword: string,
      keepSessionHash: string,
      client: ClientInfo
    ): Promise<{ passwordFingerprint: string; ended: number } | undefined> {
      return hasPassword(await accounts.findPassword(db, accountId))
        ? undefined
        : setOwnPassword(db, accountId, newPassword, keepSessionHash, client)
    },

    /** Whether it can be asked for one: an account that was made by OpenID Connect has none at first. */
    hasPassword: async (db: DbSession, accountId: number): Promise<boolean> =>
      hasPassword(await accounts.findPassword(db, accountId)),

    /** Ends the account's other sessions, for whoever knows its password. */
    endOtherSessions: (
      db: DbSession,
      accountId: number,
      currentPassword: string,
      keepSessionHash: string
    ): Promise<{ ended: number } | 'wrong' | ThrottledResult> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => ({
        ended: await db.withRetry(() => sessions.removeAll(db, accountId, keepSessionHash))
      })),

    /**
     * Changes what is given of its name and e-mail. Sessions stay: they are the account's, whatever it is called. Another e-mail
     * is counted with the sign-ups of that network, as its answer tells the same.
     */
    changeIdentity: (
      db: DbSession,
      accountId: number,
      currentPassword: string,
      { name, email }: Partial<AccountIdentity>,
      { network, language }: ClientInfo
    ): Promise<
      { isEmailChanged: boolean } | 'wrong' | 'taken' | ThrottledResult | { tooManyEmails: ThrottledResult }
    > =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => {
        const before = await accounts.findIdentity(db, accountId)
        const isEmailChanged = email !== undefined && toLoginKey(email) !== toLoginKey(before?.email ?? '')
        if (!isEmailChanged) return (await setIdentity(db, accountId, { name, email })) ? { isEmailChanged } : 'taken'
        const notifications = buildNotifications(deps, { accountId, language }, [
          { kind: 'email', address: email },
          { kind: 'formerEmail', address: before?.email ?? '' }
        ])
        const result = await claimEmailThrottled(deps, db, network, async () => {
          const owner = await findAccount(store, db, email)
          if (owner !== undefined && owner.id !== accountId) return undefined
          return setIdentity(db, accountId, { name, email }, notifications)
        })
        if (typeof result === 'object') return { tooManyEmails: result }
        return result === 'taken' ? result : { isEmailChanged }
      }),

    /**
     * Closes the account: from then on nobody can log in to it, its sessions have ended and its e-mail is free. What it has is
     * taken away afterwards, see purge.ts.
     */
    close: (
      db: DbSession,
      accountId: number,
      currentPassword: string,
      { deviceTokens }: ClientInfo
    ): Promise<'closed' | 'wrong' | ThrottledResult> =>
      withPasswordConfirmation(db, accountId, currentPassword, async () => {
        const { email = '' } = (await accounts.findIdentity(db, accountId)) ?? {}
        const accountSubjects = getAccountThrottleSubjects({ id: accountId, email }, deviceTokens)
        await db.withRetry(() =>
          db.transaction(async tx => {
            await accounts.close(tx, accountId)
            await revokeAccountAccess(store, tx, accountId)
            for (const { id } of accountSubjects) await store.loginFailures.removeAll(tx, id)
          })
        )
        return 'closed' as const
      })
  }
}
