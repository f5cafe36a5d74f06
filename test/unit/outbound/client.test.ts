// The rules for addresses are tested as functions. The client itself gets only the URLs of mocks on loopback, and names
// that an injected resolver answers.

import assert from 'node:assert/strict'
import type { LookupAddress } from 'node:dns'
import type { RequestListener } from 'node:http'
import { describe, type TestContext, test } from 'node:test'
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib'
import { readConfig } from '../../../src/config/config.ts'
import { createOutboundClient } from '../../../src/outbound/client.ts'
import { checkDestination, createGuardedLookup } from '../../../src/outbound/destinations.ts'
import { isPublicAddress } from '../../../src/outbound/public-address.ts'
import { createDnsResolver } from '../../../src/outbound/resolver.ts'
import { startMockNameServer, startRefusingNameServer } from '../../helper/mock-dns.ts'
import { startMockHttpServer } from '../../helper/mock-http.ts'
import { eventually, TIMEOUTS } from '../../helper/timeouts.ts'

const words = (text: string) => text.trim().split(/\s+/)
const toAddresses = (...addresses: string[]): LookupAddress[] =>
  addresses.map(address => ({ address, family: address.includes(':') ? 6 : 4 }))

describe('the rule for IP addresses', () => {
  test('accepts public addresses, also mapped or translated by NAT64', () => {
    const addresses = words('8.8.8.8 172.32.0.1 100.128.0.1 2606:4700::1111 ::ffff:8.8.8.8 64:ff9b::808:808')
    assert.deepEqual(addresses.filter(isPublicAddress), addresses)
  })

  test('rejects private, local and reserved addresses in every form', () => {
    const addresses = words(`
      0.0.0.0 0.1.2.3 127.0.0.1 127.255.0.9 10.0.0.1 172.16.0.1 172.31.255.255 192.168.1.1 169.254.169.254 100.64.0.1
      192.0.0.192 192.0.2.1 198.18.0.1 224.0.0.1 240.0.0.1 255.255.255.255 168.63.129.16
      :: ::1 fc00::1 fd00:ec2::254 fe80::1 fe80::1%eth0 fec0::1 ff02::1 100::1 2001:db8::1 4000::1
      ::ffff:127.0.0.1 ::ffff:a00:1 ::ffff:168.63.129.16 ::127.0.0.1 ::a00:1 ::ffff:0:a00:1 64:ff9b::a9fe:a9fe
      64:ff9b:1::808:808 2002:7f00:1:: 2001:0:4136:e378:8000:63bf:3fff:fdd2 010.0.0.1 8 example.com`)
    assert.deepEqual(addresses.filter(isPublicAddress), [])
  })
})

describe('the rule for URLs', () => {
  const judge = (url: string, options: { allowed?: string[]; requiresHttps?: boolean } = {}) => {
    try {
      return checkDestination(url, { allowed: [], ...options }).isTrusted ? 'trusted' : 'public'
    } catch (error) {
      return (error as Error).message
    }
  }
  const assertAll = (urls: string, expected: string, options = {}) => {
    for (const url of words(urls)) assert.equal(judge(url, options), expected, url)
  }

  test('accepts HTTP and HTTPS on ports 80 and 443', () => {
    assertAll('http://a.example/ https://a.example:443/x?y#z https://a.example.:80 https://8.8.8.8', 'public')
    assertAll('file:///etc/passwd ftp://a.example/ data:text/html,x a.example http://', 'invalid')
  })

  test('rejects other ports, credentials, local names, and private addresses in any notation', () => {
    assertAll(
      `https://a.example:8443 http://a.example:22 https://ana@a.example https://:pw@a.example
       http://localhost http://LOCALHOST. http://a.localhost http://nas http://127.1 http://2130706433 http://0x7f.1
       http://0177.0.0.1 http://１２７.０.０.１ http://10.0.0.1. http://0 http://[::1] http://[::ffff:10.0.0.1]`,
      'forbidden'
    )
  })

  test('trusts exactly the hosts and ports of OUTBOUND_ALLOW, also without HTTPS', () => {
    const allowed = readConfig({ OUTBOUND_ALLOW: 'NAS:9000, [FD00:0::5]:80,10.0.0.1:443' }).outboundAllow
    const options = { allowed, requiresHttps: true }
    assertAll('http://nas:9000/a https://nas:9000 http://[fd00::5] https://10.0.0.1', 'trusted', options)
    assertAll('http://nas:9001 http://10.0.0.1 http://ana@nas:9000 http://a.example', 'forbidden', options)
  })

  test('OUTBOUND_ALLOW must name a host and a port in each entry', () => {
    for (const value of words('nas http://nas:80 nas:0 nas:70000 *:80 10.0.0.0/8:80 fd00::5:80 ana:secret@nas:80')) {
      assert.throws(
        () => readConfig({ OUTBOUND_ALLOW: value }),
        /^ConfigError: OUTBOUND_ALLOW: got (?!.*secret)/,
        value
      )
    }
  })
})

