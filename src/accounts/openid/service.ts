import { computeSha256Digest } from '../../shared/crypto.ts'
import type { DbSession } from '../../store/db-session.ts'
import type { AccountDeps } from '../deps.ts'
import { findAccountByEmail } from '../find-account.ts'
import type { Account, AuthRequestSource } from '../login/device-token.ts'
import { type AccountNameAndEmail, buildNoPasswordMarker } from '../queries.ts'
import {
  addAccount,
  claimEmailWithSignupThrottle,
  type SignupClosed,
  type SignupFailure,
  type SignupPermit,
  toSignupClosed
} from '../signup.ts'

/** Identifies a user at an OpenID provider. The provider never gives the same subject to another user. */
export interface OpenIdIdentity {
  issuer: string
  subject: string
}

const getLoginId = ({ issuer, subject }: OpenIdIdentity): string => computeSha256Digest('openid', issuer, subject)

/** Creates the part of the account service that links OpenID Connect users to accounts. */
export function createOpenIdOperations(deps: AccountDeps) {
  const { store } = deps
  const { openIdLogins } = store

  /** Links a provider's user to an account. Returns false if that user is linked to another account. */
  const link = (db: DbSession, accountId: number, login: OpenIdIdentity): Promise<boolean> =>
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

    /** Finds the account of a provider's user. Returns undefined on their first login. */
    async findByOpenId(db: DbSession, login: OpenIdIdentity, email: string | undefined): Promise<Account | undefined> {
      const linked = await openIdLogins.findAccount(db, getLoginId(login))
      if (linked || email === undefined) return linked
      // The server that created the account may have crashed before it stored the link.
      const account = await findAccountByEmail(store, db, email)
      if (account?.password !== buildNoPasswordMarker(getLoginId(login))) return undefined
      await link(db, account.id, login)
      return { id: account.id, name: account.name, email: account.email }
    },

    /** Creates an account without a password. Counts towards the network's sign-up limit. */
    signUpWithOpenId: (
      db: DbSession,
      login: OpenIdIdentity,
      { name, email }: AccountNameAndEmail,
      { network }: AuthRequestSource,
      permit: SignupPermit
    ): Promise<{ status: 'created'; account: Account } | SignupFailure | SignupClosed> =>
      claimEmailWithSignupThrottle(deps, db, network, async () => {
        const account = await addAccount(
          store,
          db,
          { name, email, password: buildNoPasswordMarker(getLoginId(login)) },
          permit
        )
        if (account) await link(db, account.id, login)
        return account && { status: 'created', account }
      }).catch(toSignupClosed),

    isLinkedToOpenId: (db: DbSession, accountId: number): Promise<boolean> => openIdLogins.isLinked(db, accountId),

    /**
     * Removes the account's OpenID links, so that only the password signs in. The caller must have confirmed the
     * password.
     */
    unlinkOpenId: (db: DbSession, accountId: number): Promise<number> =>
      db.withRetry(() => openIdLogins.removeAll(db, accountId))
  }
}
