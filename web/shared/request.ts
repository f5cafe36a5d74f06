export type JsonObject = Record<string, unknown>

/** A response that was read to its end. */
export interface TextResponse {
  status: number
  ok: boolean
  headers: Headers
  text: string
  /** The path of the final URL, if the request was redirected. */
  redirectedTo: string | undefined
}

export interface RequestOptions extends RequestInit {
  /** Covers the body, too. */
  timeoutMs: number
}

export const sleep = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))

/** Spreads retries, so that many clients do not return at the same moment. */
export const withJitter = (ms: number): number => ms * (0.75 + Math.random() / 2)

/** Returns whatever responded, which may be a proxy. Undefined if no whole response arrived. */
export async function fetchText(
  url: string,
  { timeoutMs, ...options }: RequestOptions
): Promise<TextResponse | undefined> {
  // Safari has `AbortSignal.timeout` only from 16 on.
  const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), timeoutMs)
  try {
    return await readResponse(await fetch(url, { ...options, signal: controller.signal }))
  } catch {
    return undefined
  } finally {
    clearTimeout(timer)
  }
}

export async function readResponse(response: Response): Promise<TextResponse> {
  const { status, ok, headers, redirected, url } = response
  return {
    status,
    ok,
    headers,
    text: await response.text(),
    redirectedTo: redirected ? new URL(url).pathname : undefined
  }
}

/** Returns the application's response. Undefined means that the outcome is unknown, and the request may be retried. */
export async function fetchFromApp(url: string, options: RequestOptions): Promise<TextResponse | undefined> {
  const response = await fetchText(url, options)
  return response && (isAppPage(response) || hasAppJson(response)) && !isOutageResponse(response) ? response : undefined
}

/** Some CDNs set `X-Served-By` as well, so the body has to be ours, too. */
export const isAppPage = ({ headers, text }: TextResponse): boolean =>
  headers.has('x-served-by') && /<body [^>]*data-lang="/.test(text)

const hasAppJson = (response: TextResponse): boolean => Object.keys(readAppJson(response)).length > 0

/** Empty unless the body is a JSON object with our header. The caller must check for the members that it expects. */
export function readAppJson({ headers, text }: TextResponse): JsonObject {
  try {
    const json: unknown = headers.has('x-served-by') && JSON.parse(text)
    return typeof json === 'object' && json !== null ? (json as JsonObject) : {}
  } catch {
    return {}
  }
}

/** Whether the application, or a proxy that cannot reach it, reports an outage. A proxy's login page is none. */
export function isOutageResponse(response: TextResponse): boolean {
  const { status } = response
  if (status >= 502 && status <= 504) return true
  return (status === 404 || status >= 500) && !isAppPage(response) && !isAppError(response)
}

/** Each of our JSON errors has a code, and a request id or a form token. */
export function isAppError(response: TextResponse): boolean {
  const { error, requestId, csrfToken } = readAppJson(response)
  return typeof error === 'string' && typeof (requestId ?? csrfToken) === 'string'
}

export const isSignedOutResponse = (response: TextResponse): boolean =>
  response.status === 401
    ? readAppJson(response).error === 'unauthenticated'
    : response.redirectedTo === '/login' && isAppPage(response)
