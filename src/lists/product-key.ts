import type { Language } from '../i18n/languages.ts'
import { listStoredNameKeys, toNameKey } from '../model/aisles/name-key.ts'
import { createProductKey, listProductSpellings } from '../text/items/product-names.ts'

/** The server's `createProductKey`, for an input language. */
export const getProductKey = (language: Language | undefined): ReturnType<typeof createProductKey> =>
  createProductKey(toNameKey, language)

/** Returns the keys under which a list may have stored something about a name's product, the name's own first. */
export const listStoredKeys = (name: string, language: Language | undefined): string[] => [
  ...new Set(listProductSpellings(name, language).flatMap(listStoredNameKeys))
]
