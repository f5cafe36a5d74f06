import assert from 'node:assert/strict'
import { test } from 'node:test'
import { priceTexts as en } from '../../../../src/i18n/en/prices.ts'
import { priceTexts as es } from '../../../../src/i18n/es/prices.ts'
import { SUPPORTED_LANGUAGES } from '../../../../src/i18n/index.ts'
import { priceTexts as pt } from '../../../../src/i18n/pt/prices.ts'
import { parsePriceCell } from '../../../../src/lists/import-export/parsers/price-cells.ts'
import { formatMoney, resolveCurrency } from '../../../../src/lists/prices/currency.ts'
import { formatItemPriceLabel, type PriceFormat } from '../../../../src/lists/prices/labels.ts'
import { getPricePer, parsePriceField } from '../../../../src/lists/prices/price.ts'
import { formatItemAsBulletLine } from '../../../../src/lists/quick-entry/format.ts'
import { joinPrintedThousands } from '../../../../src/lists/quick-entry/money.ts'
import { findPricePer } from '../../../../src/lists/quick-entry/price-basis.ts'
import { extractPrice } from '../../../../src/lists/quick-entry/prices.ts'
import { fc } from '../../../helper/fast-check.ts'

const extract = (text: string, expected: string) =>
  extractPrice(joinPrintedThousands(text).replace(/\s/g, ' '), undefined, expected)

/** Returns `rest = cents currency`, an error's key, or the text if it has no price. */
function read(text: string, expected: string): string {
  const { value, error } = extract(text, expected)
  if (!value) return error?.key ?? text
  return `${value.rest} = ${value.price.cents} ${resolveCurrency(value.price.currency, expected)}`
}

const assertReads = (currency: string, cases: Record<string, string>) =>
  assert.deepEqual(Object.fromEntries(Object.keys(cases).map(text => [text, read(text, currency)])), cases)

test('a price may be in pence or cents, or have an apostrophe before its decimals', () => {
  assertReads('EUR', {
    'cucumber 89p': 'cucumber = 89 GBP',
    '3 limes at 30p each': '3 limes = 30 GBP',
    'gum 5 pence': 'gum = 5 GBP',
    'bananas 1 lb 59¢/lb': 'bananas 1 lb = 59 USD',
    'pão 50 cêntimos': 'pão = 50 EUR',
    'pan a 5 céntimos': 'pan = 5 EUR',
    'lemons 50c each': 'lemons = 50 EUR',
    'pão 1 euro e 5 cêntimos': 'pão = 105 EUR',
    'gum 1 dollar 20 cents': 'gum = 120 USD',
    'arnica 30c 5€': 'arnica 30c = 500 EUR',
    "tomate 1'45€": 'tomate = 145 EUR',
    'tomate 1’5 euros': 'tomate = 150 EUR',
    "sofá 1.299'95 €": 'sofá = 129995 EUR',
    "sofa CHF 1'450": 'sofa = 145000 CHF'
  })
  assertReads('GBP', { 'bag 5p': 'bag = 5 GBP' })
  assertReads('BRL', { 'bala 50 centavos': 'bala = 50 BRL' })
  assertReads('CAD', { 'gum 99 cents': 'gum = 99 CAD', 'gum 99¢': 'gum = 99 CAD' })
})

test('names that resemble prices stay names', () => {
  const names =
    'TV 1080p|webcam 720p|tent 2p|2 c flour|iPhone 5c|CD 50 Cent|eggs 12 ct|moedas de 50 cêntimos|leite 2 S/ lactose|' +
    'fita 20 centímetros|pilhas 12 p/ comando|arroz SOS 1,29|queijo DOP 250 g|Nexus 6P|10c flour|99 cent store'
  for (const name of names.split('|')) for (const currency of ['EUR', 'DOP']) assert.equal(read(name, currency), name)
})

test('three digits are thousands in a currency that is written without decimals', () => {
  for (const currency of ['CLP', 'COP', 'ARS'])
    assertReads(currency, { 'pan $1.990': `pan = 199000 ${currency}`, 'pan 1.990 pesos': `pan = 199000 ${currency}` })
  assertReads('EUR', {
    'rice ¥1,280': 'rice = 128000 JPY',
    'arroz 12.500 COP': 'arroz = 1250000 COP',
    'arroz 12 500 COP': 'arroz = 1250000 COP',
    'pan $1.990 CLP': 'pan = 199000 CLP',
    'kimchi ₩12,000': 'kimchi = 1200000 KRW',
    'yerba 15.000 PYG': 'yerba = 1500000 PYG',
    'iPhone 15 999,00 €': 'iPhone 15 = 99900 EUR',
    'gas $1.990': 'field.price'
  })
  assert.deepEqual(parsePriceField('$1.990', 'CLP'), { value: 199_000 })
  assert.equal(parsePriceField(1.999, 'CLP').error?.key, 'field.price')
})

test('a sign or code that is also a word counts where its currency is expected', () => {
  assertReads('PEN', { 'leche 2 S/ 4.50': 'leche 2 = 450 PEN', 'leche 4 PEN': 'leche = 400 PEN' })
  assertReads('PYG', { 'yerba Gs. 15.000': 'yerba = 1500000 PYG' })
  assertReads('KWD', { 'milk 1.250 KWD': 'milk = 125 KWD' })
})

test('printed money, labels and sent lines are read back, in every currency and language', () => {
  const prices = fc.oneof(
    fc.integer({ min: 0, max: 10_000_000 }),
    ...[999, 9999, 100_000].map(max => fc.integer({ min: 0, max }).map(units => units * 100))
  )
  const amounts = fc.constantFrom(
    { thousandths: 3000, unit: '', pricePer: null },
    { thousandths: 6000, unit: '', pricePer: 3000 },
    { thousandths: 250_000, unit: 'g', pricePer: null },
    { thousandths: 250_000, unit: 'g', pricePer: 100_000 },
    { thousandths: 2000, unit: 'latas', pricePer: null },
    { thousandths: 8000, unit: 'fl oz', pricePer: null }
  )
  for (const currency of Intl.supportedValuesOf('currency'))
    for (const language of SUPPORTED_LANGUAGES) {
      const t: PriceFormat['t'] = (key, params) =>
        String({ pt, en, es }[language][key]).replace(/\{(\w+)\}/g, (_, name) => String(params[name]))
      const property = fc.property(prices, amounts, (price, amount) => {
        const money = formatMoney(price, currency, language)
        assert.equal(read(`sal ${money}`, currency), `sal = ${price} ${currency}`, money)
        assert.equal(parsePriceCell(money, currency)?.cents, price, money)
        const item = { ...amount, name: 'sal', shop: '', note: '', done: false, price, currency }
        const label = formatItemPriceLabel(item, { currency, language, t })
        for (const line of [`sal ${label}`, formatItemAsBulletLine(item, language)]) {
          const { value } = extract(line, currency)
          assert.ok(value && read(line, currency).endsWith(` = ${price} ${currency}`), line)
          assert.equal(findPricePer(value.price.basis, amount, ''), getPricePer(amount), line)
        }
      })
      fc.assert(property, { numRuns: 5 })
    }
})
