import { availableParallelism, hostname } from 'node:os'
import { isAbsolute, join, resolve } from 'node:path'
import { ConfigError } from '../shared/errors.ts'
import { DAY_MS } from '../shared/time.ts'
import { type DatabaseConfig, readDatabaseConfig } from './database-url.ts'
import {
  EnvReader,
  type EnvVariables,
  isHostNameOrIpAddress,
  isIpAddress,
  quoteEnvValueForError,
  quoteUrlHidingCredentials
} from './env-reader.ts'
import { checkIgnoredVariables } from './ignored-variables.ts'
import { type MailConfig, readMailConfig } from './mail.ts'
import { type OpenIdConfig, readOpenIdConfig } from './openid.ts'
import { readOutboundAllow } from './outbound.ts'
import { readPeerAddress } from './peer-address.ts'
import { readPushContact } from './push-contact.ts'
import { MIN_SESSION_SECRET_LENGTH, readSessionSecrets } from './session-secret.ts'
import { readSupportContact, type SupportContact } from './support-contact.ts'

/** The connection pool size and the database timeouts, in milliseconds. */
export interface DatabasePoolAndTimeouts {
  /** The maximum number of connections per web server. */
  poolSize: number
  connectMs: number
  /** The timeout of one statement. Also the longest wait on an unresponsive node before another is tried. */
  statementMs: number
  /** The deadline for the database work of one request, retries included. Load balancers need a longer timeout. */
  requestMs: number
}

/**
 * Timeouts for slow HTTP clients, in milliseconds. Load balancers have their own, but not every installation has one.
 */
interface ClientLimits {
  /** The time allowed for sending a request's headers. */
  headersMs: number
  /** The time allowed for sending the whole request. */
  requestMs: number
  /** The longest time that a client may read nothing of the response. */
  readMs: number
}

export interface Config {
  host: string
  port: number
  database: DatabaseConfig
  limits: DatabasePoolAndTimeouts
  clientLimits: ClientLimits
  /**
   * Set to false only to measure what stale reads would cost: a list may then lack an item just added on another node.
   * It affects only a request's reads before its first write.
   */
  causalReads: boolean
  dataDir: string
  /** The picture folder; undefined disables pictures. With `isOwn` it is inside DATA_DIR, and is created if missing. */
  files: { path: string; isOwn: boolean; limitMs: number } | undefined
  /** The first secret signs new cookies; all are accepted when verifying. */
  sessionSecrets: string[]
  /** The amount of change history that an account may write per day; 0 means no limit. */
  historyLimitBytes: number
  sessionMaxAgeMs: number
  sessionIdleMs: number
  serverName: string
  serverRoute: string | undefined
  /** The `host:port` at which peers reach this server; undefined if it is to be learned from a request. */
  peerAddress: string | undefined
  /** The site's public origin, such as https://lista.example. Used for absolute links. */
  publicUrl: string | undefined
  /** The OpenID Connect provider; undefined if users sign in with a password only. */
  openId: OpenIdConfig | undefined
  /** The SMTP settings; undefined disables mail. */
  mail: MailConfig | undefined
  /** The `host:port` pairs that users' URLs may name although they are private. */
  outboundAllow: string[]
  /** Whether users may have the server read a recipe from a link. */
  recipeLinks: boolean
  /** The links that one account may read in an hour. */
  recipeLimit: number
  /** Whether to serve lists to task apps. */
  calDav: boolean
  /** Whether to offer and send push notifications. */
  push: boolean
  /** How long additions are collected before one notification is sent. */
  pushDelayMs: number
  /** The `mailto:` or `https:` URL at which push services reach the operator; undefined for the site's origin. */
  pushContact: string | undefined
  /** Shown to users who forgot their password on a site without mail. */
  supportContact: SupportContact | undefined
  trustProxy: string[]
  /** Whether to send Strict-Transport-Security over TLS, and whether it covers subdomains. */
  hsts: 'on' | 'off' | 'subdomains'
  signup: 'open' | 'closed'
  /** Sign-ups per hour from one IP address before it is throttled. */
  signupLimit: number
  /** Failed logins per hour from one IP address before it is throttled. */
  loginLimit: number
  /** Requests per minute that this server accepts from one API token. */
  apiLimit: number
  /** Writes per minute that this server accepts from an account, by pages and tokens together. */
  writeLimit: number
  /** Pages per minute that this server lets an account read. */
  pageLimit: number
  /** Whether to serve `/cluster`, the demonstration page. */
  clusterPage: boolean
  /** Whether the footer of each page names the web server and the database node that served it. */
  serverLine: boolean
  drainMs: number
  /**
   * How long this server stays ready while the database is unresponsive, so that a short outage does not take all
   * servers out of the load balancer.
   */
  readyGraceMs: number
  logLevel: string
  /** The bearer token that `/metrics` requires; without one it admits only direct requests from private addresses. */
  metricsToken: string | undefined
  /** Describes the settings that are valid, but probably mistakes. */
  warnings: string[]
  /** Set if the environment describes a database server, but lacks DB_HOST. It stops only a site without accounts. */
  missingHostProblem: string | undefined
}

