/** What a worker is asked to do, and what it answers. Both processes read this; it holds no code. */

/** Why an upload is refused. */
export type NotTaken = 'empty' | 'kind' | 'heic' | 'broken' | 'pixels'

export interface Scaled {
  /** Both are upright JPEGs without metadata. */
  picture: Uint8Array
  small: Uint8Array
  width: number
  height: number
  /** The hash of what was sent. */
  of: string
}

interface Jobs {
  /** Makes the picture and its thumbnail from an upload. */
  scale: { ask: { sent: Uint8Array }; answer: Scaled | { refused: NotTaken } }
  /** Keeps files under the hashes of what is in them; on the disk when it answers. */
  keep: { ask: { folder: string; contents: Uint8Array[]; make: boolean }; answer: string[] }
  /** A file; undefined where there is none. */
  read: { ask: { folder: string; hash: string; isShared: boolean }; answer: Uint8Array | undefined }
  /** Hashes of files that nobody touched for `olderThanMs`, at most `limit` of one of the folder's 256 parts. */
  old: { ask: { folder: string; part: number; olderThanMs: number; limit: number }; answer: string[] }
  /** Renames the files that nobody touched for so long, and answers with their hashes. */
  setAside: { ask: { folder: string; hashes: string[]; olderThanMs: number }; answer: string[] }
  /** Deletes the files `hashes` that were set aside and are still old, and restores `putBack`. */
  takeAway: { ask: { folder: string; hashes: string[]; putBack: string[]; olderThanMs: number }; answer: undefined }
  /** Leaves this server's mark, tells which of the others' it does not find, and forgets those of long ago. */
  mark: { ask: { folder: string; own: string; others: string[]; isNew: boolean }; answer: string[] }
}

export type JobName = keyof Jobs
export type Ask<J extends JobName> = Jobs[J]['ask']
export type Answer<J extends JobName> = Jobs[J]['answer']

export interface Order {
  id: number
  job: JobName
  ask: unknown
}

/** A worker first reports that it has begun, so that its start does not count against the job's deadline. */
export type Report =
  | { id: number; begun: true }
  | { id: number; answer: unknown }
  | { id: number; failure: { code: string; message: string } }
