import sharp from 'sharp'
import { hashOf } from './folder.ts'
import type { NotTaken, Scaled } from './jobs.ts'

/** Enough for cameras of 50 megapixels. It bounds memory, as a progressive or interlaced picture is decoded whole. */
const MAX_PIXELS = 8192 * 6144
const SIDE = 1600
const SMALL_SIDE = 240

// Allows only JPEG, PNG and WebP. The library could also read SVG, PDF and more.
sharp.block({ operation: ['VipsForeignLoad'] })
sharp.unblock({
  operation: ['VipsForeignLoadJpegBuffer', 'VipsForeignLoadPngBuffer', 'VipsForeignLoadWebpBuffer']
})
sharp.cache(false)
sharp.concurrency(1)

/** Judges by the first bytes, as the sender chooses the file's name and its content type. */
function kindOf(sent: Uint8Array): 'taken' | NotTaken {
  if (sent.length === 0) return 'empty'
  const head = Buffer.from(sent.subarray(0, 12)).toString('latin1')
  if (head.startsWith('\xff\xd8\xff') || head.startsWith('\x89PNG\r\n\x1a\n')) return 'taken'
  if (/^RIFF.{4}WEBP/s.test(head)) return 'taken'
  return /^.{4}ftyp(hei[cmsx]|hev[cmsx]|mif1|msf1)/s.test(head) ? 'heic' : 'kind'
}

/** Makes an upright JPEG of at most 1,600 px a side, and a square thumbnail. Metadata is dropped. */
export async function scale(sent: Uint8Array): Promise<Scaled | { refused: NotTaken }> {
  const kind = kindOf(sent)
  if (kind !== 'taken') return { refused: kind }
  const open = (from: Uint8Array) =>
    sharp(from, { limitInputPixels: MAX_PIXELS, failOn: 'error', sequentialRead: true })
  let pixels: number
  try {
    const { width, height } = await sharp(sent, { limitInputPixels: false }).metadata()
    pixels = width * height
  } catch {
    return { refused: 'broken' }
  }
  if (!(pixels > 0 && pixels <= MAX_PIXELS)) return { refused: pixels > 0 ? 'pixels' : 'broken' }
  try {
    const { data, info } = await open(sent)
      .autoOrient()
      .resize({ width: SIDE, height: SIDE, fit: 'inside', withoutEnlargement: true })
      .flatten({ background: '#fff' })
      .jpeg({ quality: 80 })
      .toBuffer({ resolveWithObject: true })
    const small = await open(data)
      .resize({ width: SMALL_SIDE, height: SMALL_SIDE, fit: 'cover' })
      .jpeg({ quality: 75 })
      .toBuffer()
    return { picture: data, small, width: info.width, height: info.height, of: hashOf(sent) }
  } catch {
    return { refused: 'broken' }
  }
}
