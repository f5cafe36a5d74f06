import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { describe, test } from 'node:test'
import {
  API_TOKEN_SECRET_BYTE_COUNT,
  encodeApiToken,
  isWellFormedApiToken
} from '../../../src/accounts/tokens/service.ts'
import { fc } from '../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../helper/quick-run.ts'

const newToken = () => encodeApiToken(randomBytes(API_TOKEN_SECRET_BYTE_COUNT))

describe('API token format', () => {
  test('generated tokens are unique and have at least 160 random bits', () => {
    const tokens = Array.from({ length: 2000 }, newToken)
    assert.equal(new Set(tokens).size, tokens.length)
    for (const token of tokens) assert.match(token, /^carrinho_[\dA-Za-z]{38}$/)
    // Each of the 32 characters before the checksum takes all 62 values.
    const charactersByPosition = Array.from(
      { length: 32 },
      (_, index) => new Set(tokens.map(token => token['carrinho_'.length + index]))
    )
    assert.ok(charactersByPosition.every(values => values.size === 62))
    assert.ok(32 * Math.log2(62) >= 160)
  })

  test('the checksum detects a changed character and two swapped characters', () => {
    const alphabet = [...'0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz']
    fc.assert(
      fc.property(fc.integer({ min: 9, max: 46 }), fc.constantFrom(...alphabet), (index, replacement) => {
        const token = newToken()
        const mistyped = token.slice(0, index) + replacement + token.slice(index + 1)
        assert.equal(isWellFormedApiToken(mistyped), mistyped === token)
        const [a = '', b = ''] = token.slice(index - 1, index + 1)
        if (index === 9) return
        const swapped = token.slice(0, index - 1) + b + a + token.slice(index + 1)
        assert.equal(isWellFormedApiToken(swapped), swapped === token)
      }),
      { numRuns: reduceCaseCountInQuickRun(2000) }
    )
  })

  test('truncated, extended and otherwise malformed tokens are rejected', () => {
    const token = newToken()
    assert.ok(isWellFormedApiToken(token))
    for (const malformed of [
      '',
      'carrinho_',
      token.slice(0, -1),
      `${token}0`,
      ` ${token}`,
      token.toUpperCase(),
      `${token}\n`
    ]) {
      assert.ok(!isWellFormedApiToken(malformed), malformed)
    }
  })
})
