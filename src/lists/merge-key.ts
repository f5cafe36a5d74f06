import type { Language } from '../i18n/languages.ts'
import { toProductKey } from '../model/aisles/product-key.ts'
import { createMergeKey } from '../text/product-names.ts'

/** The server's `createMergeKey`, for an input language. */
export const getMergeKey = (language: Language | undefined): ReturnType<typeof createMergeKey> =>
  createMergeKey(toProductKey, language)
