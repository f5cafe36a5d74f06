// The JSON in an item's field `needs`. This is apart from columns.ts, because the script of a first visit reads it.

import type { Amounts } from '../amounts/sums.ts'
import type { Need } from './row.ts'

/** Its members must never be renamed. */
export interface StoredNeeds {
  needs: readonly Need[]
  /** The total that the item's quantity and note show. If they show another, an older program has edited them. */
  total: Amounts
  /** The lines of the note that look like amounts, and are words. */
  literal?: readonly string[] | undefined
}

/** The field is empty if the household alone needs the item, and its other fields say how much. */
export const parseStoredNeeds = (needs: string | undefined): StoredNeeds | undefined =>
  needs ? JSON.parse(needs) : undefined

export const listDishTitles = (needs: readonly Need[] = []): string[] => [
  ...new Set(needs.flatMap(({ dish }) => dish?.title || []))
]

export const formatDishTitles = (needs: readonly Need[]): string => listDishTitles(needs).join(' · ')
