import type { FastifyRequest } from 'fastify'

/**
 * Matches the suffix that compressing proxies append to an ETag: `-gzip` (Apache, Caddy, lighttpd), `--gzip` (Jetty) or
 * `;gzip`.
 */
const COMPRESSION_SUFFIX = /[-;:]{1,2}(gzip|gunzip|br|deflate|zstd)$/

/**
 * Parses `If-Match` or `If-None-Match` into `*` or the quoted ETags, as this server issued them. nginx and HAProxy
 * weaken a tag (`W/"2"`) when they compress. It still identifies one exact version, so weak tags are treated as strong.
 */
export function parseEtags(header: string): string[] | '*' {
  if (/^[\s,]*\*[\s,*]*$/.test(header)) return '*'
  return [...header.matchAll(/"([^"]*)"/g)].map(([, tag = '']) => `"${tag.replace(COMPRESSION_SUFFIX, '')}"`)
}

/** Checks whether the client already has this version of the resource. `etag` includes its quotes. */
export function matchesIfNoneMatch({ headers }: FastifyRequest, etag: string): boolean {
  const etags = parseEtags(headers['if-none-match'] ?? '')
  return etags === '*' || etags.includes(etag)
}
