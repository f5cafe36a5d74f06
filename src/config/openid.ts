import { type EnvReader, quoteEnvValueForError, quoteUrlHidingCredentials } from './env-reader.ts'

/** The settings of the OpenID Connect provider that users may sign in with. */
export interface OpenIdConfig {
  /** The provider's URL, from which its configuration is discovered. */
  issuer: string
  clientId: string
  clientSecret: string
  /** The provider's name on the sign-in button. */
  name: string
  /** This site's public URL, to which the provider redirects users back. */
  siteUrl: string
}

const MAX_PROVIDER_NAME_LENGTH = 40

/**
 * Reads the OIDC_* variables. Returns undefined if no provider is configured.
 * @param siteUrl PUBLIC_URL; undefined if it is missing, or invalid and already reported
 */
export function readOpenIdConfig(reader: EnvReader, siteUrl: string | undefined): OpenIdConfig | undefined {
  const name = reader.text('OIDC_NAME')
  if (name !== undefined && (name.length > MAX_PROVIDER_NAME_LENGTH || /\p{C}/u.test(name))) {
    reader.fail(
      `OIDC_NAME: got ${quoteEnvValueForError(name)}, expects the display name of the provider, up to ${MAX_PROVIDER_NAME_LENGTH} characters`
    )
  }
  const issuer = reader.text('OIDC_ISSUER')
  const clientId = reader.text('OIDC_CLIENT_ID')
  const clientSecret = reader.text('OIDC_CLIENT_SECRET')
  const values = { OIDC_ISSUER: issuer, OIDC_CLIENT_ID: clientId, OIDC_CLIENT_SECRET: clientSecret }
  const names = Object.keys(values)
  const missing = names.filter(name => values[name as keyof typeof values] === undefined)
  if (missing.length === names.length) return undefined
  for (const name of missing) reader.fail(`${name}: missing, expects all of ${names.join(', ')}, or none`)
  if (reader.text('PUBLIC_URL') === undefined) {
    reader.fail(
      'PUBLIC_URL: missing, expects the public URL of the site, to which the provider of OIDC_ISSUER redirects'
    )
  }
  const url = issuer === undefined ? undefined : readIssuer(reader, issuer)
  if (!url || !issuer || !clientId || !clientSecret || !siteUrl) return undefined
  return { issuer, clientId, clientSecret, name: name ?? url.hostname, siteUrl }
}

const isLoopbackHost = (host: string) => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(host)

function readIssuer(reader: EnvReader, issuer: string): URL | undefined {
  const url = URL.canParse(issuer) ? new URL(issuer) : undefined
  const isSafe = url?.protocol === 'https:' || (url?.protocol === 'http:' && isLoopbackHost(url.hostname))
  if (url && isSafe && !url.username && !url.search && !url.hash) return url
  reader.fail(
    `OIDC_ISSUER: got ${quoteUrlHidingCredentials(issuer)}, expects the provider's address, as in https://id.example/realms/familia`
  )
  return undefined
}
