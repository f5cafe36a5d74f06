import { probeSite } from '../shared/probe.ts'
import { fetchText, isOurError, isSignedOut, readJson, type TextResponse } from '../shared/request.ts'
import type { Entry, Outcome } from './entry.ts'

const TIMEOUT_MS = 10_000
const UPLOAD_TIMEOUT_MS = 60_000

export type Delivery =
  | { kind: 'settled'; outcome: Outcome }
  | { kind: 'signedOut' }
  /** `isIntercepted`: something else responds in the application's place, such as a proxy's login. */
  | { kind: 'unavailable'; isIntercepted: boolean }
  /** The application is reachable, but this entry got no verdict from it. */
  | { kind: 'failed'; reason: string }

/** Where the CSRF token is kept. */
export interface TokenHolder {
  getToken(): string
  setToken(token: string): void
}

/** Posts an entry once. Only the application's own JSON settles it. */
export async function deliver(entry: Entry, tokens: TokenHolder): Promise<Delivery> {
  let response = await post(entry, tokens)
  if (response && readJson(response).error === 'csrf') response = await post(entry, tokens)
  if (response && isSignedOut(response)) return { kind: 'signedOut' }
  const outcome = response && readOutcome(response)
  if (outcome) return { kind: 'settled', outcome }

  const error = response && isOurError(response) ? readJson(response) : undefined
  // These affect every entry alike, except that only pictures need the folder of pictures.
  const isBusy = error && [429, 503, 504].includes(Number(response?.status)) && !/^pictures_/.test(String(error.error))
  const state = isBusy ? 'unavailable' : (await probeSite()).state
  if (state === 'signedIn' || state === 'signedOut') return { kind: 'failed', reason: String(error?.message ?? '') }
  return { kind: 'unavailable', isIntercepted: state === 'intercepted' }
}

async function post({ list, action, fields, key, account, file }: Entry, tokens: TokenHolder) {
  const body = file ? new FormData() : new URLSearchParams()
  for (const [name, value] of Object.entries({ ...fields, operation: key })) body.append(name, value)
  if (file) (body as FormData).append(file.name, file.content, file.name)
  const response = await fetchText(`${list}/${action}`, {
    method: 'POST',
    headers: { accept: 'application/json', 'x-csrf-token': tokens.getToken(), 'x-account': account },
    body,
    timeoutMs: file ? UPLOAD_TIMEOUT_MS : TIMEOUT_MS
  })
  const token = response && readJson(response).csrfToken
  if (typeof token === 'string') tokens.setToken(token)
  return response
}

function readOutcome(response: TextResponse): Outcome | undefined {
  const { csrfToken: _, ...json } = readJson(response)
  const { status, deleted, found, missing, error } = json
  if (response.ok) {
    const isOurs = ['done', 'already', 'added', 'again'].includes(status as string) || typeof deleted === 'boolean'
    const isAccepted = found !== false && !(missing as unknown[] | undefined)?.length
    return isOurs ? { isAccepted, json, at: Date.now() } : undefined
  }
  const isFinal = isOurError(response) && response.status < 500 && response.status !== 429 && error !== 'csrf'
  return isFinal ? { isAccepted: false, json, at: Date.now() } : undefined
}
