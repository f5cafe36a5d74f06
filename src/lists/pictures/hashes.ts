/** Pictures that an item may have, and those of an account, with the ones that were removed within a month. */
export const MAX_OF_ITEM = 3
export const MAX_OF_ACCOUNT = 500
/** An unused picture is kept for longer than an undo can bring it back. */
export const KEEP_UNNAMED_MS = 31 * 24 * 60 * 60_000
/** The largest upload, before it is scaled down. */
export const MAX_SENT_MB = 32

/** The hashes in an item's `pictures`. */
export const hashesIn = (pictures: string | null | undefined): string[] =>
  pictures ? pictures.split(' ').filter(isHash) : []

/** The value of an item's `pictures` for these hashes. */
export const joined = (hashes: readonly string[]): string | null => (hashes.length > 0 ? hashes.join(' ') : null)

export const isHash = (text: unknown): text is string => typeof text === 'string' && /^[0-9a-f]{64}$/.test(text)
