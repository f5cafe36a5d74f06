import type { OutboundClient } from '../outbound/client.ts'
import { OutboundError, type OutboundFailure } from '../outbound/errors.ts'
import { type FetchedPage, MAX_PAGE_MB } from './recipe.ts'

const REASON_BY_FAILURE = {
  invalid: 'invalidLink',
  forbidden: 'linkNotAllowed',
  unreachable: 'siteFailed',
  tooManyRedirects: 'siteFailed',
  timeout: 'siteTimeout',
  tooLarge: 'pageTooLarge'
} as const satisfies Record<OutboundFailure, string>

const REFUSAL_STATUSES = [401, 402, 403, 406, 429, 451]
const NOT_FOUND_STATUSES = [404, 410]
const PAGE_CONTENT_TYPE = /^(?:text\/|application\/xhtml)/i

interface FetchOptions {
  timeoutMs: number
  signal: AbortSignal | undefined
  acceptLanguage: string | undefined
}

export interface FetchRejection {
  status: (typeof REASON_BY_FAILURE)[OutboundFailure] | 'siteRefused' | 'pageNotFound' | 'noRecipe'
}

/** Converts an `OutboundError` to a rejection, and rethrows any other error. */
export function toFetchRejection(error: unknown): FetchRejection {
  if (error instanceof OutboundError) return { status: REASON_BY_FAILURE[error.failure] }
  throw error
}

export async function fetchPage(
  client: OutboundClient,
  url: string,
  { timeoutMs, signal, acceptLanguage }: FetchOptions
): Promise<{ status: 'done'; page: FetchedPage } | FetchRejection> {
  try {
    const { status, headers, body } = await client.get(url, {
      timeoutMs,
      signal,
      maxBytes: MAX_PAGE_MB * 1024 * 1024,
      headers: {
        accept: 'text/html,application/xhtml+xml,*/*;q=0.1',
        ...(acceptLanguage && { 'accept-language': acceptLanguage })
      }
    })
    if (REFUSAL_STATUSES.includes(status)) return { status: 'siteRefused' }
    if (NOT_FOUND_STATUSES.includes(status)) return { status: 'pageNotFound' }
    if (status >= 300) return { status: 'siteFailed' }
    const contentType = headers['content-type']
    if (contentType && !PAGE_CONTENT_TYPE.test(contentType)) return { status: 'noRecipe' }
    return { status: 'done', page: { body, contentType } }
  } catch (error) {
    return toFetchRejection(error)
  }
}
