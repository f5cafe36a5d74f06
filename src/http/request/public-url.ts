import type { FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'

/**
 * Where people reach this site, for links that leave it: PUBLIC_URL, or what the browser says of the page whose form it sent.
 * `Host` is never asked, which anybody can write. Empty where neither is known: the link is a path then.
 */
export function getPublicUrl({ publicUrl }: Pick<Config, 'publicUrl'>, { headers }: FastifyRequest): string {
  if (publicUrl !== undefined) return publicUrl
  const { origin } = headers
  return origin !== undefined && /^https?:\/\/[^/]+$/.test(origin) ? origin : ''
}
