import sharp from 'sharp'
import { hashFileContent } from './folder.ts'
import type { PictureRejectionReason, ScaleResult } from './worker-messages.ts'

/**
 * The maximum number of pixels in an uploaded picture: enough for 50-megapixel cameras. The limit bounds memory use,
 * because a progressive or interlaced picture is decoded in full.
 */
const MAX_PIXELS = 8192 * 6144
const MAX_SIDE_PX = 1600
const THUMBNAIL_SIDE_PX = 240

// Allows only JPEG, PNG and WebP. The library could also read SVG, PDF and more. It reads no HEIC, because of patents.
sharp.block({ operation: ['VipsForeignLoad'] })
sharp.unblock({
  operation: ['VipsForeignLoadJpegBuffer', 'VipsForeignLoadPngBuffer', 'VipsForeignLoadWebpBuffer']
})
sharp.cache(false)
sharp.concurrency(1)

/** Detects the format from the first bytes, because the client controls the file name and content type. */
function checkFormat(upload: Uint8Array): 'supported' | PictureRejectionReason {
  if (upload.length === 0) return 'empty'
  const head = Buffer.from(upload.subarray(0, 12)).toString('latin1')
  if (head.startsWith('\xff\xd8\xff') || head.startsWith('\x89PNG\r\n\x1a\n')) return 'supported'
  if (/^RIFF.{4}WEBP/s.test(head)) return 'supported'
  return /^.{4}ftyp(hei[cmsx]|hev[cmsx]|mif1|msf1)/s.test(head) ? 'heic' : 'kind'
}

/**
 * Converts an upload to an upright JPEG of at most 1,600 px per side, and a square thumbnail. Metadata is dropped.
 *
 * At 50 megapixels, the process's resident memory peaks at 100 MB for a plain JPEG, 400 MB for a rotated progressive one
 * without chroma subsampling, and 550 MB for an interlaced 16-bit PNG with transparency (Linux x86-64, rounded up).
 */
export async function scalePicture(upload: Uint8Array): Promise<ScaleResult> {
  const format = checkFormat(upload)
  if (format !== 'supported') return { status: 'rejected', reason: format }
  const open = (input: Uint8Array) =>
    sharp(input, { limitInputPixels: MAX_PIXELS, failOn: 'error', sequentialRead: true })
  let pixels: number
  try {
    const { width, height } = await sharp(upload, { limitInputPixels: false }).metadata()
    pixels = width * height
  } catch {
    return { status: 'rejected', reason: 'broken' }
  }
  if (!(pixels > 0 && pixels <= MAX_PIXELS)) return { status: 'rejected', reason: pixels > 0 ? 'pixels' : 'broken' }
  try {
    const { data, info } = await open(upload)
      .autoOrient()
      .resize({ width: MAX_SIDE_PX, height: MAX_SIDE_PX, fit: 'inside', withoutEnlargement: true })
      .flatten({ background: '#fff' })
      .jpeg({ quality: 80 })
      .toBuffer({ resolveWithObject: true })
    const thumbnail = await open(data)
      .resize({ width: THUMBNAIL_SIDE_PX, height: THUMBNAIL_SIDE_PX, fit: 'cover' })
      .jpeg({ quality: 75 })
      .toBuffer()
    const { width, height } = info
    return { status: 'scaled', picture: data, thumbnail, width, height, uploadHash: hashFileContent(upload) }
  } catch {
    return { status: 'rejected', reason: 'broken' }
  }
}