describe('name resolution', () => {
  const { signal } = new AbortController()
  const lookUp = (addresses: LookupAddress[], { all = true } = {}) =>
    new Promise(resolve => {
      const lookup = createGuardedLookup(async () => addresses, signal)
      lookup('a.example', { all }, (error, found) => resolve(error?.message ?? found))
    })

  test('gives the socket the addresses that it checked', async () => {
    const addresses = toAddresses('8.8.8.8', '2606:4700::1111')
    assert.deepEqual(await lookUp(addresses), addresses)
    assert.equal(await lookUp(addresses, { all: false }), '8.8.8.8')
  })

  test('rejects a name with any private address', async () => {
    assert.equal(await lookUp(toAddresses('8.8.8.8', '::ffff:10.0.0.1')), 'forbidden')
  })

  test('returns the addresses of both families, also while other lookups hang', async t => {
    const v6 = [0x26, 0x06, ...Array(13).fill(0), 1]
    const records = { both: [[8, 8, 8, 8], v6], v6only: [v6], empty: [] }
    const resolveHost = createDnsResolver([await startMockNameServer(t, records)], () => assert.fail('fell back'))
    const hanging = [1, 2, 3].map(() => new AbortController())
    const results = Promise.allSettled(hanging.map(controller => resolveHost('silent.example', controller.signal)))

    assert.deepEqual(await resolveHost('both.example', signal), toAddresses('8.8.8.8', '2606::1'))
    assert.deepEqual(await resolveHost('v6only.example', signal), toAddresses('2606::1'))
    await assert.rejects(resolveHost('empty.example', signal), { code: 'ENODATA' })
    for (const controller of hanging) controller.abort()
    for (const result of await results) assert.equal(result.status, 'rejected')
  })

  test('falls back on the system’s resolver if no name server is reachable, and checks its addresses', async t => {
    const servers = [await startRefusingNameServer(t)]
    for (const [address, expected] of [
      ['8.8.8.8', '8.8.8.8'],
      ['10.0.0.1', 'forbidden']
    ] as const) {
      const lookup = createGuardedLookup(
        createDnsResolver(servers, async () => toAddresses(address)),
        signal
      )
      const result = await new Promise(resolve =>
        lookup('a.example', {}, (error, found) => resolve(error?.message ?? found))
      )
      assert.equal(result, expected)
    }
  })

  test('gives the system’s resolver one name at a time', async t => {
    const pending: ((addresses: LookupAddress[]) => void)[] = []
    const resolveHost = createDnsResolver(
      [await startRefusingNameServer(t)],
      () => new Promise(resolve => pending.push(resolve))
    )
    const names = ['a.example', 'b.example', 'c.example']
    const results = Promise.all(names.map(name => resolveHost(name, new AbortController().signal)))
    for (const _ of names) {
      await eventually(() => assert.equal(pending.length, 1))
      pending.pop()?.([])
    }
    await results
  })
})