/** The number of passwords hashed in parallel: one per CPU, leaving one CPU for serving requests. */
export const PASSWORD_HASH_CONCURRENCY = Math.max(1, availableParallelism() - 1)

const LOG_LEVELS = ['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent']

/**
 * Reads and validates the configuration from environment variables and the secrets' files. Creates no files.
 * @throws ConfigError with one line per problem; no line contains a secret
 */
export function readConfig(env: EnvVariables = process.env, { isServing = true } = {}): Config {
  const reader = new EnvReader(env)
  reader.loadSecretFiles()
  const dataDir = resolve(reader.path('DATA_DIR') ?? './data')
  const database = readDatabaseConfig(reader, dataDir)
  const publicUrl = readPublicUrl(reader)
  const apiLimit = reader.integer('API_LIMIT', 600, 1, 1_000_000)
  // The default fits a browser's full outbox of 1,000 changes, and never undercuts a raised API_LIMIT.
  const writeLimit = reader.integer('WRITE_LIMIT', Math.max(1200, apiLimit), 1, 1_000_000)
  const config: Config = {
    host: readHost(reader),
    port: reader.integer('PORT', 5000, 0, 65_535),
    database,
    limits: {
      poolSize: reader.integer('DB_POOL', 10, 1, 500),
      connectMs: reader.integer('DB_CONNECT_MS', 1000, 50, 60_000),
      statementMs: reader.integer('DB_STATEMENT_MS', 2000, 50, 60_000),
      requestMs: reader.integer('DB_REQUEST_MS', 8000, 100, 60_000)
    },
    clientLimits: {
      headersMs: reader.integer('CLIENT_HEADERS_MS', 10_000, 100, 300_000),
      requestMs: reader.integer('CLIENT_REQUEST_MS', 30_000, 100, 3_600_000),
      readMs: reader.integer('CLIENT_READ_MS', 120_000, 100, 3_600_000)
    },
    historyLimitBytes: reader.integer('HISTORY_LIMIT_MB', 64, 0, 100_000) * 1024 * 1024,
    causalReads: reader.oneOf('CAUSAL_READS', 'on', ['on', 'off']) === 'on',
    dataDir,
    files: readFilesDir(reader, database, dataDir),
    sessionSecrets: readSessionSecrets(reader, { isRequired: isServing && database.engine !== 'sqlite' }),
    sessionMaxAgeMs: reader.integer('SESSION_MAX_AGE_MS', 365 * DAY_MS, 1000, 400 * DAY_MS),
    sessionIdleMs: reader.integer('SESSION_IDLE_MS', 60 * DAY_MS, 1000, 400 * DAY_MS),
    serverName: readServerName(reader),
    serverRoute: readServerRoute(reader),
    peerAddress: readPeerAddress(reader),
    publicUrl,
    openId: readOpenIdConfig(reader, publicUrl),
    mail: readMailConfig(reader, publicUrl),
    outboundAllow: readOutboundAllow(reader),
    calDav: reader.oneOf('CALDAV', 'on', ['on', 'off']) === 'on',
    recipeLinks: reader.oneOf('RECIPE_LINKS', 'on', ['on', 'off']) === 'on',
    recipeLimit: reader.integer('RECIPE_LIMIT', 60, 1, 1_000_000),
    push: reader.oneOf('PUSH', 'on', ['on', 'off']) === 'on',
    pushDelayMs: reader.integer('PUSH_DELAY_MS', 60_000, 0, 3_600_000),
    pushContact: readPushContact(reader),
    supportContact: readSupportContact(reader),
    trustProxy: readTrustProxy(reader),
    hsts: reader.oneOf('HSTS', 'on', ['on', 'off', 'subdomains']),
    signup: reader.oneOf('SIGNUP', 'open', ['open', 'closed']),
    signupLimit: reader.integer('SIGNUP_LIMIT', 100, 1, 10_000),
    loginLimit: reader.integer('LOGIN_LIMIT', 50, 1, 10_000),
    apiLimit,
    writeLimit,
    // A page refreshes at most 600 times a minute. Each form is followed by a page, so a raised WRITE_LIMIT raises this.
    pageLimit: reader.integer('PAGE_LIMIT', Math.max(6000, writeLimit), 1, 1_000_000),
    clusterPage: reader.oneOf('CLUSTER_PAGE', 'on', ['on', 'off']) === 'on',
    serverLine: reader.oneOf('SERVER_LINE', 'off', ['on', 'off']) === 'on',
    drainMs: reader.integer('DRAIN_MS', 3000, 0, 600_000),
    readyGraceMs: reader.integer('READY_GRACE_MS', 10_000, 0, 600_000),
    logLevel: reader.oneOf('LOG_LEVEL', 'info', LOG_LEVELS),
    metricsToken: readMetricsToken(reader),
    ...checkIgnoredVariables(reader, database)
  }
  if (reader.problems.length > 0) throw new ConfigError(reader.problems)
  return config
}

