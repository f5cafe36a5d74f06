import { randomBytes } from 'node:crypto'
import { RELEASE_VERSION } from '../shared/release.ts'
import type { SchemaCompatibility } from '../store/migrations/compatibility.ts'

/**
 * The minimum time for which storage is reported as full, because a full disk still accepts a small write now and then.
 */
const MIN_STORAGE_FULL_MS = 3000

/** The shortened timeout of a request, once a database outage has lasted longer than the normal one. */
const OUTAGE_REQUEST_TIMEOUT_MS = 1000

const ACCESS_DENIED = 'access denied; check the user and the password'
const NO_SUCH_DATABASE = 'no such database, or the user may not use it'
/** Explains the error codes of MariaDB and PostgreSQL that a wrong setting causes, and that look like an outage. */
const SETTING_HINTS = new Map([
  ['1045', ACCESS_DENIED],
  ['1698', ACCESS_DENIED],
  ['28000', ACCESS_DENIED],
  ['28P01', ACCESS_DENIED],
  ['1044', NO_SUCH_DATABASE],
  ['1049', NO_SUCH_DATABASE],
  ['3D000', NO_SUCH_DATABASE]
])

interface Readiness {
  ready: boolean
  /** `unavailable` means that this server has no usable database, or that its storage is full. */
  status: 'ready' | 'starting' | 'draining' | 'unavailable'
  reasons: string[]
}

/**
 * `reachable`: the database responded a moment ago.
 * `unknown`: it is unresponsive, and the peers have not reported yet whether they reach it.
 * `down`: no peer reaches it either.
 * `peerOnly`: a peer reaches it and this server does not.
 */
type DatabaseReachability = 'reachable' | 'unknown' | 'down' | 'peerOnly'

/** Another web server's process, and its host and port. */
export interface Peer {
  instance: string
  address: string
}

/**
 * This web server's identity, lifecycle phase and view of the database, from which its readiness is derived. Created by
 * server.ts.
 */
export class ServerState {
  readonly serverName: string
  readonly version = RELEASE_VERSION
  /** Identifies this process, as two servers may have the same name. */
  readonly instance = randomBytes(16).toString('base64url')
  /** The number of peers that can be queried about the database, as of the last heartbeat. */
  peerCount = 0
  /** The latest process at each peer's address. */
  peers: readonly Peer[] = []
  /** This server's picture folder while it cannot be used, in the format of `safety/folder-report.ts`. */
  rejectedFolder: string | null = null
  readonly #readyGraceMs: number
  #phase: 'starting' | 'serving' | 'draining' = 'starting'
  #schema: SchemaCompatibility | undefined
  #respondedAt: number | undefined
  #failure = 'not asked yet'
  #storageFull: { cause: string; lastAt: number } | undefined
  #readOnly: { cause: string; sinceAt: number } | undefined
  /** The peer that can write while this server cannot. */
  #writablePeer: string | undefined
  #reachability: DatabaseReachability = 'reachable'
  #peerWithDatabase: string | undefined
  readonly #peerOnlyListeners: ((server: string) => void)[] = []
  #address: string | undefined

  constructor(serverName: string, readyGraceMs: number) {
    this.serverName = serverName
    this.#readyGraceMs = readyGraceMs
  }

  get isDraining(): boolean {
    return this.#phase === 'draining'
  }

  /** True once the database has reported a schema that is compatible with this release. */
  get isSchemaCompatible(): boolean {
    return this.#schema !== undefined && this.#schema.problem === undefined
  }

  /** The reason why requests must not use the database, for the log; undefined if the schema is compatible. */
  get schemaProblem(): string | undefined {
    if (this.isSchemaCompatible) return undefined
    return this.#schema ? 'database schema is incompatible with this release' : 'database schema has not been read yet'
  }

