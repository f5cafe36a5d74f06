/** Creates a function that copies these members of an object. It is four times as fast as `Object.fromEntries`. */
export function createPicker<Key extends string>(keys: readonly Key[]) {
  const empty = Object.fromEntries(keys.map(key => [key, undefined]))
  return <T extends Record<Key, unknown>>(object: T): Pick<T, Key> => {
    const picked = { ...empty } as Pick<T, Key>
    for (const key of keys) picked[key] = object[key]
    return picked
  }
}
