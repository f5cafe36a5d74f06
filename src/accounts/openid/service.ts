import { computeDigest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { AccountDeps } from '../deps.ts'
import { findAccount } from '../find-account.ts'
import type { Account, ClientInfo } from '../login/device-token.ts'
import type { ThrottledResult } from '../login/throttle.ts'
import { type AccountIdentity, buildNoPasswordMarker } from '../queries.ts'
import { addAccount, claimEmailThrottled } from '../signup.ts'

/** The name that a provider has for somebody: no other of its people has it, or ever will. */
export interface OpenIdLogin {
  issuer: string
  subject: string
}

const getLoginId = ({ issuer, subject }: OpenIdLogin): string => computeDigest('openid', issuer, subject)

/** Which account somebody signs in to by OpenID Connect. */
export function openIdOperations(deps: AccountDeps) {
  const { store } = deps
  const { openIdLogins } = store

  /** Connects a provider's user to an account. False if that user is connected to another one. */
  const link = (db: DbSession, accountId: number, login: OpenIdLogin): Promise<boolean> =>
    db.withRetry(async () => {
      const id = getLoginId(login)
      try {
        await openIdLogins.add(db, { ...login, id, accountId, joinedAt: Date.now() })
        return true
      } catch (error) {
        if (!db.isDuplicate(error)) throw error
        return (await openIdLogins.findAccount(db, id))?.id === accountId
      }
    })

  return {
    linkOpenId: link,

    /** Finds the account of a provider's user; undefined at their first visit. */
    async findByOpenId(db: DbSession, login: OpenIdLogin, email: string | undefined): Promise<Account | undefined> {
      const linked = await openIdLogins.findAccount(db, getLoginId(login))
      if (linked || email === undefined) return linked
      // The server that made their account may have died before it wrote down whose it is.
      const account = await findAccount(store, db, email)
      if (account?.password !== buildNoPasswordMarker(getLoginId(login))) return undefined
      await link(db, account.id, login)
      return { id: account.id, name: account.name, email: account.email }
    },

    /** An account without a password; counted with the sign-ups of that network. */
    signUpWithOpenId: (
      db: DbSession,
      login: OpenIdLogin,
      { name, email }: AccountIdentity,
      { network }: ClientInfo
    ): Promise<Account | 'taken' | ThrottledResult> =>
      claimEmailThrottled(deps, db, network, async () => {
        const account = await addAccount(store, db, { name, email, password: buildNoPasswordMarker(getLoginId(login)) })
        if (account) await link(db, account.id, login)
        return account
      }),

    isLinkedToOpenId: (db: DbSession, accountId: number): Promise<boolean> => openIdLogins.isLinked(db, accountId),

    /** From then on the password alone signs in. Whoever calls has asked for it. */
    unlinkOpenId: (db: DbSession, accountId: number): Promise<void> =>
      db.withRetry(() => openIdLogins.removeAll(db, accountId))
  }
}