  markServing(): void {
    if (this.#phase === 'starting') this.#phase = 'serving'
  }

  markDraining(): void {
    this.#phase = 'draining'
  }

  recordDatabaseResponse(schema: SchemaCompatibility): void {
    this.#respondedAt = performance.now()
    this.#schema = schema
  }

  /**
   * Records why a database poll failed. `failure` is an error code, never a message, which may name users and hosts.
   */
  recordDatabaseFailure(failure: string): void {
    this.#failure = failure
  }

  /** True from a write that failed for lack of disk space until a write probe succeeds. */
  get isStorageFull(): boolean {
    return this.#storageFull !== undefined
  }

  /** Records that a write failed for lack of disk space. `cause` is an error code, never a message. */
  markStorageFull(cause: string): void {
    this.#storageFull = { cause, lastAt: performance.now() }
  }

  /** Records a successful write probe. Has no effect within `MIN_STORAGE_FULL_MS` of the last failure. */
  clearStorageFull(): void {
    if (this.#storageFull && performance.now() - this.#storageFull.lastAt >= MIN_STORAGE_FULL_MS)
      this.#storageFull = undefined
  }

  /** True from a write that no database node accepted until a write probe succeeds. */
  get isReadOnly(): boolean {
    return this.#readOnly !== undefined
  }

  /**
   * Records that no database node accepted a write, and returns true if that state is new. `cause` is an error code,
   * never a message.
   */
  markReadOnly(cause: string): boolean {
    if (this.#readOnly) return false
    this.#readOnly = { cause, sinceAt: performance.now() }
    return true
  }

  /** Ends the read-only state after a successful write probe. */
  markWritable(): void {
    this.#readOnly = undefined
    this.#writablePeer = undefined
  }

  /** Records the peer that can write while this server cannot; undefined if none is known. */
  setWritablePeer(server: string | undefined): void {
    this.#writablePeer = this.#readOnly && server
  }

  get databaseReachability(): DatabaseReachability {
    return this.#reachability
  }

  /** The name of the peer that reaches the database while this server does not. */
  get peerWithDatabase(): string | undefined {
    return this.#peerWithDatabase
  }

  /** The address at which peers reach this server; empty until it is known, and after the port has closed. */
  get address(): string {
    return this.#address ?? ''
  }

  setAddress(address: string): void {
    this.#address = address
  }

  /** Learns this server's address from an incoming connection, unless it was set or learned before. */
  learnAddress({
    localAddress,
    localPort
  }: {
    localAddress?: string | undefined
    localPort?: number | undefined
  }): void {
    if (this.#address !== undefined || localAddress === undefined || localPort === undefined) return
    const address = localAddress.replace(/^::ffff:/, '')
    this.#address = `${address.includes(':') ? `[${address}]` : address}:${localPort}`
  }

  /** Adds a listener that is called whenever a peer turns out to reach the database while this server does not. */
  onPeerOnly(listener: (server: string) => void): void {
    this.#peerOnlyListeners.push(listener)
  }

  markDatabaseReachable(): void {
    this.#reachability = 'reachable'
    this.#peerWithDatabase = undefined
  }

  /** Records that the database has not responded for a moment. */
  markDatabaseUnresponsive(): void {
    if (this.#reachability === 'reachable') this.#reachability = this.peerCount > 0 ? 'unknown' : 'down'
  }

  /** Records the peer that reaches the database while this server does not; undefined if none is known. */
  recordPeerCheck(server: string | undefined): void {
    const isNew = server !== undefined && this.#reachability !== 'peerOnly'
    this.#reachability = server === undefined ? 'down' : 'peerOnly'
    this.#peerWithDatabase = server
    if (isNew) for (const listener of this.#peerOnlyListeners) listener(server)
  }

  /**
   * Returns how long a request may spend on the database. This is the full `limitMs` at first, so that a shorter outage
   * fails no request. Once an outage has lasted longer, the timeout is short, so that pages report it at once.
   */
  getRequestTimeoutMs(limitMs: number): number {
    const silentMs = performance.now() - (this.#respondedAt ?? Number.NEGATIVE_INFINITY)
    return silentMs > limitMs ? Math.min(limitMs, OUTAGE_REQUEST_TIMEOUT_MS) : limitMs
  }

  /**
   * Returns how long a request may wait for a writable node: only briefly, once there has been none for longer than
   * `limitMs`.
   */
  getWritableNodeTimeoutMs(limitMs: number): number {
    const isProlonged = this.#readOnly !== undefined && performance.now() - this.#readOnly.sinceAt > limitMs
    return isProlonged ? Math.min(limitMs, OUTAGE_REQUEST_TIMEOUT_MS) : limitMs
  }

  /**
   * Reports whether load balancers should send requests here. A short database outage does not change this, because it
   * would take every server out at once.
   */
  getReadiness(): Readiness {
    if (this.#phase === 'draining') return { ready: false, status: 'draining', reasons: ['shutting down'] }
    if (this.#phase === 'starting') return { ready: false, status: 'starting', reasons: ['not listening yet'] }
    if (this.#peerWithDatabase !== undefined) {
      const reasons = [`no database here, ${this.#peerWithDatabase} has one`]
      return { ready: false, status: 'unavailable', reasons }
    }
    const silentMs = performance.now() - (this.#respondedAt ?? Number.NEGATIVE_INFINITY)
    if (silentMs > this.#readyGraceMs) {
      const hint = SETTING_HINTS.get(this.#failure)
      const reason = `the database does not answer: ${this.#failure}${hint ? ` (${hint})` : ''}`
      return { ready: false, status: 'unavailable', reasons: [reason] }
    }
    if (this.#schema?.problem !== undefined) {
      return { ready: false, status: 'unavailable', reasons: [this.#schema.problem] }
    }
    if (this.#storageFull) {
      const reason = `the database's storage is full, only reading works: ${this.#storageFull.cause}`
      return { ready: false, status: 'unavailable', reasons: [reason] }
    }
    if (this.#readOnly) {
      const reason = `the database takes no writes, only reading works: ${this.#readOnly.cause}`
      // If no server can write, all stay ready, so that users can still read.
      if (this.#writablePeer === undefined) return { ready: true, status: 'ready', reasons: [reason] }
      return { ready: false, status: 'unavailable', reasons: [`${reason}; ${this.#writablePeer} can write`] }
    }
    return { ready: true, status: 'ready', reasons: [] }
  }
}
