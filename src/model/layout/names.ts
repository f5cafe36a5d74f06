// A list's aisles and their names.

import { memoize } from '../../shared/memoize.ts'
import { foldCaseAndAccents } from '../../shared/text.ts'
import { AISLES } from '../aisles/aisle.ts'
import { type AisleNames, isOwnAisleId } from '../aisles/item-aisle.ts'

export const listOwnAisleIds = (names: AisleNames): string[] => Array.from(names.keys()).filter(isOwnAisleId)

/**
 * Returns the ids of all of a list's aisles in an order, by default the usual one. Those that the order lacks come at
 * its end, but before a final `other`.
 */
export function listAisleIds(names: AisleNames, order: readonly string[] = AISLES): string[] {
  const unplaced = new Set([...AISLES, ...listOwnAisleIds(names)])
  const ids = order.filter(id => unplaced.delete(id))
  ids.splice(ids[ids.length - 1] === 'other' ? -1 : ids.length, 0, ...unplaced)
  return ids
}

/** An import compares each of its thousands of names with all of a list's, of which there are fewer than 100. */
const foldName = memoize(foldCaseAndAccents, 1000)

/** Finds the aisle to which a list has given this name, in any spelling. */
export function findAisleIdByName(names: AisleNames, name: string): string | undefined {
  const folded = foldName(name)
  for (const [id, other] of names) if (foldName(other) === folded) return id
  return undefined
}
