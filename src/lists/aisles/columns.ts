// How items and corrections store an aisle. Rows from before release 1.3 have only the column `aisle`.

import { getBuiltInAisle, isOwnAisle } from '../../model/aisles/item-aisle.ts'

type AisleColumns = Record<'aisle' | 'ownAisle', string>

export const toAisleColumns = (aisle: string): AisleColumns =>
  isOwnAisle(aisle) ? { aisle: getBuiltInAisle(aisle), ownAisle: aisle } : { aisle, ownAisle: '' }

/** Ignores an own aisle whose fallback differs from `aisle`, because a server before 1.3 moved the item. */
export const fromAisleColumns = ({ aisle, ownAisle }: AisleColumns): string =>
  ownAisle !== '' && getBuiltInAisle(ownAisle) === aisle ? ownAisle : aisle
