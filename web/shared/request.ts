import { handleRevocation, reportsRevocation } from './revocation.ts'

export type JsonObject = Record<string, unknown>

/** An HTTP response whose body has been read completely. */
export interface BufferedHttpResponse {
  status: number
  ok: boolean
  headers: Headers
  text: string
  /** The path of the final URL, if the request was redirected. */
  redirectedTo: string | undefined
}

interface FetchOptionsWithTimeout extends RequestInit {
  /** The timeout includes reading the body. */
  timeoutMs: number
}

export const sleep = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))

/** Varies a retry delay randomly by up to 25%, so that many clients do not retry at the same moment. */
export const withJitter = (ms: number): number => ms * (0.75 + Math.random() / 2)

/**
 * Fetches a URL with a timeout and reads the body. The response may be a proxy's. Returns undefined if no complete
 * response arrived. If the response reports a revoked session, the offline copies are deleted first.
 */
export async function fetchBufferedWithTimeout(
  url: string,
  { timeoutMs, ...options }: FetchOptionsWithTimeout
): Promise<BufferedHttpResponse | undefined> {
  // Safari has `AbortSignal.timeout` only from 16 on.
  const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), timeoutMs)
  try {
    const response = await fetch(url, { ...options, signal: controller.signal })
    if (reportsRevocation(response)) await handleRevocation()
    return await bufferHttpResponse(response)
  } catch {
    return undefined
  } finally {
    clearTimeout(timer)
  }
}

export async function bufferHttpResponse(response: Response): Promise<BufferedHttpResponse> {
  const { status, ok, headers, redirected, url } = response
  return {
    status,
    ok,
    headers,
    text: await response.text(),
    redirectedTo: redirected ? new URL(url).pathname : undefined
  }
}

/**
 * Fetches a URL, and returns the response only if it comes from the application and is not an outage. Undefined means
 * that the outcome is unknown, and the request may be retried.
 */
export async function fetchOwnAppResponse(
  url: string,
  options: FetchOptionsWithTimeout
): Promise<BufferedHttpResponse | undefined> {
  const response = await fetchBufferedWithTimeout(url, options)
  return response && (isOwnAppHtmlResponse(response) || hasAppJson(response)) && !isOutageResponse(response)
    ? response
    : undefined
}

/**
 * Whether a response is an HTML page of this application. Some CDNs also set `X-Served-By`, so the body is checked too.
 */
export const isOwnAppHtmlResponse = ({ headers, text }: BufferedHttpResponse): boolean =>
  headers.has('x-served-by') && /<body [^>]*data-lang="/.test(text)

const hasAppJson = (response: BufferedHttpResponse): boolean =>
  Object.keys(parseOwnAppJsonResponse(response)).length > 0

/**
 * Parses a JSON response of this application. Returns an empty object if the body is not a JSON object or `X-Served-By`
 * is missing. The caller must check for the members that it expects.
 */
export function parseOwnAppJsonResponse({ headers, text }: BufferedHttpResponse): JsonObject {
  try {
    const json: unknown = headers.has('x-served-by') && JSON.parse(text)
    return typeof json === 'object' && json !== null ? (json as JsonObject) : {}
  } catch {
    return {}
  }
}

/** Whether the application, or a proxy that cannot reach it, reports an outage. A proxy's login page does not count. */
export function isOutageResponse(response: BufferedHttpResponse): boolean {
  const { status } = response
  if (status >= 502 && status <= 504) return true
  return (status === 404 || status >= 500) && !isOwnAppHtmlResponse(response) && !isOwnAppJsonErrorResponse(response)
}

/**
 * Whether a response is a JSON error of this application, which always has a code, and a request id or a CSRF token.
 */
export function isOwnAppJsonErrorResponse(response: BufferedHttpResponse): boolean {
  const { error, requestId, csrfToken } = parseOwnAppJsonResponse(response)
  return typeof error === 'string' && typeof (requestId ?? csrfToken) === 'string'
}

export const isSignedOutResponse = (response: BufferedHttpResponse): boolean =>
  response.status === 401
    ? parseOwnAppJsonResponse(response).error === 'unauthenticated'
    : response.redirectedTo === '/login' && isOwnAppHtmlResponse(response)
