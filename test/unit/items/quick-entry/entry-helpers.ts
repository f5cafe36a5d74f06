import assert from 'node:assert/strict'
import { formatAmount, QUANTITY_SCALE } from '../../../../src/lists/items/quantity.ts'
import { parseQuickEntryText } from '../../../../src/lists/quick-entry/entries.ts'
import type { ParsedLine } from '../../../../src/lists/quick-entry/line.ts'

/** Parses quick-entry text, and fails the test if it is rejected. */
export const parseEntriesOrFail = (text: string): ParsedLine[] => {
  const result = parseQuickEntryText(text)
  assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
  return result.entries
}

/** Formats an entry as `2 kg|laranjas|Pingo Doce`. A quantity of 1 without a unit is left empty. */
export function summariseEntry({ name, thousandths, unit, shop }: ParsedLine): string {
  const amount = thousandths === QUANTITY_SCALE && unit === '' ? '' : formatAmount(thousandths, unit, 'pt')
  return [amount, name, ...(shop ? [shop] : [])].join('|')
}

/** Asserts that the text parses to these entries, each in the format of `summariseEntry`. */
export const assertParses = (text: string, ...expected: string[]) =>
  assert.deepEqual(parseEntriesOrFail(text).map(summariseEntry), expected)

/**
 * Asserts that the text is rejected, and returns each error as line number and message key: `2 quick.findShopGroup`.
 */
export const getParseErrors = (text: string) => {
  const result = parseQuickEntryText(text)
  assert.ok(!result.ok, text)
  return result.errors.map(({ line, error }) => `${line} ${error.key}`)
}

/** Asserts that each key of `expected` parses to its value, in the format of `summariseEntry`. */
export const assertEachParses = (expected: Record<string, string>) =>
  assert.deepEqual(
    Object.fromEntries(Object.keys(expected).map(text => [text, parseEntriesOrFail(text).map(summariseEntry).join()])),
    expected
  )
