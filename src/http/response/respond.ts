import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { isMessageKey, type MessageDescriptor, type TranslateFunction, translateMessage } from '../../i18n/index.ts'
import type { FieldErrors } from '../../shared/form-schema.ts'
import {
  clearCookie,
  createHmacSigner,
  deriveSigningKeys,
  type HmacSigner,
  setCookie,
  trustedCookieValues
} from '../request/cookies.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'

/** A form's validation errors, translated into the user's language. */
export interface FormErrors {
  /** Messages by field name. */
  errors: Record<string, string>
  formError: string | null
}

export const NO_ERRORS: FormErrors = { errors: {}, formError: null }

/** A page to show. Without `json`, JSON clients get the page too. */
interface PageOutcome {
  page: () => Promise<unknown>
  json?: () => unknown
}

/** A successful action, after which browsers are redirected. Without `json`, JSON clients are redirected too. */
interface RedirectOutcome {
  redirectTo: string
  flash?: FlashMessage
  /** The body of the JSON response. Its `status` defaults to 200. */
  json?: object
  status?: number
}

/** A rejected action. Browsers get the form again with the errors. */
interface RejectedOutcome {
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

type RouteOutcome = PageOutcome | RedirectOutcome | RejectedOutcome

/**
 * Sends a handler's outcome as HTML, a redirect or JSON, depending on what the client accepts. The handler must return
 * the result.
 */
export function sendRouteOutcome(request: FastifyRequest, reply: FastifyReply, outcome: RouteOutcome): unknown {
  const isJson = wantsJson(request)
  if ('error' in outcome) return sendRejection(request, reply, outcome, isJson)
  if (isJson && outcome.json !== undefined) {
    reply.header('cache-control', 'no-store')
    if (!('redirectTo' in outcome)) return outcome.json()
    const flashAction = outcome.flash?.action
    const action = flashAction && { action: translateFlashButton(getRequestTranslator(request), flashAction) }
    return reply.status(outcome.status ?? 200).send({ ...outcome.json, ...action })
  }
  if (!('redirectTo' in outcome)) return outcome.page()
  if (outcome.flash) setFlashMessage(reply, outcome.flash)
  return reply.redirect(outcome.redirectTo, 303)
}

function sendRejection(
  request: FastifyRequest,
  reply: FastifyReply,
  outcome: RejectedOutcome,
  isJson: boolean
): unknown {
  const { status, error, errors = {}, message = null, retryAfterSeconds, json, page } = outcome
  reply.status(status)
  if (retryAfterSeconds !== undefined) reply.header('retry-after', retryAfterSeconds)
  const fields = translateErrors(request, errors)
  if (!isJson) return page({ errors: fields, formError: message })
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

const FLASH_COOKIE = 'carrinho_flash'
const FLASH_MAX_AGE_SECONDS = 60

declare module 'fastify' {
  interface FastifyInstance {
    flashSigner: HmacSigner
  }
}

/**
 * A button beside a flash message. It posts one field, such as `step=7:1000` to `/carrinho/quantidade`, with a CSRF
 * token and an idempotency key.
 */
export interface FlashActionButton extends MessageDescriptor {
  path: string
  name: string
  value: string
}

export interface FlashMessage extends MessageDescriptor {
  kind: 'success' | 'info' | 'error'
  /** The version of the change that was made, and the path that undoes it. */
  undo?: { path: string; version: number }
  /** A follow-up action to offer. JSON responses carry it as `action`. */
  action?: FlashActionButton
}

/** Sets up flash messages. They travel in a signed cookie, because any web server may render the next page. */
export function registerFlashMessages(app: FastifyInstance, { config }: { config: Config }): void {
  app.decorate('flashSigner', createHmacSigner(deriveSigningKeys('flash', config.sessionSecrets)))
}

/** Converts a flash message's button to the translated form that templates and scripts use. */
export const translateFlashButton = (t: TranslateFunction, action: FlashActionButton) => {
  const { path, name, value } = action
  return { text: translateMessage(t, action), path, name, value }
}

export function setFlashMessage(reply: FastifyReply, flash: FlashMessage): void {
  const text = Buffer.from(JSON.stringify(flash)).toString('base64url')
  setCookie(reply, FLASH_COOKIE, `${text}.${reply.server.flashSigner.sign(text)}`, FLASH_MAX_AGE_SECONDS)
}

/**
 * Returns the pending flash message and clears its cookie. A cookie without a valid signature belongs to another site
 * on this host, and is left alone.
 */
export function consumeFlashMessage(request: FastifyRequest, reply: FastifyReply): FlashMessage | undefined {
  for (const value of trustedCookieValues(request, FLASH_COOKIE)) {
    const [text = '', signature = ''] = value.split('.')
    if (request.server.flashSigner.findSigningKey(text, signature) === undefined) continue
    clearCookie(reply, FLASH_COOKIE)
    const flash = JSON.parse(Buffer.from(text, 'base64url').toString()) as FlashMessage
    // An older release may have signed it, with message keys that no longer exist.
    const messages = [flash, ...(flash.also ?? []), ...(flash.action ? [flash.action] : [])]
    return messages.every(({ key }) => isMessageKey(key)) ? flash : undefined
  }
  return undefined
}
