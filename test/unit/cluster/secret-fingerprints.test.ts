import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { compareSessionSecrets, createSecretFingerprinter } from '../../../src/cluster/secret-fingerprints.ts'

const createServer = (id: string, secrets: string) => ({ id, ...createSecretFingerprinter(secrets.split(',')) })
type Server = ReturnType<typeof createServer>
const toRow = (server: Server, ...peers: Server[]) => ({ id: server.id, fingerprints: server.computeFor(peers) })

describe('fingerprints of session secrets', () => {
  for (const [first, second, expected] of [
    ['old', 'old', 'match'],
    ['old', 'old,new', 'match'],
    ['old,new', 'new,old', 'match'],
    ['new,old', 'new', 'match'],
    ['old', 'new', 'mismatch'],
    ['old', 'new,old', 'mismatch'],
    ['old,new', 'new', 'mismatch']
  ] as const) {
    test(`of "${first}" and "${second}" are a ${expected}`, () => {
      const [a, b] = [createServer('a', first), createServer('b', second)]
      assert.equal(compareSessionSecrets(toRow(a, b), toRow(b, a)), expected)
    })
  }

  test('are unknown until both servers have seen each other', () => {
    const [a, b] = [createServer('a', 'old'), createServer('b', 'new')]
    assert.equal(compareSessionSecrets(toRow(a, b), toRow(b)), 'unknown')
  })

  test('cannot be reproduced from the stored values and the right secret', () => {
    const [a, b, reader] = [createServer('a', 'old'), createServer('b', 'old'), createServer('a', 'old')]
    assert.equal(compareSessionSecrets(toRow(reader, b), toRow(b, a)), 'mismatch')
  })
})
