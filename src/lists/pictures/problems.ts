import type { FilesError, FilesProblem } from '../../files/errors.ts'
import type { MessageKey } from '../../i18n/index.ts'
import { type AppError, picturesAway, picturesOff, storageFull, tooBusy } from '../../shared/errors.ts'

const TEXTS = {
  off: 'pictures.off',
  away: 'pictures.away',
  foreign: 'pictures.away',
  full: 'pictures.full',
  busy: 'picture.busy'
} as const satisfies Record<FilesProblem, MessageKey>

/** The key of the message that explains a problem with the folder. */
export const problemText = (problem: FilesProblem) => TEXTS[problem]

/** The error for a request that cannot do without the folder. */
export function failureOf(error: FilesError): AppError {
  switch (error.problem) {
    case 'off':
      return picturesOff()
    case 'full':
      return storageFull(error)
    case 'busy':
      return tooBusy()
    default:
      return picturesAway(error)
  }
}
