import { getTranslatorForLanguage, type Language } from '../../i18n/index.ts'
import { isAisle } from '../../model/aisles/aisle.ts'
import { formatAisle } from '../../model/aisles/labels.ts'
import type { LayoutChange } from '../../model/layout/layout.ts'

/** Describes a change of a list's aisles or shops as translated sentences without a subject. */
export function describeLayoutChange({ names, orders, renames = [] }: LayoutChange, language: Language): string {
  const t = getTranslatorForLanguage(language)
  const aboutShops = renames.flatMap(({ after }) => (after ? t('history.shopRenamed', { ...after }) : []))
  if (aboutShops.length > 0) return aboutShops.join(' ')
  const aboutNames = names.map(({ key, before, after }) => {
    const params = { before: before ?? formatAisle(key, language), after: after ?? formatAisle(key, language) }
    if (isAisle(key) || (before && after)) return t('history.aisleRenamed', params)
    return t(after ? 'history.aisleAdded' : 'history.aisleDeleted', params)
  })
  const aboutOrders = orders.map(({ before, after }) => {
    const shop = (after ?? before)?.shop || t('history.allShops')
    return t(after ? 'history.aisleOrderSet' : 'history.aisleOrderForgotten', { shop })
  })
  return [...aboutNames, ...aboutOrders].join(' ')
}
