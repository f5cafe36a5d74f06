import { type Config, hashLanes } from '../config/config.ts'
import type { Store } from '../open-store.ts'
import type { DbSession } from '../store/db-session.ts'
import { findAccount } from './finding.ts'
import { loginRules } from './logging-in.ts'
import type { Limits, LoginThrottle } from './login-throttle.ts'
import { openIdRules } from './openid.ts'
import { ownAccountRules } from './own-account.ts'
import type { AccountParts } from './parts.ts'
import type { Passwords } from './passwords.ts'
import { resetRules } from './reset.ts'
import { signupRules } from './signing-up.ts'
import { takeTurns, takeTurnsPerKey } from './turns.ts'

export type Accounts = ReturnType<typeof accountRules>

/** All that is done with accounts. */
export function accountRules(
  store: Store,
  passwords: Passwords,
  throttle: LoginThrottle,
  config: Limits & Partial<Pick<Config, 'mail'>>
) {
  // A place more than there are lanes to hash in: one asks the database while another is being hashed.
  const turn = takeTurns(hashLanes + 1)
  const line = takeTurnsPerKey(1)
  const parts: AccountParts = {
    store,
    passwords,
    throttle,
    limits: config,
    hasMail: config.mail !== undefined,
    turn,
    guessInTurn: (kind, secret, guess) => line(secret, () => turn(kind, guess))
  }
  return {
    ...loginRules(parts),
    ...signupRules(parts),
    ...ownAccountRules(parts),
    ...resetRules(parts),
    ...openIdRules(parts),

    /** Whose e-mail this is; for the operator. */
    find: (db: DbSession, email: string) => findAccount(store, db, email)
  }
}
