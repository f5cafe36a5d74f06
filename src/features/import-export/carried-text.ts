import { promisify } from 'node:util'
import { constants, deflateRaw, inflateRaw } from 'node:zlib'
import type { FastifyReply } from 'fastify'
import { getSignedInAccount } from '../../http/auth/require-login.ts'
import { getFormBody } from '../../http/request/body-parser.ts'
import type { UploadLimiter } from '../../http/request/uploads.ts'
import { MAX_IMPORT_BYTES, MAX_IMPORTED_EXPORT_BYTES } from '../../model/limits.ts'
import { serverBusyError } from '../../shared/errors.ts'
import { rawValue } from '../../shared/form-schema.ts'

/**
 * The preview's form carries the imported text to the next request. A long text travels compressed in a hidden field,
 * because escaping it for a text area could make it eleven times as large.
 */

export const PACKED_TEXT_FIELD = 'packed'
const MAX_EDITABLE_LENGTH = 1_000_000

/** Returns the values of the text area and of the hidden field, one of which is empty. */
export async function toCarriedText(text: string): Promise<{ text: string; packed: string }> {
  if (text.length <= MAX_EDITABLE_LENGTH) return { text, packed: '' }
  const compressed = await promisify(deflateRaw)(text, { level: constants.Z_BEST_SPEED })
  return { text: '', packed: compressed.toString('base64url') }
}

/**
 * Returns the text of the request's hidden field; empty if there is none, or if it is damaged or too large.
 * @throws AppError busy if the server has no memory for it now
 */
export async function unpackCarriedText({ request, raw }: FastifyReply, limiter: UploadLimiter): Promise<string> {
  const packed = rawValue(getFormBody(request), PACKED_TEXT_FIELD)
  const options = { maxOutputLength: MAX_IMPORTED_EXPORT_BYTES }
  const bytes = await promisify(inflateRaw)(Buffer.from(packed, 'base64url'), options).catch(() => undefined)
  if (!bytes?.length) return ''
  // The request has reserved only its own size.
  if (!limiter.tryReserve(getSignedInAccount(request).id, Math.max(0, bytes.length - packed.length), raw))
    throw serverBusyError()
  return bytes.toString()
}

/** The text that a form may have besides the compressed one. It may be longer than its file: its lines end with CRLF. */
const MAX_FORM_TEXT_LENGTH = 2 * MAX_IMPORT_BYTES

/** Returns whether a form has more text than a page could repeat. The compressed text needs no escaping. */
export const hasTooMuchText = (fields: unknown): boolean =>
  Object.entries(fields ?? {}).reduce(
    (sum, [name, value]) =>
      typeof value !== 'string' || (name === PACKED_TEXT_FIELD && !/[^\w-]/.test(value)) ? sum : sum + value.length,
    0
  ) > MAX_FORM_TEXT_LENGTH
