import type { Language } from '../../i18n/index.ts'
import { digest } from '../../shared/crypto.ts'

export interface Account {
  id: number
  name: string
  email: string
}

/** That a browser has logged in to an account before. */
export interface Proof {
  accountId: number
  /** Of the password that it logged in with, see `passwordMark`. */
  mark: string
  /** The browser's own, by which its failures are counted. */
  nonce: string
}

/** Who is at the other end of a login or sign-up. */
export interface Visitor {
  /** Of its address, see `clientNetwork`. */
  network: string
  proofs: Proof[]
  /** In which mails to them are written. */
  language: Language
}

/** Who has shown the password, and its mark for the browser to keep. */
export interface Recognised {
  account: Account
  mark: string
}

/** Changes with the password, and tells nothing of it. */
export const passwordMark = (stored: string): string => digest('password mark', stored).slice(0, 22)
