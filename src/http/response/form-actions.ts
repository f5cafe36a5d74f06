import type { FastifyReply, FastifyRequest } from 'fastify'
import type { I18nMessageParams, MessageKey } from '../../i18n/index.ts'
import { computeSha256Digest } from '../../shared/crypto.ts'
import { notFoundError } from '../../shared/errors.ts'
import { type RawFormValues, rawValue } from '../../shared/form-schema.ts'
import { getFormBody } from '../request/body-parser.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'
import { ERROR_MAP, type ErrorMapEntry, type ServiceRejectionReason } from './error-map.ts'
import { type FormErrors, sendRedirect, sendRejection } from './respond.ts'

/** Helpers shared by the handlers of page buttons and forms. */

/**
 * Derives an action's idempotency key from the page's single key and the action's parameters. Returns undefined if the
 * form has no key.
 */
export const formIdempotencyKey = (fields: RawFormValues, ...actionParts: (string | number)[]): string | undefined => {
  const operation = rawValue(fields, 'operation')
  return operation === '' ? undefined : computeSha256Digest(operation, ...actionParts)
}

/**
 * Detects a write from the browser's outbox: no other write carries `X-Account`. Two tabs may send the same request, in
 * any order with later ones.
 */
export const isFromBrowserOutbox = ({ headers }: FastifyRequest): boolean => headers['x-account'] !== undefined

/**
 * Returns the `operation` field unchanged, for requests that have their own idempotency key, such as those from the
 * outbox.
 */
export const getRawFormIdempotencyKey = (request: FastifyRequest): string | undefined =>
  rawValue(getFormBody(request), 'operation') || undefined

/**
 * Looks up the error code and message for a rejection. `overrideKey` replaces the message.
 * @throws AppError not_found if the reason has no page message
 */
function describeRejection(
  reason: ServiceRejectionReason,
  overrideKey: MessageKey | undefined
): { error: string; key: MessageKey; params?: I18nMessageParams } {
  const { error, key, params }: ErrorMapEntry = ERROR_MAP[reason]
  if (error === undefined || key === undefined) throw notFoundError()
  return { error, key: overrideKey ?? key, ...(params && { params }) }
}

/**
 * Rejects a button's action: redirects a browser to `redirectTo` with an error message, or sends 409 as JSON.
 * @throws AppError not_found if the reason has no page message
 */
export function rejectAction(
  reply: FastifyReply,
  reason: ServiceRejectionReason,
  { redirectTo, ...override }: { redirectTo: string; key?: MessageKey; params?: I18nMessageParams }
): unknown {
  const { request } = reply
  const { error, key, params = override.params } = describeRejection(reason, override.key)
  if (wantsJson(request)) {
    const message = getRequestTranslator(request)(key, params)
    return sendRejection(reply, { status: 409, error, message, page: async () => message })
  }
  return sendRedirect(reply, { redirectTo, flash: { kind: 'error', key, ...(params && { params }) } })
}

interface RejectFormOptions {
  page: (errors: FormErrors) => Promise<unknown>
  /** The name of the field at which the error is shown. Without it, the error applies to the whole form. */
  field?: string
  key?: MessageKey
  params?: I18nMessageParams
  json?: object
}

/**
 * Rejects a form with status 409: renders it again with the error, or sends the error as JSON.
 * @throws AppError not_found if the reason has no page message
 */
export function rejectForm(
  reply: FastifyReply,
  reason: ServiceRejectionReason,
  { page, field, json, ...override }: RejectFormOptions
): unknown {
  const { request } = reply
  const { error, key, params = override.params } = describeRejection(reason, override.key)
  const fieldError = { key, ...(params && { params }) }
  return sendRejection(reply, {
    status: 409,
    error,
    page,
    ...(json && { json }),
    ...(field === undefined
      ? { message: getRequestTranslator(request)(key, params) }
      : { errors: { [field]: fieldError } })
  })
}
