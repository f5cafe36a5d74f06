import { crc32, deflateRawSync } from 'node:zlib'
import { Zip, type ZipInputFile } from 'fflate'

export interface ZipEntry {
  /** The path in the archive. */
  name: string
  content: Uint8Array
  at: Date
  /** Leave it unset for a picture, which is already compressed. */
  isCompressible?: boolean
}

/** The ZIP format's number for the Deflate compression method. */
const DEFLATE_METHOD = 8
const EARLIEST_ZIP_TIME_MS = Date.UTC(1980, 0, 1)

interface ZipWriter {
  add(entry: ZipEntry): Uint8Array[]
  end(): Uint8Array[]
}

/**
 * Creates a writer whose methods each return the next bytes of a ZIP archive. It keeps no entry's content, whereas yazl
 * would hold all of an account's pictures in memory.
 */
export function createZipWriter(): ZipWriter {
  // fflate calls back synchronously, from `add`, `ondata` and `end`.
  const chunks: Uint8Array[] = []
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    chunks.push(chunk)
  })
  return {
    add({ name, content, at, isCompressible }) {
      // fflate writes an entry's size after its data, which streaming readers such as Java's accept only for Deflate.
      // Level 0 gives that format without compressing. `ZipDeflate` would keep each entry's buffers until the end.
      const file: ZipInputFile = {
        filename: name,
        mtime: toZipTime(at),
        size: content.length,
        crc: crc32(content),
        compression: DEFLATE_METHOD
      }
      zip.add(file)
      file.ondata?.(null, deflateRawSync(content, isCompressible ? {} : { level: 0 }), true)
      return chunks.splice(0)
    },
    end() {
      zip.end()
      return chunks.splice(0)
    }
  }
}

/**
 * Streams a ZIP archive. The next entry is read only once the previous one has been consumed. If `entries` throws, so
 * does this, and the archive is left incomplete.
 */
export async function* streamZip(entries: AsyncIterable<ZipEntry>): AsyncGenerator<Uint8Array, void> {
  const zip = createZipWriter()
  for await (const entry of entries) yield* zip.add(entry)
  yield* zip.end()
}

/** Returns the UTC time without its zone, so that fflate, which writes local time, writes the same on every server. */
const toZipTime = (at: Date) => new Date(Math.max(at.getTime(), EARLIEST_ZIP_TIME_MS)).toISOString().replace('Z', '')
