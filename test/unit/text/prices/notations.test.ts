import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePriceCell } from '../../../../src/formats/parsers/cells/prices.ts'
import { getTranslatorForLanguage } from '../../../../src/i18n/index.ts'
import { getDefaultMoneyLocale, PARSER_LANGUAGES } from '../../../../src/i18n/languages.ts'
import { formatQuantityWithUnit } from '../../../../src/model/amounts/quantity.ts'
import { formatMoney, resolveCurrency } from '../../../../src/model/prices/currency.ts'
import { formatItemPriceLabel } from '../../../../src/model/prices/labels.ts'
import { getPricePer, parsePriceField } from '../../../../src/model/prices/price.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { formatItemAsBulletLine } from '../../../../src/text/exports/format.ts'
import { parseItemLine } from '../../../../src/text/items/line.ts'
import { extractPrice } from '../../../../src/text/prices/prices.ts'
import { fc } from '../../../helper/fast-check.ts'

/** Returns each item of a typed text as `amount|name|cents currency/quantity that they buy`. */
function readItems(text: string, expectedCurrency: string): string[] {
  const result = parseQuickEntryText(text, { expectedCurrency })
  assert.ok(result.ok, text)
  return result.entries.map(({ thousandths, unit, name, price, pricePer = null, currency = '' }) => {
    const money = `${price} ${resolveCurrency(currency, expectedCurrency)}/${getPricePer({ pricePer, unit }) / 1000}`
    return `${formatQuantityWithUnit(thousandths, unit, 'en')}|${name}|${price === undefined ? '' : money}`
  })
}

/** Returns `rest = cents currency`, an error's key, or the text if it has no price. */
function read(text: string, expected: string): string {
  const { value, error } = extractPrice(text, { expectedCurrency: expected })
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
    for (const language of PARSER_LANGUAGES) {
      const format = {
        currency,
        language,
        moneyLocale: getDefaultMoneyLocale(language),
        t: getTranslatorForLanguage(language)
      }
      const property = fc.property(prices, amounts, (price, amount) => {
        const money = formatMoney(price, format)
        assert.deepEqual(readItems(`sal ${money}`, currency), [`1|sal|${price} ${currency}/1`], money)
        assert.equal(parsePriceCell(money, currency)?.cents, price, money)
        const item = { ...amount, name: 'sal', shop: '', note: '', done: false, price, currency }
        const label = formatItemPriceLabel(item, format)
        const quantity = formatQuantityWithUnit(amount.thousandths, amount.unit, 'en')
        const expected = `${quantity}|sal|${price} ${currency}/${getPricePer(amount) / 1000}`
        for (const line of [`${quantity} sal ${label}`, formatItemAsBulletLine(item, language)])
          assert.deepEqual(readItems(line, currency), [expected], line)
      })
      fc.assert(property, { numRuns: 5 })
    }
})

test('a label names the shelf unit that its price buys', () => {
  const format = { language: 'de', currency: 'EUR', moneyLocale: 'de', t: getTranslatorForLanguage('de') }
  for (const [unit, pricePer, basis] of [
    ['Pfund', 2000, 'kg'],
    ['cl', 100_000, 'l'],
    ['oz', 16_000, 'lb'],
    ['Pfund', 3000, '3 Pfund']
  ] as const)
    assert.equal(formatItemPriceLabel({ thousandths: 1000, unit, price: 999, pricePer }, format).split('/')[1], basis)
})

test('a no-break space separates thousands, except in a quoted name', () => {
  assert.deepEqual(readItems('sofá 12\u00a0345,00\u00a0€', 'EUR'), ['1|sofá|1234500 EUR/1'])
  assert.deepEqual(readItems('"vale 12\u00a0345 €"', 'EUR'), ['1|vale 12\u00a0345 €|'])
})

test('prices are read alike in a line of one item and of several', () => {
  const cases: Record<string, Record<string, string>> = {
    CLP: { 'pan $1.990': '1|pan|199000 CLP/1', 'leche entera $1.090': '1|leche entera|109000 CLP/1' },
    USD: { 'bananas 1 lb 59¢/lb': '1 lb|bananas|59 USD/1', 'gum 99¢': '1|gum|99 USD/1' },
    PEN: { 'pan S/ 1.50': '1|pan|150 PEN/1', 'leche S/ 4.50': '1|leche|450 PEN/1' }
  }
  for (const [currency, items] of Object.entries(cases))
    for (const separator of ['\n', ', ', ' y ', ' and '])
      assert.deepEqual(readItems(Object.keys(items).join(separator), currency), Object.values(items))
  assert.deepEqual(readItems('pan amasado $1.990, leche', 'CLP'), ['1|pan amasado|199000 CLP/1', '1|leche|'])
})

test('in an export, money is a price only if release 1.1 read it as one', () => {
  const parse = (text: string) => {
    const { value } = parseItemLine(`- [ ] ${text}`, { isOwnFormat: true, expectedCurrency: 'PEN' })
    return [value?.name, value?.price]
  }
  for (const name of ['voucher A$50', 'vale HK$ 200', 'card JP¥500', 'yerba 15000 PYG', 'vale 20 PEN', 'gum 99¢']) {
    assert.deepEqual(parse(name), [name, undefined])
    assert.deepEqual(parse(`${name} 4,50 PEN`), [name, 450])
  }
  for (const price of ['$2', '2€', 'AU$2', '2 zł', '2 quid']) assert.deepEqual(parse(`tea ${price}`), ['tea', 200])
})
