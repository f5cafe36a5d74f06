import type { FastifyReply, FastifyRequest } from 'fastify'
import type { MessageKey, MessageParams } from '../../i18n/index.ts'
import { computeDigest } from '../../shared/crypto.ts'
import { notFoundError } from '../../shared/errors.ts'
import { type RawForm, rawValue } from '../../shared/form-schema.ts'
import { getFormBody } from '../request/body-parser.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'
import { ERROR_MAP, type ErrorMapEntry, type RejectionReason } from './error-map.ts'
import { type FormErrors, respond } from './respond.ts'

/** What the buttons and forms of pages have in common. */

/** The key of one action. A page has a single key, so the key of an action is made of that and of what the action does. */
export const formIdempotencyKey = (fields: RawForm, ...actionParts: (string | number)[]): string | undefined => {
  const operation = rawValue(fields, 'operation')
  return operation === '' ? undefined : computeDigest(operation, ...actionParts)
}

/** Only the browser's outbox names its account. Two of its tabs may send the same request, in any order with later ones. */
export const isFromOutbox = ({ headers }: FastifyRequest): boolean => headers['x-account'] !== undefined

/** The key of a request that has one of its own, as those of the outbox do. */
export const getRequestIdempotencyKey = (request: FastifyRequest): string | undefined =>
  rawValue(getFormBody(request), 'operation') || undefined

/** Looks up the code and text of a refusal; `own` replaces the text. @throws AppError not_found */
function describeRejection(
  reason: RejectionReason,
  overrideKey: MessageKey | undefined
): { error: string; key: MessageKey; params?: MessageParams } {
  const { error, key, params }: ErrorMapEntry = ERROR_MAP[reason]
  if (error === undefined || key === undefined) throw notFoundError()
  return { error, key: overrideKey ?? key, ...(params && { params }) }
}

/** A button did nothing: people read why on the page `goTo`, programs get a 409. @throws AppError not_found */
export function rejectAction(
  request: FastifyRequest,
  reply: FastifyReply,
  reason: RejectionReason,
  { redirectTo, key: overrideKey }: { redirectTo: string; key?: MessageKey }
): unknown {
  const { error, key, params } = describeRejection(reason, overrideKey)
  if (wantsJson(request)) {
    const message = getRequestTranslator(request)(key, params)
    return respond(request, reply, { status: 409, error, message, page: async () => message })
  }
  return respond(request, reply, { redirectTo, flash: { kind: 'error', key, ...(params && { params }) } })
}

interface RejectFormOptions {
  page: (errors: FormErrors) => Promise<unknown>
  /** The field that the reason is shown at, by its name; without one it is said of the whole form. */
  field?: string
  key?: MessageKey
  json?: object
}

/** A form did nothing: people get it again with the reason, programs a 409. @throws AppError not_found */
export function rejectForm(
  request: FastifyRequest,
  reply: FastifyReply,
  reason: RejectionReason,
  { page, field, key: overrideKey, json }: RejectFormOptions
): unknown {
  const { error, key, params } = describeRejection(reason, overrideKey)
  const fieldError = { key, ...(params && { params }) }
  return respond(request, reply, {
    ...{ status: 409, error, page },
    ...(json && { json }),
    ...(field === undefined
      ? { message: getRequestTranslator(request)(key, params) }
      : { errors: { [field]: fieldError } })
  })
}
