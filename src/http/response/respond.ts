// Sends a page route's response as HTML, a redirect or JSON, depending on what the client accepts. The handler must
// return the result.

import type { FastifyReply, FastifyRequest } from 'fastify'
import type { FieldErrors } from '../../shared/form-schema.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'
import { type FlashMessage, getFlashButtons, setFlashMessage, translateFlashButton } from './flash.ts'

/** A form's validation errors, translated into the user's language. */
export interface FormErrors {
  /** Messages by field name. */
  errors: Record<string, string>
  formError: string | null
}

export const NO_ERRORS: FormErrors = { errors: {}, formError: null }

/** The spelling of each status in the JSON of page routes. Clients depend on it, so it must not change. */
const JSON_STATUSES = {
  applied: 'done',
  replayed: 'already',
  allDuplicates: 'again',
  added: 'added',
  deleted: 'deleted',
  member: 'member'
} as const

/** The JSON body after a successful action. Its `status` is sent as `JSON_STATUSES` spells it. */
export type ActionJson = { status?: keyof typeof JSON_STATUSES; [member: string]: unknown }

/** A page to show, and what JSON clients get instead. */
interface PageOutcome {
  page: () => Promise<unknown>
  json: () => unknown
}

/** A successful action, after which browsers are redirected. Without `json`, JSON clients are redirected too. */
interface RedirectOutcome {
  redirectTo: string
  flash?: FlashMessage
  json?: ActionJson
  /** The HTTP status of the JSON response. The default is 200. */
  status?: number
}

/** A rejected action. Browsers get the form again with the errors. */
export interface RejectedOutcome {
  status: number
  /** A stable error code for JSON responses. */
  error: string
  errors?: FieldErrors
  /** An error that applies to the whole form. */
  message?: string | undefined
  retryAfterSeconds?: number
  /** Extra members for the JSON response. */
  json?: object
  page: (errors: FormErrors) => Promise<unknown>
}

export function sendPage(reply: FastifyReply, { page, json }: PageOutcome): unknown {
  if (!wantsJson(reply.request)) return page()
  reply.header('cache-control', 'no-store')
  return json()
}

export function sendRedirect(reply: FastifyReply, { redirectTo, flash, json, status = 200 }: RedirectOutcome): unknown {
  const { request } = reply
  if (!wantsJson(request) || !json) {
    if (flash) setFlashMessage(reply, flash)
    return reply.redirect(redirectTo, 303)
  }
  const buttons = flash ? getFlashButtons(flash) : []
  const [action, ...moreActions] = buttons.map(button => translateFlashButton(getRequestTranslator(request), button))
  reply.status(status).header('cache-control', 'no-store')
  return reply.send({
    ...json,
    ...(json.status && { status: JSON_STATUSES[json.status] }),
    ...(action && { action, shown: flash?.shown }),
    ...(moreActions.length > 0 && { moreActions })
  })
}

export function sendRejection(reply: FastifyReply, outcome: RejectedOutcome): unknown {
  const { request } = reply
  const { status, error, errors = {}, message = null, retryAfterSeconds, json, page } = outcome
  reply.status(status)
  if (retryAfterSeconds !== undefined) reply.header('retry-after', retryAfterSeconds)
  const fields = translateErrors(request, errors)
  if (!wantsJson(request)) return page({ errors: fields, formError: message })
  reply.header('cache-control', 'no-store')
  // Include a fresh CSRF token for the retry, as the re-rendered form would.
  return reply.send({
    error,
    message: message ?? Object.values(fields)[0] ?? '',
    fields,
    ...json,
    csrfToken: reply.formToken()
  })
}

/** Translates field errors into the user's language, for templates and JSON responses. */
function translateErrors(request: FastifyRequest, errors: FieldErrors): Record<string, string> {
  const t = getRequestTranslator(request)
  const texts: Record<string, string> = {}
  for (const [field, error] of Object.entries(errors)) if (error) texts[field] = t(error.key, error.params)
  return texts
}
