import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { SUPPORTED_LANGUAGES } from '../../../../src/i18n/index.ts'
import {
  formatQuantity,
  formatQuantityWithUnit,
  MAX_QUANTITY,
  parseQuantityField,
  parseQuantityToThousandths,
  QUANTITY_SCALE,
  toLegacyQuantity
} from '../../../../src/model/amounts/quantity.ts'
import { parseUnitField } from '../../../../src/model/amounts/standard-units.ts'
import { fc } from '../../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../../helper/quick-run.ts'

const validQuantity = fc.integer({ min: 1, max: MAX_QUANTITY * QUANTITY_SCALE })

describe('quantities', () => {
  const validTexts: Record<string, number> = {
    '1': 1000,
    '3': 3000,
    ' 12 ': 12_000,
    '007': 7000,
    '1,5': 1500,
    '1.5': 1500,
    '0,333': 333,
    '2,250': 2250,
    '0.001': 1,
    ',5': 500,
    '.25': 250,
    '½': 500,
    '¼': 250,
    '1½': 1500,
    '1 ½': 1500,
    '1/2': 500,
    '2 3/4': 2750,
    '1⁄8': 125,
    '9999': 9_999_000,
    '9998,999': 9_998_999
  }
  for (const [text, thousandths] of Object.entries(validTexts)) {
    test(`parses “${text}” as ${thousandths} thousandths`, () =>
      assert.equal(parseQuantityToThousandths(text), thousandths))
  }

  const invalidTexts = (
    '0|0,0|0,000|-1|+1|−1|9999,001|9999½|10000|1,2,3|1.2.3|1e3|1E3|0x10|1,2345|0,0001|1.000,5|1,000.5|1 000|1 000|' +
    "1'000|1_000|2,|2.|,|.|1/3|2/0|5/4|½½|½ 1|1 2|Infinity|NaN|duas|1 kg|٣|２|" +
    '1'.repeat(400)
  ).split('|')
  for (const text of invalidTexts) {
    test(`rejects “${text.slice(0, 20)}”`, () => {
      assert.equal(parseQuantityToThousandths(text), undefined)
      assert.equal(parseQuantityField(text).error?.key, 'field.amount')
    })
  }

  test('ignores invisible characters pasted into the field', () => {
    for (const text of ['\u200b1,5', '1,5\u200f', ' \ufeff1,5\u2060 '])
      assert.deepEqual(parseQuantityField(text), { value: 1500 })
    assert.equal(parseQuantityField('\u200b').error?.key, 'field.required')
  })

  test('accepts JSON numbers that are exact in thousandths', () => {
    assert.deepEqual(
      [1, 1.5, 0.125].map(value => parseQuantityField(value).value),
      [1000, 1500, 125]
    )
    for (const raw of [0, -1, 1e21, 1e-7, 0.1 + 0.2, Number.NaN, Number.POSITIVE_INFINITY]) {
      assert.equal(parseQuantityField(raw).error?.key, 'field.amount', String(raw))
    }
  })

  test('reports a missing, non-text or repeated value', () => {
    for (const raw of [undefined, null, '', '  ', true, {}])
      assert.equal(parseQuantityField(raw).error?.key, 'field.required')
    assert.equal(parseQuantityField(['1', '2']).error?.key, 'field.repeated')
  })

  test('formats for each language and parses back to the same value', () => {
    assert.equal(formatQuantity(1500, 'pt'), '1,5')
    assert.equal(formatQuantity(1500, 'en'), '1.5')
    assert.equal(formatQuantity(20, 'es'), '0,02')
    assert.equal(formatQuantityWithUnit(2000, 'kg', 'pt'), '2 kg')
    assert.equal(formatQuantityWithUnit(3000, '', 'pt'), '3')
    for (const [thousandths, stored, expected] of [
      [1000, 'latas', '1 lata'],
      [2000, 'pacote', '2 pacotes'],
      [500, 'pacote', '0,5 pacote'],
      [1500, 'Garrafao', '1,5 Garrafões'],
      [3000, 'LATA', '3 LATAS'],
      [2000, 'botella', '2 botellas'],
      [1000, 'loaves', '1 loaf'],
      [2000, 'kg', '2 kg'],
      [2000, 'palete', '2 palete']
    ] as const) {
      assert.equal(formatQuantityWithUnit(thousandths, stored, 'pt'), expected)
    }
    fc.assert(
      fc.property(validQuantity, fc.constantFrom(...SUPPORTED_LANGUAGES), (thousandths, language) => {
        assert.equal(parseQuantityToThousandths(formatQuantity(thousandths, language)), thousandths)
      })
    )
  })

  test('parsing never throws or returns a value out of range', () => {
    const text = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: fc.constantFrom(...'0123456789,./½⁄ -e') }))
    fc.assert(
      fc.property(text, raw => {
        const thousandths = parseQuantityToThousandths(raw)
        assert.ok(
          thousandths === undefined || (Number.isInteger(thousandths) && thousandths >= 1 && thousandths <= 9_999_000)
        )
      }),
      { numRuns: reduceCaseCountInQuickRun(2000) }
    )
  })

  test('rounds up to a whole number for clients that support only integers', () => {
    assert.deepEqual([1, 333, 1000, 1001, 9_999_000].map(toLegacyQuantity), [1, 1, 1, 2, 9999])
  })
})

describe('units', () => {
  const aliases: Record<string, string[]> = {
    kg: ['kg', 'Kg', 'KG', ' kg ', 'kg.', 'quilo', 'Quilos', 'kilos', 'kilogramos'],
    g: ['g', 'gr', 'gramas', 'GRAMS', 'gramos'],
    l: ['l', 'L', 'lt', 'litro', 'Litros', 'litres', 'liters'],
    ml: ['ml', 'mL', 'ML', 'mililitros'],
    '': ['', '  ', 'un', 'Unid.', 'unidades', 'x']
  }
  for (const [unit, words] of Object.entries(aliases)) {
    test(`normalises to ${unit ? `“${unit}”` : 'none'} from ${words.map(word => `“${word}”`).join(', ')}`, () => {
      for (const word of words) assert.deepEqual(parseUnitField(word), { value: unit }, word)
    })
  }

  test('keeps an unknown unit as typed', () => {
    for (const word of ['pacotes', 'Dúzia', 'cl', 'fl oz', 'pão-de-ló', 'm2', 'cx.']) {
      assert.deepEqual(parseUnitField(word), { value: word })
    }
  })

  test('must be a single string of at most 12 characters that starts with a letter', () => {
    assert.deepEqual(parseUnitField('á'.repeat(12)), { value: 'á'.repeat(12) })
    assert.deepEqual(parseUnitField('a'.repeat(13)).error, { key: 'field.tooLong', params: { max: 12 } })
    for (const word of ['2kg', '½', '(kg)', '"', '@', '<b>', 'a\nb', 'a\u0000']) {
      assert.equal(parseUnitField(word).error?.key, 'field.unit', word)
    }
    assert.equal(parseUnitField(['kg', 'g']).error?.key, 'field.repeated')
    assert.equal(parseUnitField(5).error?.key, 'field.invalid')
    assert.deepEqual(parseUnitField(undefined), { value: '' })
  })
})
