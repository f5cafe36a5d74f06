/**
 * `unshare -n node --import ./scripts/typescript.mjs bench/packet-loss.ts 0.2`, as root on Linux: what becomes of an answer of 29 KB
 * on a way that loses such a part of its packets, with the lab's HAProxy between and without. The client and the web server are in
 * network namespaces of their own.
 */
import { execFileSync, execSync, spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { figure, quantile } from './results.ts'

const PAGES = 300
const AT_ONCE = 10
const LONGEST_MS = 60_000
const PATH = '/api/v1/lists/first/items'
const self = fileURLToPath(import.meta.url)
const loader = fileURLToPath(new URL('../scripts/typescript.mjs', import.meta.url))
const cli = fileURLToPath(new URL('../dist/cli.js', import.meta.url))
const webCfg = fileURLToPath(new URL('../lab/config/haproxy/web.cfg', import.meta.url))

/** Each on a new connection. How long it took, and whether it came whole. */
const ask = (url: string, token: string) =>
  new Promise<{ ms: number; end: string }>(resolve => {
    const since = performance.now()
    const done = (end: string) => resolve({ ms: performance.now() - since, end })
    const request = get(url + PATH, { agent: false, headers: { authorization: `Bearer ${token}` } }, answer => {
      answer.resume()
      answer.on('end', () => done(answer.statusCode === 200 ? 'whole' : 'error'))
      answer.on('error', () => done('broken off'))
    })
    request.on('error', () => done('error'))
    setTimeout(() => request.destroy(), LONGEST_MS).unref()
  })

async function askAll(url: string, token: string): Promise<void> {
  const answers: Awaited<ReturnType<typeof ask>>[] = []
  let left = PAGES
  const one = async () => {
    while (left-- > 0) answers.push(await ask(url, token))
  }
  await Promise.all(Array.from({ length: AT_ONCE }, one))
  const count = (end: string) => answers.filter(answer => answer.end === end).length
  const seconds = [0.5, 0.99, 1].map(share =>
    figure(
      quantile(
        answers.map(({ ms }) => ms),
        share
      ) / 1000
    )
  )
  console.log([count('whole'), count('broken off'), count('error'), ...seconds].join(' | '))
}

async function measure(loss: string): Promise<void> {
  const sh = (command: string) => execSync(command, { encoding: 'utf8' }).trim()
  const folder = mkdtempSync(join(tmpdir(), 'carrinho-loss-'))
  const places = [`client-${process.pid}`, `web-${process.pid}`] as const
  const devices = ['client0', 'web0'] as const
  sh('ip link set lo up')
  for (const [n, place] of places.entries()) {
    const [device, net] = [devices[n], `10.98.${n + 1}`]
    sh(`ip netns add ${place} && ip link add ${device} type veth peer name eth0 netns ${place}`)
    sh(`ip addr add ${net}.1/24 dev ${device} && ip -n ${place} addr add ${net}.2/24 dev eth0`)
    // One packet at a time, as on a wire: the kernel would lose whole bundles of them.
    sh(`ip link set ${device} gso_max_segs 1 up && ip -n ${place} link set eth0 gso_max_segs 1 up`)
    sh(`ip -n ${place} route add default via ${net}.1`)
  }
  const env = {
    ...process.env,
    DATA_DIR: folder,
    HOST: '0.0.0.0',
    PORT: '5000',
    API_LIMIT: '100000',
    DB_HOST: undefined
  }
  const run = (...args: string[]) => execFileSync(cli, args, { env, input: 'palavra-passe-do-guia', encoding: 'utf8' })
  run('user', 'add', 'ana@example.org', '--name', 'Ana', '--password-stdin')
  const token = run('token', 'add', 'ana@example.org', '--scope', 'write').trim()
  const web = spawn('ip', ['netns', 'exec', places[1], cli, 'serve'], { env, stdio: 'ignore' })
  const balancerFile = join(folder, 'web.cfg')
  writeFileSync(
    balancerFile,
    readFileSync(webCfg, 'utf8')
      .replace(/^ *stats socket .*\n|^listen stats\n(?: .*\n)+|^ *bind \$\{OWN_IP\}:80\n/gm, '')
      .replaceAll(/\$\{LAB_NET\}\.18\d/g, '10.98.2.2')
      .replaceAll(/\$\{VIRTUAL_IP\}/g, '10.98.1.1')
      .replaceAll(/\$\{HOSTNAME\}/g, 'haproxy')
  )
  const balancer = spawn('haproxy', ['-db', '-f', balancerFile], { stdio: 'ignore' })
  const lose = (n: 0 | 1, action: '-A' | '-D') => {
    const rule = `-m statistic --mode random --probability ${loss} -j DROP`
    sh(`iptables -t mangle ${action} PREROUTING -i ${devices[n]} ${rule}`)
    sh(`ip netns exec ${places[n]} iptables -t mangle ${action} PREROUTING -i eth0 ${rule}`)
  }
  try {
    const [direct, balanced] = ['http://10.98.2.2:5000', 'http://10.98.1.1']
    while (!(await fetch(`${balanced}/health/ready`).catch(() => undefined))?.ok) await sleep(100)
    const items = Array.from({ length: 130 }, (_, n) => ({ name: `${n} ${'of many words '.repeat(4)}`.trim() }))
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'idempotency-key': 'fill' }
    const filled = await fetch(`${direct}/api/v1/lists/first/add`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ items })
    })
    if (!filled.ok) throw new Error(await filled.text())
    console.log('way | whole | broken off | errors | median, s | 99 %, s | longest, s')
    for (const [way, url, lossy] of [
      ['straight, loss at the client', direct, 0],
      ['HAProxy, loss at the client', balanced, 0],
      ['HAProxy, loss at the web server', balanced, 1]
    ] as const) {
      lose(lossy, '-A')
      process.stdout.write(`${way} | `)
      const client = [process.execPath, '--import', loader, self, 'client', url, token]
      execFileSync('ip', ['netns', 'exec', places[0], ...client], { stdio: 'inherit' })
      lose(lossy, '-D')
    }
  } finally {
    for (const child of [web, balancer]) child.kill('SIGKILL')
    for (const place of places) sh(`ip netns del ${place}`)
    rmSync(folder, { recursive: true })
  }
}

const [first = '0.2', url = '', token = ''] = process.argv.slice(2)
if (first === 'client') await askAll(url, token)
else await measure(first)
process.exit()
