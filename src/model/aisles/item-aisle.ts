// The value of an item's `aisle`.
//
//   dairy               a built-in aisle, whose id is its key
//   dairy:own-1a2b3c4d  one of the list's own aisles, after the built-in one that the item falls back to
//   own-1a2b3c4d        in a request: an own aisle, for which the server chooses the fallback

import { type Aisle, isAisle } from './aisle.ts'

/** The names that a list has given, by aisle id: those of its own aisles, and of the built-in ones that it renamed. */
export type AisleNames = ReadonlyMap<string, string>

export const OWN_AISLE_ID_PATTERN = 'own-[0-9a-f]{8}'
const OWN_AISLE_ID = new RegExp(`^${OWN_AISLE_ID_PATTERN}$`)

export const isOwnAisleId = (value: unknown): value is string => typeof value === 'string' && OWN_AISLE_ID.test(value)

export const isAisleId = (value: unknown): value is string => isAisle(value) || isOwnAisleId(value)

export const getAisleId = (aisle: string): string => aisle.slice(aisle.indexOf(':') + 1)

export const isOwnAisle = (aisle = ''): boolean => aisle.includes('own-')

/** Returns an empty string if no built-in aisle has been chosen yet. */
export function getBuiltInAisle(aisle: string): Aisle | '' {
  const key = aisle.includes(':') ? aisle.slice(0, aisle.indexOf(':')) : aisle
  return isAisle(key) ? key : ''
}

/** Returns the value for an item that goes from `aisle` to the aisle with this id. */
export function withAisleId(aisle: string, id: string): string {
  const fallback = getBuiltInAisle(aisle)
  return fallback && isOwnAisleId(id) ? `${fallback}:${id}` : id
}

/** Falls back to the built-in aisle if the list does not have the own one. */
export const toExistingAisle = (aisle: string, names: AisleNames): string =>
  isOwnAisle(aisle) && !names.has(getAisleId(aisle)) ? getBuiltInAisle(aisle) : aisle

export const withExistingAisle = <I extends { aisle: string }>(item: I, names: AisleNames): I =>
  isOwnAisle(item.aisle) ? { ...item, aisle: toExistingAisle(item.aisle, names) } : item

/** Returns an aisle as an edit form holds it while it is unchanged. The id of an own aisle is only in SEEN_AISLE_ID_FIELD. */
export const toUnchangedAisleInput = (aisle: string): string => (isOwnAisle(aisle) ? '' : aisle)

export const SEEN_AISLE_ID_FIELD = 'seen_aisle_id'
