import assert from 'node:assert/strict'
import { test } from 'node:test'
import { generateSecretToken } from '../../../src/shared/crypto.ts'

test('each of the 128 bits of a secret is random', () => {
  const keys = Array.from({ length: 100 }, () =>
    BigInt(`0x${Buffer.from(generateSecretToken(), 'base64url').toString('hex')}`)
  )
  for (let bit = 0n; bit < 128n; bit++) assert.equal(new Set(keys.map(key => (key >> bit) & 1n)).size, 2, `bit ${bit}`)
})