/** Reads the configuration like `readConfig`, for commands that serve no requests and so need no SESSION_SECRET. */
export function readAdminCommandConfig(env: EnvVariables = process.env): Config {
  return readConfig(env, { isServing: false })
}

/** Returns the base URL that `carrinho healthcheck` requests. A wildcard `HOST` is replaced by the loopback address. */
export function readLocalServerUrl(env: EnvVariables = process.env): string {
  const reader = new EnvReader(env)
  const port = reader.integer('PORT', 5000, 0, 65_535)
  const host = readHost(reader)
  if (reader.problems.length > 0) throw new ConfigError(reader.problems)
  const local = host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host
  return `http://${local.includes(':') ? `[${local}]` : local}:${port}`
}

function readHost(reader: EnvReader): string {
  const host = reader.text('HOST') ?? '0.0.0.0'
  if (!isHostNameOrIpAddress(host))
    reader.fail(`HOST: got ${quoteEnvValueForError(host)}, expects an address or a host name to listen on`)
  return host
}

function readPublicUrl(reader: EnvReader): string | undefined {
  const value = reader.text('PUBLIC_URL')
  if (value === undefined) return undefined
  const url = URL.canParse(value) ? new URL(value) : undefined
  const isOrigin =
    url !== undefined &&
    /^https?:$/.test(url.protocol) &&
    url.pathname === '/' &&
    !url.search &&
    !url.hash &&
    !url.username
  if (isOrigin) return url.origin
  reader.fail(
    `PUBLIC_URL: got ${quoteUrlHidingCredentials(value)}, expects the public URL of the site, as in https://lista.example`
  )
  return undefined
}

function readFilesDir(reader: EnvReader, { engine }: DatabaseConfig, dataDir: string): Config['files'] {
  const limitMs = reader.integer('FILES_MS', 1500, 100, 60_000)
  const path = reader.path('FILES_DIR')
  if (path === undefined) {
    return engine === 'sqlite' ? { path: join(dataDir, 'files'), isOwn: true, limitMs } : undefined
  }
  // A relative path would depend on where each server was started.
  if (engine !== 'sqlite' && !isAbsolute(path)) {
    reader.fail(
      `FILES_DIR: got ${quoteEnvValueForError(path)}, expects an absolute path, of a folder that all web servers share`
    )
  }
  return { path: resolve(path), isOwn: false, limitMs }
}

function readServerName(reader: EnvReader): string {
  const name = reader.text('SERVER_NAME') ?? hostname()
  if (!/^[\w.-]{1,64}$/.test(name)) {
    reader.fail(
      `SERVER_NAME: got ${quoteEnvValueForError(name)}, expects 1 to 64 letters, digits, dots, dashes or underscores`
    )
  }
  return name
}

function readServerRoute(reader: EnvReader): string | undefined {
  const route = reader.text('SERVER_ROUTE')
  if (route !== undefined && !/^[\w-]{1,64}$/.test(route)) {
    reader.fail(
      `SERVER_ROUTE: got ${quoteEnvValueForError(route)}, expects 1 to 64 letters, digits, dashes or underscores`
    )
  }
  return route
}

function readMetricsToken(reader: EnvReader): string | undefined {
  const token = reader.text('METRICS_TOKEN')
  // The bearer token syntax of RFC 6750.
  if (token !== undefined && !(token.length >= MIN_SESSION_SECRET_LENGTH && /^[\w.~+/-]+=*$/.test(token))) {
    reader.fail(
      `METRICS_TOKEN: got one of ${token.length} characters, expects at least ${MIN_SESSION_SECRET_LENGTH}, of letters, digits and -._~+/=`
    )
  }
  return token
}

function readTrustProxy(reader: EnvReader): string[] {
  const entries = (reader.text('TRUST_PROXY') ?? '').split(/[\s,]+/).filter(Boolean)
  for (const entry of entries) {
    const [address, prefix, ...rest] = entry.split('/')
    const isNamedRange = ['loopback', 'linklocal', 'uniquelocal'].includes(entry)
    const isWellFormed =
      address !== undefined &&
      isIpAddress(address) &&
      (prefix === undefined || /^\d{1,3}$/.test(prefix)) &&
      rest.length === 0
    const bits = address?.includes(':') ? 128 : 32
    const length = Number(prefix ?? bits)
    if (!isNamedRange && !(isWellFormed && length >= 1 && length <= bits)) {
      reader.fail(
        `TRUST_PROXY: got ${quoteEnvValueForError(entry)}, expects addresses or networks of balancers, as in 172.30.1.183 or 172.30.1.0/24`
      )
    }
  }
  return entries
}
