import { getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { type AisleNames, getAisleId, getBuiltInAisle, isOwnAisle } from './item-aisle.ts'

/**
 * Returns an aisle's name as users read it; empty for an item that has none. Without the list's `names`, it is the
 * standard name of the built-in aisle.
 */
export function formatAisle(aisle: string, language: Language, names?: AisleNames): string {
  const name = names?.get(getAisleId(aisle))
  if (name !== undefined) return name
  const t = getTranslatorForLanguage(language)
  if (names && isOwnAisle(aisle)) return t('aisles.deletedAisle')
  const key = getBuiltInAisle(aisle)
  return key && t(`aisle.${key}`)
}
