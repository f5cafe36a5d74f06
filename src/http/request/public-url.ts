import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'

/**
 * Returns the site's base URL for links that are used outside it: PUBLIC_URL, or else the request's `Origin`.
 * `Host` is never used, because any client can forge it. Returns an empty string if neither is known, which makes the
 * link a path.
 */
export function getPublicBaseUrl({ publicUrl }: Pick<Config, 'publicUrl'>, { headers }: FastifyRequest): string {
  if (publicUrl !== undefined) return publicUrl
  const { origin } = headers
  return origin !== undefined && /^https?:\/\/[^/]+$/.test(origin) ? origin : ''
}
