/** Returns `fallback` for a text that is not JSON. */
export function tryParseJson(text: string, fallback?: unknown): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return fallback
  }
}

/** Returns an empty array for any text that is not a JSON array. */
export function parseJsonArray(text: string): unknown[] {
  const value = tryParseJson(text)
  return Array.isArray(value) ? value : []
}
