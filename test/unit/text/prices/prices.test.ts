import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parsePastedText } from '../../../../src/formats/parsers/pasted-text.ts'
import { SUPPORTED_LANGUAGES } from '../../../../src/i18n/index.ts'
import { inflectUnit, MAX_QUANTITY, QUANTITY_SCALE } from '../../../../src/model/amounts/quantity.ts'
import { canApplyShelfPrice } from '../../../../src/model/prices/conversion.ts'
import { resolveCurrency } from '../../../../src/model/prices/currency.ts'
import {
  CENTS_PER_UNIT,
  computeRowTotal,
  getPricePer,
  MAX_PRICE,
  SHELF_UNITS
} from '../../../../src/model/prices/price.ts'
import type { QuickEntryParseOptions } from '../../../../src/text/entries.ts'
import { formatItemAsBulletLine, formatItemAsQuickEntry } from '../../../../src/text/exports/format.ts'
import { fc } from '../../../helper/fast-check.ts'
import { reduceCaseCountInQuickRun } from '../../../helper/quick-run.ts'
import { formatParsedLineForTest, getQuickEntryErrorsOrFail, parseQuickEntryOrFail } from '../entry-helpers.ts'

/** Parses a text, and formats each item with its total in cents and its currency: `3|iogurtes = 105 €`. */
function parseTotals(text: string, options?: QuickEntryParseOptions): string {
  const result = parsePastedText(text, options)
  assert.ok(result.ok, text)
  return result.entries
    .map(entry => {
      const total = computeRowTotal({ price: null, pricePer: null, ...entry })
      const price = total === null ? '' : ` = ${total} ${entry.currency ?? ''}`.trimEnd()
      const shelfPrice = entry.shelfUnit ? ` at ${entry.shelfPrice}/${entry.shelfUnit}` : ''
      return formatParsedLineForTest(entry) + price + shelfPrice + (entry.note && ` > ${entry.note}`)
    })
    .join('; ')
}

const assertTotals = (expected: Record<string, string>) =>
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map(text => [text, parseTotals(text)])), expected)

test('a price has a sign, code or name of a currency, on either side and anywhere in the line', () => {
  assertTotals({
    'milk $1.29': '|milk = 129 $',
    'leite 1,29 €': '|leite = 129 €',
    'leite € 1,29': '|leite = 129 €',
    'arroz 2 R$ 4,50': '2|arroz = 900 R$',
    'milk 1.29 USD': '|milk = 129 USD',
    'milk GBP 2': '|milk = 200 GBP',
    'leche 4,50 PEN': '|leche = 450 PEN',
    'leite 2 euros': '|leite = 200 €',
    'leite 2 euros e 50': '|leite = 250 €',
    'leche 1 euro con 20 céntimos': '|leche = 120 €',
    'leite 2€50': '|leite = 250 €',
    'gum $.50': '|gum = 50 $',
    'amostra 0€': '|amostra = 0 €',
    'sofá 1.299,00€': '|sofá = 129900 €',
    'sofá 1 299 €': '|sofá = 129900 €',
    'cadeiras 4 120€': '4|cadeiras = 48000 €',
    '1,29€ leite': '|leite = 129 €',
    '10€ de gasolina': '|gasolina = 1000 €',
    'leite - 1,29€': '|leite = 129 €',
    'leite-1,29€': '|leite = 129 €',
    'leite, 1,29€': '|leite = 129 €',
    'leite: 1,29€.': '|leite = 129 €',
    'leite (1,29€)': '|leite = 129 €',
    'leite (Mimosa, 1,29€)': '|leite (Mimosa) = 129 €',
    '2 milk @ $1.29': '2|milk = 258 $',
    'leite 1,29€ @Lidl': '|leite|Lidl = 129 €',
    'leite @Pingo Doce 1,29€': '|leite|Pingo Doce = 129 €',
    '@Lidl: leite 1,29€ x2': '2|leite|Lidl = 258 €',
    'omega 3 9,99€': '|omega 3 = 999 €',
    'vitamina a 3€': '|vitamina a = 300 €',
    '"vale 5€" 4€': '|vale 5€ = 400 €'
  })
})

test('a price is that of one piece or container, or of the whole weight or volume', () => {
  assertTotals({
    '3 iogurtes 0,35€': '3|iogurtes = 105 €',
    '3 iogurtes a 0,35€': '3|iogurtes = 105 €',
    '2 latas de atum 1,10€': '2 latas|atum = 220 €',
    '500 g presunto 4,50€': '500 g|presunto = 450 €',
    'água 1,5 l 0,60€': '1,5 l|água = 60 €',
    '20 cl natas 0,80€': '20 cl|natas = 80 €',
    '2 lbs beef $9': '2 lbs|beef = 900 $',
    '2 tbsp olive oil ($0.22)': '2 tbsp|olive oil = 22 $',
    '2 dúzias de ovos 2,50€': '24|ovos = 500 €',
    'meia dúzia de ovos 1,50€': '6|ovos = 150 €'
  })
})

