import assert from 'node:assert/strict'
import { formatAmount, QUANTITY_SCALE } from '../../../../src/lists/items/quantity.ts'
import { parseQuickEntryText } from '../../../../src/lists/quick-entry/entries.ts'
import type { ParsedLine } from '../../../../src/lists/quick-entry/line.ts'

/** What is read of a text that is understood. */
export const parseEntriesOrFail = (text: string): ParsedLine[] => {
  const result = parseQuickEntryText(text)
  assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
  return result.entries
}

/** As in `2 kg|laranjas|Pingo Doce`; without `1`. */
export function summariseEntry({ name, thousandths, unit, shop }: ParsedLine): string {
  const amount = thousandths === QUANTITY_SCALE && unit === '' ? '' : formatAmount(thousandths, unit, 'pt')
  return [amount, name, ...(shop ? [shop] : [])].join('|')
}

/** These are the items of it, each written as `shown` does. */
export const assertParses = (text: string, ...expected: string[]) =>
  assert.deepEqual(parseEntriesOrFail(text).map(summariseEntry), expected)

/** What is wrong with a text that is refused, as in `2 quick.onlyShop`. */
export const getParseErrors = (text: string) => {
  const result = parseQuickEntryText(text)
  assert.ok(!result.ok, text)
  return result.errors.map(({ line, error }) => `${line} ${error.key}`)
}

/** Of many texts at once. */
export const assertEachParses = (expected: Record<string, string>) =>
  assert.deepEqual(
    Object.fromEntries(Object.keys(expected).map(text => [text, parseEntriesOrFail(text).map(summariseEntry).join()])),
    expected
  )
