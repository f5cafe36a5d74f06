import { randomBytes } from 'node:crypto'
import { RELEASE_VERSION } from '../shared/release.ts'
import type { SchemaStatus } from '../store/migrations/compatibility.ts'

/** Storage counts as full for at least this long, because a full disk still takes a small write now and then. */
const MIN_STORAGE_FULL_MS = 3000

/** How long a request waits for a database that has been silent for longer than a request may wait. */
const OUTAGE_REQUEST_TIMEOUT_MS = 1000

interface Readiness {
  ready: boolean
  /** `ready`, `starting` or `draining`, or `unavailable` for want of a database, or of room in it. */
  status: 'ready' | 'starting' | 'draining' | 'unavailable'
  reasons: string[]
}

/**
 * `heard`: the database answered a moment ago. `unclear`: it is silent, and the peers have not said yet whether they reach it. `lost`:
 * no peer reaches it either. `elsewhere`: a peer reaches it and this server does not.
 */
type DatabaseReachability = 'reachable' | 'unknown' | 'down' | 'peerOnly'

/** Who this web server is and in what state: made by server.ts, passed to whoever asks. */
export class ServerState {
  readonly serverName: string
  readonly version = RELEASE_VERSION
  /** Identifies this process, as two servers may have the same name. */
  readonly instance = randomBytes(16).toString('base64url')
  /** How many other servers can be asked whether they reach the database, as of the last heartbeat. */
  peerCount = 0
  readonly #readyGraceMs: number
  #phase: 'starting' | 'serving' | 'draining' = 'starting'
  #schema: SchemaStatus | undefined
  #respondedAt: number | undefined
  #failure = 'not asked yet'
  #storageFull: { cause: string; lastAt: number } | undefined
  #readOnly: { cause: string; sinceAt: number } | undefined
  /** The peer that can write while this server cannot. */
  #writablePeer: string | undefined
  #reachability: DatabaseReachability = 'reachable'
  #peerWithDatabase: string | undefined
  /**
   * True from when all servers lost the database until it answers a query here. A connection is not enough: pgpool accepts one without
   * a database.
   */
  #wasDown = false
  readonly #peerOnlyListeners: ((server: string, wasDown: boolean) => void)[] = []
  #address = ''

  constructor(serverName: string, readyGraceMs: number) {
    this.serverName = serverName
    this.#readyGraceMs = readyGraceMs
  }

  get isDraining(): boolean {
    return this.#phase === 'draining'
  }

  /** True once the database answered with a schema that this release can serve on. */
  get isSchemaCompatible(): boolean {
    return this.#schema !== undefined && this.#schema.problem === undefined
  }

