import assert from 'node:assert/strict'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { Provider } from 'oidc-provider'
import { TestClient } from './client.ts'
import type { TestEnvVariables } from './processes.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

/** The `PUBLIC_URL` of the site under test, unless a real browser has to reach it. */
const DEFAULT_SITE_URL = 'https://lista.example'
const CLIENT = { client_id: 'carrinho', client_secret: 'a secret of the provider, 0123456789' }

/** The claims that the provider returns for a user. */
interface UserClaims {
  email?: string
  email_verified?: boolean | undefined
  name?: string
}

export interface TestOpenIdProvider {
  issuer: string
  /** The environment variables that make carrinho use this provider. */
  env: TestEnvVariables
  /** Registers a user under a login name, and returns that name. */
  add(login: string, claims: UserClaims): string
}

const LOGIN_PAGE = `<!doctype html><html lang="en"><title>Provider</title><link rel="icon" href="data:,">
<form method="post"><label>User <input name="login"></label> <button>Continue</button> <button name="cancel" value="1">Cancel</button></form></html>`

/**
 * Starts oidc-provider with a login page that needs only a user name. It listens on `localhost`, which browsers treat
 * as a different site from 127.0.0.1, where the site under test runs.
 */
export async function startTestOpenIdProvider(
  t: TestCleanupScope,
  siteUrl = DEFAULT_SITE_URL
): Promise<TestOpenIdProvider> {
  const users = new Map<string, UserClaims>()
  const server = createServer()
  await new Promise<void>(resolve => server.listen(0, 'localhost', resolve))
  registerTestCleanup(t, () => {
    server.close()
    server.closeAllConnections()
  })
  const issuer = `http://localhost:${(server.address() as AddressInfo).port}`
  const provider = new Provider(issuer, {
    clients: [{ ...CLIENT, redirect_uris: [`${siteUrl}/login/openid/callback`] }],
    claims: { email: ['email', 'email_verified'], profile: ['name'] },
    cookies: { keys: ['only the tests know this'] },
    features: { devInteractions: { enabled: false } },
    findAccount: (_, sub) => {
      const claims = users.get(sub)
      return claims && { accountId: sub, claims: () => ({ sub, ...claims }) }
    },
    // Skip the consent screen.
    async loadExistingGrant({ oidc }) {
      const grant = new oidc.provider.Grant({ accountId: oidc.session?.accountId, clientId: oidc.client?.clientId })
      grant.addOIDCScope('openid email profile')
      await grant.save()
      return grant
    }
  })
  const handleLogin = async (request: IncomingMessage, response: ServerResponse) => {
    if (request.method === 'GET') return response.setHeader('content-type', 'text/html').end(LOGIN_PAGE)
    const form = new URLSearchParams(await text(request))
    const result = form.has('cancel')
      ? { error: 'access_denied', error_description: 'they did not want to' }
      : { login: { accountId: form.get('login') ?? '' } }
    return provider.interactionFinished(request, response, result)
  }
  const handleProviderRequest = provider.callback()
  server.on('request', (request, response) =>
    request.url?.startsWith('/interaction/') ? handleLogin(request, response) : handleProviderRequest(request, response)
  )
  return {
    issuer,
    env: {
      PUBLIC_URL: siteUrl,
      OIDC_ISSUER: issuer,
      OIDC_CLIENT_ID: CLIENT.client_id,
      OIDC_CLIENT_SECRET: CLIENT.client_secret,
      OIDC_NAME: 'Escola'
    },
    add(login, claims) {
      users.set(login, claims)
      return login
    }
  }
}

/**
 * Follows an authorization URL to the provider, and logs in or cancels there. Returns the callback path that the
 * provider redirects to.
 */
export async function submitLoginAtTestProvider(
  t: TestCleanupScope,
  { issuer }: TestOpenIdProvider,
  authorizationUrl: string,
  form: { login: string } | { cancel: string }
): Promise<string> {
  assert.ok(authorizationUrl.startsWith(`${issuer}/`), `unexpected redirect to ${authorizationUrl}`)
  const browser = new TestClient(t, { url: issuer })
  const toPath = (location: string | undefined) => {
    const { pathname, search } = new URL(location ?? assert.fail('the response has no Location header'), issuer)
    return pathname + search
  }
  const page = toPath((await browser.get(toPath(authorizationUrl))).headers.location)
  assert.equal((await browser.get(page)).text, LOGIN_PAGE)
  const { headers } = await browser.postRaw(page, form)
  const { location = '' } = (await browser.get(toPath(headers.location))).headers
  assert.ok(location.startsWith(`${DEFAULT_SITE_URL}/`), `unexpected redirect to ${location}`)
  return location.slice(DEFAULT_SITE_URL.length)
}
