import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { convertPrice } from '../../../../src/model/prices/conversion.ts'
import { formatMoney, resolveCurrency } from '../../../../src/model/prices/currency.ts'
import { getLocaleCurrency } from '../../../../src/model/prices/locale-currency.ts'
import { centsToJson, computeRowTotal, formatPriceNumber, parsePriceField } from '../../../../src/model/prices/price.ts'
import { fc } from '../../../helper/fast-check.ts'

const RUNS = { numRuns: 2000 }
const anyPrice = fc.integer({ min: 0, max: 100_000_000 })
const anyQuantity = fc.integer({ min: 1, max: 9_999_000 })

describe('a row’s total', () => {
  test('is rounded half up', () => {
    assert.equal(computeRowTotal({ price: 201, pricePer: null, thousandths: 500_000, unit: 'g' }), 101)
    assert.equal(computeRowTotal({ price: 201, pricePer: null, thousandths: 499_000, unit: 'g' }), 100)
    assert.equal(computeRowTotal({ price: 100, pricePer: 3000, thousandths: 2000, unit: '' }), 67)
  })

  test('stays the same when the amount is restated in a related unit', () => {
    for (const [from, unit, thousandths] of [
      ['kg', 'g', 2_000_000],
      ['l', 'cl', 200_000],
      ['lbs', 'oz', 32_000],
      ['oz', 'lb', 125]
    ] as const) {
      const before = { price: 400, pricePer: null, thousandths: 2000, unit: from }
      const after = { ...before, thousandths, unit }
      assert.equal(computeRowTotal({ ...after, ...convertPrice(before, after) }), 800, unit)
    }
  })

  test('is null without a price, and zero for a free item', () => {
    assert.equal(computeRowTotal({ price: null, pricePer: 6000, thousandths: 1000, unit: '' }), null)
    assert.equal(computeRowTotal({ price: 0, pricePer: null, thousandths: 1000, unit: '' }), 0)
  })

  test('equals exact integer arithmetic for all valid values', () => {
    const property = fc.property(anyPrice, anyQuantity, anyQuantity, (price, thousandths, pricePer) => {
      const exact = (2n * BigInt(price) * BigInt(thousandths) + BigInt(pricePer)) / (2n * BigInt(pricePer))
      assert.equal(computeRowTotal({ price, pricePer, thousandths, unit: 'kg' }), Number(exact))
    })
    fc.assert(property, RUNS)
  })
})

describe('a price field', () => {
  test('accepts either decimal separator, unambiguous groups, and a sign', () => {
    const expected = { '1,29': 129, '1.2': 120, ',5': 50, '0': 0, '1.234,56': 123_456, '1 000 000': 1e8, '2 €': 200 }
    for (const [text, value] of Object.entries(expected)) assert.deepEqual(parsePriceField(text), { value }, text)
    assert.deepEqual(parsePriceField(' '), { value: null })
  })

  test('rejects a negative price, three decimals, more than a million, and other text', () => {
    for (const raw of ['-1', -0.5, '1,299', '1.299', 0.001, '1000000,01', 1e21, '1e3', '€', '.', '1,2,3', true])
      assert.equal(parsePriceField(raw).error?.key, 'field.price', String(raw))
  })

  test('reads back every price from its form text and from its JSON', () => {
    const property = fc.property(anyPrice, value => {
      for (const raw of [formatPriceNumber(value, 'pt'), formatPriceNumber(value, 'en'), centsToJson(value)])
        assert.deepEqual(parsePriceField(raw), { value })
    })
    fc.assert(property, RUNS)
  })
})

describe('a currency', () => {
  test('follows the region of the first locale', () => {
    const expected = {
      'pt-PT,pt;q=0.9': 'EUR',
      'pt-BR,pt;q=0.9': 'BRL',
      pt_BR: 'BRL',
      pt: 'EUR',
      PT: 'EUR',
      'en-gb': 'GBP',
      'en-US,en;q=0.5': 'USD',
      'es-MX': 'MXN',
      'de-CH': 'CHF',
      'pl,en-US;q=0.7': 'PLN',
      'zh-Hant-TW': 'TWD',
      '*': 'EUR',
      '': 'EUR'
    }
    for (const [header, code] of Object.entries(expected)) assert.equal(getLocaleCurrency(header), code, header)
  })

  test('written as a dollar sign is the expected one, if that uses the sign', () => {
    assert.deepEqual(
      ['MXN', 'EUR'].map(expected => resolveCurrency('$', expected)),
      ['MXN', 'USD']
    )
  })

  test('written with a shared sign is that of the locale', () => {
    const expected = {
      $: 'zh-TW TWD, zh-Hant TWD, zh-Hant-HK HKD, en-BB BBD, en-FJ FJD, nl-SR SRD, en-LC XCD, en-CK NZD, en-KI AUD',
      '£': 'en-GI GIP, en-FK FKP, en-SS SSP, ar-EG EGP, en-US GBP',
      '¥': 'zh CNY, zh-Hans CNY, ja JPY',
      kr: 'nb NOK, sv SEK, is ISK, fo DKK, kl-GL DKK',
      'kr.': 'nb NOK, sv SEK, da DKK'
    }
    for (const [sign, pairs] of Object.entries(expected))
      for (const [locale, code] of pairs.split(', ').map(pair => pair.split(' ')))
        assert.equal(resolveCurrency(sign, getLocaleCurrency(locale)), code, `${sign} in ${locale}`)
  })

  test('is meant by the shared sign that Intl writes for it', () => {
    for (const currency of Intl.supportedValuesOf('currency')) {
      const format = new Intl.NumberFormat('en', { style: 'currency', currency, currencyDisplay: 'narrowSymbol' })
      const [, sign] = /^([$£¥]|kr)\s?1/.exec(format.format(1)) ?? []
      // Cuba's convertible peso is withdrawn.
      if (sign && currency !== 'CUC') assert.equal(resolveCurrency(sign, currency), currency)
    }
  })

  test('is formatted in the user’s language, without losing digits', () => {
    assert.equal(formatMoney(1240, { currency: 'EUR', moneyLocale: 'pt-PT' }), '12,40\u00a0€')
    assert.equal(formatMoney(1200, { currency: 'USD', moneyLocale: 'en' }), '$12.00')
    assert.equal(formatMoney(50_000, { currency: 'JPY', moneyLocale: 'en' }), '¥500')
    assert.equal(formatMoney(50_050, { currency: 'JPY', moneyLocale: 'en' }), '¥500.50')
    assert.equal(
      formatMoney(9_999_000_000_000_000_001n, { currency: 'GBP', moneyLocale: 'en' }),
      '£99,990,000,000,000,000.01'
    )
  })
})
