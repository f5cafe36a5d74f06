import assert from 'node:assert/strict'
import { test } from 'node:test'
import { identityFrom, loginForm, signupForm } from '../../src/accounts/schema.ts'
import type { AnyForm, RawForm } from '../../src/fields.ts'
import { entryForm, itemForm } from '../../src/lists/item-schema.ts'
import { readEntries } from '../../src/lists/quick-entry/entries.ts'

/** A pattern that begins anew at each character takes several times that, also on a fast machine. */
const MOST_MS = 1000
const BYTES = 60_000
/** What patterns and normalizing take long for, as much of it as a request may have. */
const worst = Object.entries({
  spaces: ' ',
  'ticks after spaces': `${' '.repeat(30)}✓`,
  'marks of direction': '\u200f',
  'signs above and below': '\u0301'.repeat(7500) + '\u0316'.repeat(7500),
  commas: ', ',
  'lines of commas': `${', '.repeat(250)}\n`
}).map(([name, unit]) => ({
  name,
  text: `a${unit.repeat(Math.floor(BYTES / Buffer.byteLength(unit)))}b`
}))

/** The least of three times: what is run first is compiled, too. */
function assertQuick(what: string, run: () => unknown): void {
  const times = [1, 2, 3].map(() => {
    const before = process.cpuUsage()
    run()
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1000
  })
  assert.ok(Math.min(...times) < MOST_MS, `${what}: ${times.map(Math.round).join(', ')} ms`)
}

const forms: Record<string, AnyForm & { check(raw: RawForm): unknown }> = {
  loginForm,
  signupForm,
  itemForm,
  entryForm
}

test('the longest input of the worst characters takes little of the processor, in each field', () => {
  for (const { name, text } of worst) {
    for (const [of, form] of Object.entries(forms)) {
      for (const field of Object.values(form.fields)) {
        assertQuick(`${name} in ${field.name} of ${of}`, () => form.check({ [field.name]: text }))
      }
    }
    assertQuick(`${name} in a line`, () => readEntries(text))
    assertQuick(`${name} in a name from elsewhere`, () => identityFrom(text, 'ana@example.org'))
    assertQuick(`${name} in an e-mail from elsewhere`, () => identityFrom(undefined, `a@${text}`))
  }
})
