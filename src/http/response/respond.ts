import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { isMessageKey, type MessageDescriptor, type Translate, translateMessage } from '../../i18n/index.ts'
import type { FieldErrors } from '../../shared/form-schema.ts'
import {
  clearCookie,
  createSigner,
  deriveSigningKeys,
  type Signer,
  setCookie,
  trustedCookieValues
} from '../request/cookies.ts'
import { getRequestTranslator, wantsJson } from '../request/language.ts'

/** What is wrong with a form, in the reader's language. */
export interface FormErrors {
  /** By the fields' names. */
  errors: Record<string, string>
  formError: string | null
}

export const NO_ERRORS: FormErrors = { errors: {}, formError: null }

/** There is something to see. Without `json` programs get the page. */
interface PageOutcome {
  page: () => Promise<unknown>
  json?: () => unknown
}

/** Something was done: people go on to a page. Without `json` programs do, too. */
interface RedirectOutcome {
  redirectTo: string
  flash?: Flash
  /** The answer to programs, and its status where that is not 200. */
  json?: object
  status?: number
}

/** Nothing was done: people get the form again, and are told why. */
interface RejectedOutcome {
  status: number
  /** A stable code for programs. */
  error: string
  errors?: FieldErrors
  /** What is wrong with the form as a whole. */
  message?: string | undefined
  retryAfterSeconds?: number
  /** What programs get beside it. */
  json?: object
  page: (errors: FormErrors) => Promise<unknown>
}

type RouteOutcome = PageOutcome | RedirectOutcome | RejectedOutcome

/** Answers a request: HTML for people, JSON for programs. A handler returns what this returns. */
export function respond(request: FastifyRequest, reply: FastifyReply, outcome: RouteOutcome): unknown {
  const isJson = wantsJson(request)
  if ('error' in outcome) return sendRejection(request, reply, outcome, isJson)
  if (isJson && outcome.json !== undefined) {
    reply.header('cache-control', 'no-store')
    if (!('redirectTo' in outcome)) return outcome.json()
    const flashAction = outcome.flash?.action
    const action = flashAction && { action: translateFlashAction(getRequestTranslator(request), flashAction) }
    return reply.status(outcome.status ?? 200).send({ ...outcome.json, ...action })
  }
  if (!('redirectTo' in outcome)) return outcome.page()
  if (outcome.flash) setFlash(reply, outcome.flash)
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
  // Programs send again with a fresh token, as people do with the form that they get.
  return reply.send({
    error,
    message: message ?? Object.values(fields)[0] ?? '',
    fields,
    ...json,
    csrfToken: reply.formToken()
  })
}

/** Field errors in the reader's language, as the templates and JSON answers carry them. */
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
    flashSigner: Signer
  }
}

/** A button beside a message. It posts one field, such as `step=7:1000` to `/carrinho/quantidade`, with a token and a key. */
export interface FlashAction extends MessageDescriptor {
  path: string
  name: string
  value: string
}

export interface Flash extends MessageDescriptor {
  kind: 'success' | 'info' | 'error'
  /** The change that was made, and where it can be taken back. */
  undo?: { path: string; version: number }
  /** What else one may want to do now; scripts get it as `action` in the answer. */
  action?: FlashAction
}

/** Messages for the next page, in a signed cookie: any web server may be the one that shows it. */
export function registerFlashMessages(app: FastifyInstance, { config }: { config: Config }): void {
  app.decorate('flashSigner', createSigner(deriveSigningKeys('flash', config.sessionSecrets)))
}

/** A message's button as pages and scripts have it. */
export const translateFlashAction = (t: Translate, action: FlashAction) => {
  const { path, name, value } = action
  return { text: translateMessage(t, action), path, name, value }
}

export function setFlash(reply: FastifyReply, flash: Flash): void {
  const text = Buffer.from(JSON.stringify(flash)).toString('base64url')
  setCookie(reply, FLASH_COOKIE, `${text}.${reply.server.flashSigner.sign(text)}`, FLASH_MAX_AGE_SECONDS)
}

/** The message, once. One that none of our secrets signed is another site's on this host, and stays. */
export function takeFlash(request: FastifyRequest, reply: FastifyReply): Flash | undefined {
  for (const value of trustedCookieValues(request, FLASH_COOKIE)) {
    const [text = '', signature = ''] = value.split('.')
    if (request.server.flashSigner.findSigningKey(text, signature) === undefined) continue
    clearCookie(reply, FLASH_COOKIE)
    const flash = JSON.parse(Buffer.from(text, 'base64url').toString()) as Flash
    // An older release may have signed it, and known other messages.
    const messages = [flash, ...(flash.also ?? []), ...(flash.action ? [flash.action] : [])]
    return messages.every(({ key }) => isMessageKey(key)) ? flash : undefined
  }
  return undefined
}
