// Uses the site's own forms as a browser without scripts would: reads each from its page, and posts it.

import { readFormElementValues } from '../shared/account.ts'
import { parseHtmlPage } from '../shared/dom.ts'
import {
  type BufferedHttpResponse,
  fetchOwnAppResponse,
  isSignedOutResponse,
  parseOwnAppJsonResponse
} from '../shared/request.ts'

const REQUEST_DEFAULTS = { cache: 'no-store', timeoutMs: 3_000 } as const

interface SiteResponse extends BufferedHttpResponse {
  isSignedOut: boolean
}

export interface ClusterPageJsonResponse extends SiteResponse {
  json: Record<string, unknown>
}

/**
 * Returns undefined if the site is unavailable or responds with a 5xx; it is then unknown whether the request took
 * effect.
 */
async function requestOnce(url: string, options: RequestInit): Promise<SiteResponse | undefined> {
  const response = await fetchOwnAppResponse(url, { ...REQUEST_DEFAULTS, ...options })
  return response && response.status < 500 ? { ...response, isSignedOut: isSignedOutResponse(response) } : undefined
}

async function requestJson(url: string, options: RequestInit = {}): Promise<ClusterPageJsonResponse | undefined> {
  const response = await requestOnce(url, { headers: { accept: 'application/json' }, ...options })
  return response && { ...response, json: parseOwnAppJsonResponse(response) }
}

/** Fetches a page, and returns the fields of its form that posts to `action`. */
export async function fetchFormFieldsFromPage(
  url: string,
  action = url
): Promise<{ isSignedOut: boolean; fields: Record<string, string> | undefined }> {
  const response = await requestOnce(url, { headers: { accept: 'text/html' } })
  if (!response?.ok || response.isSignedOut) return { isSignedOut: response?.isSignedOut ?? false, fields: undefined }
  const form = parseHtmlPage(response.text).querySelector<HTMLFormElement>(`main form[action="${action}"]`)
  return { isSignedOut: false, fields: form ? readFormElementValues(form) : undefined }
}

export const postFormExpectingJson = (
  url: string,
  fields: Record<string, string>
): Promise<ClusterPageJsonResponse | undefined> =>
  requestJson(url, { method: 'POST', body: new URLSearchParams(fields) })

export const fetchJsonForClusterPage = (url: string): Promise<ClusterPageJsonResponse | undefined> => requestJson(url)
