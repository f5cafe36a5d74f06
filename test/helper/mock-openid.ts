import { createSign, generateKeyPairSync, randomUUID } from 'node:crypto'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import type { TestEnvVariables } from './processes.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'

/**
 * The client id that the mock provider expects. The credentials are shaped like Google's, and the secret contains a `~`
 * as Entra ID's do.
 */
const CLIENT_ID = '1234-abc_def.apps.example.com'
const CLIENT_SECRET = 'GOCSPX-a_b.c~0123456789'

export type MockOpenIdClaims = Record<string, unknown>

export interface NonConformingOpenIdMock {
  issuer: string
  env: TestEnvVariables
  /** Overrides members of the discovery document. */
  metadata: Record<string, unknown>
  /** The Basic credentials of the last token request, as they were sent. */
  credentials: string
  /** Approves an authorization request, and returns the callback's path. The ID token will have these claims. */
  authorize(url: string | undefined, claims: MockOpenIdClaims): string
}

const encode = (json: object): string => Buffer.from(JSON.stringify(json)).toString('base64url')

/**
 * Starts an OpenID provider with the deviations that oidc-provider cannot be configured to have: it compares Basic
 * credentials without decoding them, ignores `prompt` and `max_age`, and sends only the claims that it is given.
 */
export async function startNonConformingOpenIdMock(t: TestCleanupScope): Promise<NonConformingOpenIdMock> {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const grants = new Map<string, MockOpenIdClaims>()
  const server = createServer(async (request, response) => {
    const [status, json] = await handle(request)
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json))
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  registerTestCleanup(t, () => {
    server.close()
    server.closeAllConnections()
  })
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`

  function signToken(claims: MockOpenIdClaims): string {
    const iat = Math.floor(Date.now() / 1000)
    const content = `${encode({ alg: 'ES256' })}.${encode({ iss: issuer, aud: CLIENT_ID, iat, exp: iat + 600, ...claims })}`
    const signature = createSign('sha256').update(content).sign({ key: privateKey, dsaEncoding: 'ieee-p1363' })
    return `${content}.${signature.toString('base64url')}`
  }

  async function handle(request: IncomingMessage): Promise<[status: number, json: object]> {
    const [, authorization = ''] = request.headers.authorization?.split(' ') ?? []
    if (request.url === '/jwks') return [200, { keys: [publicKey.export({ format: 'jwk' })] }]
    if (request.url === '/userinfo') return [200, { sub: grants.get(authorization)?.sub }]
    if (request.url === '/token') {
      mock.credentials = Buffer.from(authorization, 'base64').toString()
      if (mock.credentials !== `${CLIENT_ID}:${CLIENT_SECRET}`) return [401, { error: 'invalid_client' }]
      const code = new URLSearchParams(await text(request)).get('code') ?? ''
      return [200, { token_type: 'Bearer', access_token: code, id_token: signToken(grants.get(code) ?? {}) }]
    }
    return [
      200,
      {
        issuer,
        authorization_endpoint: `${issuer}/authorize`,
        token_endpoint: `${issuer}/token`,
        userinfo_endpoint: `${issuer}/userinfo`,
        jwks_uri: `${issuer}/jwks`,
        id_token_signing_alg_values_supported: ['ES256'],
        token_endpoint_auth_methods_supported: ['client_secret_post', 'client_secret_basic'],
        ...mock.metadata
      }
    ]
  }

  const mock: NonConformingOpenIdMock = {
    issuer,
    env: {
      PUBLIC_URL: 'https://lista.example',
      OIDC_ISSUER: issuer,
      OIDC_CLIENT_ID: CLIENT_ID,
      OIDC_CLIENT_SECRET: CLIENT_SECRET,
      OIDC_NAME: 'Escola'
    },
    metadata: {},
    credentials: '',
    authorize(url, claims) {
      const { searchParams } = new URL(String(url))
      const code = randomUUID()
      grants.set(code, { nonce: searchParams.get('nonce'), ...claims })
      return `/login/openid/callback?${new URLSearchParams({ code, state: searchParams.get('state') ?? '' })}`
    }
  }
  return mock
}
