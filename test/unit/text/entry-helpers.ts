import assert from 'node:assert/strict'
import { parsePastedText } from '../../../src/formats/parsers/pasted-text.ts'
import { formatQuantityWithUnit, QUANTITY_SCALE } from '../../../src/model/amounts/quantity.ts'
import type { ParsedLine } from '../../../src/text/items/line.ts'

/** Parses quick-entry text, and fails the test if it is rejected. */
export const parseQuickEntryOrFail = (text: string, shops: string[] = []): ParsedLine[] => {
  const result = parsePastedText(text, { shops })
  assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
  return result.entries
}

/** Formats an entry as `2 kg|laranjas|Pingo Doce`. A quantity of 1 without a unit is left empty. */
export function formatParsedLineForTest({ name, thousandths, unit, shop }: ParsedLine): string {
  const amount = thousandths === QUANTITY_SCALE && unit === '' ? '' : formatQuantityWithUnit(thousandths, unit, 'pt')
  return [amount, name, ...(shop ? [shop] : [])].join('|')
}

/** Asserts that the text parses to these entries, each in the format of `formatParsedLineForTest`. */
export const assertQuickEntryParsesTo = (text: string, ...expected: string[]) =>
  assert.deepEqual(parseQuickEntryOrFail(text).map(formatParsedLineForTest), expected)

const KNOWN_SHOPS = ['Lidl', 'Aldi', 'Pingo Doce', 'Praça', 'Mercado', 'Talho']

/** As `assertQuickEntryParsesTo`, for an account with KNOWN_SHOPS. */
export const assertParsesWithKnownShops = (text: string, ...expected: string[]) =>
  assert.deepEqual(parseQuickEntryOrFail(text, KNOWN_SHOPS).map(formatParsedLineForTest), expected)

/** Asserts that the text is rejected, and returns each error as line number and message key: `2 quick.onlyShop`. */
export const getQuickEntryErrorsOrFail = (text: string) => {
  const result = parsePastedText(text)
  assert.ok(!result.ok, text)
  return result.errors.map(({ line, error }) => `${line} ${error.key}`)
}

/** Asserts that each key of `expected` parses to its value, in the format of `formatParsedLineForTest`. */
export const assertEachQuickEntryParsesTo = (expected: Record<string, string>) =>
  assert.deepEqual(
    Object.fromEntries(
      Object.keys(expected).map(text => [text, parseQuickEntryOrFail(text).map(formatParsedLineForTest).join()])
    ),
    expected
  )
