import { digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { AccountParts } from '../deps.ts'
import { findAccount } from '../find-account.ts'
import type { Account, Visitor } from '../login/device-token.ts'
import type { Throttled } from '../login/throttle.ts'
import { type Identity, noPasswordOf } from '../queries.ts'
import { addAccount, unlessTaken } from '../signup.ts'

/** The name that a provider has for somebody: no other of its people has it, or ever will. */
export interface OpenIdLogin {
  issuer: string
  subject: string
}

const idOf = ({ issuer, subject }: OpenIdLogin): string => digest('openid', issuer, subject)

/** Which account somebody signs in to by OpenID Connect. */
export function openIdRules(parts: AccountParts) {
  const { store } = parts
  const { openIdLogins } = store

  /** Connects a provider's user to an account. False if that user is connected to another one. */
  const join = (db: DbSession, accountId: number, login: OpenIdLogin): Promise<boolean> =>
    db.repeatable(async () => {
      const id = idOf(login)
      try {
        await openIdLogins.add(db, { ...login, id, accountId, joinedAt: Date.now() })
        return true
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
        return (await openIdLogins.findAccount(db, id))?.id === accountId
      }
    })

  return {
    joinOpenId: join,

    /** Finds the account of a provider's user; undefined at their first visit. */
    async findByOpenId(db: DbSession, login: OpenIdLogin, email: string | undefined): Promise<Account | undefined> {
      const known = await openIdLogins.findAccount(db, idOf(login))
      if (known || email === undefined) return known
      // The server that made their account may have died before it wrote down whose it is.
      const account = await findAccount(store, db, email)
      if (account?.password !== noPasswordOf(idOf(login))) return undefined
      await join(db, account.id, login)
      return { id: account.id, name: account.name, email: account.email }
    },

    /** An account without a password; counted with the sign-ups of that network. */
    signUpByOpenId: (
      db: DbSession,
      login: OpenIdLogin,
      { name, email }: Identity,
      { network }: Visitor
    ): Promise<Account | 'taken' | Throttled> =>
      unlessTaken(parts, db, network, async () => {
        const account = await addAccount(store, db, { name, email, password: noPasswordOf(idOf(login)) })
        if (account) await join(db, account.id, login)
        return account
      }),

    isJoinedToOpenId: (db: DbSession, accountId: number): Promise<boolean> => openIdLogins.isJoined(db, accountId),

    /** From then on the password alone signs in. Whoever calls has asked for it. */
    partFromOpenId: (db: DbSession, accountId: number): Promise<void> =>
      db.repeatable(() => openIdLogins.removeAll(db, accountId))
  }
}
