/** What a worker is asked to do, and what it answers. Both processes read this; it holds no code. */

/** Why an upload is refused. */
export type PictureRejection = 'empty' | 'kind' | 'heic' | 'broken' | 'pixels'

export interface ScaledPicture {
  /** Both are upright JPEGs without metadata. */
  picture: Uint8Array
  thumbnail: Uint8Array
  width: number
  height: number
  /** The hash of what was sent. */
  uploadHash: string
}

interface Jobs {
  /** Makes the picture and its thumbnail from an upload. */
  scale: { input: { upload: Uint8Array }; result: ScaledPicture | { refused: PictureRejection } }
  /** Keeps files under the hashes of what is in them; on the disk when it answers. */
  write: { input: { folder: string; contents: Uint8Array[]; createFolder: boolean }; result: string[] }
  /** A file; undefined where there is none. */
  read: { input: { folder: string; hash: string; isShared: boolean }; result: Uint8Array | undefined }
  /** Hashes of files that nobody touched for `olderThanMs`, at most `limit` of one of the folder's 256 parts. */
  listOld: { input: { folder: string; shard: number; olderThanMs: number; limit: number }; result: string[] }
  /** Renames the files that nobody touched for so long, and answers with their hashes. */
  setAside: { input: { folder: string; hashes: string[]; olderThanMs: number }; result: string[] }
  /** Deletes the files `hashes` that were set aside and are still old, and restores `putBack`. */
  finishSweep: {
    input: { folder: string; hashes: string[]; toRestore: string[]; olderThanMs: number }
    result: undefined
  }
  /** Leaves this server's mark, tells which of the others' it does not find, and forgets those of long ago. */
  writeMarker: { input: { folder: string; ownId: string; peerIds: string[]; isNew: boolean }; result: string[] }
}

export type FileJobName = keyof Jobs
export type JobInput<J extends FileJobName> = Jobs[J]['input']
export type JobResult<J extends FileJobName> = Jobs[J]['result']

export interface JobMessage {
  id: number
  job: FileJobName
  input: unknown
}

/** A worker first reports that it has begun, so that its start does not count against the job's deadline. */
export type WorkerMessage =
  | { id: number; started: true }
  | { id: number; result: unknown }
  | { id: number; failure: { code: string; message: string } }
