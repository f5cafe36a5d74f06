import assert from 'node:assert/strict'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { Provider } from 'oidc-provider'
import { Client } from './client.ts'
import type { Env } from './processes.ts'
import { defer, type Scope } from './scope.ts'

/** Where the site under test says that it is, unless a browser really goes there. */
const DEFAULT_SITE_URL = 'https://lista.example'
const CLIENT = { client_id: 'carrinho', client_secret: 'a secret of the provider, 0123456789' }

/** What the provider tells of somebody. */
interface UserClaims {
  email?: string
  email_verified?: boolean | undefined
  name?: string
}

export interface OpenIdProvider {
  issuer: string
  /** What makes carrinho use it. */
  env: Env
  /** Somebody whom it knows from now on, by what they type there, which is returned. */
  add(login: string, claims: UserClaims): string
}

const LOGIN_PAGE = `<!doctype html><html lang="en"><title>Provider</title><link rel="icon" href="data:,">
<form method="post"><label>User <input name="login"></label> <button>Continue</button> <button name="cancel" value="1">Cancel</button></form></html>`

/**
 * oidc-provider on a port of its own, with a page that asks who one is and believes it. It is another site than the one under test:
 * browsers tell `localhost` from 127.0.0.1.
 */
export async function startOpenIdProvider(t: Scope, siteUrl = DEFAULT_SITE_URL): Promise<OpenIdProvider> {
  const users = new Map<string, UserClaims>()
  const server = createServer()
  await new Promise<void>(resolve => server.listen(0, 'localhost', resolve))
  defer(t, () => {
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
    // Nobody is asked what the site may know.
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
 * Goes to the provider by the address that our site led to, and says there who one is, or cancels. Returns the path on our site to
 * which it sends people back.
 */
export async function completeProviderLogin(
  t: Scope,
  { issuer }: OpenIdProvider,
  authorizationUrl: string,
  form: { login: string } | { cancel: string }
): Promise<string> {
  assert.ok(authorizationUrl.startsWith(`${issuer}/`), `unexpected redirect to ${authorizationUrl}`)
  const browser = new Client(t, { url: issuer })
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
