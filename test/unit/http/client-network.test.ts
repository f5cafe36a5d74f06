import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getClientNetwork } from '../../../src/http/request/client-network.ts'
import { fc } from '../../helper/fast-check.ts'

test('getClientNetwork returns the IPv4 address for plain, IPv4-mapped and NAT64 addresses', () => {
  for (const address of [
    '192.0.2.7',
    '::ffff:192.0.2.7',
    '::FFFF:192.0.2.7',
    '::ffff:c000:207',
    '0:0:0:0:0:ffff:192.0.2.7',
    '64:ff9b::192.0.2.7',
    '64:ff9b::c000:207'
  ]) {
    assert.equal(getClientNetwork(address), '192.0.2.7', address)
  }
  assert.notEqual(getClientNetwork('::ffff:192.0.2.7'), getClientNetwork('::ffff:192.0.2.8'))
})

test('getClientNetwork maps all addresses of one IPv6 /64 to one network, in any notation', () => {
  const network = getClientNetwork('2001:db8:0:1::1')
  for (const address of [
    '2001:db8:0:1:ffff:ffff:ffff:ffff',
    '2001:0DB8:0000:0001:0000:0000:0000:0002',
    '2001:db8:0:1::192.0.2.1',
    '2001:db8:0:1:2:3:4:5'
  ]) {
    assert.equal(getClientNetwork(address), network, address)
  }
  assert.notEqual(getClientNetwork('2001:db8:0:2::1'), network)
  assert.notEqual(getClientNetwork('2001:db8:1:1::1'), network)
  assert.equal(getClientNetwork('fe80::1%eth0'), getClientNetwork('fe80::2'))
})

test('getClientNetwork depends only on the first 64 bits of an IPv6 address, and distinguishes adjacent prefixes', () => {
  const group = fc.integer({ min: 0, max: 0xffff })
  const half = fc.tuple(group, group, group, group)
  const format = (groups: number[]) => groups.map(value => value.toString(16)).join(':')
  fc.assert(
    fc.property(half, half, half, (prefix, suffix, otherSuffix) => {
      fc.pre(prefix.some(value => value !== 0) && !(prefix[0] === 0x64 && prefix[1] === 0xff9b))
      const network = getClientNetwork(format([...prefix, ...suffix]))
      assert.equal(getClientNetwork(format([...prefix, ...otherSuffix])), network)
      const [last = 0] = prefix.slice(-1)
      const adjacentPrefix = [...prefix.slice(0, 3), last ^ 1]
      assert.notEqual(getClientNetwork(format([...adjacentPrefix, ...suffix])), network)
    })
  )
})

test('getClientNetwork returns an invalid IP address unchanged', () => {
  for (const text of ['', 'unknown', '1.2.3', '::g', '[::1]', '1.2.3.4:5']) assert.equal(getClientNetwork(text), text)
})
