import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { LAB_DIR } from '../../lab/runner/lab.ts'
import { startHaproxy } from './haproxy.ts'
import { freePort } from './ports.ts'
import { type Scope, tempFolder } from './scope.ts'

const run = promisify(execFile)

/** The lab's own function: the authority stays in the folder, the certificate and its key go to the file. */
export const makeCertificate = (folder: string, file: string, ...names: string[]) =>
  run(join(LAB_DIR, 'images/balancer/make-certificate'), [folder, file, ...names])

/** A real HAProxy with the lab's file as it is, but for where it listens, whom it asks and where its own files are. */
export async function startLabBalancer(
  t: Scope,
  name: string,
  server: number
): Promise<{ site: string; https: string; statistics: string }> {
  const own = '127.0.0.1'
  const values: Record<string, string> = { BIND: own, OWN_IP: own, VIRTUAL_IP: own, BALANCE: 'roundrobin' }
  const text = readFileSync(join(LAB_DIR, 'config/haproxy', name), 'utf8')
  const [statistics, https, folder] = [await freePort(), await freePort(), await tempFolder(t)]
  if (text.includes('ssl crt')) await makeCertificate(folder, join(folder, 'lab.pem'), 'DNS:localhost', `IP:${own}`)
  const balancer = await startHaproxy(t, ({ port }) =>
    text
      // Its own address and the virtual one are the same here.
      .replace(/^\s*(stats socket|bind \$\{VIRTUAL_IP\}).*$/gm, '')
      .replace(/\$\{LAB_NET\}\.\d+:\d+/g, `${own}:${server}`)
      .replace(/^(\s*bind) \S+:(80|3306)( transparent)?$/gm, `$1 ${own}:${port}`)
      .replace(/^(\s*bind) \S+:443 /gm, `$1 ${own}:${https} `)
      .replace(/^(\s*bind) \S+:9999$/gm, `$1 ${own}:${statistics}`)
      .replace(/\/(etc\/haproxy|var\/lib\/lab)\//g, `${folder}/`)
      .replace(
        /\$\{(\w+)\}/g,
        (_, variable: string) => values[variable] ?? (variable.startsWith('WEIGHT') ? '1' : 'test')
      )
  )
  return { site: balancer.url, https: `https://localhost:${https}`, statistics: `http://${own}:${statistics}` }
}
