// Asks `/whoami` four times a second without waiting for earlier answers.

import { fetchFromApp, readAppJson } from '../shared/request.ts'

const PROBE_INTERVAL_MS = 250
/**
 * At most five are on their way at once: a browser opens six connections to a host, and a question that waited for one
 * would measure the browser. It is longer than the second after which a web server says that its database is silent.
 */
const PROBE_TIMEOUT_MS = 1_250
/** A timer as late as this means that the browser slept or was busy: what it measured then is not the cluster's. */
const MAX_TICK_GAP_MS = 750

/** Who answered, and by which way. */
export interface ResponderIdentity {
  server: string
  node: string | undefined
  balancer: string | undefined
  /** The virtual address that was asked, where a balancer says so. */
  address: string | undefined
}

export interface ClusterProbe {
  /** Of `performance.now()`; `at` is the time of day. */
  sentAt: number
  at: number
  isSettled: boolean
  arrivedAt: number | undefined
  identity: ResponderIdentity | undefined
}

async function fetchIdentity(): Promise<ResponderIdentity | undefined> {
  const response = await fetchFromApp('/whoami', {
    cache: 'no-store',
    // Without cookies, browsers use connections of their own for it, so that the ledger's requests are in nobody's way.
    credentials: 'omit',
    headers: { accept: 'application/json' },
    timeoutMs: PROBE_TIMEOUT_MS
  })
  if (!response?.ok) return undefined
  const { server, database } = readAppJson(response) as { server?: string; database?: { node?: string | null } }
  if (!server) return undefined
  return {
    server,
    node: database?.node ?? undefined,
    balancer: response.headers.get('x-balancer') ?? undefined,
    address: response.headers.get('x-virtual-address') ?? undefined
  }
}

interface ProbeListener {
  onSent(probe: ClusterProbe): void
  onSettled(probe: ClusterProbe): void
  /** What is under way is dropped, and the time until the next question is nobody's gap. */
  onInterrupted(): void
}

export function startProbing({ onSent, onSettled, onInterrupted }: ProbeListener): { pause(isPaused: boolean): void } {
  let isPaused = false
  let lastTickAt = performance.now()
  let generation = 0

  const interrupt = () => {
    generation += 1
    onInterrupted()
  }

  const send = async () => {
    const ownGeneration = generation
    const probe: ClusterProbe = {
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
