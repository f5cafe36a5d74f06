import assert from 'node:assert/strict'
import { formatAmount, ONE } from '../../../../src/lists/items/quantity.ts'
import { readEntries } from '../../../../src/lists/quick-entry/entries.ts'
import type { Entry } from '../../../../src/lists/quick-entry/line.ts'

/** What is read of a text that is understood. */
export const readAll = (text: string): Entry[] => {
  const read = readEntries(text)
  assert.ok(read.ok, `${text}: ${JSON.stringify(read)}`)
  return read.entries
}

/** As in `2 kg|laranjas|Pingo Doce`; without `1`. */
export function shown({ name, thousandths, unit, shop }: Entry): string {
  const amount = thousandths === ONE && unit === '' ? '' : formatAmount(thousandths, unit, 'pt')
  return [amount, name, ...(shop ? [shop] : [])].join('|')
}

/** These are the items of it, each written as `shown` does. */
export const see = (text: string, ...expected: string[]) => assert.deepEqual(readAll(text).map(shown), expected)

/** What is wrong with a text that is refused, as in `2 quick.onlyShop`. */
export const errorsOf = (text: string) => {
  const read = readEntries(text)
  assert.ok(!read.ok, text)
  return read.errors.map(({ line, error }) => `${line} ${error.key}`)
}

/** Of many texts at once. */
export const seeEach = (expected: Record<string, string>) =>
  assert.deepEqual(
    Object.fromEntries(Object.keys(expected).map(text => [text, readAll(text).map(shown).join()])),
    expected
  )
