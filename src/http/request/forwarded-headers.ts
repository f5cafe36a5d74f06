import type { IncomingHttpHeaders } from 'node:http'
import proxyAddr from '@fastify/proxy-addr'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { Config } from '../../config/config.ts'

type ProxyTrustCheck = (address: string) => boolean

/** Creates a check for whether an IP address belongs to a load balancer listed in TRUST_PROXY. */
export function createTrustedProxyCheck(trustProxy: string[]): ProxyTrustCheck {
  if (trustProxy.length === 0) return () => false
  const isTrusted = proxyAddr.compile(trustProxy)
  return address => isTrusted(address, 0)
}

const PROXY_HEADER = /^(forwarded|via|x-forwarded-.+|x-real-ip)$/

/**
 * Whether a request shows any sign of a proxy, trusted or not. nginx's default configuration adds no header, but uses
 * HTTP/1.0.
 */
export const isForwarded = ({ headers, raw }: FastifyRequest): boolean =>
  raw.httpVersion === '1.0' || Object.keys(headers).some(name => PROXY_HEADER.test(name))

/**
 * Normalises the `X-Forwarded-*` or `Forwarded` headers from trusted load balancers into the form that Fastify reads:
 * one protocol, one host, and IP addresses without ports. Afterwards `request.ip`, `.host` and `.protocol` describe the
 * client.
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
  const hops = readHops(headers)
  if (!hops) return
  // Each entry was written by the next proxy in the chain. Walk back from the nearest, for as long as the writer is
  // trusted.
  const { addresses } = hops
  let farthest = Math.max(addresses.length - 1, 0)
  while (farthest > 0 && isTrusted(addresses[farthest] ?? '')) farthest -= 1
  // A list with one entry per address is indexed like the addresses. Otherwise only its first entry shows what the
  // browser used.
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
  /** The client IP address that each proxy saw, farthest first. */
  addresses: string[]
  protocols: string[]
  hosts: string[]
  ports: string[]
}

/** Reads what the forwarding headers claim, without checking who wrote them. */
export const readHops = (headers: IncomingHttpHeaders): Hops | undefined =>
  readForwardedFor(headers) ?? readForwarded(headers)

function readForwardedFor(headers: IncomingHttpHeaders): Hops | undefined {
  const hops = {
    addresses: splitHeader(headers['x-forwarded-for']).map(stripPort),
    protocols: splitHeader(headers['x-forwarded-proto']),
    hosts: splitHeader(headers['x-forwarded-host']),
    ports: splitHeader(headers['x-forwarded-port'])
  }
  return Object.values(hops).some(list => list.length > 0) ? hops : undefined
}

/**
 * The maximum number of characters parsed from the end of the `Forwarded` header, where proxies append. A client can
 * prepend any amount, and parsing takes quadratic time.
 */
const MAX_FORWARDED_LENGTH = 2000

/**
 * Parses `Forwarded` (RFC 7239). Used only without `X-Forwarded-*`, because a proxy that writes those passes a client's
 * `Forwarded` through.
 */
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

/** Removes quotes, brackets and the client's port, which some proxies add and which differs for each connection. */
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
