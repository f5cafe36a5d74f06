import type { OutboundClient, OutboundResponse } from '../../outbound/client.ts'
import { OutboundError } from '../../outbound/errors.ts'
import { hasInvalidHost } from '../subscriptions/invalid-endpoints.ts'
import { readServiceReason } from './service-reason.ts'

export const SEND_TIMEOUT_MS = 10_000

/** Why an attempt failed. `gone`: the subscription no longer exists. `rejected`: the same request would fail again. */
export interface DeliveryFailure {
  reason: 'gone' | 'rejected' | 'forbidden' | 'throttled' | 'unavailable'
  /** The HTTP status, or what prevented a response. */
  detail: number | string
  /** The push service's own explanation, without secrets. */
  serviceReason?: string
  /** Set if the message should be retried: the least wait that the push service asked for, or 0. */
  retryAfterMs?: number
}

/** Parses `Retry-After`, which holds seconds or a date. Returns 0 for anything else. */
function parseRetryAfterMs(header = ''): number {
  const waitMs = /^\d+$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now()
  return waitMs > 0 ? waitMs : 0
}

function classifyError({ status, headers }: OutboundResponse): DeliveryFailure {
  if (status === 404 || status === 410) return { reason: 'gone', detail: status }
  const retryAfterMs = parseRetryAfterMs(headers['retry-after'])
  // Microsoft's service throttles with 406.
  if (status === 406 || status === 429) return { reason: 'throttled', detail: status, retryAfterMs }
  if (status === 408 || status >= 500) return { reason: 'unavailable', detail: status, retryAfterMs }
  return { reason: 'rejected', detail: status }
}

/**
 * Posts a message to its push service. Returns undefined if the service accepted it.
 * @throws the signal's reason
 */
export async function deliver(
  client: OutboundClient,
  endpoint: string,
  { body, headers }: { body: Buffer; headers: Record<string, string | number> },
  signal: AbortSignal
): Promise<DeliveryFailure | undefined> {
  if (hasInvalidHost(endpoint)) return { reason: 'gone', detail: 'invalid' }
  try {
    const response = await client.post(endpoint, body, { headers, timeoutMs: SEND_TIMEOUT_MS, signal })
    if (response.status >= 200 && response.status < 300) return undefined
    const serviceReason = readServiceReason(response, endpoint)
    return { ...classifyError(response), ...(serviceReason && { serviceReason }) }
  } catch (error) {
    if (!(error instanceof OutboundError)) throw error
    const { failure, code = failure } = error
    if (failure === 'forbidden') return { reason: 'forbidden', detail: code }
    return { reason: 'unavailable', detail: code, retryAfterMs: 0 }
  }
}
