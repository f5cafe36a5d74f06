import { setTimeout as sleep } from 'node:timers/promises'
import type { Connection } from '../connection.ts'

/** A node's counters say what was since it started, so they are read twice. */
const WATCH_MS = 1000
/** The share of WATCH_MS that writes must have been paused. Healthy nodes cause shorter pauses in a burst of writes. */
const LEAST_SHARE = 0.1
/** A node that is slow is also slow to answer. */
const ANSWER_MS = 3000

const FLOW = `show global status where variable_name in
  ('wsrep_flow_control_paused_ns', 'wsrep_flow_control_sent', 'wsrep_flow_control_requested')`

async function readFlow(connection: Connection) {
  const { rows } = await connection.run(FLOW, [], ANSWER_MS)
  const values = new Map(rows.map(([name, value]) => [String(name), String(value)]))
  return {
    pausedMs: Number(values.get('wsrep_flow_control_paused_ns')) / 1e6,
    sent: Number(values.get('wsrep_flow_control_sent')),
    isAsking: values.get('wsrep_flow_control_requested') === 'true'
  }
}

async function watch(connection: Connection) {
  const since = performance.now()
  const before = await readFlow(connection)
  await sleep(WATCH_MS)
  const after = await readFlow(connection)
  return {
    node: connection.node,
    pausedShare: (after.pausedMs - before.pausedMs) / (performance.now() - since),
    isSlow: after.sent > before.sent || after.isAsking
  }
}

/**
 * The nodes of a Galera cluster that all writes wait for. A node that cannot keep up with what the others write has them pause (flow
 * control), and only it knows that it was the one. So each has to be asked: behind a balancer a connection leads to any of them, and more are
 * opened than there are nodes. `?` is one that none of them led to.
 */
export async function findSlowNodes(connect: () => Promise<Connection>): Promise<string[]> {
  const first = await connect()
  const connections = [first]
  try {
    const { clusterSize } = await first.describe(ANSWER_MS)
    if (clusterSize === 1) return []
    const others = await Promise.allSettled(Array.from({ length: 2 * clusterSize }, connect))
    connections.push(...others.flatMap(other => (other.status === 'fulfilled' ? [other.value] : [])))
    const byNode = new Map(connections.map(connection => [connection.node, connection]))
    const watched = await Promise.allSettled([...byNode.values()].map(watch))
    const flows = watched.flatMap(flow => (flow.status === 'fulfilled' ? [flow.value] : []))
    if (flows.every(({ pausedShare }) => pausedShare < LEAST_SHARE)) return []
    const slow = flows.filter(({ isSlow }) => isSlow).map(({ node }) => node)
    return slow.length > 0 ? slow.sort() : ['?']
  } finally {
    for (const connection of connections) connection.destroy()
  }
}
