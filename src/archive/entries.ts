// Reads the entries of an archive's ZIP file, which may have been unpacked and zipped again.

import { open, stat } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { crc32 } from 'node:zlib'
import yauzl from 'yauzl'
import { hashFileContent } from '../files/folder.ts'
import { CliError } from '../shared/errors.ts'
import { withPathInErrors } from './file-errors.ts'
import { MANIFEST_ENTRY } from './format.ts'

/** An entry is read into memory. The largest holds a single change of a few times 16 MB. */
const MAX_ENTRY_BYTES = 128 * 1024 * 1024

/** The first bytes of the other kinds of backup that the manual describes. */
const OTHER_BACKUP_SIGNATURES = {
  'SQLite format 3': 'a SQLite database, as carrinho backup writes',
  '\x1f\x8b': 'a gzip file, as backup.sh writes',
  PGDMP: 'a file of pg_dump'
}

/** Names are relative to the folder of the manifest. */
export interface ArchiveEntries {
  /** That folder with its final slash, or an empty string. */
  prefix: string
  /** Returns the uncompressed size in bytes, or undefined if the entry is missing. */
  findSize(name: string): number | undefined
  /** @throws Error if the entry is missing or damaged; FileError */
  read(name: string, sha256?: string): Promise<Buffer>
  close(): void
}

/** @throws CliError that names the path and the cause, if it is no archive that can be read; Error if it is damaged */
export const openArchiveEntries = (path: string): Promise<ArchiveEntries> =>
  withPathInErrors(path, async () => {
    await assertZipFile(path)
    const zip = await yauzl.openPromise(path, { autoClose: false })
    try {
      return await indexEntries(path, zip)
    } catch (error) {
      zip.close()
      throw error
    }
  })

async function assertZipFile(path: string): Promise<void> {
  const stats = await stat(path)
  if (stats.isDirectory()) throw new CliError(`${path}: is a folder, expects a ZIP file: zip the folder again`)
  // A ZIP file's index is at its end.
  if (!stats.isFile()) throw new CliError(`${path}: is a pipe or a device, expects a file: save the archive first`)
  const file = await open(path)
  const { buffer: head } = await file.read(Buffer.alloc(16)).finally(() => file.close())
  for (const [signature, kind] of Object.entries(OTHER_BACKUP_SIGNATURES)) {
    if (head.toString('latin1').startsWith(signature)) {
      throw new CliError(`${path}: is ${kind}, expects a ZIP file of carrinho dump (see "Backup" in the manual)`)
    }
  }
}

async function indexEntries(path: string, zip: yauzl.ZipFile): Promise<ArchiveEntries> {
  const entries = new Map<string, yauzl.Entry>()
  for await (const entry of zip.eachEntry()) entries.set(entry.fileName, entry)
  const manifests = [...entries.keys()].filter(name => name.split('/').at(-1) === MANIFEST_ENTRY)
  const [manifest] = manifests
  if (manifest === undefined || manifests.length > 1) {
    throw new CliError(
      `${path}: holds ${manifests.length} files called ${MANIFEST_ENTRY}, expects one file of carrinho dump`
    )
  }
  const prefix = manifest.slice(0, -MANIFEST_ENTRY.length)

  const read: ArchiveEntries['read'] = async (name, sha256) => {
    const entry = entries.get(prefix + name)
    if (!entry) throw new Error(`${name} is missing`)
    if (!entry.canDecodeFileData()) {
      throw new CliError(`${path}: is encrypted, or compressed with another method than Deflate: zip it again without`)
    }
    if (entry.uncompressedSize > MAX_ENTRY_BYTES) throw new Error(`${name} is too large`)
    const content = await withPathInErrors(path, async () => buffer(await zip.openReadStreamPromise(entry)))
    if (crc32(content) !== entry.crc32 || (sha256 !== undefined && hashFileContent(content) !== sha256)) {
      throw new Error(`${name} has a wrong checksum`)
    }
    return content
  }
  return { prefix, findSize: name => entries.get(prefix + name)?.uncompressedSize, read, close: () => zip.close() }
}
