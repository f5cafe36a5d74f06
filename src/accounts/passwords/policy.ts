import { readFileSync } from 'node:fs'
import type { MessageKey } from '../../i18n/index.ts'
import { resolveReleasePath } from '../../shared/release.ts'

const COMMON_PASSWORDS_FILE = resolveReleasePath('resources/common-passwords.txt')

/** Read at once, as a server that is ready needs nothing of its release's folder, which may be on a storage that fails. */
let commonPasswordsText = readFileSync(COMMON_PASSWORDS_FILE, 'utf8')
/** Made when the first password is chosen: most processes never need it. */
let commonPasswords: Set<string> | undefined

/** More digits than this beside one's own name are taken for more than a year or a date. */
const MAX_DIGITS = 8

export interface PasswordOwner {
  name: string
  email: string
}

/**
 * What makes a new password easy to guess, however long: it is among the most common ones, or says nothing beyond its
 * owner's name and e-mail. Undefined for a good one.
 */
export function findPasswordWeakness(password: string, { name, email }: PasswordOwner): MessageKey | undefined {
  if (isCommon(password) || isPattern(foldText(password))) return 'field.passwordCommon'
  return isPersonal(password, [name, email, 'carrinho']) ? 'field.passwordOwn' : undefined
}

/** Without what people vary without thinking: case, accents, width. */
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

/** One to three characters again and again, or a row of the alphabet or of the digits. */
function isPattern(text: string): boolean {
  if (/^(.{1,3}?)\1+$/su.test(text)) return true
  const codes = [...text].map(character => character.codePointAt(0) ?? 0)
  const step = (codes[1] ?? 0) - (codes[0] ?? 0)
  return Math.abs(step) === 1 && codes.every((code, index) => index === 0 || code - (codes[index - 1] ?? 0) === step)
}

/** Whether it is made of nothing but these texts' words, in any order, repeated or not, and a few digits. */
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
