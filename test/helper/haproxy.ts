import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { reserveFreePort } from './ports.ts'
import { startProxyProcess } from './proxy-process.ts'
import { sendTestRequest } from './requests.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'
import { eventually } from './timeouts.ts'

export interface RunningTestHaproxy {
  url: string
  port: number
  logs: string[]
}

/**
 * Starts a real HAProxy, and waits until it listens on every 127.0.0.1 port that it binds. `config` receives a free
 * port.
 */
export async function startTestHaproxy(
  t: TestCleanupScope,
  config: (ports: { port: number }) => string
): Promise<RunningTestHaproxy> {
  const program = process.env.CARRINHO_TEST_HAPROXY
  assert.ok(program, 'no HAProxy to test with')
  const port = await reserveFreePort()
  const folder = await createTempFolder(t)
  const file = join(folder, 'haproxy.cfg')
  const text = config({ port })
  await writeFile(file, text)
  const boundPorts = [...text.matchAll(/^\s*bind 127\.0\.0\.1:(\d+)/gm)].map(match => Number(match[1]))
  const { logs } = await startProxyProcess(t, [program, '-db', '-f', file], new Set([port, ...boundPorts]))
  return { url: `http://127.0.0.1:${port}`, port, logs }
}

interface Backend {
  name: string
  port: number
}

/**
 * Returns a configuration for `startTestHaproxy` that balances web servers round-robin. Servers that are not ready are
 * taken out, unless `isChecked` is false. The check timeout is long, so that a busy machine causes no failure.
 * `defaults` and `frontend` are extra lines, which override the built-in ones.
 */
export const buildWebHaproxyConfig =
  (
    servers: Backend[],
    {
      isChecked = true,
      defaults = [],
      frontend = []
    }: { isChecked?: boolean; defaults?: string[]; frontend?: string[] } = {}
  ) =>
  ({ port }: { port: number }) =>
    [
      'defaults',
      'mode http',
      'timeout connect 300ms',
      'timeout client 60s',
      'timeout server 60s',
      'timeout check 5s',
      'retries 3',
      'option redispatch 1',
      'option forwardfor',
      ...defaults,
      'frontend web',
      `bind 127.0.0.1:${port}`,
      ...frontend,
      'default_backend webservers',
      'backend webservers',
      'balance roundrobin',
      ...(isChecked ? ['option httpchk GET /health/ready', 'default-server check inter 100ms fall 1 rise 1'] : []),
      ...servers.map(server => `server ${server.name} 127.0.0.1:${server.port}`),
      ''
    ].join('\n')

/** Waits until two consecutive requests are served by different servers. */
export const waitUntilServersAlternate = ({ url }: { url: string }): Promise<void> =>
  eventually(async () => {
    const names = [await sendTestRequest(url), await sendTestRequest(url)].map(
      response => response.headers['x-served-by']
    )
    assert.equal(new Set(names).size, 2)
  })
