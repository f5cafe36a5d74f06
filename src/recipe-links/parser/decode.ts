import { isUtf8 } from 'node:buffer'
import { decodeBuffer, getEncoding } from 'encoding-sniffer'
import type { FetchedPage } from '../recipe.ts'

/** Browsers also obey a `<meta charset>` that comes after the first 1024 bytes. */
const MAX_SNIFFED_BYTES = 64 * 1024

/** Decodes a page by its byte order mark, its `Content-Type` or its `<meta>` element, in this order. */
export function decodePage({ body, contentType = '' }: FetchedPage): string {
  const bytes = Buffer.from(body.buffer, body.byteOffset, body.length)
  const options = {
    maxBytes: MAX_SNIFFED_BYTES,
    transportLayerEncodingLabel: /;\s*charset=["']?([\w:.-]+)/i.exec(contentType)?.[1],
    defaultEncoding: isUtf8(bytes) ? 'utf-8' : 'windows-1252'
  }
  // The Encoding Standard gives this name to the character sets that must not be decoded.
  return getEncoding(bytes, options) === 'replacement' ? '' : decodeBuffer(bytes, options)
}
