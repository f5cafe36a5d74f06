import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import type { Server } from 'node:net'
import { join } from 'node:path'
// @ts-expect-error: plain JavaScript, because the server under test loads it too
import { forwardSockets } from './forward-sockets.mjs'
import { REPO_ROOT, type TestEnvVariables } from './processes.ts'
import { sendTestRequest } from './requests.ts'
import { createTempFolder, registerTestCleanup, type TestCleanupScope } from './scope.ts'
import { startTestServerProcess, type TestServer } from './servers.ts'
import { eventually, TIMEOUTS } from './timeouts.ts'

/** The port on which every server listens in its own namespace. */
const INNER_PORT = 5000
const LAUNCHER = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh']

/** Returns a skip reason if a network namespace cannot be created here, otherwise undefined. */
export function skipWithoutNetworkNamespaces(): string | undefined {
  const [command = '', ...args] = LAUNCHER
  return spawnSync(command, [...args, 'true']).status === 0 ? undefined : 'needs unshare, ip and root on Linux'
}

/**
 * Starts a web server in its own network namespace, like a bridged container: it sees itself at 127.0.0.1:5000, and
 * others reach it at `publishedPort`. Of this machine's ports it reaches only `reachablePorts`.
 */
export async function startTestServerInNamespace(
  t: TestCleanupScope,
  env: TestEnvVariables,
  { publishedPort, reachablePorts }: { publishedPort: number; reachablePorts: number[] }
): Promise<TestServer> {
  const folder = await createTempFolder(t)
  const tcp = (port: number) => ({ host: '127.0.0.1', port })
  const unix = (port: number) => ({ path: join(folder, String(port)) })
  const outside = [[tcp(publishedPort), unix(INNER_PORT)], ...reachablePorts.map(port => [unix(port), tcp(port)])]
  const inside = [[unix(INNER_PORT), tcp(INNER_PORT)], ...reachablePorts.map(port => [tcp(port), unix(port)])]
  for (const [from, to] of outside) {
    const forwarder: Server = forwardSockets(from, to)
    registerTestCleanup(t, () => forwarder.close())
  }
  const innerEnv = {
    ...env,
    PORT: String(INNER_PORT),
    NODE_OPTIONS: `--import "${join(REPO_ROOT, 'test/helper/forward-sockets.mjs')}"`,
    CARRINHO_TEST_FORWARD: JSON.stringify(inside)
  }
  const server = await startTestServerProcess(t, innerEnv, { launcher: LAUNCHER, waitFor: 'none' })
  const url = `http://127.0.0.1:${publishedPort}`
  const assertReady = async () => assert.equal((await sendTestRequest(`${url}/health/ready`)).status, 200)
  await eventually(assertReady, { timeoutMs: TIMEOUTS.start })
  return { ...server, url, port: publishedPort }
}
