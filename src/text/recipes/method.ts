// A recipe's method, which is plain text.

import type { Language } from '../../i18n/languages.ts'
import { MAX_METHOD_LENGTH } from '../../model/limits.ts'
import type { FieldError } from '../../shared/field-error.ts'
import { hasMoreCodePointsThan, stripInvisible } from '../../shared/text.ts'
import { INLINE_BREAK, LINE_BREAK } from '../markup/text-lines.ts'
import { withVocabulary } from '../words/vocabulary.ts'
import { isInRecipe, isMethodHeading, type TextRecipe } from './splitting.ts'

/** Keeps the lines and paragraphs of a text, and turns control characters into spaces. */
export const cleanMethod = (text: string): string =>
  text
    .split(LINE_BREAK)
    .flatMap(line => line.split(INLINE_BREAK))
    .map(line =>
      stripInvisible(line)
        .replace(/[\s\p{Cc}]+/gu, ' ')
        .trim()
    )
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim()

export const isInMethod = (line: { line: number }, { method }: TextRecipe): boolean =>
  method !== undefined && isInRecipe(line, method)

/** Returns the whole method of a pasted recipe without its heading, or an empty text. */
export function readMethod(text: string, { method }: TextRecipe, language: Language): string {
  const lines = method ? text.split(LINE_BREAK).slice(method.firstLine - 1, method.lastLine) : []
  const hasHeading = withVocabulary(language, () => isMethodHeading(lines[0] ?? ''))
  return cleanMethod(lines.slice(Number(hasHeading)).join('\n'))
}

/** Returns what a preview says about the method that it is going to keep. */
export function describeMethod(method: string, fitsRequest: boolean): FieldError {
  if (!fitsRequest) return { key: 'recipe.methodsDropped' }
  return hasMoreCodePointsThan(method, MAX_METHOD_LENGTH)
    ? { key: 'recipe.methodCut', params: { max: MAX_METHOD_LENGTH } }
    : { key: 'recipe.methodKept' }
}
