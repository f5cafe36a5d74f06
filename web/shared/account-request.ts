import { readAccountIdFromPage, setCsrfTokenInAllForms } from './account.ts'
import { querySelectorOrThrow } from './dom.ts'
import { fetchOwnAppResponse, type JsonObject, parseOwnAppJsonResponse } from './request.ts'

/** The account for which a request is sent, and where its CSRF token is kept. */
export interface AccountContext {
  getAccountId(): string
  getToken(): string
  setToken(token: string): void
}

const pageContext: AccountContext = {
  getAccountId: readAccountIdFromPage,
  getToken: () => querySelectorOrThrow<HTMLInputElement>(document, '[name="csrf_token"]').value,
  setToken: setCsrfTokenInAllForms
}

async function send(
  context: AccountContext,
  url: string,
  timeoutMs: number,
  fields?: Record<string, string>
): Promise<JsonObject> {
  const response = await fetchOwnAppResponse(url, {
    // With `x-account`, the server rejects the request if another account has signed in since this page was loaded.
    headers: { accept: 'application/json', 'x-csrf-token': context.getToken(), 'x-account': context.getAccountId() },
    timeoutMs,
    ...(fields && { method: 'POST', body: new URLSearchParams(fields) })
  })
  const json = response ? parseOwnAppJsonResponse(response) : {}
  if (typeof json.csrfToken === 'string') context.setToken(json.csrfToken)
  return json
}

/**
 * Gets JSON for an account, or posts `fields`, without the outbox. Repeats the request only to renew the CSRF
 * token. Without a response, returns an empty object.
 */
export async function fetchAccountJson(
  url: string,
  timeoutMs: number,
  fields?: Record<string, string>,
  context = pageContext
): Promise<JsonObject> {
  const json = await send(context, url, timeoutMs, fields)
  return json.error === 'csrf' ? send(context, url, timeoutMs, fields) : json
}
