/** Recognises names that contain a number, which the parser would otherwise read as a quantity. */

import { type NamedAmount, ONE_PIECE } from '../../model/amounts/units.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { parseAmountOnlyText, trimSeparators } from './amount.ts'
import { maskSizes } from './sizes.ts'

const ENDS_WITH_NUMBER = /^\D+ \d+$/

/**
 * Returns the interpretations of a text in which a number is part of the name: `19 Crimes`, `2 19 Crimes`, `19 Crimes
 * x2`.
 */
export function findParsesWithNumberInName(text: string): NamedAmount[] {
  if (!/\d/.test(text)) return []
  const words = text.split(' ')
  // In `12 pack 7up`, the first number is a size.
  const startsWithSize = /\d.* \d/.test(text) && maskSizes(text)[0] !== text[0]
  const parts = [1, 2].flatMap(count => [
    ...(startsWithSize ? [] : [{ amount: words.slice(0, count), name: words.slice(count) }]),
    { amount: words.slice(-count), name: words.slice(0, -count) }
  ])
  const hasNumber = (name: string): boolean =>
    /^\d.*\p{L}/u.test(name) || (name === text && ENDS_WITH_NUMBER.test(name))
  const candidates = parts
    .filter(({ name }) => hasNumber(name.join(' ')))
    .map(({ amount, name }) => ({ parsed: parseAmountOnlyText(amount.join(' ')), name: name.join(' ') }))
  if (hasNumber(text)) candidates.unshift({ parsed: { ...ONE_PIECE, name: '' }, name: text })
  return candidates.flatMap(({ parsed, name }) => (parsed ? { ...parsed, name: trimSeparators(name) } : []))
}

/**
 * Finds an interpretation of a text whose name contains a number and is known, such as `19 Crimes` or `Ronda 2`. If
 * `Ronda` is known too, `Ronda 2` remains two of that item.
 * @param parsedName the name that the parser found in the text
 * @param names the known names, folded
 */
export const findKnownNameWithNumber = (
  text: string,
  parsedName: string,
  names: ReadonlySet<string>
): NamedAmount | undefined =>
  findParsesWithNumberInName(text).find(
    ({ name }) =>
      names.has(foldCaseAndAccents(name)) && !(ENDS_WITH_NUMBER.test(name) && names.has(foldCaseAndAccents(parsedName)))
  )
