/**
 * Returns `{ ...object, ...members }`, for code that every request runs. If a literal starts with a spread and then gets
 * further keys, the V8 of Node.js 20 creates new hidden classes each time, which also slows all code that reads it.
 */
export const extend = <T extends object, Members extends object>(
  object: T,
  members: Members
): Omit<T, keyof Members> & Members => Object.assign({}, object, members)
