// Encrypts and signs messages. Loaded only when a site uses notifications.

import { encrypt, generateVAPIDKeys, getVapidHeaders } from 'web-push'
import { memoize } from '../shared/memoize.ts'

const ENCODING = 'aes128gcm'
/** How long a signed token is reused. It is valid for 12 hours, and Apple asks for at most one new token an hour. */
const TOKEN_REUSE_MS = 6 * 60 * 60_000
const MAX_CACHED_TOKENS = 100

interface PushRequestOptions {
  subscription: { endpoint: string; p256dh: string; auth: string }
  keys: { publicKey: string; privateKey: string }
  /** PUSH_CONTACT, or else the site's origin. */
  contact: string
  topic: string
  ttlSeconds: number
}

export const generateVapidKeys = generateVAPIDKeys

const signToken = memoize(json => {
  const { audience, subject, publicKey, privateKey } = JSON.parse(json)
  return getVapidHeaders(audience, subject, publicKey, privateKey, ENCODING).Authorization
}, MAX_CACHED_TOKENS)

/** RFC 8292 allows no HTTP URL as the contact. For `localhost`, the library would print a warning into the log. */
const toContactUrl = (contact: string): string =>
  contact.replace(/^http:/, 'https:').replace(/(?<=\/\/)localhost(?=[:/]|$)/, '127.0.0.1')

/** Builds the body and headers of the request to a push service (RFC 8030, 8291 and 8292). */
export function buildPushRequest(
  payload: object,
  { subscription, keys, contact, topic, ttlSeconds }: PushRequestOptions
): { body: Buffer; headers: Record<string, string | number> } {
  const claims = { audience: new URL(subscription.endpoint).origin, subject: toContactUrl(contact) }
  return {
    body: encrypt(subscription.p256dh, subscription.auth, JSON.stringify(payload), ENCODING).cipherText,
    headers: {
      authorization: signToken(JSON.stringify({ ...claims, ...keys, period: Math.floor(Date.now() / TOKEN_REUSE_MS) })),
      'content-type': 'application/octet-stream',
      'content-encoding': ENCODING,
      ttl: ttlSeconds,
      // A sleeping phone gets less urgent messages minutes later. Additions matter most to somebody who is in the shop.
      urgency: 'high',
      topic
    }
  }
}
