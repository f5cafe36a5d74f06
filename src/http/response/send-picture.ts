import type { FastifyReply, FastifyRequest } from 'fastify'

/** The response headers for a picture. They make a browser treat the content only as a picture and never execute it. */
const PICTURE_HEADERS = {
  'content-type': 'image/jpeg',
  'content-security-policy': "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; sandbox",
  'content-disposition': 'inline; filename="carrinho.jpg"',
  // Revalidated on every use, so that a former member loses access. A matching ETag avoids reading the file.
  'cache-control': 'private, no-cache',
  'accept-ranges': 'bytes'
}

export const formatPictureEtag = (hash: string): string => `"${hash}"`

/**
 * Sends a JPEG, or the requested byte range of it. For an unsatisfiable range it sends 416, unless
 * `onUnsatisfiableRange` throws. That callback receives the `Content-Range` value.
 */
export function sendJpeg(
  request: FastifyRequest,
  reply: FastifyReply,
  hash: string,
  content: Uint8Array,
  onUnsatisfiableRange?: (contentRange: string) => never
): FastifyReply {
  const etag = formatPictureEtag(hash)
  const { range, 'if-range': ifRange } = request.headers
  const byteRange =
    range === undefined || (ifRange !== undefined && ifRange !== etag) ? undefined : parseRange(range, content.length)
  if (byteRange === 'none') {
    const contentRange = `bytes */${content.length}`
    onUnsatisfiableRange?.(contentRange)
    const headers = { ...PICTURE_HEADERS, etag, 'content-range': contentRange, 'content-length': 0 }
    return reply.status(416).headers(headers).send()
  }
  reply.headers({ ...PICTURE_HEADERS, etag })
  if (byteRange === undefined) return reply.send(toBuffer(content))
  reply.status(206).header('content-range', `bytes ${byteRange.from}-${byteRange.to}/${content.length}`)
  return reply.send(toBuffer(content.subarray(byteRange.from, byteRange.to + 1)))
}

/** Sends 304 for a picture that the browser has already cached. */
export const sendPictureNotModified = (reply: FastifyReply, hash: string): FastifyReply => {
  const { 'content-type': _, ...headers } = PICTURE_HEADERS
  return reply
    .status(304)
    .headers({ ...headers, etag: formatPictureEtag(hash) })
    .send()
}

const toBuffer = ({ buffer, byteOffset, length }: Uint8Array) => Buffer.from(buffer, byteOffset, length)

/**
 * Parses a single byte range, with both ends inclusive. Returns `none` if it is unsatisfiable, and undefined for
 * several ranges or an invalid header, which means sending the whole file.
 */
function parseRange(header: string, size: number): { from: number; to: number } | 'none' | undefined {
  const [, first, last] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(header.trim()) ?? []
  if (first === undefined || last === undefined || (first === '' && last === '')) return undefined
  if (first === '') {
    const count = Math.min(Number(last), size)
    return count === 0 ? 'none' : { from: size - count, to: size - 1 }
  }
  const from = Number(first)
  const to = last === '' ? size - 1 : Math.min(Number(last), size - 1)
  if (last !== '' && Number(last) < from) return undefined
  return from >= size ? 'none' : { from, to }
}
