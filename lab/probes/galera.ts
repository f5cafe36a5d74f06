import type { ScenarioContext } from '../runner/context.ts'
import type { Host } from '../runner/network.ts'
import { STATE_TIMEOUT_MS } from '../runner/timeouts.ts'

/** Returns the status values that a Galera node's agent reports, by name. Empty if the agent does not respond. */
export async function readGaleraState(context: ScenarioContext, host: Host): Promise<Record<string, string>> {
  const text = await context.lab.exec(host, ['ask', '127.0.0.1']).catch(() => '')
  return Object.fromEntries(
    text
      .split('\n')
      .filter(Boolean)
      .map(line => line.split('=') as [string, string])
  )
}

/** Waits until mariadb01 sees `size` cluster members, including the arbitrator. Throws on timeout. */
export const waitForClusterSize = (context: ScenarioContext, size: number): Promise<number> =>
  context.waitFor(
    `a cluster of ${size}`,
    STATE_TIMEOUT_MS,
    async () => (await readGaleraState(context, 'mariadb01')).wsrep_cluster_size === String(size)
  )
