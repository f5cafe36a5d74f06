import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

/** Normalising a text takes time quadratic in its combining marks: 30,000 take seconds. */
export const MAX_NORMALIZED_MARKS = 2000

/**
 * Watches `String.prototype.normalize` in this process. The returned function gives the most combining marks in any
 * long text that was normalised since its last call. `t.mock` is not used, because it keeps every call in memory.
 */
export function watchNormalizedMarks(t: TestCleanupScope): () => number {
  const { normalize } = String.prototype
  let most = 0
  String.prototype.normalize = function (this: string, form?: string) {
    if (this.length > MAX_NORMALIZED_MARKS) most = Math.max(most, this.replace(/\P{M}+/gu, '').length)
    return normalize.call(this, form)
  }
  registerTestCleanup(t, () => {
    String.prototype.normalize = normalize
  })
  return () => {
    const count = most
    most = 0
    return count
  }
}
