import { join } from 'node:path'
import { type DatabaseTlsConfig, readDatabaseTlsConfig } from './database-tls.ts'
import { type EnvReader, isHostNameOrIpAddress, quoteEnvValueForError } from './env-reader.ts'

export interface ServerDatabaseConfig {
  engine: 'mysql' | 'postgres'
  host: string
  port: number
  user: string
  password: string
  name: string
  tls: DatabaseTlsConfig | undefined
}

export interface EmbeddedDatabaseConfig {
  engine: 'sqlite'
  file: string
}

export type DatabaseConfig = ServerDatabaseConfig | EmbeddedDatabaseConfig

const ENGINES = new Map<string, 'mysql' | 'postgres'>([
  ['mysql', 'mysql'],
  ['mariadb', 'mysql'],
  ['postgres', 'postgres'],
  ['postgresql', 'postgres']
])
const DEFAULT_PORTS = { mysql: 3306, postgres: 5432 }
const EXPECTED_FORMAT =
  'mysql://user:password@host:3306/database or postgres://…, or a host name with DB_PORT, DB_USER, DB_PW, DB_NAME'

/**
 * Parses `DB_HOST`, a URL or a host name. If it is unset, the embedded SQLite database is used. Errors go to `reader`.
 */
export function readDatabaseConfig(reader: EnvReader, dataDir: string): DatabaseConfig {
  const raw = reader.text('DB_HOST')
  if (raw === undefined) return { engine: 'sqlite', file: join(dataDir, 'carrinho.db') }
  return raw.includes('://') ? readDatabaseUrl(reader, raw) : readBareHost(reader, raw)
}

/** Returns the database's file, or its URL without the password. */
export function describeDatabase(database: DatabaseConfig): string {
  if (database.engine === 'sqlite') return database.file
  const { engine, user, host, port, name } = database
  return `${engine}://${user}@${host.includes(':') ? `[${host}]` : host}:${port}/${name}`
}

/** Returns a likely reason why connections fail: each of the two protocols waits for the other side to begin. */
export const findWrongEngineHint = (database: DatabaseConfig): string | undefined =>
  database.engine === 'mysql' && database.port === DEFAULT_PORTS.postgres
    ? 'port 5432 is usually PostgreSQL: set DB_ENGINE=postgres or, if DB_HOST is a URL, begin it with postgres://'
    : undefined

/**
 * Parses a database URL. Error messages quote nothing after the scheme: in a malformed URL, any part may belong to the
 * password.
 */
function readDatabaseUrl(reader: EnvReader, raw: string): ServerDatabaseConfig {
  const placeholder: ServerDatabaseConfig = {
    engine: 'mysql',
    host: '',
    port: 0,
    user: '',
    password: '',
    name: '',
    tls: undefined
  }
  const match = /^([a-z][a-z0-9]*)(?:\+[a-z0-9_]+)?:\/\/(.*)$/is.exec(raw)
  const scheme = match?.[1]?.toLowerCase() ?? ''
  const engine = ENGINES.get(scheme)
  if (!match || engine === undefined) {
    const got = match ? `got the scheme ${quoteEnvValueForError(scheme)}` : 'begins with no scheme'
    reader.fail(`DB_HOST: ${got}, expects mysql, mariadb, postgres or postgresql, each also with a +driver`)
    return placeholder
  }
  // URL treats these characters specially, and would silently cut or change a password that has them.
  const rest = (match[2] ?? '').replace(/[#\\\t\r\n]/g, encodeURIComponent)
  const [, authority = '', path = '', query = ''] = /^([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s.exec(rest) ?? []
  if (`${path}${query}`.includes('@')) {
    reader.fail('DB_HOST: has a / or ? before an @, expects special characters as %XX (/ is %2F, ? is %3F, @ is %40)')
    return placeholder
  }
  let url: URL
  try {
    // URL validates the host only for schemes that it knows, such as http.
    url = new URL(`http://${authority}`)
  } catch {
    reader.fail(
      `DB_HOST: is not a valid ${scheme} URL, expects ${EXPECTED_FORMAT} (special characters in a password as %XX)`
    )
    return placeholder
  }
  const decodePart = (part: string, label: string): string => {
    try {
      return decodeURIComponent(part)
    } catch {
      reader.fail(`DB_HOST: its ${label} holds a % that is not an escape, expects special characters as %XX`)
      return ''
    }
  }
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const user = decodePart(url.username, 'user')
  const password = decodePart(url.password, 'password')
  const name = decodePart(path, 'database name') || (reader.text('DB_NAME') ?? 'carrinho')
  // URL drops port 80, the default of http.
  const defaultPort = authority.endsWith(':80') ? 80 : DEFAULT_PORTS[engine]
  const port = url.port === '' ? defaultPort : Number(url.port)
  if (host === '') reader.fail(`DB_HOST: names no host, expects ${EXPECTED_FORMAT}`)
  if (user === '') reader.fail(`DB_HOST: names no user, expects ${EXPECTED_FORMAT}`)
  if (port === 0) reader.fail('DB_HOST: got port 0, expects 1 to 65535')
  if (name.includes('/')) reader.fail('DB_HOST: has a slash in its database name, expects one name without')
  const tls = readDatabaseTlsConfig(reader, host, new URLSearchParams(query))
  return { engine, host, port, user, password, name, tls }
}

function readBareHost(reader: EnvReader, host: string): ServerDatabaseConfig {
  const engine =
    ENGINES.get(reader.oneOf('DB_ENGINE', 'mysql', ['mysql', 'mariadb', 'postgres', 'postgresql'])) ?? 'mysql'
  const hostname = host.replace(/^\[|\]$/g, '')
  const user = reader.text('DB_USER') ?? ''
  const password = reader.password('DB_PW')
  // Kubernetes sets DB_PORT itself if a service is named db, in the form tcp://10.96.0.10:3306.
  const [, servicePort] = /^tcp:\/\/.+:(\d+)$/.exec(reader.text('DB_PORT') ?? '') ?? []
  if (!isHostNameOrIpAddress(hostname))
    reader.fail(`DB_HOST: is neither a URL nor a host name or address, expects ${EXPECTED_FORMAT}`)
  if (user === '') reader.fail('DB_USER: missing, expects the database user, as DB_HOST is a bare host')
  if (password === undefined) reader.fail('DB_PW: missing, expects the database password, as DB_HOST is a bare host')
  return {
    engine,
    host: hostname,
    port: servicePort ? Number(servicePort) : reader.integer('DB_PORT', DEFAULT_PORTS[engine], 1, 65_535),
    user,
    password: password ?? '',
    name: reader.text('DB_NAME') ?? 'carrinho',
    tls: readDatabaseTlsConfig(reader, hostname)
  }
}
