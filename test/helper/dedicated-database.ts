import type { Engine } from './engines.ts'
import { defer, type Scope } from './scope.ts'

/**
 * Starts a database server for one test, with its data in `folder`, for faults that would disturb the shared servers.
 * Returns its URL, or undefined if the engine is not installed.
 */
export async function startDedicatedDatabase(
  t: Scope,
  engine: Exclude<Engine, 'sqlite'>,
  folder: string,
  options: { options?: string[]; password?: string } = {}
): Promise<string | undefined> {
  // @ts-expect-error: plain JavaScript, because npm test needs it before anything is installed
  const { startDedicatedServer } = await import('../../scripts/servers.mjs')
  const server: { url: string; stop(): Promise<void> } | undefined = await startDedicatedServer(engine, folder, options)
  if (server) defer(t, () => server.stop())
  return server?.url
}
