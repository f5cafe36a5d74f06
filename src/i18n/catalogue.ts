import type { ptCatalogue } from './pt/index.ts'

/**
 * A translated text with `{name}` placeholders, or a singular and plural pair that is chosen by the parameter `count`.
 */
export type I18nMessageTemplate = string | { readonly one: string; readonly other: string }
/** A translation of a set of Portuguese texts, which must have the same keys. */
export type Translations<Portuguese> = { readonly [K in keyof Portuguese]: I18nMessageTemplate }

export type I18nMessageParams = Record<string, string | number>
export type MessageKey = keyof typeof ptCatalogue
export type MessageCatalogue = Translations<typeof ptCatalogue>

/** A message key with its parameters, to be translated later, when the reader's language is known. */
export interface MessageDescriptor {
  key: MessageKey
  params?: I18nMessageParams
  /** Further messages, which are appended as separate sentences. */
  also?: MessageDescriptor[] | undefined
}
