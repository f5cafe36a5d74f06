import { decodeBuffer } from 'encoding-sniffer'
import type { FetchedPage } from '../recipe.ts'

/** Browsers also obey a `<meta charset>` that comes after the first 1024 bytes. */
const MAX_SNIFFED_BYTES = 64 * 1024

/** Decodes a page by its byte order mark, its `Content-Type` or its `<meta>` element, or else as UTF-8. */
export function decodePage({ body, contentType = '' }: FetchedPage): string {
  try {
    return decodeBuffer(Buffer.from(body.buffer, body.byteOffset, body.length), {
      maxBytes: MAX_SNIFFED_BYTES,
      transportLayerEncodingLabel: /;\s*charset=["']?([\w:.-]+)/i.exec(contentType)?.[1],
      defaultEncoding: 'utf-8'
    })
  } catch (error) {
    // The Encoding Standard forbids decoding a few character sets, such as ISO-2022-KR.
    if (error instanceof RangeError) return ''
    throw error
  }
}
