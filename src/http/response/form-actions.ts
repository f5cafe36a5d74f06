import type { FastifyReply, FastifyRequest } from 'fastify'
import type { MessageKey, Params } from '../../i18n/index.ts'
import { digest } from '../../shared/crypto.ts'
import { notFound } from '../../shared/errors.ts'
import { type RawForm, typed } from '../../shared/form-schema.ts'
import { fieldsOf } from '../request/body-parser.ts'
import { translateFor, wantsJson } from '../request/language.ts'
import { type Reason, type RefusalTexts, refusals } from './error-map.ts'
import { respond, type Wrong } from './respond.ts'

/** What the buttons and forms of pages have in common. */

/** The key of one action. A page has a single key, so the key of an action is made of that and of what the action does. */
export const pageKey = (fields: RawForm, ...what: (string | number)[]): string | undefined => {
  const operation = typed(fields, 'operation')
  return operation === '' ? undefined : digest(operation, ...what)
}

/** Only the browser's outbox names its account. Two of its tabs may send the same request, in any order with later ones. */
export const isFromOutbox = ({ headers }: FastifyRequest): boolean => headers['x-account'] !== undefined

/** The key of a request that has one of its own, as those of the outbox do. */
export const operationOf = (request: FastifyRequest): string | undefined =>
  typed(fieldsOf(request), 'operation') || undefined

/** Looks up the code and text of a refusal; `own` replaces the text. @throws AppError not_found */
function sayWhy(reason: Reason, own: MessageKey | undefined): { error: string; key: MessageKey; params?: Params } {
  const { error, key, params }: RefusalTexts = refusals[reason]
  if (error === undefined || key === undefined) throw notFound()
  return { error, key: own ?? key, ...(params && { params }) }
}

/** A button did nothing: people read why on the page `goTo`, programs get a 409. @throws AppError not_found */
export function refuseButton(
  request: FastifyRequest,
  reply: FastifyReply,
  reason: Reason,
  { goTo, key: own }: { goTo: string; key?: MessageKey }
): unknown {
  const { error, key, params } = sayWhy(reason, own)
  if (wantsJson(request)) {
    const message = translateFor(request)(key, params)
    return respond(request, reply, { status: 409, error, message, page: async () => message })
  }
  return respond(request, reply, { goTo, flash: { kind: 'error', key, ...(params && { params }) } })
}

interface RefusedForm {
  page: (wrong: Wrong) => Promise<unknown>
  /** The field that the reason is shown at, by its name; without one it is said of the whole form. */
  field?: string
  key?: MessageKey
  json?: object
}

/** A form did nothing: people get it again with the reason, programs a 409. @throws AppError not_found */
export function refuseForm(
  request: FastifyRequest,
  reply: FastifyReply,
  reason: Reason,
  { page, field, key: own, json }: RefusedForm
): unknown {
  const { error, key, params } = sayWhy(reason, own)
  const said = { key, ...(params && { params }) }
  return respond(request, reply, {
    ...{ status: 409, error, page },
    ...(json && { json }),
    ...(field === undefined ? { message: translateFor(request)(key, params) } : { errors: { [field]: said } })
  })
}
