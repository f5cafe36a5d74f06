import { type AccountContext, fetchAccountJson } from '../shared/account-request.ts'
import type { JsonObject } from '../shared/request.ts'

const TIMEOUT_MS = 10_000

/** The site rejected a request, with a message for the user, or did not respond, with an empty one. */
export class SiteError extends Error {
  /** The response's `error`; undefined without a response. */
  readonly code: unknown

  constructor({ error, message }: JsonObject) {
    super(String(message ?? ''))
    this.code = error
  }
}

/**
 * Gets JSON from the site, or posts `fields` to it.
 * @throws SiteError
 */
export async function requestJson(
  path: string,
  fields?: Record<string, string>,
  context?: AccountContext
): Promise<JsonObject> {
  const json = await fetchAccountJson(path, TIMEOUT_MS, fields, context)
  if ('error' in json || Object.keys(json).length === 0) throw new SiteError(json)
  return json
}
