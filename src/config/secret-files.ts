import { isUtf8 } from 'node:buffer'
import { closeSync, openSync, readSync } from 'node:fs'

/** The variables that can hold a secret. Each can be read from the file that `NAME_FILE` names. */
export const SECRET_VARIABLES = [
  'DB_HOST',
  'DB_PW',
  'SESSION_SECRET',
  'OIDC_CLIENT_SECRET',
  'SMTP_URL',
  'METRICS_TOKEN'
]

const MAX_SECRET_FILE_BYTES = 16_384

type SecretFileResult = { status: 'loaded'; value: string } | { status: 'rejected'; problem: string }

/**
 * Reads the one line of a secret's file, without a byte order mark and final line breaks. A problem does not quote the
 * path, which may be the secret itself, set in the wrong variable.
 */
export function readSecretFile(path: string): SecretFileResult {
  let bytes: Buffer
  try {
    bytes = readFirstBytes(path, MAX_SECRET_FILE_BYTES + 1)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    const reason = code === 'EISDIR' ? 'names a folder' : `its file cannot be read (${code})`
    return { status: 'rejected', problem: `${reason}, expects the path of a file that this user may read` }
  }
  const reject = (reason: string): SecretFileResult => ({
    status: 'rejected',
    problem: `its file ${reason}, expects only the value, as one line of text`
  })
  if (bytes.length > MAX_SECRET_FILE_BYTES) return reject(`has more than ${MAX_SECRET_FILE_BYTES} bytes`)
  if (!isUtf8(bytes) || bytes.includes(0)) return reject('is not UTF-8')
  const [value, ...otherLines] = new TextDecoder()
    .decode(bytes)
    .split(/[\r\n]/)
    .filter(line => line.trim() !== '')
  if (value === undefined) return reject('is empty')
  return otherLines.length > 0 ? reject('has several lines') : { status: 'loaded', value }
}

/** Reads up to `maxBytes`, also from a pipe or a device, whose size is not known in advance. */
function readFirstBytes(path: string, maxBytes: number): Buffer {
  const descriptor = openSync(path, 'r')
  try {
    const buffer = Buffer.alloc(maxBytes)
    let length = 0
    while (length < maxBytes) {
      const count = readSync(descriptor, buffer, length, maxBytes - length, null)
      if (count === 0) break
      length += count
    }
    return buffer.subarray(0, length)
  } finally {
    closeSync(descriptor)
  }
}
