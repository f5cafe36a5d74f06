import type { MessageKey } from '../../i18n/index.ts'
import { readPackageText } from '../../shared/release.ts'

export const MIN_PASSWORD_LENGTH = 8
export const MAX_PASSWORD_LENGTH = 256

/** Read at start-up: a ready server must not depend on the release directory, whose storage may fail. */
let commonPasswordsText = readPackageText('resources/common-passwords.txt')
/** Built on first use, because most processes never need it. */
let commonPasswords: Set<string> | undefined

/** Up to this many digits beside the user's name are treated as a guessable year or date. */
const MAX_DIGITS = 8

export interface OwnerNameAndEmail {
  name: string
  email: string
}

/**
 * Returns the message key for why a new password is easy to guess, whatever its length: it is common, a simple pattern,
 * or built from its owner's name and e-mail address. Returns undefined for an acceptable password.
 */
export function findPasswordWeakness(password: string, { name, email }: OwnerNameAndEmail): MessageKey | undefined {
  if (isCommon(password) || isPattern(foldText(password))) return 'field.passwordCommon'
  return isPersonal(password, [name, email, 'carrinho']) ? 'field.passwordOwn' : undefined
}

/** Removes differences in case, accents and character width. */
const foldText = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase()
const lettersAndDigits = (text: string): string => foldText(text).replace(/[^\p{L}\p{N}]/gu, '')

function isCommon(password: string): boolean {
  if (!commonPasswords) {
    commonPasswords = new Set(commonPasswordsText.split('\n').filter(Boolean))
    commonPasswordsText = ''
  }
  const spellings = [password.normalize('NFKC').toLowerCase(), foldText(password), lettersAndDigits(password)]
  return spellings.some(text => commonPasswords?.has(text))
}

/** Detects one to three repeated characters, or a run of consecutive letters or digits. */
function isPattern(text: string): boolean {
  if (/^(.{1,3}?)\1+$/su.test(text)) return true
  const codes = [...text].map(character => character.codePointAt(0) ?? 0)
  const step = (codes[1] ?? 0) - (codes[0] ?? 0)
  return Math.abs(step) === 1 && codes.every((code, index) => index === 0 || code - (codes[index - 1] ?? 0) === step)
}

/**
 * Checks whether the password consists only of words from `texts`, in any order and possibly repeated, and a few
 * digits.
 */
function isPersonal(password: string, texts: string[]): boolean {
  const normalized = lettersAndDigits(password)
  const words = new Set(
    texts.flatMap(text => [text, ...text.split(/[^\p{L}\p{N}\p{M}]+/u), ...text.split('@')]).map(lettersAndDigits)
  )
  words.delete('')
  if (words.has(normalized)) return true
  const letters = normalized.replace(/\p{N}/gu, '')
  if (letters === '' || normalized.length - letters.length > MAX_DIGITS) return false
  const fragments = new Set([...words].map(word => word.replace(/\p{N}/gu, '')).filter(fragment => fragment.length > 1))
  return isConcatenation(letters, fragments)
}

function isConcatenation(text: string, fragments: Set<string>): boolean {
  const isReachable = [true]
  for (let end = 1; end <= text.length; end++) {
    isReachable[end] = [...fragments].some(
      fragment => isReachable[end - fragment.length] && text.startsWith(fragment, end - fragment.length)
    )
  }
  return isReachable[text.length] === true
}
