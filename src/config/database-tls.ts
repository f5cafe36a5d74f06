import { X509Certificate } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import { type EnvReader, quoteEnvValueForError } from './env-reader.ts'

/** Paths of PEM files. Without a `caFile`, Node's built-in certificate authorities are trusted. */
interface TlsFiles {
  caFile: string | undefined
  certFile: string | undefined
  keyFile: string | undefined
}

export interface DatabaseTlsConfig extends TlsFiles {
  /** Whether to fall back to plain text if the server lacks or refuses TLS. */
  isOptional: boolean
  /** If false, the connection is encrypted but any certificate is accepted. */
  verify: boolean
  /** If false while `verify` is true, the certificate chain is verified but the host name is not. */
  verifyHost: boolean
}

type SslMode = 'disable' | 'prefer' | 'require' | 'verify-ca' | 'verify-full'

/** Maps the SSL modes of libpq and MySQL to libpq's names. Both spellings work for either engine. */
const SSL_MODES = new Map<string, SslMode>([
  ['disable', 'disable'],
  ['disabled', 'disable'],
  ['false', 'disable'],
  ['0', 'disable'],
  ['allow', 'prefer'],
  ['prefer', 'prefer'],
  ['preferred', 'prefer'],
  ['require', 'require'],
  ['required', 'require'],
  ['verify-ca', 'verify-ca'],
  ['verify-full', 'verify-full'],
  ['verify-identity', 'verify-full'],
  ['true', 'verify-full'],
  ['1', 'verify-full']
])

const EXPECTED_MODES =
  "disable, prefer, require, verify-ca or verify-full (or MySQL's DISABLED, PREFERRED, REQUIRED, VERIFY_CA, VERIFY_IDENTITY)"

const LOOPBACK_HOST_PATTERN = /^(?:localhost\.?|(?:::ffff:)?127(?:\.\d+){3}|::1)$/i

const toKebabCase = (text: string) => text.toLowerCase().replaceAll('_', '-')

/**
 * Reads the TLS settings from a database URL's parameters and DB_SSL_MODE; undefined means plain text. Errors go to
 * `reader`, without a parameter's value.
 */
export function readDatabaseTlsConfig(
  reader: EnvReader,
  host: string,
  params: URLSearchParams = new URLSearchParams()
): DatabaseTlsConfig | undefined {
  let mode: SslMode | undefined
  const files: TlsFiles = { caFile: undefined, certFile: undefined, keyFile: undefined }
  let position = 0
  for (const [name, value] of params) {
    position++
    const normalizedName = toKebabCase(name)
    if (['ssl', 'tls', 'ssl-mode', 'sslmode'].includes(normalizedName)) {
      mode = SSL_MODES.get(toKebabCase(value))
      if (mode === undefined) reader.fail(`DB_HOST: its ${normalizedName} is not known, expects ${EXPECTED_MODES}`)
    } else if (['ssl-ca', 'sslrootcert'].includes(normalizedName)) files.caFile = value
    else if (['ssl-cert', 'sslcert'].includes(normalizedName)) files.certFile = value
    else if (['ssl-key', 'sslkey'].includes(normalizedName)) files.keyFile = value
    else if (normalizedName === 'charset') {
      if (value.toLowerCase() !== 'utf8mb4') reader.fail('DB_HOST: has another charset, expects utf8mb4 or nothing')
    } else {
      reader.fail(
        `DB_HOST: its parameter number ${position} after the ? is not known, expects ssl-mode, ssl-ca, ssl-cert or ssl-key`
      )
    }
  }
  mode ??= files.caFile ? 'verify-full' : readDefaultSslMode(reader, host)
  checkTlsFiles(reader, files, mode !== 'disable')
  if (mode === 'disable') return undefined
  return {
    isOptional: mode === 'prefer',
    // Naming a CA file turns verification on, as it does in libpq.
    verify: mode.startsWith('verify') || files.caFile !== undefined,
    verifyHost: mode === 'verify-full',
    ...files
  }
}

function readDefaultSslMode(reader: EnvReader, host: string): SslMode {
  const value = reader.text('DB_SSL_MODE')
  if (value === undefined) return LOOPBACK_HOST_PATTERN.test(host) ? 'disable' : 'prefer'
  const mode = SSL_MODES.get(toKebabCase(value))
  if (mode === undefined) reader.fail(`DB_SSL_MODE: got ${quoteEnvValueForError(value)}, expects ${EXPECTED_MODES}`)
  return mode ?? 'disable'
}

function checkTlsFiles(reader: EnvReader, files: TlsFiles, areUsed: boolean): void {
  let isReadable = true
  for (const [kind, file] of Object.entries({ ca: files.caFile, cert: files.certFile, key: files.keyFile })) {
    if (file === undefined) continue
    try {
      readFileSync(file)
    } catch (error) {
      isReadable = false
      reader.fail(`DB_HOST: its ssl-${kind} file cannot be read (${(error as NodeJS.ErrnoException).code})`)
    }
  }
  if (!isReadable || !areUsed) return
  try {
    readDatabaseTlsFiles(files)
  } catch (error) {
    reader.fail(
      `DB_HOST: its ssl-ca, ssl-cert or ssl-key file cannot be used (${(error as NodeJS.ErrnoException).code}), expects PEM, and the key of that certificate`
    )
  }
}

/**
 * Loads the CA, certificate and key files as options for Node's TLS.
 * @throws Error if a file is unreadable or invalid
 */
export function readDatabaseTlsFiles({ caFile, certFile, keyFile }: TlsFiles) {
  const read = (file: string | undefined) => (file === undefined ? undefined : readFileSync(file))
  const files = { ca: read(caFile), cert: read(certFile), key: read(keyFile) }
  // Fails here rather than in a driver's socket listener, where the error would end the process.
  createSecureContext(files)
  // Node silently accepts a CA file without a certificate, and then trusts no server. Passed as text, so that DER is
  // rejected too.
  if (files.ca) new X509Certificate(files.ca.toString())
  return files
}
