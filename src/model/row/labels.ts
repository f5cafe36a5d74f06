// How pages show a row. Nothing here is stored, exported or sent to a program.

import type { Language } from '../../i18n/languages.ts'
import { formatQuantityLabel, inflectUnit, QUANTITY_SCALE } from '../amounts/quantity.ts'
import type { Amount } from '../amounts/units.ts'
import { getShownQuantity } from '../amounts/whole-pieces.ts'
import { listDishTitles, parseStoredNeeds } from './stored-needs.ts'

type LabelledItem = Amount & { amountFact?: string; needs?: string }

/** Formats a row's quantity without its unit. One piece is shown only if it was rounded up, or is beside further amounts. */
export function formatRowQuantity(item: LabelledItem, language: Language): string {
  const isImplied = item.thousandths === QUANTITY_SCALE && item.unit === ''
  return isImplied && !(item.amountFact === 'stated' && parseStoredNeeds(item.needs)?.total[1])
    ? ''
    : formatQuantityLabel(getShownQuantity(item), item.unit, language)
}

export const formatRowQuantityLabel = (item: LabelledItem, language: Language): string =>
  formatRowQuantity(item, language) + (item.unit && ` ${inflectUnit(item.thousandths, item.unit)}`)

/** Names the recipe that a row is for, or counts them. */
export function formatRowRecipes(
  needs: string,
  t: (key: 'list.js.forRecipes' | 'list.js.forRecipeCount', params: Record<string, string | number>) => string
): string {
  const [title, ...others] = listDishTitles(parseStoredNeeds(needs)?.needs)
  if (others.length > 0) return t('list.js.forRecipeCount', { number: others.length + 1 })
  return title ? t('list.js.forRecipes', { titles: title }) : ''
}