  markServing(): void {
    if (this.#phase === 'starting') this.#phase = 'serving'
  }

  markDraining(): void {
    this.#phase = 'draining'
  }

  recordDatabaseResponse(schema: SchemaStatus): void {
    this.#wasDown = false
    this.#respondedAt = performance.now()
    this.#schema = schema
  }

  /** @param failure a code, never a message: those may name users and hosts */
  recordDatabaseFailure(failure: string): void {
    this.#failure = failure
  }

  /** True from a write that found no room until a trial write succeeds. */
  get isStorageFull(): boolean {
    return this.#storageFull !== undefined
  }

  /** A write found no room. @param cause a code, as in `databaseFailed` */
  markStorageFull(cause: string): void {
    this.#storageFull = { cause, lastAt: performance.now() }
  }

  /** A trial found room. */
  clearStorageFull(): void {
    if (this.#storageFull && performance.now() - this.#storageFull.lastAt >= MIN_STORAGE_FULL_MS)
      this.#storageFull = undefined
  }

  /** True from a write that no node took until a trial write succeeds. */
  get isReadOnly(): boolean {
    return this.#readOnly !== undefined
  }

  /** A write was given up, as no node took it. True when that is news. @param cause a code, as in `databaseFailed` */
  markReadOnly(cause: string): boolean {
    if (this.#readOnly) return false
    this.#readOnly = { cause, sinceAt: performance.now() }
    return true
  }

  /** A trial was written. */
  markWritable(): void {
    this.#readOnly = undefined
    this.#writablePeer = undefined
  }

  /** @param server the peer that can write, while this one cannot; undefined when none is known to */
  setWritablePeer(server: string | undefined): void {
    this.#writablePeer = this.#readOnly && server
  }

  get databaseReachability(): DatabaseReachability {
    return this.#reachability
  }

  /** The server that has a database while this one has none. */
  get peerWithDatabase(): string | undefined {
    return this.#peerWithDatabase
  }

  /** The address at which balancers and peers reach this server; empty until a balancer has connected. */
  get address(): string {
    return this.#address
  }

  /** Learns this server's address from a connection of a trusted balancer. */
  learnAddress({
    localAddress,
    localPort
  }: {
    localAddress?: string | undefined
    localPort?: number | undefined
  }): void {
    if (this.#address !== '' || localAddress === undefined || localPort === undefined) return
    const address = localAddress.replace(/^::ffff:/, '')
    this.#address = `${address.includes(':') ? `[${address}]` : address}:${localPort}`
  }

  /**
   * Calls back whenever a peer turns out to reach the database while this server does not. `wasLost`: all had lost it before, so the
   * peer is only the first to have it back.
   */
  onPeerOnly(listener: (server: string, wasDown: boolean) => void): void {
    this.#peerOnlyListeners.push(listener)
  }

  markDatabaseReachable(): void {
    this.#reachability = 'reachable'
    this.#peerWithDatabase = undefined
  }

  /** Nothing was heard of it for a moment. */
  markDatabaseUnresponsive(): void {
    if (this.#reachability === 'reachable') this.#reachability = this.peerCount > 0 ? 'unknown' : 'down'
  }

  /** @param server the peer that has a database, while this one has none; undefined when none is known to */
  recordPeerCheck(server: string | undefined): void {
    const isNew = server !== undefined && this.#reachability !== 'peerOnly'
    this.#wasDown ||= server === undefined || this.#reachability === 'down'
    this.#reachability = server === undefined ? 'down' : 'peerOnly'
    this.#peerWithDatabase = server
    if (isNew) for (const listener of this.#peerOnlyListeners) listener(server, this.#wasDown)
  }

  /**
   * How long a request may spend on the database, of at most `limitMs`: little once it has been away for longer than that,
   * so that pages say so at once. Until then a request waits as long as it may: an outage under its deadline fails nobody.
   */
  getRequestTimeoutMs(limitMs: number): number {
    const silentMs = performance.now() - (this.#respondedAt ?? Number.NEGATIVE_INFINITY)
    return silentMs > limitMs ? Math.min(limitMs, OUTAGE_REQUEST_TIMEOUT_MS) : limitMs
  }

  /** How long a request looks for a node that takes writes: briefly, once there has been none for longer than `limitMs`. */
  getWritableNodeTimeoutMs(limitMs: number): number {
    const isProlonged = this.#readOnly !== undefined && performance.now() - this.#readOnly.sinceAt > limitMs
    return isProlonged ? Math.min(limitMs, OUTAGE_REQUEST_TIMEOUT_MS) : limitMs
  }

  /** Whether balancers should send requests here. A short database outage does not change it: it would take every server out at once. */
  getReadiness(): Readiness {
    if (this.#phase === 'draining') return { ready: false, status: 'draining', reasons: ['shutting down'] }
    if (this.#phase === 'starting') return { ready: false, status: 'starting', reasons: ['not listening yet'] }
    if (this.#peerWithDatabase !== undefined) {
      const reasons = [`no database here, ${this.#peerWithDatabase} has one`]
      return { ready: false, status: 'unavailable', reasons }
    }
    const silentMs = performance.now() - (this.#respondedAt ?? Number.NEGATIVE_INFINITY)
    if (silentMs > this.#readyGraceMs) {
      return { ready: false, status: 'unavailable', reasons: [`the database does not answer: ${this.#failure}`] }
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
      // If no server can write, all stay ready, so that people can still read.
      if (this.#writablePeer === undefined) return { ready: true, status: 'ready', reasons: [reason] }
      return { ready: false, status: 'unavailable', reasons: [`${reason}; ${this.#writablePeer} can write`] }
    }
    return { ready: true, status: 'ready', reasons: [] }
  }
}
