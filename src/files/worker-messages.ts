/** The types of the messages between a web server and its file workers. This module holds no code. */

/**
 * The reason why an uploaded picture is rejected. `kind` is an unsupported format, and `pixels` too high a resolution.
 */
export type PictureRejectionReason = 'empty' | 'kind' | 'heic' | 'broken' | 'pixels'

interface ScaledPicture {
  status: 'scaled'
  /** The picture and its thumbnail are both upright JPEGs without metadata. */
  picture: Uint8Array
  thumbnail: Uint8Array
  width: number
  height: number
  /** The hash of the original upload. */
  uploadHash: string
}

export type ScaleResult = ScaledPicture | { status: 'rejected'; reason: PictureRejectionReason }

interface Jobs {
  /** Creates the picture and its thumbnail from an upload. */
  scale: { input: { upload: Uint8Array }; result: ScaleResult }
  /** Stores files under the hashes of their content, and flushes them to disk before it returns. */
  write: { input: { folder: string; contents: Uint8Array[]; createFolder: boolean }; result: string[] }
  /** Reads a file. Returns undefined if it does not exist. */
  read: { input: { folder: string; hash: string; isShared: boolean }; result: Uint8Array | undefined }
  /** Lists up to `limit` hashes of files not modified for `olderThanMs`, in one of the 256 subfolders. */
  listOld: { input: { folder: string; shard: number; olderThanMs: number; limit: number }; result: string[] }
  /** Renames the files not modified for `olderThanMs`, and returns their hashes. */
  setAside: { input: { folder: string; hashes: string[]; olderThanMs: number }; result: string[] }
  /** Deletes the files in `hashes` that were set aside and are still old, and restores those in `toRestore`. */
  finishSweep: {
    input: { folder: string; hashes: string[]; toRestore: string[]; olderThanMs: number }
    result: undefined
  }
  /** Writes this server's marker, deletes expired markers, and returns the peers whose markers are missing. */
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

/**
 * A message from a file worker. It first reports that the job has started, so that process start-up does not count
 * against the job's timeout.
 */
export type FileWorkerReply =
  | { id: number; status: 'started' }
  | { id: number; status: 'done'; result: unknown }
  | { id: number; status: 'failed'; code: string; message: string }
