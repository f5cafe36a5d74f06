import { normalizeText } from './text.ts'

/**
 * Zero-width characters, direction marks, soft hyphens and the like, which come along when an e-mail address is pasted
 * from a chat and cannot be typed.
 */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu
/** Matches from the first to the last character that is no space. A pattern for trailing spaces would be quadratic. */
const TRIMMED = /[^\s\p{Cc}](?:.*[^\s\p{Cc}])?/su

export const MAX_EMAIL_LENGTH = 255

/** Removes invisible characters and surrounding white space from an e-mail address, and normalises it to NFC. */
export const cleanEmailAddress = (email: string): string =>
  normalizeText(TRIMMED.exec(email.replace(INVISIBLE, ''))?.[0] ?? '')

/** Returns the key by which an account is looked up, byte for byte: its cleaned e-mail address in lower case. */
export const toEmailLookupKey = (email: string): string => normalizeText(cleanEmailAddress(email).toLowerCase())

/**
 * Returns the e-mail lookup key as earlier releases computed it. An account keeps that key if another account already
 * has its current one.
 */
export const toLegacyEmailLookupKey = (email: string): string => email.trim().toLowerCase()

export const isValidEmailLookupKeyLength = (key: string): boolean =>
  key !== '' && (key.length <= MAX_EMAIL_LENGTH || [...key].length <= MAX_EMAIL_LENGTH)
