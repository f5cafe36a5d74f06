import type { IncomingHttpHeaders } from 'node:http'
import proxyAddr from '@fastify/proxy-addr'
import type { FastifyInstance } from 'fastify'
import type { Config } from '../../config/config.ts'

type ProxyTrustCheck = (address: string) => boolean

/** Whether an address is that of a balancer in TRUST_PROXY. */
export function createTrustedProxyCheck(trustProxy: string[]): ProxyTrustCheck {
  if (trustProxy.length === 0) return () => false
  const isTrusted = proxyAddr.compile(trustProxy)
  return address => isTrusted(address, 0)
}

/**
 * What trusted balancers say of the client, in whichever of the usual ways, put into the one that Fastify reads: of lists
 * the entry that counts, of `Forwarded` the same, of addresses no ports. From then on `request.ip`, `.host` and
 * `.protocol` are the client's.
 */
export function registerForwardedHeaders(app: FastifyInstance, { config }: { config: Config }): void {
  if (config.trustProxy.length === 0) return
  const isTrusted = createTrustedProxyCheck(config.trustProxy)
  app.addHook('onRequest', (request, _reply, done) => {
    if (isTrusted(request.socket.remoteAddress ?? '')) normalizeForwardedHeaders(request.raw.headers, isTrusted)
    done()
  })
}

function normalizeForwardedHeaders(headers: IncomingHttpHeaders, isTrusted: ProxyTrustCheck): void {
  const hops = readForwardedFor(headers) ?? readForwarded(headers)
  if (!hops) return
  // The one before the last wrote the last entry; an entry counts while whoever wrote it is trusted, nearest first.
  const { addresses } = hops
  let farthest = Math.max(addresses.length - 1, 0)
  while (farthest > 0 && isTrusted(addresses[farthest] ?? '')) farthest -= 1
  // A list with an entry for each address is read like theirs. Otherwise only its first tells what the browser used.
  const pick = (list: string[]) => (list.length === addresses.length ? list[farthest] : list[0])

  const protocol = pick(hops.protocols)?.toLowerCase()
  const host = pick(hops.hosts)
  const port = pick(hops.ports)
  const hasCustomPort = port !== undefined && /^\d{1,5}$/.test(port) && port !== '80' && port !== '443'
  const name = host ?? headers.host
  setHeader(headers, 'x-forwarded-for', addresses.length > 0 ? addresses.join(', ') : undefined)
  setHeader(headers, 'x-forwarded-proto', protocol === 'https' || protocol === 'http' ? protocol : undefined)
  setHeader(headers, 'x-forwarded-host', hasCustomPort && name && !/:\d+$/.test(name) ? `${name}:${port}` : host)
}

interface Hops {
  /** Of clients, the farthest first, as each proxy saw them. */
  addresses: string[]
  protocols: string[]
  hosts: string[]
  ports: string[]
}

function readForwardedFor(headers: IncomingHttpHeaders): Hops | undefined {
  const hops = {
    addresses: splitHeader(headers['x-forwarded-for']).map(stripPort),
    protocols: splitHeader(headers['x-forwarded-proto']),
    hosts: splitHeader(headers['x-forwarded-host']),
    ports: splitHeader(headers['x-forwarded-port'])
  }
  return Object.values(hops).some(list => list.length > 0) ? hops : undefined
}

/** Proxies add to its end; what a client put before may have any length, and takes its square to be read. */
const MAX_FORWARDED_LENGTH = 2000

/** RFC 7239. Only where there is no `X-Forwarded-*`: a proxy that writes those hands on what a client put in here. */
function readForwarded({ forwarded }: IncomingHttpHeaders): Hops | undefined {
  if (!forwarded) return undefined
  const hops: Hops = { addresses: [], protocols: [], hosts: [], ports: [] }
  for (const [element] of forwarded.slice(-MAX_FORWARDED_LENGTH).matchAll(/(?:"(?:[^"\\]|\\.)*"|[^",])+/g)) {
    const parameters = new Map<string, string>()
    for (const [, name = '', quoted, token = ''] of element.matchAll(
      /([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([^\s;",]*))/g
    )) {
      parameters.set(name.toLowerCase(), quoted?.replace(/\\(.)/g, '$1') ?? token)
    }
    if (parameters.size === 0) continue
    hops.addresses.push(stripPort(parameters.get('for') ?? 'unknown'))
    const protocol = parameters.get('proto')
    const host = parameters.get('host')
    if (protocol) hops.protocols.push(protocol)
    if (host) hops.hosts.push(host)
  }
  return hops
}

const splitHeader = (header: string | string[] | undefined): string[] =>
  String(header ?? '')
    .split(',')
    .map(entry => entry.trim())
    .filter(Boolean)

/** Some proxies add the client's port, which is another on each connection. */
function stripPort(text: string): string {
  const bare = text.replace(/^"(.*)"$/, '$1')
  const bracketed = /^\[([^\]]*)\](?::\d+)?$/.exec(bare)
  if (bracketed) return bracketed[1] ?? ''
  return bare.replace(/^([^:]*):\d+$/, '$1')
}

function setHeader(headers: IncomingHttpHeaders, name: string, value: string | undefined): void {
  if (value === undefined) delete headers[name]
  else headers[name] = value
}
