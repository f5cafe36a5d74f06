import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'
import { isOwnDeviceHost } from '../../shared/local-network.ts'
import { isHttps } from '../request/https.ts'

/**
 * Headers for every response: same-origin resources only, no inline scripts, no framing, and no access to the camera or
 * similar devices. A constant table is used because @fastify/helmet rebuilds the headers for each response.
 */
export const SECURITY_HEADERS = {
  'content-security-policy':
    "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy':
    'accelerometer=(), camera=(), display-capture=(), geolocation=(), gyroscope=(), magnetometer=(), microphone=(), midi=(), payment=(), usb=()',
  // Not no-referrer, which makes browsers send `Origin: null` with the site's own forms.
  'referrer-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY'
}

const YEAR_SECONDS = 365 * 24 * 60 * 60

const HSTS_HEADER_VALUES: Record<Config['hsts'], string | undefined> = {
  off: undefined,
  on: `max-age=${YEAR_SECONDS}`,
  subdomains: `max-age=${YEAR_SECONDS}; includeSubDomains`
}

/**
 * Creates a function that returns a response's `Strict-Transport-Security` header, or undefined. A browser applies it to
 * every port of the host name. So PUBLIC_URL alone does not cause it if the name probably has other, plain ports: if it
 * is localhost, or comes with a port.
 */
export function createHstsChooser({ hsts, publicUrl }: Config): (request: FastifyRequest) => string | undefined {
  const url = publicUrl === undefined ? undefined : new URL(publicUrl)
  const isHostShared = url !== undefined && (url.port !== '' || isOwnDeviceHost(url.hostname))
  return request =>
    isHttps(request) && !(request.isHttpsInferred && isHostShared) ? HSTS_HEADER_VALUES[hsts] : undefined
}
