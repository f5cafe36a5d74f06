import { Agent, request } from 'node:http'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { Peer } from '../server-state.ts'
import { HINT_PATH, type HintCodec, MAX_HINT_TOPICS } from './codec.ts'

/** The minimum time between two hints, to whichever peers. It bounds their CPU time for any number of servers. */
const SEND_INTERVAL_MS = 2
/** The timeout of a hint. By then the peer's own poll has found the change. */
const TIMEOUT_MS = 1000
/** How long a peer gets no hints after each result. Only another program at its address rejects them. */
const PAUSE_MS = { delivered: 0, failed: 2000, rejected: 60_000 }

type HintResult = keyof typeof PAUSE_MS

interface HintSenderDeps {
  getPeers: () => readonly Peer[]
  encode: HintCodec['encode']
  onResult: (result: HintResult) => void
}

interface HintSender {
  /** Queues topics for every peer and returns at once. Topics beyond one hint's capacity are dropped. */
  send(topics: readonly string[]): void
  stop(): void
}

/**
 * Creates the sender of hints, which serves the peers in turn. Each peer has at most one request in flight and one hint
 * waiting, which collects all topics meanwhile. A failed hint is not retried.
 */
export function createHintSender({ getPeers, encode, onResult }: HintSenderDeps): HintSender {
  const agent = new Agent({ keepAlive: true })
  /** The waiting hints by peer instance, the oldest first. */
  const waiting = new Map<string, { address: string; topics: Set<string> }>()
  /** The peer instances that have a request in flight or are paused. */
  const busy = new Set<string>()
  let isDraining = false
  let isStopped = false

  const deliver = async (instance: string, address: string, topics: Set<string>) => {
    waiting.delete(instance)
    busy.add(instance)
    const result = await postHint(agent, address, encode(topics)).catch((): HintResult => 'failed')
    onResult(result)
    if (PAUSE_MS[result] > 0) await sleep(PAUSE_MS[result], undefined, { ref: false })
    busy.delete(instance)
    void drain()
  }

  const findNext = () => [...waiting].find(([instance]) => !busy.has(instance))

  const drain = async () => {
    if (isDraining || !findNext()) return
    isDraining = true
    // The response to the write goes first.
    await nextTurn()
    for (let next = findNext(); next && !isStopped; next = findNext()) {
      const [instance, { address, topics }] = next
      void deliver(instance, address, topics)
      await sleep(SEND_INTERVAL_MS)
    }
    isDraining = false
  }

  return {
    send(topics) {
      for (const { instance, address } of getPeers()) {
        const hint = waiting.get(instance) ?? { address, topics: new Set() }
        for (const topic of topics) if (hint.topics.size < MAX_HINT_TOPICS) hint.topics.add(topic)
        waiting.set(instance, hint)
      }
      void drain()
    },

    stop() {
      isStopped = true
      agent.destroy()
    }
  }
}

/** @throws if the address is malformed or unreachable, or the request times out */
function postHint(agent: Agent, address: string, body: string): Promise<HintResult> {
  return new Promise((resolve, reject) => {
    const options = { method: 'POST', agent, headers: { 'content-type': 'text/plain' } }
    const outgoing = request(`http://${address}${HINT_PATH}`, options, response => {
      response.resume()
      resolve(response.statusCode === 204 ? 'delivered' : 'rejected')
    })
    const timer = setTimeout(() => outgoing.destroy(), TIMEOUT_MS)
    outgoing.on('error', reject).on('close', () => clearTimeout(timer))
    outgoing.end(body)
  })
}
