import { DAY_MS } from '../../shared/time.ts'

/** How long an unused picture is retained, which is longer than an undo can restore it. */
export const UNUSED_PICTURE_RETENTION_MS = 31 * DAY_MS

/** Splits an item's `pictures` column into its hashes. */
export const parsePictureHashes = (pictures: string | null | undefined): string[] =>
  pictures ? pictures.split(' ').filter(isPictureHash) : []

/** Joins hashes into the value of an item's `pictures` column; null if there are none. */
export const joinPictureHashes = (hashes: readonly string[]): string | null =>
  hashes.length > 0 ? hashes.join(' ') : null

export const isPictureHash = (text: unknown): text is string => typeof text === 'string' && /^[0-9a-f]{64}$/.test(text)
