import { execFile } from 'node:child_process'
import { chmod, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { readLabConfigFile } from '../../lab/runner/config-files.ts'
import { LAB_DIR } from '../../lab/runner/lab.ts'
import { buildApacheArguments, buildApacheConfig } from './apache.ts'
import { readProxyLogs } from './documented-proxies.ts'
import { startTestHaproxy } from './haproxy.ts'
import { reserveFreePort } from './ports.ts'
import { startProxyProcess } from './proxy-process.ts'
import { createTempFolder, type TestCleanupScope } from './scope.ts'

const run = promisify(execFile)

/**
 * Runs the lab's certificate script. The certificate authority is stored in `folder`, the certificate and its key in
 * `file`.
 */
export const createLabCertificate = (folder: string, file: string, ...names: string[]) =>
  run(join(LAB_DIR, 'images/balancer/make-certificate'), [folder, file, ...names])

/**
 * Starts a real HAProxy with one of the lab's configuration files. Only its listen addresses, backends and file paths
 * are replaced.
 */
export async function startHaproxyWithLabConfig(
  t: TestCleanupScope,
  name: string,
  serverPort: number
): Promise<{ site: string; https: string; statistics: string; logs: string[] }> {
  const loopback = '127.0.0.1'
  const values: Record<string, string> = {
    BIND: loopback,
    OWN_IP: loopback,
    VIRTUAL_IP: loopback,
    BALANCE: 'roundrobin'
  }
  const text = readLabConfigFile(`haproxy/${name}`)
  const [statistics, https, folder] = [await reserveFreePort(), await reserveFreePort(), await createTempFolder(t)]
  if (text.includes('ssl crt'))
    await createLabCertificate(folder, join(folder, 'lab.pem'), 'DNS:localhost', `IP:${loopback}`)
  const balancer = await startTestHaproxy(t, ({ port }) =>
    // Debian's `global` section names a log.
    `global\nlog stdout format raw local0\n${text}`
      // The balancer's own IP address and the virtual one are the same here.
      .replace(/^\s*(stats socket|bind \$\{VIRTUAL_IP\}).*$/gm, '')
      .replace(/\$\{LAB_NET\}\.\d+:\d+/g, `${loopback}:${serverPort}`)
      .replace(/^(\s*bind) \S+:(80|3306)( transparent)?$/gm, `$1 ${loopback}:${port}`)
      .replace(/^(\s*bind) \S+:443 /gm, `$1 ${loopback}:${https} `)
      .replace(/^(\s*bind) \S+:9999$/gm, `$1 ${loopback}:${statistics}`)
      .replace(/\/(etc\/haproxy|var\/lib\/lab)\//g, `${folder}/`)
      .replace(
        /\$\{(\w+)\}/g,
        (_, variable: string) => values[variable] ?? (variable.startsWith('WEIGHT') ? '1' : 'test')
      )
  )
  return {
    site: balancer.url,
    https: `https://localhost:${https}`,
    statistics: `http://${loopback}:${statistics}`,
    logs: balancer.logs
  }
}

/** Starts a real Apache with the lab's balancer.conf. */
export async function startApacheWithLabConfig(t: TestCleanupScope, serverPort: number) {
  const folder = await createTempFolder(t)
  // Apache runs as another user.
  await chmod(folder, 0o755)
  const port = await reserveFreePort()
  const site = (await readFile(join(LAB_DIR, 'config/apache/balancer.conf'), 'utf8'))
    .replace('*:80', `*:${port}`)
    .replace(/\$\{LAB_NET\}\.\d+:\d+/g, `127.0.0.1:${serverPort}`)
    .replace('${STICKY}', 'stickysession=carrinho_session')
    .replace('${HOSTNAME}', 'apache')
  const modules = ['rewrite', 'headers', 'unique_id', 'proxy_http', 'proxy_balancer', 'lbmethod_byrequests']
  const file = join(folder, 'config')
  await writeFile(file, await buildApacheConfig({ folder, ports: [port], modules, site }))
  const { logs } = await startProxyProcess(
    t,
    [process.env.CARRINHO_TEST_APACHE as string, ...buildApacheArguments(file)],
    [port]
  )
  return { url: `http://127.0.0.1:${port}`, readLogs: () => readProxyLogs(folder, logs) }
}
