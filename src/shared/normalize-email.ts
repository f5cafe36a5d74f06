/**
 * Zero-width characters, direction marks, soft hyphens and the like, which come along when an e-mail address is pasted
 * from a chat and cannot be typed.
 */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu
const SURROUNDING_SPACE = /^[\s\p{Cc}]+|[\s\p{Cc}]+$/gu

export const MAX_EMAIL_LENGTH = 255

/** Removes invisible characters and surrounding white space from an e-mail address, and normalises it to NFC. */
export const cleanEmailAddress = (email: string): string =>
  email.replace(INVISIBLE, '').replace(SURROUNDING_SPACE, '').normalize('NFC')

/** Returns the key by which an account is looked up, byte for byte: its cleaned e-mail address in lower case. */
export const toEmailLookupKey = (email: string): string => cleanEmailAddress(email).toLowerCase().normalize('NFC')

/**
 * Returns the e-mail lookup key as earlier releases computed it. An account keeps that key if another account already
 * has its current one.
 */
export const toLegacyEmailLookupKey = (email: string): string => email.trim().toLowerCase()

export const isValidEmailLookupKeyLength = (key: string): boolean =>
  key !== '' && (key.length <= MAX_EMAIL_LENGTH || [...key].length <= MAX_EMAIL_LENGTH)
