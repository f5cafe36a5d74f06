import type { FileStoreError, FileStoreProblem } from '../../files/errors.ts'
import type { MessageKey } from '../../i18n/index.ts'
import {
  type AppError,
  picturesDisabledError,
  picturesUnavailableError,
  serverBusyError,
  storageFullError
} from '../../shared/errors.ts'

const MESSAGE_KEYS = {
  off: 'pictures.off',
  away: 'pictures.away',
  foreign: 'pictures.away',
  full: 'pictures.full',
  busy: 'picture.busy'
} as const satisfies Record<FileStoreProblem, MessageKey>

/** The key of the message that explains a problem with the folder. */
export const getStorageProblemKey = (problem: FileStoreProblem) => MESSAGE_KEYS[problem]

/** The error for a request that cannot do without the folder. */
export function toPictureStorageError(error: FileStoreError): AppError {
  switch (error.problem) {
    case 'off':
      return picturesDisabledError()
    case 'full':
      return storageFullError(error)
    case 'busy':
      return serverBusyError()
    default:
      return picturesUnavailableError(error)
  }
}
