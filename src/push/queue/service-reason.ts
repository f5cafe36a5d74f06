import type { OutboundResponse } from '../../outbound/client.ts'
import { truncate } from '../../shared/text.ts'

const MAX_REASON_LENGTH = 200
/** Shorter parts of an endpoint, such as `send` and `v2`, identify no device. */
const MIN_SECRET_LENGTH = 6
const WORD = /[^\s"'(),;]+/g
const URL_OR_TOKEN = /:\/\/|[\w+/=%.-]{20}/
/** Apple's reasons, such as `VapidPublicKeyMismatch`, can be as long as a token. */
const ERROR_NAME = /^([A-Z][a-z]{2,})+$/

/** Returns the message of a JSON error, or else the whole text. */
function extractMessage(text: string): string {
  try {
    const { reason, message, error } = JSON.parse(text)
    return [reason, message, error?.message, error].find(value => typeof value === 'string') ?? text
  } catch {
    return text
  }
}

/**
 * Returns a push service's explanation of an error as one short line for the log, or ''. A service may quote the request,
 * so URLs, tokens and the parts of the endpoint are left out.
 */
export function readServiceReason({ headers, body }: OutboundResponse, endpoint: string): string {
  const { hostname, pathname, searchParams } = new URL(endpoint)
  const secrets = [hostname, ...pathname.split('/'), ...searchParams.values()].filter(
    ({ length }) => length >= MIN_SECRET_LENGTH
  )
  const isSecret = (word: string) =>
    secrets.some(secret => word.includes(secret)) || (URL_OR_TOKEN.test(word) && !ERROR_NAME.test(word))
  // Microsoft explains errors in a header.
  const text = String(headers['x-wns-error-description'] ?? extractMessage(body.toString()))
  const line = text.replace(/(<[^<>]*>|[\p{Z}\p{C}])+/gu, ' ').trim()
  const redacted = line.replace(WORD, word => (isSecret(word) ? '…' : word))
  return truncate(redacted, MAX_REASON_LENGTH)
}
