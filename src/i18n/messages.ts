// Merges a language's file with those that it falls back to.

import type { MessageKey } from './catalogue.ts'
import { getPluralLocale, type Language, listFallbackLanguages } from './languages.ts'
import { LOCALE_FILES, type LocaleFile } from './locale-files.ts'

/** Literal text at even indexes, and parameter names at odd ones. */
export type Pattern = readonly string[]

export interface Message {
  /** A message that is no plural has only `other`. A category that is missing uses that form too. */
  forms: Partial<Record<Intl.LDMLPluralRule, Pattern>> & { other: Pattern }
  /** For a plural, the locale whose rules choose the form: that of the file that the text comes from. */
  pluralLocale?: string
}

export const PLACEHOLDER = /\{\{ *(\w+) *\}\}/g
const PLURAL_SUFFIX = /_(zero|one|two|few|many|other)$/

/** Splits a file's key into the message's key and, for a plural, its category. */
export function parseFileKey(fileKey: string): { key: string; category: Intl.LDMLPluralRule | undefined } {
  const [key = '', category] = fileKey.split(PLURAL_SUFFIX)
  return { key, category: category as Intl.LDMLPluralRule | undefined }
}

const english = LOCALE_FILES.get('en') as LocaleFile

export const isMessageKey = (value: unknown): value is MessageKey =>
  typeof value === 'string' &&
  !PLURAL_SUFFIX.test(value) &&
  (Object.hasOwn(english, value) || Object.hasOwn(english, `${value}_other`))

/** Returns every message of a language by its key. What English lacks is ignored. */
export function mergeMessages(language: Language, files = LOCALE_FILES): Map<string, Message> {
  const messages = new Map<string, Message>()
  for (const source of listFallbackLanguages(language).reverse()) {
    for (const [fileKey, text] of Object.entries(files.get(source) ?? {})) {
      const { key, category } = parseFileKey(fileKey)
      if (!Object.hasOwn(english, category ? `${key}_other` : key)) continue
      const forms = { ...messages.get(key)?.forms, [category ?? 'other']: text.split(PLACEHOLDER) } as Message['forms']
      messages.set(key, category ? { forms, pluralLocale: getPluralLocale(source) } : { forms })
    }
  }
  return messages
}
