import { setTimeout as sleep } from 'node:timers/promises'
import type * as Client from 'openid-client'
import type { OpenIdConfig } from '../../config/openid.ts'

/**
 * The values that the provider's callback is validated against. The browser stores them, because any web server may get
 * the callback.
 */
export interface AuthorizationChecks {
  state: string
  nonce: string
  /** The PKCE code verifier, without which the authorization code is useless. */
  verifier: string
}

/** A user's identity, as reported by the OpenID provider. */
export interface OpenIdUserClaims {
  issuer: string
  subject: string
  /** The e-mail address; undefined if the provider did not send one. */
  email: string | undefined
  /** Whether the provider has verified the e-mail address. */
  isEmailVerified: boolean
  name: string | undefined
  /** When the user last authenticated at the provider, in milliseconds since 1970; undefined if it was not reported. */
  authenticatedAt: number | undefined
}

/**
 * Why a sign-in failed. `away`: the provider is unavailable or faulty. `cancelled`: the user declined. `stale`: the
 * authorization code is no longer valid.
 */
type SignInFailure = 'away' | 'cancelled' | 'stale'

/**
 * Thrown if the provider is unreachable or returns an error or invalid response. The message is for the operator and
 * has no personal data.
 */
export class OpenIdProviderError extends Error {
  readonly outcome: SignInFailure

  constructor(outcome: SignInFailure, cause: unknown) {
    super(describeError(cause) + describeIssuerMismatch(cause))
    this.outcome = outcome
  }
}

/**
 * The total time that one request waits for the provider. Together with the database deadline it stays below the load
 * balancer's timeout.
 */
const PROVIDER_TIMEOUT_SECONDS = 5
/** How long the provider's discovery document is cached. */
const DISCOVERY_TTL_MS = 60 * 60_000

export type OpenIdClient = ReturnType<typeof createOpenIdClient>

/**
 * Creates the client for an OpenID Connect provider.
 * @param redirectUri the callback URL that the provider redirects users to
 */
export function createOpenIdClient({ issuer, clientId, clientSecret }: OpenIdConfig, redirectUri: string) {
  let cached: { configuration: Promise<Client.Configuration>; expiresAt: number } | undefined

  const discover = async (): Promise<Client.Configuration> => {
    const client = await loadClient()
    const { protocol } = new URL(issuer)
    // Basic authentication is the default for a client that was registered without a method.
    const authenticate: Client.ClientAuth = (server, ...rest) => {
      const methods = server.token_endpoint_auth_methods_supported ?? ['client_secret_basic']
      const isBasic = methods.includes('client_secret_basic')
      return (isBasic ? createBasicAuth : client.ClientSecretPost)(clientSecret)(server, ...rest)
    }
    return client.discovery(new URL(issuer), clientId, clientSecret, authenticate, {
      timeout: PROVIDER_TIMEOUT_SECONDS,
      execute: [client.enableNonRepudiationChecks, ...(protocol === 'http:' ? [client.allowInsecureRequests] : [])]
    })
  }

  /** Returns the cached discovery result. Concurrent callers share one request, and a failure is not cached. */
  const getConfiguration = (): Promise<Client.Configuration> => {
    if (cached && performance.now() < cached.expiresAt) return cached.configuration
    const entry = { configuration: discover(), expiresAt: performance.now() + DISCOVERY_TTL_MS }
    cached = entry
    entry.configuration.catch(() => {
      if (cached === entry) cached = undefined
    })
    return entry.configuration
  }

  return {
    /**
     * Builds the authorization URL, and the checks to store until the callback.
     * @param forceLogin makes the user authenticate again, even if the provider still has a session
     * @throws OpenIdProviderError
     */
    startAuthorization: (forceLogin: boolean): Promise<{ url: URL; checks: AuthorizationChecks }> =>
      withProviderTimeout(async () => {
        const [client, provider] = await Promise.all([loadClient(), getConfiguration()])
        const checks = {
          state: client.randomState(),
          nonce: client.randomNonce(),
          verifier: client.randomPKCECodeVerifier()
        }
        const url = client.buildAuthorizationUrl(provider, {
          redirect_uri: redirectUri,
          scope: 'openid email profile',
          state: checks.state,
          nonce: checks.nonce,
          code_challenge: await client.calculatePKCECodeChallenge(checks.verifier),
          code_challenge_method: 'S256',
          ...(forceLogin && { prompt: 'login', max_age: '0' })
        })
        return { url, checks }
      }),

    /**
     * Validates the callback's query string, redeems its code and returns the user's identity.
     * @throws OpenIdProviderError
     */
    completeAuthorization: (
      query: string,
      { state, nonce, verifier }: AuthorizationChecks
    ): Promise<OpenIdUserClaims> =>
      withProviderTimeout(async () => {
        const url = new URL(redirectUri)
        url.search = query
        const [client, provider] = await Promise.all([loadClient(), getConfiguration()])
        const tokens = await client.authorizationCodeGrant(provider, url, {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier
        })
        const claims = tokens.claims()
        if (!claims) throw new Error('the provider sent no ID token')
        // Many providers send the e-mail address only from the UserInfo endpoint.
        const needsUserInfo =
          !toNonEmptyString(claims.email) && provider.serverMetadata().userinfo_endpoint !== undefined
        const profile = needsUserInfo ? await client.fetchUserInfo(provider, tokens.access_token, claims.sub) : claims
        return {
          issuer: claims.iss,
          subject: claims.sub,
          email: toNonEmptyString(profile.email),
          // Some providers send it as a string.
          isEmailVerified: String(profile.email_verified) === 'true',
          name: [profile.name, claims.name, profile.preferred_username, claims.preferred_username]
            .map(toNonEmptyString)
            .find(Boolean),
          authenticatedAt: claims.auth_time === undefined ? undefined : claims.auth_time * 1000
        }
      })
  }
}

