import assert from 'node:assert/strict'
import { test } from 'node:test'
import { WORST_CASE_FIELD_PARSER_CALLS } from '../../../helper/long-field-values.ts'

/** Normalisation takes quadratic time on runs of combining marks, so length checks must come first. */
const MAX_NORMALIZED_LENGTH = 4000

// `npm run bench -- inputs` measures the CPU time of the same calls, which includes regular expressions.
test('no field normalises a 60 KB worst-case value, or throws on it', t => {
  const normalize = t.mock.method(String.prototype, 'normalize')
  const tooLong = WORST_CASE_FIELD_PARSER_CALLS.flatMap(({ label, run }) => {
    normalize.mock.resetCalls()
    run()
    const longest = normalize.mock.calls.reduce((max, call) => Math.max(max, String(call.this).length), 0)
    return longest > MAX_NORMALIZED_LENGTH ? [`${label}: ${longest} characters`] : []
  })
  assert.deepEqual(tooLong, [])
})
