import type { FastifyReply, FastifyRequest } from 'fastify'

/** Whatever it is, it runs nothing and is nothing but a picture. */
const PICTURE_HEADERS = {
  'content-type': 'image/jpeg',
  'content-security-policy': "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; sandbox",
  'content-disposition': 'inline; filename="carrinho.jpg"',
  // Revalidated each time, so that a former member loses access. A matching ETag saves reading the file.
  'cache-control': 'private, no-cache',
  'accept-ranges': 'bytes'
}

export const formatPictureEtag = (hash: string): string => `"${hash}"`

/**
 * A picture that its owner asked for, or the part of it that is wanted. Where it has nothing of that, `tooFar` may throw; it
 * is told the Content-Range.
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
    const headers = { ...PICTURE_HEADERS, etag: etag, 'content-range': contentRange, 'content-length': 0 }
    return reply.status(416).headers(headers).send()
  }
  reply.headers({ ...PICTURE_HEADERS, etag: etag })
  if (byteRange === undefined) return reply.send(toBuffer(content))
  reply.status(206).header('content-range', `bytes ${byteRange.from}-${byteRange.to}/${content.length}`)
  return reply.send(toBuffer(content.subarray(byteRange.from, byteRange.to + 1)))
}

/** Answers 304: the browser has this picture already. */
export const sendPictureNotModified = (reply: FastifyReply, hash: string): FastifyReply => {
  const { 'content-type': _, ...headers } = PICTURE_HEADERS
  return reply
    .status(304)
    .headers({ ...headers, etag: formatPictureEtag(hash) })
    .send()
}

const toBuffer = ({ buffer, byteOffset, length }: Uint8Array) => Buffer.from(buffer, byteOffset, length)

/** One range, both ends included; `none`: it has nothing of that. Undefined, for several or for what is none: send it whole. */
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
