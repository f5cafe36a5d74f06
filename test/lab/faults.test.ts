import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createFaultByName, FAULT_NAMES } from '../../lab/faults/index.ts'

test('createFaultByName creates a fault from its name and hosts', () => {
  assert.equal(createFaultByName('kill', ['web01', 'web02']).name, 'kill -9 of web01 and web02')
  assert.equal(createFaultByName('stop-keepalived', ['haproxy01']).name, 'keepalived stopped on haproxy01')
  assert.equal(createFaultByName('power-cut', []).name, 'power cut of everything')
})

test('createFaultByName rejects unknown faults, wrong host counts and unsupported hosts', () => {
  assert.throws(
    () => createFaultByName('explode', ['web01']),
    /unknown fault "explode"; expected one of .*kill.*power-cut/
  )
  assert.throws(() => createFaultByName('constructor', ['web01']), /unknown fault/)
  assert.throws(() => createFaultByName('kill', []), /kill takes one or more hosts/)
  assert.throws(() => createFaultByName('kill', ['web01', 'web09']), /kill takes one or more hosts/)
  assert.throws(() => createFaultByName('power-cut', ['web01']), /power-cut takes no host/)
  assert.throws(() => createFaultByName('stop-keepalived', ['haproxy01', 'haproxy02']), /takes one host/)
  assert.throws(() => createFaultByName('slow-database', ['pgpool01']), /slow-database does not apply to pgpool01/)
  assert.throws(() => createFaultByName('lose-database', ['haproxy01']), /lose-database does not apply to haproxy01/)
  assert.throws(() => createFaultByName('switch-release', ['gluster01']), /switch-release does not apply to gluster01/)
  assert.throws(() => createFaultByName('stop-haproxy', ['web01']), /stop-haproxy does not apply to web01/)
})

test('the list of fault names includes every documented fault', () => {
  for (const kind of [
    'kill',
    'stop',
    'freeze',
    'cut',
    'rolling',
    'next-release',
    'next-release-server-first',
    'switch-release',
    'crash-haproxy',
    'lose-database',
    'stop-keepalived',
    'power-cut',
    'slow-database',
    'full-connections',
    'lose-quorum',
    'old-survivor',
    'starve',
    'run-out-of-memory',
    'slow-disk',
    'desync',
    'partition-web',
    'mute',
    'jump-clock',
    'reload-haproxy'
  ])
    assert.ok(FAULT_NAMES.includes(kind), kind)
})
