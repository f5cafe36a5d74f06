import { emailKey } from '../shared/normalize-email.ts'
import type { DbSession } from '../store/db-session.ts'
import { closeDoors } from './data/purge.ts'
import type { AccountParts } from './deps.ts'
import { findAccount } from './find-account.ts'
import { passwordMark, type Visitor } from './login/device-token.ts'
import { subjects, subjectsOf, type Throttled, throttled } from './login/throttle.ts'
import { type Notice, noticesFor } from './notifications.ts'
import { replacePassword } from './passwords/change-password.ts'
import { hasPassword, type Identity } from './queries.ts'
import type { PasswordChangeInput } from './schema.ts'
import { unlessTaken } from './signup.ts'

/** What somebody who is logged in changes of the own account: each asks for the password again. */
export function ownAccountRules(parts: AccountParts) {
  const { store, passwords, throttle, guessInTurn } = parts
  const { accounts, sessions } = store

  const setOwnPassword = async (
    db: DbSession,
    accountId: number,
    next: string,
    keepSession: string,
    { language }: Visitor
  ) => {
    const hash = await passwords.hash(next)
    const { email = '' } = (await accounts.findIdentity(db, accountId)) ?? {}
    const notices = noticesFor(parts, { accountId, language }, [{ kind: 'password', address: email }])
    const ended = await replacePassword(store, db, { accountId, hash, notices, keepSession })
    return { mark: passwordMark(hash), ended }
  }

  /** Runs `then` if `current` is the password of the account whose session this is. */
  const confirmed = <R>(
    db: DbSession,
    accountId: number,
    current: string,
    then: () => Promise<R>
  ): Promise<R | 'wrong' | Throttled> =>
    guessInTurn('session', `session ${accountId}`, async () => {
      const right = await throttle.guess(db, [subjects.session(accountId)], async () =>
        passwords.verify(await accounts.findPassword(db, accountId), current)
      )
      if (typeof right === 'object') return throttled(right.waitMs)
      return right ? then() : 'wrong'
    })

  /** `notices` is given when the e-mail is a new one, not only spelled differently. Undefined when it is taken. */
  const setIdentity = (db: DbSession, id: number, { name, email }: Partial<Identity>, notices?: Notice[]) =>
    db.repeatable(async (): Promise<true | undefined> => {
      try {
        await db.transaction(async tx => {
          if (name !== undefined) await accounts.setName(tx, id, name)
          if (email === undefined) return
          if (!notices) return accounts.setEmail(tx, id, email)
          await accounts.moveTo(tx, id, email, emailKey(email))
          // They went to a mailbox that is no longer the account's.
          await store.resets.closeAll(tx, id, Date.now())
          for (const notice of notices) await store.mails.add(tx, notice)
        })
        return true
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
        return undefined
      }
    })

  return {
    /** Whether `current` is the password of the account whose session this is; for what outlives a session. */
    confirm: (db: DbSession, accountId: number, current: string): Promise<'right' | 'wrong' | Throttled> =>
      confirmed(db, accountId, current, async () => 'right' as const),

    /** Sets the password and ends the account's other sessions. */
    changePassword: (
      db: DbSession,
      accountId: number,
      { current, next }: PasswordChangeInput,
      keepSession: string,
      visitor: Visitor
    ): Promise<{ mark: string; ended: number } | 'wrong' | Throttled> =>
      confirmed(db, accountId, current, () => setOwnPassword(db, accountId, next, keepSession, visitor)),

    /**
     * The same for an account that has none yet: whoever calls knows that its owner has just signed in by OpenID Connect again.
     * Undefined where it has one.
     */
    async choosePassword(
      db: DbSession,
      accountId: number,
      next: string,
      keepSession: string,
      visitor: Visitor
    ): Promise<{ mark: string; ended: number } | undefined> {
      return hasPassword(await accounts.findPassword(db, accountId))
        ? undefined
        : setOwnPassword(db, accountId, next, keepSession, visitor)
    },

    /** Whether it can be asked for one: an account that was made by OpenID Connect has none at first. */
    hasPassword: async (db: DbSession, accountId: number): Promise<boolean> =>
      hasPassword(await accounts.findPassword(db, accountId)),

    /** Ends the account's other sessions, for whoever knows its password. */
    endOtherSessions: (
      db: DbSession,
      accountId: number,
      current: string,
      keepSession: string
    ): Promise<{ ended: number } | 'wrong' | Throttled> =>
      confirmed(db, accountId, current, async () => ({
        ended: await db.repeatable(() => sessions.removeAll(db, accountId, keepSession))
      })),

    /**
     * Changes what is given of its name and e-mail. Sessions stay: they are the account's, whatever it is called. Another e-mail
     * is counted with the sign-ups of that network, as its answer tells the same.
     */
    changeIdentity: (
      db: DbSession,
      accountId: number,
      current: string,
      { name, email }: Partial<Identity>,
      { network, language }: Visitor
    ): Promise<{ moved: boolean } | 'wrong' | 'taken' | Throttled | { tooManyEmails: Throttled }> =>
      confirmed(db, accountId, current, async () => {
        const before = await accounts.findIdentity(db, accountId)
        const moved = email !== undefined && emailKey(email) !== emailKey(before?.email ?? '')
        if (!moved) return (await setIdentity(db, accountId, { name, email })) ? { moved } : 'taken'
        const notices = noticesFor(parts, { accountId, language }, [
          { kind: 'email', address: email },
          { kind: 'formerEmail', address: before?.email ?? '' }
        ])
        const result = await unlessTaken(parts, db, network, async () => {
          const owner = await findAccount(store, db, email)
          if (owner !== undefined && owner.id !== accountId) return undefined
          return setIdentity(db, accountId, { name, email }, notices)
        })
        if (typeof result === 'object') return { tooManyEmails: result }
        return result === 'taken' ? result : { moved }
      }),

    /**
     * Closes the account: from then on nobody can log in to it, its sessions have ended and its e-mail is free. What it has is
     * taken away afterwards, see purge.ts.
     */
    close: (
      db: DbSession,
      accountId: number,
      current: string,
      { proofs }: Visitor
    ): Promise<'closed' | 'wrong' | Throttled> =>
      confirmed(db, accountId, current, async () => {
        const { email = '' } = (await accounts.findIdentity(db, accountId)) ?? {}
        const counted = subjectsOf({ id: accountId, email }, proofs)
        await db.repeatable(() =>
          db.transaction(async tx => {
            await accounts.blank(tx, accountId)
            await closeDoors(store, tx, accountId)
            for (const { id } of counted) await store.loginFailures.forget(tx, id)
          })
        )
        return 'closed' as const
      })
  }
}
