import type english from '../../locales/en.json'

type WithoutPluralSuffix<Key> = Key extends `${infer Stem}_${Intl.LDMLPluralRule}` ? Stem : Key

/** The key of a message in locales/en.json. The forms of a plural share one, and the parameter `count` chooses. */
export type MessageKey = WithoutPluralSuffix<keyof typeof english>
export type I18nMessageParams = Record<string, string | number>

/** A message key with its parameters, to be translated later, when the reader's language is known. */
export interface MessageDescriptor {
  key: MessageKey
  params?: I18nMessageParams
  /** Further messages, which are appended as separate sentences. */
  also?: MessageDescriptor[] | undefined
}
