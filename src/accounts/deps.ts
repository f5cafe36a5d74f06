import type { AuthLimits, LoginThrottle } from './login/throttle.ts'
import type { TaskQueue } from './passwords/fair-queue.ts'
import type { PasswordHasher } from './passwords/hashing.ts'
import type { AccountStore } from './store.ts'

/** The dependencies shared by all parts of the account service. */
export interface AccountDeps {
  store: AccountStore
  passwords: PasswordHasher
  throttle: LoginThrottle
  limits: AuthLimits
  /** Whether mail is configured, so that users get notifications. */
  hasMail: boolean
  /** The queue for all work that hashes a password. */
  hashQueue: TaskQueue
  /** Runs password attempts with the same key one at a time. A waiting attempt holds no slot in `hashQueue`. */
  queueAttempt: <R>(kind: string, key: string, attempt: () => Promise<R>) => Promise<R>
}
