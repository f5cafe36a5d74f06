import type { FastifyRequest } from 'fastify'

/** What proxies that compress append to a tag: Apache, Caddy and lighttpd `-gzip`, Jetty `--gzip`, others `;gzip`. */
const COMPRESSION_SUFFIX = /[-;:]{1,2}(gzip|gunzip|br|deflate|zstd)$/

/**
 * The tags that `If-Match` or `If-None-Match` lists, with their quotes and as this server gave them out, or `*`. nginx and HAProxy
 * make a tag weak (`W/"2"`) when they compress. It still names one version exactly, so weak ones count like others.
 */
export function parseEtags(header: string): string[] | '*' {
  if (/^[\s,]*\*[\s,*]*$/.test(header)) return '*'
  return [...header.matchAll(/"([^"]*)"/g)].map(([, tag = '']) => `"${tag.replace(COMPRESSION_SUFFIX, '')}"`)
}

/** Whether the client has this very thing already: `tag` is its ETag, with its quotes. */
export function matchesIfNoneMatch({ headers }: FastifyRequest, etag: string): boolean {
  const etags = parseEtags(headers['if-none-match'] ?? '')
  return etags === '*' || etags.includes(etag)
}
