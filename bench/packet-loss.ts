/**
 * `unshare -n node --import ./scripts/typescript.mjs bench/packet-loss.ts 0.2`, as root on Linux: measures how a 29 KB
 * response fares on a link that drops the given fraction of its packets, with and without the lab's HAProxy in between.
 * The client and the web server each have their own network namespace.
 */
import { execFileSync, execSync, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { readLabConfigFile } from '../lab/runner/config-files.ts'
import { formatBenchNumber, quantile } from './results.ts'

const PAGES = 300
const CONCURRENCY = 10
const REQUEST_TIMEOUT_MS = 60_000
const PATH = '/api/v1/lists/first/items'
const self = fileURLToPath(import.meta.url)
const loader = fileURLToPath(new URL('../scripts/typescript.mjs', import.meta.url))
const cli = fileURLToPath(new URL('../dist/cli.js', import.meta.url))

/** Sends one request on a new connection. Returns its duration and whether the response arrived completely. */
const timeRequest = (url: string, token: string) =>
  new Promise<{ ms: number; outcome: string }>(resolve => {
    const startedAt = performance.now()
    const done = (outcome: string) => resolve({ ms: performance.now() - startedAt, outcome })
    const request = get(url + PATH, { agent: false, headers: { authorization: `Bearer ${token}` } }, response => {
      response.resume()
      response.on('end', () => done(response.statusCode === 200 ? 'whole' : 'error'))
      response.on('error', () => done('broken off'))
    })
    request.on('error', () => done('error'))
    setTimeout(() => request.destroy(), REQUEST_TIMEOUT_MS).unref()
  })

async function runClient(url: string, token: string): Promise<void> {
  const results: Awaited<ReturnType<typeof timeRequest>>[] = []
  let remaining = PAGES
  const worker = async () => {
    while (remaining-- > 0) results.push(await timeRequest(url, token))
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, worker))
  const count = (outcome: string) => results.filter(result => result.outcome === outcome).length
  const seconds = [0.5, 0.99, 1].map(fraction =>
    formatBenchNumber(
      quantile(
        results.map(({ ms }) => ms),
        fraction
      ) / 1000
    )
  )
  console.log([count('whole'), count('broken off'), count('error'), ...seconds].join(' | '))
}

async function measure(loss: string): Promise<void> {
  const sh = (command: string) => execSync(command, { encoding: 'utf8' }).trim()
  const folder = mkdtempSync(join(tmpdir(), 'carrinho-loss-'))
  const namespaces = [`client-${process.pid}`, `web-${process.pid}`] as const
  const devices = ['client0', 'web0'] as const
  sh('ip link set lo up')
  for (const [n, namespace] of namespaces.entries()) {
    const [device, net] = [devices[n], `10.98.${n + 1}`]
    sh(`ip netns add ${namespace} && ip link add ${device} type veth peer name eth0 netns ${namespace}`)
    sh(`ip addr add ${net}.1/24 dev ${device} && ip -n ${namespace} addr add ${net}.2/24 dev eth0`)
    // Disable segmentation offload so that packets are dropped one by one, as on a wire, not in batches.
    sh(`ip link set ${device} gso_max_segs 1 up && ip -n ${namespace} link set eth0 gso_max_segs 1 up`)
    sh(`ip -n ${namespace} route add default via ${net}.1`)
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
  const web = spawn('ip', ['netns', 'exec', namespaces[1], cli, 'serve'], { env, stdio: 'ignore' })
  const balancerFile = join(folder, 'web.cfg')
  writeFileSync(
    balancerFile,
    readLabConfigFile('haproxy/web.cfg')
      .replace(/^ *stats socket .*\n|^listen stats\n(?: .*\n)+|^ *bind \$\{OWN_IP\}:80\n/gm, '')
      // The certificates exist only in the lab.
      .replace(/^.*(?:lab\.pem|authority\.crt).*\n/gm, '')
      .replaceAll(/\$\{LAB_NET\}\.18\d/g, '10.98.2.2')
      .replaceAll(/\$\{VIRTUAL_IP\}/g, '10.98.1.1')
  )
  const balancer = spawn('haproxy', ['-db', '-f', balancerFile], { stdio: 'ignore' })
  const setPacketLoss = (n: 0 | 1, action: '-A' | '-D') => {
    const rule = `-m statistic --mode random --probability ${loss} -j DROP`
    sh(`iptables -t mangle ${action} PREROUTING -i ${devices[n]} ${rule}`)
    sh(`ip netns exec ${namespaces[n]} iptables -t mangle ${action} PREROUTING -i eth0 ${rule}`)
  }
  try {
    const [direct, balanced] = ['http://10.98.2.2:5000', 'http://10.98.1.1']
    while (!(await fetch(`${balanced}/health/ready`).catch(() => undefined))?.ok) {
      if (balancer.exitCode !== null || web.exitCode !== null)
        throw new Error('HAProxy or the web server did not start')
      await sleep(100)
    }
    const items = Array.from({ length: 130 }, (_, n) => ({ name: `${n} ${'of many words '.repeat(4)}`.trim() }))
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json', 'idempotency-key': 'fill' }
    const fillResponse = await fetch(`${direct}/api/v1/lists/first/add`, {
      method: 'POST',
      headers,
      body: JSON.stringify({ items })
    })
    if (!fillResponse.ok) throw new Error(await fillResponse.text())
    console.log('route | complete | truncated | errors | median, s | 99 %, s | longest, s')
    for (const [route, url, lossyLink] of [
      ['direct, loss at the client', direct, 0],
      ['HAProxy, loss at the client', balanced, 0],
      ['HAProxy, loss at the web server', balanced, 1]
    ] as const) {
      setPacketLoss(lossyLink, '-A')
      process.stdout.write(`${route} | `)
      const client = [process.execPath, '--import', loader, self, 'client', url, token]
      execFileSync('ip', ['netns', 'exec', namespaces[0], ...client], { stdio: 'inherit' })
      setPacketLoss(lossyLink, '-D')
    }
  } finally {
    for (const child of [web, balancer]) child.kill('SIGKILL')
    for (const namespace of namespaces) sh(`ip netns del ${namespace}`)
    rmSync(folder, { recursive: true })
  }
}

const [first = '0.2', url = '', token = ''] = process.argv.slice(2)
if (first === 'client') await runClient(url, token)
else await measure(first)
process.exit()
