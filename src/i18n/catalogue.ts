import type { ptCatalogue } from './pt.ts'

/** A text; `{name}` in it is a parameter. A pair is chosen by the parameter `count`. */
export type MessageTemplate = string | { readonly one: string; readonly other: string }
/** The same keys in another language. */
export type Translations<Portuguese> = { readonly [K in keyof Portuguese]: MessageTemplate }

export type MessageParams = Record<string, string | number>
export type MessageKey = keyof typeof ptCatalogue
export type MessageCatalogue = Translations<typeof ptCatalogue>

/** A message that is put into words where its reader's language is known. */
export interface MessageDescriptor {
  key: MessageKey
  params?: MessageParams
  /** Further sentences. */
  also?: MessageDescriptor[] | undefined
}
