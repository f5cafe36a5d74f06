import { ECDH } from 'node:crypto'
import type { OutboundClient } from '../../outbound/client.ts'
import { OutboundError } from '../../outbound/errors.ts'
import type { FieldErrors, FormValidationResult } from '../../shared/form-schema.ts'

export const MAX_ENDPOINT_LENGTH = 2048
/** An uncompressed point on the curve P-256 (RFC 8291). */
const PUBLIC_KEY_BYTES = 65
const AUTH_SECRET_BYTES = 16

/** What a browser's `PushSubscription` holds. */
export interface BrowserSubscription {
  endpoint: string
  p256dh: string
  auth: string
}

function normalizeEndpoint(client: OutboundClient, text: string): string | undefined {
  try {
    const { href } = client.checkPostUrl(text).url
    return href.length <= MAX_ENDPOINT_LENGTH ? href : undefined
  } catch (error) {
    if (error instanceof OutboundError) return undefined
    throw error
  }
}

/** Returns base64 or base64url as unpadded base64url, if it has this many bytes. */
function normalizeKey(text: string, bytes: number): string | undefined {
  const key = Buffer.from(text, 'base64url')
  return /^[\w+/-]+={0,2}$/.test(text) && key.length === bytes ? key.toString('base64url') : undefined
}

function isOnCurve(publicKey: string): boolean {
  try {
    return ECDH.convertKey(publicKey, 'prime256v1', 'base64url', 'base64url', 'uncompressed') === publicKey
  } catch {
    return false
  }
}

/** Checks that a message could be encrypted for a subscription and sent to its endpoint. Contacts nothing. */
export function checkSubscription(
  client: OutboundClient,
  input: BrowserSubscription
): FormValidationResult<BrowserSubscription, keyof BrowserSubscription> {
  const endpoint = normalizeEndpoint(client, input.endpoint)
  const publicKey = normalizeKey(input.p256dh, PUBLIC_KEY_BYTES)
  const p256dh = publicKey && isOnCurve(publicKey) ? publicKey : undefined
  const auth = normalizeKey(input.auth, AUTH_SECRET_BYTES)
  if (endpoint && p256dh && auth) return { ok: true, value: { endpoint, p256dh, auth } }
  const errors: FieldErrors<keyof BrowserSubscription> = {}
  if (!endpoint) errors.endpoint = { key: 'push.invalidEndpoint' }
  if (!p256dh) errors.p256dh = { key: 'push.invalidKey' }
  if (!auth) errors.auth = { key: 'push.invalidKey' }
  return { ok: false, errors }
}
