import type { Store } from '../open-store.ts'
import type { AuthLimits, LoginThrottle } from './login/throttle.ts'
import type { TaskQueue } from './passwords/fair-queue.ts'
import type { PasswordHasher } from './passwords/hashing.ts'

/** What the rules of accounts are made of. */
export interface AccountDeps {
  store: Store
  passwords: PasswordHasher
  throttle: LoginThrottle
  limits: AuthLimits
  /** Whether people are told by mail. */
  hasMail: boolean
  /** The queue for all work that hashes a password. */
  hashQueue: TaskQueue
  /** Guesses at one secret wait for each other, and hold up nobody else meanwhile. */
  queueAttempt: <R>(kind: string, key: string, attempt: () => Promise<R>) => Promise<R>
}
