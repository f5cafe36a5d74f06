import { crc32 } from 'node:zlib'

export interface ZipEntry {
  /** The path in the archive: only letters, digits, dots, dashes and slashes. */
  name: string
  content: Uint8Array
  at: Date
}

/**
 * Streams a ZIP archive entry by entry, without compression, because pictures are already compressed. It must stay
 * below 4 GB and 65,535 entries.
 */
export async function* streamZip(entries: AsyncIterable<ZipEntry>): AsyncGenerator<Buffer, void> {
  const directory: Buffer[] = []
  let offset = 0
  for await (const { name, content, at } of entries) {
    const path = Buffer.from(name)
    // The fields from "version needed" to "extra field length" are the same in the local and the central header.
    const sharedFields = Buffer.alloc(26)
    sharedFields.writeUInt16LE(20, 0)
    sharedFields.writeUInt16LE(toDosTime(at), 6)
    sharedFields.writeUInt16LE(toDosDate(at), 8)
    sharedFields.writeUInt32LE(crc32(content), 10)
    sharedFields.writeUInt32LE(content.length, 14)
    sharedFields.writeUInt32LE(content.length, 18)
    sharedFields.writeUInt16LE(path.length, 22)
    const localHeader = Buffer.concat([Buffer.from('PK\x03\x04', 'latin1'), sharedFields, path])
    const centralFields = Buffer.alloc(14)
    centralFields.writeUInt32LE(offset, 10)
    directory.push(Buffer.concat([Buffer.from('PK\x01\x02\x14\x00', 'latin1'), sharedFields, centralFields, path]))
    offset += localHeader.length + content.length
    yield localHeader
    yield Buffer.from(content.buffer, content.byteOffset, content.length)
  }
  const centralDirectory = Buffer.concat(directory)
  const endRecord = Buffer.alloc(22)
  endRecord.write('PK\x05\x06', 'latin1')
  endRecord.writeUInt16LE(directory.length, 8)
  endRecord.writeUInt16LE(directory.length, 10)
  endRecord.writeUInt32LE(centralDirectory.length, 12)
  endRecord.writeUInt32LE(offset, 16)
  yield centralDirectory
  yield endRecord
}

const toDosTime = (at: Date) => (at.getUTCHours() << 11) | (at.getUTCMinutes() << 5) | (at.getUTCSeconds() >> 1)
const toDosDate = (at: Date) =>
  ((Math.max(1980, at.getUTCFullYear()) - 1980) << 9) | ((at.getUTCMonth() + 1) << 5) | at.getUTCDate()
