import { setTimeout as sleep } from 'node:timers/promises'
import type { DbConnection } from '../connection.ts'

/** A node's counters say what was since it started, so they are read twice. */
const SAMPLE_INTERVAL_MS = 1000
/** The share of WATCH_MS that writes must have been paused. Healthy nodes cause shorter pauses in a burst of writes. */
const MIN_PAUSED_FRACTION = 0.1
/** A node that is slow is also slow to answer. */
const QUERY_TIMEOUT_MS = 3000

const FLOW_CONTROL_QUERY = `show global status where variable_name in
  ('wsrep_flow_control_paused_ns', 'wsrep_flow_control_sent', 'wsrep_flow_control_requested')`

async function readFlowControl(connection: DbConnection) {
  const { rows } = await connection.run(FLOW_CONTROL_QUERY, [], QUERY_TIMEOUT_MS)
  const values = new Map(rows.map(([name, value]) => [String(name), String(value)]))
  return {
    pausedMs: Number(values.get('wsrep_flow_control_paused_ns')) / 1e6,
    sent: Number(values.get('wsrep_flow_control_sent')),
    isRequestingPause: values.get('wsrep_flow_control_requested') === 'true'
  }
}

async function sampleFlowControl(connection: DbConnection) {
  const startedAt = performance.now()
  const before = await readFlowControl(connection)
  await sleep(SAMPLE_INTERVAL_MS)
  const after = await readFlowControl(connection)
  return {
    node: connection.node,
    pausedFraction: (after.pausedMs - before.pausedMs) / (performance.now() - startedAt),
    isSlow: after.sent > before.sent || after.isRequestingPause
  }
}

/**
 * The nodes of a Galera cluster that all writes wait for. A node that cannot keep up with what the others write has them pause (flow
 * control), and only it knows that it was the one. So each has to be asked: behind a balancer a connection leads to any of them, and more are
 * opened than there are nodes. `?` is one that none of them led to.
 */
export async function findSlowGaleraNodes(connect: () => Promise<DbConnection>): Promise<string[]> {
  const first = await connect()
  const connections = [first]
  try {
    const { clusterSize } = await first.fetchNodeInfo(QUERY_TIMEOUT_MS)
    if (clusterSize === 1) return []
    const others = await Promise.allSettled(Array.from({ length: 2 * clusterSize }, connect))
    connections.push(...others.flatMap(result => (result.status === 'fulfilled' ? [result.value] : [])))
    const byNode = new Map(connections.map(connection => [connection.node, connection]))
    const results = await Promise.allSettled([...byNode.values()].map(sampleFlowControl))
    const samples = results.flatMap(result => (result.status === 'fulfilled' ? [result.value] : []))
    if (samples.every(({ pausedFraction }) => pausedFraction < MIN_PAUSED_FRACTION)) return []
    const slow = samples.filter(({ isSlow }) => isSlow).map(({ node }) => node)
    return slow.length > 0 ? slow.sort() : ['?']
  } finally {
    for (const connection of connections) connection.destroy()
  }
}
