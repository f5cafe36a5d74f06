import { MAX_ITEM_NAMES_PER_SHOP_ORDER } from '../../model/shops/item-order-from-trips.ts'
import type { ReorderTarget } from './schema.ts'

/**
 * Moves one name among the displayed names, and returns the order to store. Previously unordered names join it only if
 * they precede an ordered name. Returns undefined if the new position is beyond what an order can hold.
 */
export function moveInOrder(
  shown: readonly string[],
  ordered: readonly string[],
  name: string,
  target: ReorderTarget,
  toKey: (name: string) => string
): string[] | undefined {
  const key = toKey(name)
  const spelled = shown.find(other => toKey(other) === key) ?? name
  const names = shown.filter(other => toKey(other) !== key)
  const index = target === 'end' ? -1 : names.findIndex(other => toKey(other) === toKey(target.before))
  names.splice(index < 0 ? names.length : index, 0, spelled)

  const countUpToLast = (keys: ReadonlySet<string>) => names.findLastIndex(other => keys.has(toKey(other))) + 1
  // "Any shop", the empty name, would come first if the order did not name it.
  const requiredCount = countUpToLast(new Set([key, '']))
  if (requiredCount > MAX_ITEM_NAMES_PER_SHOP_ORDER) return undefined
  const count = Math.max(requiredCount, countUpToLast(new Set(ordered.map(toKey))))
  return names.slice(0, Math.min(count, MAX_ITEM_NAMES_PER_SHOP_ORDER))
}
