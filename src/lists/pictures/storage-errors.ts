import type { FileStoreError, FileStoreFailureReason } from '../../files/errors.ts'
import type { MessageKey } from '../../i18n/index.ts'
import {
  type AppError,
  pictureStorageUnavailableError,
  picturesDisabledError,
  serverBusyError,
  storageFullError
} from '../../shared/errors.ts'

const MESSAGE_KEYS = {
  off: 'pictures.off',
  away: 'pictures.away',
  foreign: 'pictures.away',
  full: 'pictures.full',
  busy: 'picture.busy'
} as const satisfies Record<FileStoreFailureReason, MessageKey>

/** Returns the message key that explains a problem with the picture folder. */
export const getPictureStorageMessageKey = (problem: FileStoreFailureReason) => MESSAGE_KEYS[problem]

/** Converts a failure of the picture folder into the error for a request that needs the folder. */
export function toPictureStorageError(error: FileStoreError): AppError {
  switch (error.problem) {
    case 'off':
      return picturesDisabledError()
    case 'full':
      return storageFullError(error)
    case 'busy':
      return serverBusyError()
    default:
      return pictureStorageUnavailableError(error)
  }
}
