// Titles of dishes may be private, so a list that others can see gets none from elsewhere.

import type { Language } from '../../i18n/languages.ts'
import { decodeRow, listStoredDishes, type RowColumns, type RowFacts, withRow } from '../../model/row/columns.ts'
import { hideDishes } from '../../model/row/dishes.ts'
import { formatDishTitles } from '../../model/row/stored-needs.ts'

export const hasDishTitles = (item: Partial<RowFacts>): boolean => formatDishTitles(listStoredDishes(item)) !== ''

/** Also drops the titles in facts that an older program has made void. */
export const withoutDishTitles = <I extends RowColumns>(item: I, language: Language = 'en'): I =>
  item.needs || item.recipes ? withRow(item, hideDishes(decodeRow(item)), language) : item
