import { randomBytes } from 'node:crypto'
import { createSeededTestRandom } from './seed.ts'

/**
 * The dimensions of a phone's photo. Use them only where size matters: such a picture takes ten times as long to
 * process.
 */
export const PHONE_PHOTO_DIMENSIONS = { width: 2400, height: 1800 }

const random = createSeededTestRandom('photo')
const randomChannel = () => Math.floor(random() * 256)

/**
 * Creates a unique JPEG that resembles a small phone photo: rotated by its EXIF orientation, with GPS position and
 * date.
 */
export async function generateTestJpeg({ width = 480, height = 360 } = {}): Promise<Buffer> {
  // Import lazily: sharp takes 100 ms to load, and few tests need it.
  const { default: sharp } = await import('sharp')
  const [red, green, blue] = [randomChannel(), randomChannel(), randomChannel()]
  const left = { create: { width: width / 2, height, channels: 3 as const, background: { r: red, g: green, b: blue } } }
  return sharp({ create: { width, height, channels: 3, background: '#fff' } })
    .composite([{ input: left, left: 0, top: 0 }])
    .withExif({
      IFD0: { Make: 'Telefone', Model: 'Um', DateTime: '2026:11:27 10:00:00' },
      IFD3: { GPSLatitudeRef: 'N', GPSLatitude: '41/1 9/1 0/1', GPSLongitudeRef: 'W', GPSLongitude: '8/1 37/1 0/1' }
    })
    .withMetadata({ orientation: 6 })
    .jpeg()
    .toBuffer()
}

export interface TestUploadFile {
  bytes: Buffer
  /** The file name that the browser reports; `type` is the media type that it reports. */
  name?: string
  type?: string
  field?: string
}

/** Builds a multipart/form-data body with these fields and files, as browsers send it. */
export function buildMultipartForm(
  fields: Record<string, string>,
  files: TestUploadFile[]
): { type: string; body: Buffer } {
  const boundary = `----${randomBytes(12).toString('hex')}`
  const parts: Buffer[] = []
  for (const [name, value] of Object.entries(fields)) {
    parts.push(Buffer.from(`--${boundary}\r\ncontent-disposition: form-data; name="${name}"\r\n\r\n${value}\r\n`))
  }
  for (const { bytes, name = 'foto.jpg', type = 'image/jpeg', field = 'fotografia' } of files) {
    const head = `content-disposition: form-data; name="${field}"; filename="${name}"\r\ncontent-type: ${type}`
    parts.push(Buffer.from(`--${boundary}\r\n${head}\r\n\r\n`), bytes, Buffer.from('\r\n'))
  }
  parts.push(Buffer.from(`--${boundary}--\r\n`))
  return { type: `multipart/form-data; boundary=${boundary}`, body: Buffer.concat(parts) }
}
