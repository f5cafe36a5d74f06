/**
 * The reader's words are data, in one folder for each language. A list has folded words or phrases between commas. The
 * languages are merged, because users mix them.
 */

export type WordSet = ReadonlySet<string>

/** Merges the lists of the same name. The order of the languages and of their words is preserved. */
export function mergeWordLists<Name extends string>(...languages: Record<Name, string>[]): Record<Name, WordSet> {
  const split = (list: string) => list.split(',').flatMap(word => word.trim().replace(/\s+/g, ' ') || [])
  const names = Object.keys(languages[0] ?? {}) as Name[]
  const merged = names.map(name => [name, new Set(languages.flatMap(lists => split(lists[name])))])
  return Object.fromEntries(merged)
}

/** Returns the source of a regular expression that matches any of the words, the longest first. */
export function toPattern(words: Iterable<string>): string {
  const sorted = Array.from(words).sort((a, b) => b.length - a.length)
  return `(?:${sorted.map(word => word.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|')})`
}
