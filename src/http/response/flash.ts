import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import {
  isMessageKey,
  type MessageDescriptor,
  type MessageKey,
  type TranslateFunction,
  translateMessage
} from '../../i18n/index.ts'
import { createHmacSigner, deriveSigningKeys, type HmacSigner } from '../../shared/signing.ts'
import { clearCookie, setCookie, trustedCookieValues } from '../request/cookies.ts'

const FLASH_COOKIE = 'carrinho_flash'
const FLASH_MAX_AGE_SECONDS = 60
/** Browsers drop a cookie of over 4 KB, and a proxy may reject a response whose headers together pass that. */
const MAX_ENCODED_LENGTH = 3200

declare module 'fastify' {
  interface FastifyInstance {
    flashSigner: HmacSigner
  }
}

/** A new button's key starts with `offer.`, by which test/http/extended/stale-buttons.test.ts finds it. */
type FlashButtonKey = Extract<MessageKey, `offer.${string}` | 'list.anywhere' | 'recipe.get' | 'recipes.replace'>

/**
 * A button beside a flash message. It posts one field, such as `step=7:1000` to `/carrinho/quantidade`, with a CSRF
 * token and an idempotency key.
 */
export interface FlashActionButton extends MessageDescriptor {
  key: FlashButtonKey
  path: string
  name: string
  value: string
}

export type FlashButtonLabel = Pick<FlashActionButton, 'key' | 'params'>

export interface FlashMessage extends MessageDescriptor {
  kind: 'success' | 'info' | 'error'
  /** The version of the change that was made, the path that undoes it, and further fields to post there. */
  undo?: { path: string; version: number; fields?: Record<string, string> | undefined }
  /** A follow-up action to offer. JSON responses carry it as `action`. */
  action?: FlashActionButton
  /** Less urgent actions. JSON responses carry them as `moreActions`. */
  moreActions?: FlashActionButton[]
  /** The list's version when these were offered, which they post too. JSON responses carry it as `shown`. */
  shown?: number | undefined
  /** After a Clear, its version and the path that takes what was paid. */
  payment?: { path: string; version: number }
}

/** Sets up flash messages. They travel in a signed cookie, because any web server may render the next page. */
export function registerFlashMessages(app: FastifyInstance, { config }: { config: Config }): void {
  app.decorate('flashSigner', createHmacSigner(deriveSigningKeys('flash', config.sessionSecrets)))
}

export const getFlashButtons = ({ action, moreActions = [] }: FlashMessage): FlashActionButton[] =>
  action ? [action, ...moreActions] : []

/** Converts a flash message's button to the translated form that templates and scripts use. */
export const translateFlashButton = (t: TranslateFunction, action: FlashActionButton) => {
  const { path, name, value } = action
  return { text: translateMessage(t, action), path, name, value }
}

/** Encodes a message. If it is too long, it loses its follow-up buttons, and then its last sentences. */
function encodeFlashMessage(flash: FlashMessage): string {
  const text = Buffer.from(JSON.stringify(flash)).toString('base64url')
  if (text.length <= MAX_ENCODED_LENGTH) return text
  const { action, moreActions, ...message } = flash
  if (action) return encodeFlashMessage(moreActions ? { ...message, action } : message)
  return message.also?.length ? encodeFlashMessage({ ...message, also: message.also.slice(0, -1) }) : text
}

export function setFlashMessage(reply: FastifyReply, flash: FlashMessage): void {
  const text = encodeFlashMessage(flash)
  setCookie(reply, FLASH_COOKIE, `${text}.${reply.server.flashSigner.sign(text)}`, FLASH_MAX_AGE_SECONDS)
}

/** A cookie without a valid signature belongs to another site on this host, and is ignored. */
function findSignedFlashMessage(request: FastifyRequest): FlashMessage | undefined {
  for (const value of trustedCookieValues(request, FLASH_COOKIE)) {
    const [text = '', signature = ''] = value.split('.')
    if (request.server.flashSigner.findSigningKey(text, signature) === undefined) continue
    return JSON.parse(Buffer.from(text, 'base64url').toString()) as FlashMessage
  }
  return undefined
}

/** Returns the message key of the pending flash message, or ''. It tells a page what the user has just done. */
export const getPendingFlashKey = (request: FastifyRequest): string => findSignedFlashMessage(request)?.key ?? ''

/** Returns the pending flash message and clears its cookie. A prefetch leaves it for the page that the user will see. */
export function consumeFlashMessage(request: FastifyRequest, reply: FastifyReply): FlashMessage | undefined {
  if (request.headers.purpose === 'prefetch') return undefined
  const flash = findSignedFlashMessage(request)
  if (!flash) return undefined
  clearCookie(reply, FLASH_COOKIE)
  // An older release may have signed it, with message keys that no longer exist.
  const messages = [flash, ...(flash.also ?? []), ...getFlashButtons(flash)]
  return messages.every(({ key }) => isMessageKey(key)) ? flash : undefined
}