describe('the outbound client', () => {
  const LIMITS = { timeoutMs: TIMEOUTS.start, maxBytes: 1000 }

  /** Every name resolves to something that is neither public nor an address that a socket could connect to. */
  const setUp = async (t: TestContext, handle: RequestListener) => {
    const site = await startMockHttpServer(t, handle)
    return { site, client: createOutboundClient([site.host], async () => toAddresses('nowhere')) }
  }

  test('names itself, follows redirects, and returns no cookie', async t => {
    const seen: unknown[][] = []
    const { site, client } = await setUp(t, ({ url, headers }, response) => {
      seen.push([url, headers.cookie, /^carrinho\/\d/.test(headers['user-agent'] ?? '')])
      if (url !== '/') return response.end('page')
      return response.writeHead(302, { location: Buffer.from('/pão').toString('latin1'), 'set-cookie': 'a=b' }).end()
    })
    assert.equal((await client.get(site.url, LIMITS)).body.toString(), 'page')
    assert.deepEqual(seen, [
      ['/', undefined, true],
      ['/p%C3%A3o', undefined, true]
    ])
  })

  test('checks the first URL and each redirect, before and after DNS', async t => {
    const other = await startMockHttpServer(t, (_, response) => response.end())
    const { site, client } = await setUp(t, ({ url = '' }, response) =>
      response.writeHead(307, { location: url.slice(2) }).end()
    )
    for (const url of [other.url, 'http://a.example/', 'https://a.example/']) {
      await assert.rejects(client.get(url, LIMITS), { failure: 'forbidden' }, url)
      await assert.rejects(client.get(`${site.url}/?${url}`, LIMITS), { failure: 'forbidden' }, url)
      await assert.rejects(client.post(url, Buffer.of(1), LIMITS), { failure: 'forbidden' }, url)
    }
    assert.equal(other.connections, 0)
  })

  test('follows five redirects for a GET, and none for a POST', async t => {
    const { site, client } = await setUp(t, (_, response) => response.writeHead(307, { location: '/' }).end())
    await assert.rejects(client.get(site.url, LIMITS), { failure: 'tooManyRedirects' })
    assert.equal(site.connections, 6)
    assert.equal((await client.post(site.url, Buffer.of(1), LIMITS)).status, 307)
    assert.equal(site.connections, 7)
  })

  test('limits the size after decompression', async t => {
    const encoders = { gzip: gzipSync, deflate: deflateSync, br: brotliCompressSync, identity: (data: Buffer) => data }
    for (const [encoding, encode] of Object.entries(encoders)) {
      const { site, client } = await setUp(t, ({ url = '' }, response) =>
        response.writeHead(200, { 'content-encoding': encoding }).end(encode(Buffer.alloc(Number(url.slice(1)))))
      )
      assert.deepEqual((await client.get(`${site.url}/1000`, LIMITS)).body, Buffer.alloc(1000), encoding)
      await assert.rejects(client.get(`${site.url}/1001`, LIMITS), { failure: 'tooLarge' }, encoding)
    }
  })

  test('the deadline covers DNS, the headers and a body that never ends', async t => {
    const limits = { ...LIMITS, timeoutMs: 100 }
    const { site, client } = await setUp(t, ({ url }, response) => url === '/body' && response.write('a'))
    for (const path of ['/', '/body']) await assert.rejects(client.get(site.url + path, limits), { failure: 'timeout' })
    const withoutDns = createOutboundClient([], () => new Promise(() => {}))
    await assert.rejects(withoutDns.get('https://a.example', limits), { failure: 'timeout' })
  })

  test('a broken response fails with an error that does not name the host', async t => {
    const responses = [
      'not HTTP\r\n\r\n',
      'HTTP/1.1 101 Switching\r\nconnection: upgrade\r\nupgrade: websocket\r\n\r\n',
      'HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\ncut off',
      'HTTP/1.1 200 OK\r\ncontent-encoding: gzip\r\ncontent-length: 8\r\n\r\nnot gzip',
      'HTTP/1.1 302 Found\r\nlocation: http://[\r\n\r\n'
    ]
    const { site, client } = await setUp(t, ({ url = '', socket }) => socket.end(responses[Number(url.slice(1))] ?? ''))
    for (const [index, text] of responses.entries()) {
      const error = await client.get(`${site.url}/${index}`, LIMITS).catch(thrown => thrown)
      assert.deepEqual([error.message, error.cause], ['unreachable', undefined], text)
    }
  })

  test('the caller’s signal aborts a request', async t => {
    const controller = new AbortController()
    const { site, client } = await setUp(t, () => controller.abort(new Error('the caller left')))
    await assert.rejects(client.get(site.url, { ...LIMITS, signal: controller.signal }), /the caller left/)
  })
})
