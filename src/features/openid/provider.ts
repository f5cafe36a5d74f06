import { setTimeout as sleep } from 'node:timers/promises'
import type * as Client from 'openid-client'
import type { OpenIdConfig } from '../../config/openid.ts'

/** What the answer is checked with: kept by the browser, as any web server may get it. */
export interface AuthorizationChecks {
  state: string
  nonce: string
  /** Of PKCE: with it alone the answer's code is worth anything. */
  verifier: string
}

/** Who somebody is at the provider. */
export interface OpenIdUser {
  issuer: string
  subject: string
  /** Undefined where the provider does not tell. */
  email: string | undefined
  /** Whether the provider has seen that they get what is sent there. */
  isEmailVerified: boolean
  name: string | undefined
  /** When they showed the provider who they are, in milliseconds since 1970, where it tells. */
  authenticatedAt: number | undefined
}

/** Why nobody is signed in. `cancelled`: they did not want to; `stale`: the answer is no longer good for anything. */
type SignInFailure = 'away' | 'cancelled' | 'stale'

/** It could not be asked, or answered wrongly. The message is for the operator, and tells of nobody. */
export class OpenIdProviderError extends Error {
  readonly outcome: SignInFailure

  constructor(outcome: SignInFailure, cause: unknown) {
    super(describeError(cause) + describeIssuerMismatch(cause))
    this.outcome = outcome
  }
}

/** All that one request waits for the provider: with the database's time it is less than balancers wait for an answer. */
const PROVIDER_TIMEOUT_SECONDS = 5
/** Its configuration is asked for again after that. */
const DISCOVERY_TTL_MS = 60 * 60_000

export type OpenIdProvider = ReturnType<typeof createOpenIdProvider>

/** @param redirectUri where it sends people back to */
export function createOpenIdProvider({ issuer, clientId, clientSecret }: OpenIdConfig, redirectUri: string) {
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

  /** Whoever comes meanwhile waits for the same answer; one that failed is forgotten. */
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
     * Where to send somebody, and what to keep until they are back.
     * @param afresh they are to show who they are, though the provider may know them still
     * @throws ProviderError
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
     * Who came back, by the query of the address that they came to.
     * @throws ProviderError
     */
    completeAuthorization: (query: string, { state, nonce, verifier }: AuthorizationChecks): Promise<OpenIdUser> =>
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
        // Many tell of an e-mail only where they are asked for it.
        const needsUserInfo =
          !toNonEmptyString(claims.email) && provider.serverMetadata().userinfo_endpoint !== undefined
        const profile = needsUserInfo ? await client.fetchUserInfo(provider, tokens.access_token, claims.sub) : claims
        return {
          issuer: claims.iss,
          subject: claims.sub,
          email: toNonEmptyString(profile.email),
          // Some write it as a text.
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

/** Stops waiting after `PATIENCE_S`. The work goes on, and the next request may use its result. @throws ProviderError */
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

/** When it is first needed: most sites have no provider. */
const loadClient = (): Promise<typeof Client> => import('openid-client')

const toNonEmptyString = (claim: unknown): string | undefined =>
  typeof claim === 'string' && claim !== '' ? claim : undefined

/** By the codes of RFC 6749. */
function classifyFailure(error: unknown): SignInFailure {
  const { error: code } = error as { error?: unknown }
  if (code === 'access_denied') return 'cancelled'
  return code === 'invalid_grant' ? 'stale' : 'away'
}

/** Keeps only codes and the library's messages: the provider's description may hold personal data. */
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