test('what follows a price says what it buys', () => {
  assertTotals({
    '250 g fiambre 8,99 €/kg': '250 g|fiambre = 225 €',
    '500 g arroz 2,01€ o quilo': '500 g|arroz = 101 €',
    '500 g arroz 2€ kg': '500 g|arroz = 100 €',
    '1,5 kg queijo 0,99€/100g': '1,5 kg|queijo = 1485 €',
    '200 g jamón 2€ los 100 g': '200 g|jamón = 400 €',
    '200 g jamón 2€ cada 100 g': '200 g|jamón = 400 €',
    '20 cl natas 4€ / L @Lidl': '20 cl|natas|Lidl = 80 €',
    '8 oz cheddar $6 per pound': '8 oz|cheddar = 300 $',
    '2 l leite 0,89€ cada': '2 l|leite = 178 €',
    '2 cans of tuna $1 each': '2 cans|tuna = 200 $',
    '2 latas de atum 1€/lata': '2 latas|atum = 200 €',
    '3 peras 0,40€/un': '3|peras = 120 €',
    '6 ovos 3€ a dúzia': '6|ovos = 150 €',
    '3 iogurtes por 2€': '3|iogurtes = 200 €',
    '3 limes $1 in total': '3|limes = 100 $'
  })
  const fields = (text: string) => parseQuickEntryOrFail(text).map(({ price, pricePer }) => [price, pricePer])
  assert.deepEqual(fields('250 g fiambre 8,99 €/kg\n1,5 kg queijo 0,99€/100g'), [
    [899, undefined],
    [99, 100]
  ])
})

test('a price by weight or volume is converted to a related unit, and is a shelf price for any other', () => {
  assertTotals({
    'fiambre 8,99 €/kg': '|fiambre at 899/kg',
    '3 maçãs 1,99 € o quilo @Lidl': '3|maçãs|Lidl at 199/kg',
    'ham $5/lb': '|ham at 500/lb',
    'tea $0.50 per ounce': '|tea at 800/lb',
    'azeite 5 €/l': '|azeite at 500/l',
    '1 l azeite 5€/kg': '1 l|azeite at 500/kg',
    'queijo 1,20 €/100 g': '|queijo at 1200/kg',
    'fiambre 8,99 €/kg, queijo 12 €/kg': '|fiambre at 899/kg; |queijo at 1200/kg',
    '2 lb ham 8,99 €/kg': '2 lbs|ham = 816 €',
    '500 g ham $5/lb': '500 g|ham = 551 $',
    '3 maçãs 1,50 € · 1,99 €/kg': '3|maçãs = 150 € at 199/kg',
    '3 maçãs 1,50 € · 0,50 € cada · 1,99 €/kg': '3|maçãs = 150 € at 199/kg'
  })
})

test('an amount of money that is uncertain, or does not fit the unit, stays in the name', () => {
  const names =
    'omega 3|leite 1,29|vale de 5€|gift under $20|prenda 5-10€|leite 1€ ou 2€|5€|t-shirt 10€ L|milk $4/gallon|BIC 2 PEN|' +
    'SHOWER GEL 2.49|pilhas 1,50 AAA|renda 500€/mês'
  assertTotals({
    ...Object.fromEntries(names.split('|').map(name => [name, `|${name}`])),
    'açafrão 2000€/g': '|açafrão 2000€/g',
    '500 g massa 1€ cada': '500 g|massa 1€ cada',
    '"vale 5€"': '|vale 5€'
  })
  assert.equal(parseTotals('- vale 5€\n- vale -1€', { readsPrices: false }), '|vale 5€; |vale -1€')
  assert.equal(parseTotals('velas @Tudo a 1€', { shops: ['Tudo a 1€'] }), '|velas|Tudo a 1€')
  assert.ok(!['price', 'pricePer', 'currency', 'aisle'].some(key => key in (parseQuickEntryOrFail('sal')[0] ?? {})))
})

test('each item of a line has its own price', () => {
  assertTotals({
    'leite 1€, pão 2€': '|leite = 100 €; |pão = 200 €',
    'Leite 0,89€, Pão de forma sem côdea 1,20€': '|Leite = 89 €; |Pão de forma sem côdea = 120 €',
    'milk $1 and bread $2': '|milk = 100 $; |bread = 200 $',
    'leite 0,89€, pão': '|leite = 89 €; |pão',
    'queijo, fatiado, 2€': '|queijo, fatiado = 200 €'
  })
})

