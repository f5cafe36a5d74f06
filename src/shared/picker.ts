/**
 * Compiles a function that builds an object from members or elements of another. V8 creates an object literal many
 * times as fast as it copies keys in a loop, which also turns an object with many keys into a slow hash table.
 * @param sources the keys of the result, each with its key or index in the source. They must not come from a request.
 */
export function compilePicker<Source, Result>(
  sources: readonly (readonly [key: string, source: string | number])[]
): (source: Source) => Result {
  const members = sources.map(([key, source]) => `${JSON.stringify(key)}: source[${JSON.stringify(source)}]`)
  return new Function('source', `return { ${members.join()} }`) as (source: Source) => Result
}
