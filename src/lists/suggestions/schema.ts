/** Parses a form value as milliseconds since 1970. Returns undefined if it is malformed. */
export function parseEpochMs(raw: unknown): number | undefined {
  const text = typeof raw === 'number' ? String(raw) : raw
  return typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : undefined
}
