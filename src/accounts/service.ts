import { type Config, hashLanes } from '../config/config.ts'
import type { Store } from '../open-store.ts'
import type { DbSession } from '../store/db-session.ts'
import type { AccountParts } from './deps.ts'
import { findAccount } from './find-account.ts'
import { loginRules } from './login/service.ts'
import type { Limits, LoginThrottle } from './login/throttle.ts'
import { openIdRules } from './openid/service.ts'
import { takeTurns, takeTurnsPerKey } from './passwords/fair-queue.ts'
import type { Passwords } from './passwords/hashing.ts'
import { resetRules } from './passwords/reset.ts'
import { ownAccountRules } from './settings.ts'
import { signupRules } from './signup.ts'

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
