import assert from 'node:assert/strict'
import { test } from 'node:test'
import { memoize } from '../../../src/shared/memoize.ts'

test('a memoised function computes a result once, until its cache is full', () => {
  const computed: string[] = []
  const measure = memoize(text => {
    computed.push(text)
    return text.length
  }, 2)
  assert.deepEqual(['', 'a', '', 'a', 'bb', 'a'].map(measure), [0, 1, 0, 1, 2, 1])
  assert.deepEqual(computed, ['', 'a', 'bb', 'a'])
})
