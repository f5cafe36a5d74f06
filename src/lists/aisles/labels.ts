import { getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { isAisle } from './aisle.ts'

/** Returns an aisle's name as users read it; empty for an item that has none. */
export const formatAisle = (aisle: string, language: Language): string =>
  isAisle(aisle) ? getTranslatorForLanguage(language)(`aisle.${aisle}`) : ''
