import {
  fetchBufferedWithTimeout,
  isOutageResponse,
  isOwnAppJsonErrorResponse,
  isSignedOutResponse,
  parseOwnAppJsonResponse
} from './request.ts'

const TIMEOUT_MS = 8_000

/** The version of a list's latest change. Null if the account no longer has the list. */
export interface ListIdAndVersion {
  list: number
  version: number | null
}

/**
 * Whether the application can be reached, and whether the user is signed in. `intercepted` means that something else
 * responds in its place, such as a proxy's login.
 */
export type ConnectivityAndLoginState = 'signedIn' | 'signedOut' | 'intercepted' | 'unavailable'

/**
 * Checks whether the application responds and the user is signed in. A login proxy may let health checks through, so
 * this requests a route that it guards.
 */
export async function checkConnectivityAndLogin(): Promise<{
  state: ConnectivityAndLoginState
  lists?: ListIdAndVersion[]
}> {
  const response = await fetchBufferedWithTimeout('/eventos', {
    headers: { accept: 'application/json' },
    // Following a redirect to a login on another host would fail like a lost connection.
    redirect: 'manual',
    timeoutMs: TIMEOUT_MS
  })
  if (!response) return { state: 'unavailable' }
  const { lists } = parseOwnAppJsonResponse(response)
  if (Array.isArray(lists)) return { state: 'signedIn', lists }
  if (isSignedOutResponse(response)) return { state: 'signedOut' }
  return { state: isOutageResponse(response) || isOwnAppJsonErrorResponse(response) ? 'unavailable' : 'intercepted' }
}
