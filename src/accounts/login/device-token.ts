import type { Language } from '../../i18n/index.ts'
import { computeDigest } from '../../shared/crypto.ts'

export interface Account {
  id: number
  name: string
  email: string
}

/** That a browser has logged in to an account before. */
export interface DeviceToken {
  accountId: number
  /** Of the password that it logged in with, see `passwordMark`. */
  passwordFingerprint: string
  /** The browser's own, by which its failures are counted. */
  nonce: string
}

/** Who is at the other end of a login or sign-up. */
export interface ClientInfo {
  /** Of its address, see `clientNetwork`. */
  network: string
  deviceTokens: DeviceToken[]
  /** In which mails to them are written. */
  language: Language
}

/** Who has shown the password, and its mark for the browser to keep. */
export interface Authenticated {
  account: Account
  passwordFingerprint: string
}

/** Changes with the password, and tells nothing of it. */
export const getPasswordFingerprint = (stored: string): string => computeDigest('password mark', stored).slice(0, 22)
