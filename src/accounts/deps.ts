import type { Store } from '../open-store.ts'
import type { Limits, LoginThrottle } from './login/throttle.ts'
import type { InTurn } from './passwords/fair-queue.ts'
import type { Passwords } from './passwords/hashing.ts'

/** What the rules of accounts are made of. */
export interface AccountParts {
  store: Store
  passwords: Passwords
  throttle: LoginThrottle
  limits: Limits
  /** Whether people are told by mail. */
  hasMail: boolean
  /** The queue for all work that hashes a password. */
  turn: InTurn
  /** Guesses at one secret wait for each other, and hold up nobody else meanwhile. */
  guessInTurn: <R>(kind: string, secret: string, guess: () => Promise<R>) => Promise<R>
}
