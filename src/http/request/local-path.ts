import type { FastifyRequest } from 'fastify'

const DUMMY_ORIGIN = 'http://here.invalid'
const MAX_PATH_LENGTH = 4000

/**
 * Normalises an untrusted path as a browser would, and returns undefined if it would leave this site. The result is
 * checked again, because removing `.` and `..` can produce a path that starts with two slashes, which means another
 * host.
 */
export function toSafeLocalPath(input: unknown): string | undefined {
  if (typeof input !== 'string' || input.length > MAX_PATH_LENGTH || !input.startsWith('/')) return undefined
  // Browsers drop tabs and line breaks, and treat a backslash as a slash, before they parse a URL.
  if (/[\p{Cc}\\]/u.test(input)) return undefined
  const path = resolvePath(input)
  return path !== undefined && !path.startsWith('//') && resolvePath(path) === path ? path : undefined
}

/** Returns the path of the page that shows this route's form, with the request's parameters filled in. */
export const findFormPagePath = ({ routeOptions, params }: FastifyRequest): string | undefined =>
  routeOptions.config.page?.replace(/:(\w+)/g, (_, name) =>
    encodeURIComponent(String((params as Record<string, unknown>)[name] ?? ''))
  )

function resolvePath(path: string): string | undefined {
  try {
    const url = new URL(path, DUMMY_ORIGIN)
    return url.origin === DUMMY_ORIGIN ? url.pathname + url.search + url.hash : undefined
  } catch {
    return undefined
  }
}