test('a negative price, more than two decimals or more than a million is the line’s error', () => {
  for (const price of ['-1€', '−1,29 €', '-$1', '$-1', '1,299€', '0.3333 USD', '1000000,01€', '2 000 000 €'])
    assert.deepEqual(getQuickEntryErrorsOrFail(`pão\nleite ${price}`), ['2 field.price'], price)
  assert.deepEqual(getQuickEntryErrorsOrFail('leite 1€, pão -2€'), ['1 field.price'])
  assertTotals({ 'casa 1000000€': '|casa = 100000000 €' })
})

test('a pasted table’s price column becomes the price', () => {
  assertTotals({
    'leite\t2\t1,29 €': '2|leite = 258 EUR',
    'arroz\t2\tR$ 4,50\tExtra': '2|arroz|Extra = 900 BRL',
    'Item\tQty\tPrice\tTotal\nmilk\t2\t3\t6': '2|milk = 600',
    'Artigo;Qtd;Preço (€/kg)\nfiambre;250 g;8,99': '250 g|fiambre = 225 EUR',
    'Producto;Cantidad;Precio unitario\nleche;2 l;0,90 €': '2 l|leche = 180 EUR',
    'Artigo;Qtd;Preço/kg\nmaçãs;3;1,99': '3|maçãs at 199/kg',
    'Artigo;Qtd;€/kg;Total\nmaçãs;3;1,99;1,20': '3|maçãs = 120 EUR at 199/kg',
    'Item\tPrice\nham\t$5/lb': '|ham at 500/lb',
    'Item\tQty\tPrice\nham\t500 g\t$5/lb': '500 g|ham = 551 USD',
    'Item\tQty\tPrice\neggs\t12\t£0.25': '12|eggs = 300 GBP',
    'Artigo\tPreço\nleite\t-1': '|leite > Preço: -1',
    'Item\tPrice\nmilk\tcheap': '|milk > Price: cheap'
  })
})

test('an item with any price, unit and currency is formatted so that it parses back', () => {
  const quantity = fc.oneof(
    fc.constantFrom(500, 1000, 1500, 12_000, 100_000, 1_000_000),
    fc.integer({ min: 1, max: MAX_QUANTITY * QUANTITY_SCALE })
  )
  const names =
    'leite|eggs|cola pack|vale 5€|$1 store|vale de|presente para|omega 3|a|dúzia de ovos|x -1€|tv 1|2 euros|a "b"|cada|sal (|USD'
  const items = fc.record({
    name: fc.constantFrom(...names.split('|')),
    thousandths: quantity,
    unit: fc.constantFrom(...',g,kg,ml,l,cl,oz,lb,Lb,pint,latas,cups,c. sopa,dúzia,m2,a/b,fl oz,EUR,euros'.split(',')),
    shop: fc.constantFrom('', 'Lidl', 'Tudo a 1€'),
    note: fc.constant(''),
    done: fc.boolean(),
    price: fc.option(fc.integer({ min: 0, max: MAX_PRICE * CENTS_PER_UNIT })),
    pricePer: fc.option(quantity, { freq: 2 }),
    shelfPrice: fc.option(fc.integer({ min: 0, max: MAX_PRICE * CENTS_PER_UNIT }), { freq: 2 }),
    shelfUnit: fc.constantFrom(...SHELF_UNITS),
    currency: fc.constantFrom(...Intl.supportedValuesOf('currency'))
  })
  fc.assert(
    fc.property(items, fc.constantFrom(...SUPPORTED_LANGUAGES), (item, language) => {
      fc.pre(!canApplyShelfPrice(item, item.unit))
      for (const line of [formatItemAsBulletLine(item, language), formatItemAsQuickEntry(item, language)]) {
        const [parsed, second] = parseQuickEntryOrFail(line)
        assert.ok(parsed && !second, line)
        const { name, thousandths, unit, price = null, pricePer = null, currency = '' } = parsed
        assert.deepEqual(
          [name, thousandths, unit, price],
          [item.name, item.thousandths, inflectUnit(item.thousandths, item.unit), item.price],
          line
        )
        if (!line.startsWith('- ')) assert.equal(parsed.shop, item.shop, line)
        assert.equal(parsed.shelfPrice ?? null, item.shelfPrice, line)
        if (item.shelfPrice !== null) assert.equal(parsed.shelfUnit, item.shelfUnit, line)
        if (price === null) continue
        assert.equal(getPricePer({ pricePer, unit }), getPricePer(item), line)
        assert.equal(resolveCurrency(currency, 'EUR'), item.currency, line)
      }
    }),
    { numRuns: reduceCaseCountInQuickRun(2000) }
  )
})
