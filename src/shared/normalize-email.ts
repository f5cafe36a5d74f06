/** Zero widths, direction marks, soft hyphens, …: what comes along when an e-mail is pasted from a chat, and nobody can type. */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu
const SURROUNDING_SPACE = /^[\s\p{Cc}]+|[\s\p{Cc}]+$/gu

export const MAX_EMAIL_LENGTH = 255

/** The e-mail as a person means it: without what is around it and what cannot be seen, composed (NFC). */
export const cleanEmailAddress = (email: string): string =>
  email.replace(INVISIBLE, '').replace(SURROUNDING_SPACE, '').normalize('NFC')

/** What an account is found by, byte for byte: the e-mail without the differences that people do not mean. */
export const toLoginKey = (email: string): string => cleanEmailAddress(email).toLowerCase().normalize('NFC')

/** The key as earlier releases made it. An account keeps it where another account already has its `emailKey`. */
export const toLegacyLoginKey = (email: string): string => email.trim().toLowerCase()

export const isValidLoginKeyLength = (key: string): boolean =>
  key !== '' && (key.length <= MAX_EMAIL_LENGTH || [...key].length <= MAX_EMAIL_LENGTH)
