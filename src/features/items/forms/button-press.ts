import type { FastifyRequest } from 'fastify'
import { getFormBody } from '../../../http/request/body-parser.ts'
import { parseListVersion } from '../../../lists/ids.ts'
import type { ButtonPress } from '../../../lists/items/service.ts'
import { getRowButtonIdempotencyKey } from './row-forms.ts'

/**
 * Reads what identifies the press of a confirmation's button. `actionParts` go into its idempotency key.
 * `offered` is the version of a message that the server rendered, and `shown` that of its page or of a script's offer.
 */
export function readButtonPress(request: FastifyRequest, ...actionParts: (string | number)[]): ButtonPress {
  const fields = getFormBody(request)
  return {
    key: getRowButtonIdempotencyKey(fields, ...actionParts),
    shownVersion: parseListVersion(fields.offered ?? fields.shown)
  }
}
