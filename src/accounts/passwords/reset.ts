import { setTimeout as sleep } from 'node:timers/promises'
import { digest } from '../../shared/crypto.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { emailKey } from '../../shared/normalize-email.ts'
import type { Db, DbSession } from '../../store/db-session.ts'
import { CalledOff } from '../../store/errors.ts'
import type { AccountParts } from '../deps.ts'
import { findAccount } from '../find-account.ts'
import type { Visitor } from '../login/device-token.ts'
import { subjects, subjectsOf, type Throttled, throttled } from '../login/throttle.ts'
import { noticesFor } from '../notifications.ts'
import { revokeAllTokens } from '../tokens/service.ts'
import { replacePassword } from './change-password.ts'
import { weaknessOf } from './policy.ts'
import { type ClosedReset, findReset, makeResetToken } from './reset-links.ts'

/** Whoever asks for a link is answered no sooner, so that it takes the same whether or not there is such an account. */
const ANSWER_MS = 300
/** Instead of an account's number: nobody's. */
const NOBODY = 0

/** Sets a new password without the old one. */
export function resetRules(parts: AccountParts) {
  const { store, passwords, throttle, limits, turn, guessInTurn } = parts

  return {
    /** Queues a mail with a reset link. The account that it returns is for the log only, never for the answer. */
    async askForReset(
      db: DbSession,
      email: string,
      { network, language }: Visitor
    ): Promise<{ accountId: number | undefined } | Throttled> {
      const answerAt = performance.now() + ANSWER_MS
      const key = emailKey(email)
      const counted = [subjects.reset(key), subjects.resetFrom(network, limits)] as const
      // Whatever comes of it counts, as a wrong guess does.
      const asked = await guessInTurn('reset', `reset ${key}`, () => throttle.guess(db, counted, async () => false))
      if (typeof asked === 'object') return throttled(asked.waitMs)
      const account = await findAccount(store, db, email)
      // Queued for an unknown e-mail too, so that both take the same time. The sender drops that one.
      const about = { accountId: account?.id ?? NOBODY, language }
      for (const mail of noticesFor(parts, about, [{ kind: 'reset', address: null }])) {
        await db.repeatable(() => store.mails.add(db, mail))
      }
      await sleep(Math.max(0, answerAt - performance.now()))
      return { accountId: account?.id }
    },

    /** The operator's way: the token of a link, to be handed over by other means than mail. Undefined when there is no such account. */
    async makeReset(db: DbSession, email: string): Promise<string | undefined> {
      const account = await findAccount(store, db, email)
      return account && makeResetToken(store, db, account.id)
    },

    /** Whose password a link sets. @see findReset */
    findReset: (db: DbSession, token: string) => findReset(store, db, token),

    /** Sets the password of the account that the link is for, and forgets the failures of those who did not know it. */
    async reset(
      db: DbSession,
      token: string,
      password: string,
      { proofs, language }: Visitor,
      { revokeTokens = false }: { revokeTokens?: boolean } = {}
    ): Promise<{ accountId: number; ended: number; revoked: number } | ClosedReset | 'unknown'> {
      const found = await findReset(store, db, token)
      if (!found || found.closed) return found?.closed ?? 'unknown'
      const { id: accountId, email } = found.account
      const hash = await turn('reset', () => passwords.hash(password))
      const notices = noticesFor(parts, { accountId, language }, [{ kind: 'password', address: email }])
      let revoked = 0
      const first = async (tx: Db) => {
        if (!(await store.resets.use(tx, digest(token), Date.now()))) throw new CalledOff('used')
        for (const { id } of subjectsOf(found.account, proofs)) await store.loginFailures.forget(tx, id)
        if (revokeTokens) revoked = await revokeAllTokens(store, tx, accountId)
      }
      try {
        const ended = await replacePassword(store, db, { accountId, hash, notices, first })
        // Until the commit, the old password could still create a token.
        if (revokeTokens) revoked += await db.repeatable(() => revokeAllTokens(store, db, accountId))
        return { accountId, ended, revoked }
      } catch (error) {
        if (!(error instanceof CalledOff)) throw error
        // The hash's salt is random: where it stands, an earlier try of this very request put it.
        return (await store.accounts.findPassword(db, accountId)) === hash ? { accountId, ended: 0, revoked } : 'used'
      }
    },

    /** The operator's way in: sets a password without the old one and ends all sessions. */
    async setPassword(db: DbSession, email: string, password: string): Promise<'set' | 'unknown' | FieldError> {
      const account = await findAccount(store, db, email)
      if (!account) return 'unknown'
      const weakness = weaknessOf(password, account)
      if (weakness) return { key: weakness }
      const hash = await passwords.hash(password)
      const first = async (tx: Db) => {
        if (!account.isAdopted) await store.accounts.setEmailKey(tx, account.id, emailKey(email))
      }
      await replacePassword(store, db, { accountId: account.id, hash, first })
      return 'set'
    }
  }
}