/**
 * Encodes the credentials as RFC 6749 requires, but leaves the unreserved `-._~` alone. The library escapes those too, which
 * fails at providers that do not decode the credentials, such as Google.
 */
const createBasicAuth =
  (clientSecret: string): Client.ClientAuth =>
  (_server, { client_id }, _body, headers) => {
    headers.set('authorization', `Basic ${btoa(`${formEncode(client_id)}:${formEncode(clientSecret)}`)}`)
  }

const formEncode = (text: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, character => `%${character.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')

/**
 * Stops waiting after `PROVIDER_TIMEOUT_SECONDS`. The work goes on, and the next request may use its result.
 * @throws OpenIdProviderError
 */
async function withProviderTimeout<R>(work: () => Promise<R>): Promise<R> {
  const controller = new AbortController()
  const timeout = sleep(PROVIDER_TIMEOUT_SECONDS * 1000, undefined, { signal: controller.signal }).then(() => {
    throw new Error(`no response within ${PROVIDER_TIMEOUT_SECONDS} s`)
  })
  try {
    return await Promise.race([work(), timeout])
  } catch (error) {
    throw new OpenIdProviderError(classifyFailure(error), error)
  } finally {
    controller.abort()
  }
}

/** Imports the library on first use, because most sites have no provider. */
const loadClient = (): Promise<typeof Client> => import('openid-client')

const toNonEmptyString = (claim: unknown): string | undefined =>
  typeof claim === 'string' && claim !== '' ? claim : undefined

/** Classifies an error by its RFC 6749 error code. */
function classifyFailure(error: unknown): SignInFailure {
  const { error: code } = error as { error?: unknown }
  if (code === 'access_denied') return 'cancelled'
  return code === 'invalid_grant' ? 'stale' : 'away'
}

/**
 * Describes an error by its codes and the library's messages only, because the provider's description may hold personal
 * data.
 */
function describeError(error: unknown): string {
  const { code, error: oauthError, message, cause } = error as Record<string, unknown>
  const summary = [code, oauthError, message].filter(part => typeof part === 'string').join(': ')
  return (cause instanceof Error ? `${summary}: ${describeError(cause)}` : summary).slice(0, 300)
}

/** The `cause` that the library attaches to a failed comparison. */
interface Comparison {
  expected?: unknown
  attribute?: string
  claim?: string
  body?: { issuer?: unknown }
  claims?: { iss?: unknown }
  parameters?: URLSearchParams
  cause?: Comparison
}

/** Names both URLs if the discovery document, the callback or the ID token has an unexpected issuer. Empty otherwise. */
function describeIssuerMismatch(error: unknown): string {
  const { expected, attribute, claim, body, claims, parameters, cause } = error as Comparison
  if (typeof expected !== 'string') return cause ? describeIssuerMismatch(cause) : ''
  const actual = attribute === 'issuer' ? body?.issuer : claim === 'iss' ? claims?.iss : parameters?.get('iss')
  return actual && actual !== expected ? `: expected issuer ${expected}, got ${String(actual).slice(0, 200)}` : ''
}
