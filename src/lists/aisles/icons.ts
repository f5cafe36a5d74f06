import type { Language } from '../../i18n/index.ts'

/** Returns the emoji that depicts an item, if one clearly does. */
export const findProductIcon = (_item: { name: string; aisle: string }, _language: Language): string | undefined =>
  undefined
