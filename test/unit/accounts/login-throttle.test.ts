import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getLoginBackoffMs, throttleSubjectBuilders } from '../../../src/accounts/login/throttle.ts'
import { fc } from '../../helper/fast-check.ts'

const { allowance: accountAllowance } = throttleSubjectBuilders.account('ana@example.org')
const { allowance: networkAllowance } = throttleSubjectBuilders.network('192.0.2.1', {
  loginLimit: 50,
  signupLimit: 100
})
const now = 1_000_000_000
const failures = (count: number, latest = now) => Array.from({ length: count }, (_, i) => latest - i)

test('login backoff starts at 30 s after five failures and doubles up to 15 minutes', () => {
  assert.equal(getLoginBackoffMs(failures(4), accountAllowance, now), 0)
  const seconds = [5, 6, 7, 8, 9, 10, 11].map(count => getLoginBackoffMs(failures(count), accountAllowance, now) / 1000)
  assert.deepEqual(seconds, [30, 60, 120, 240, 480, 900, 900])
})

test('login backoff is measured from the latest failure', () => {
  assert.equal(getLoginBackoffMs(failures(5, now - 10_000), accountAllowance, now), 20_000)
  assert.equal(getLoginBackoffMs(failures(5, now - 30_000), accountAllowance, now), 0)
})

test('a network never waits longer than an account after the same number of failures', () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 60 }), count => {
      assert.ok(
        getLoginBackoffMs(failures(count), networkAllowance, now) <=
          getLoginBackoffMs(failures(count), accountAllowance, now)
      )
    })
  )
})

test('failures dated in the future do not lengthen the login backoff', () => {
  fc.assert(
    fc.property(fc.integer({ min: 5, max: 20 }), fc.integer({ min: 0, max: 100 * 86_400_000 }), (count, aheadMs) => {
      const expected = getLoginBackoffMs(failures(count), accountAllowance, now)
      assert.equal(getLoginBackoffMs(failures(count, now + aheadMs), accountAllowance, now), expected)
    })
  )
})
