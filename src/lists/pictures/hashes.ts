/** Pictures that an item may have, and those of an account, with the ones that were removed within a month. */
export const MAX_PICTURES_PER_ITEM = 3
export const MAX_PICTURES_PER_ACCOUNT = 500
/** An unused picture is kept for longer than an undo can bring it back. */
export const UNUSED_PICTURE_RETENTION_MS = 31 * 24 * 60 * 60_000
/** The largest upload, before it is scaled down. */
export const MAX_UPLOAD_MB = 32

/** The hashes in an item's `pictures`. */
export const parsePictureHashes = (pictures: string | null | undefined): string[] =>
  pictures ? pictures.split(' ').filter(isPictureHash) : []

/** The value of an item's `pictures` for these hashes. */
export const joinPictureHashes = (hashes: readonly string[]): string | null =>
  hashes.length > 0 ? hashes.join(' ') : null

export const isPictureHash = (text: unknown): text is string => typeof text === 'string' && /^[0-9a-f]{64}$/.test(text)
