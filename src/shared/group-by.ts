/** Groups values by a key, in their order. Node.js 20 lacks `Map.groupBy`. */
export function groupBy<T, K>(values: readonly T[], toKey: (value: T, index: number) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>()
  for (let index = 0; index < values.length; index++) {
    const value = values[index] as T
    const key = toKey(value, index)
    const group = groups.get(key)
    if (group) group.push(value)
    else groups.set(key, [value])
  }
  return groups
}
