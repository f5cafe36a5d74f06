// Requests `/whoami` four times a second, without waiting for earlier responses.

import { fetchBufferedWithTimeout, isOutageResponse, parseOwnAppJsonResponse } from '../shared/request.ts'

const PROBE_INTERVAL_MS = 250
/**
 * The timeout of one probe. It keeps at most five in flight: a browser opens six connections to a host, and a probe
 * that waited for one would measure the browser. It is longer than the second after which a web server reports its
 * database as unresponsive.
 */
const PROBE_TIMEOUT_MS = 1_250
/**
 * The longest normal time between two timer ticks. A longer one means that the browser slept or was busy, so its
 * measurements do not reflect the cluster.
 */
const MAX_TICK_GAP_MS = 750

/** The web server, database node and load balancer that handled a probe request. */
export interface RespondingClusterHosts {
  server: string
  node: string | undefined
  balancer: string | undefined
  /** The virtual IP address that was requested, if a load balancer reports it. */
  address: string | undefined
}

export interface ClusterProbeRecord {
  /** From `performance.now()`; `at` is the wall-clock time. */
  sentAt: number
  at: number
  isSettled: boolean
  arrivedAt: number | undefined
  identity: RespondingClusterHosts | undefined
}

/**
 * Browsers use separate connections for requests without cookies, so the ledger's requests do not delay the probes. They
 * get cookies only once a proxy has asked for a login.
 */
let credentials: RequestCredentials = 'omit'

async function fetchIdentity(): Promise<RespondingClusterHosts | undefined> {
  const response = await fetchBufferedWithTimeout('/whoami', {
    cache: 'no-store',
    credentials,
    redirect: 'manual',
    headers: { accept: 'application/json' },
    timeoutMs: PROBE_TIMEOUT_MS
  })
  if (!response || isOutageResponse(response)) return undefined
  const { server, database } = parseOwnAppJsonResponse(response) as {
    server?: string
    database?: { node?: string | null; role?: string | null }
  }
  if (!server && response.status <= 403 && credentials === 'omit') {
    credentials = 'same-origin'
    return fetchIdentity()
  }
  if (!response.ok || !server) return undefined
  return {
    server,
    // A node without quorum responds to the ping, but to no query.
    node: database?.role === 'no quorum' ? undefined : (database?.node ?? undefined),
    balancer: response.headers.get('x-balancer') ?? undefined,
    address: response.headers.get('x-virtual-address') ?? undefined
  }
}

interface ProbeListener {
  onSent(probe: ClusterProbeRecord): void
  onSettled(probe: ClusterProbeRecord): void
  /** Called when the probes in flight are abandoned. The time until the next probe does not count as a gap. */
  onInterrupted(): void
}

export function startClusterPageProbes({ onSent, onSettled, onInterrupted }: ProbeListener): {
  pause(isPaused: boolean): void
} {
  let isPaused = false
  let lastTickAt = performance.now()
  let generation = 0

  const interrupt = () => {
    generation += 1
    onInterrupted()
  }

  const send = async () => {
    const ownGeneration = generation
    const probe: ClusterProbeRecord = {
      sentAt: performance.now(),
      at: Date.now(),
      isSettled: false,
      arrivedAt: undefined,
      identity: undefined
    }
    onSent(probe)
    probe.identity = await fetchIdentity()
    if (probe.identity) probe.arrivedAt = performance.now()
    if (ownGeneration !== generation) return
    probe.isSettled = true
    onSettled(probe)
  }

  setInterval(() => {
    const now = performance.now()
    const elapsedMs = now - lastTickAt
    lastTickAt = now
    if (isPaused || document.hidden) return
    if (elapsedMs > MAX_TICK_GAP_MS) interrupt()
    void send()
  }, PROBE_INTERVAL_MS)
  document.addEventListener('visibilitychange', interrupt)

  return {
    pause(value) {
      isPaused = value
      interrupt()
    }
  }
}
