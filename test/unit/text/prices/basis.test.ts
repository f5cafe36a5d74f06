import assert from 'node:assert/strict'
import { test } from 'node:test'
import { computeRowTotal } from '../../../../src/model/prices/price.ts'
import { formatItemAsQuickEntry, formatListAsText } from '../../../../src/text/exports/format.ts'
import { parseQuickEntryOrFail } from '../entry-helpers.ts'

const parsePriced = (text: string) => parseQuickEntryOrFail(text).find(({ price }) => price) ?? assert.fail(text)
const getTotal = (text: string) => computeRowTotal({ price: null, pricePer: null, ...parsePriced(text) })
const splitCases = (cases: string) => cases.split(/\s*\|\s*/)
const isForAll = (item: string) => getTotal(`${item} £2.80`) === 280

test('a price without a basis is for all eggs', () => {
  const eggs = `12 eggs | 12 large free range eggs | eggs x12 | six Eggs | 18 eggs, large | 12 eggs size 6 | 6 egg |
    12 omega 3 eggs | 6 duck eggs for baking | 12 pieces eggs | - 12 eggs | 6 ovos M | 24 ovos de codorniz | ovos (12) |
    ovos 12 un | 12 huevos camperos | doce huevos @Dia`
  assert.deepEqual(
    splitCases(eggs).filter(item => !isForAll(item)),
    []
  )
})

test('a price without a basis is for a whole pack', () => {
  const packs = `12 pack cola | 6-pack beer | pack of 6 beers | tortillas 12 ct | cola (12 pack) | 3 pack socks |
    12 can pack cola | cola multipack x12 | 12 cans cola multipack | water case 24 | 9 rolls toilet paper |
    cerveja pack x6 | atum pack 3 | atum pack 3 latas | iogurtes emb. 4 un | iogurtes cx 12 | 6 cervejas em pack |
    12 rolos de papel higiénico | 6 cervezas (pack) | leche paquete x6 | pack de 6 cervezas |
    24 case beer | 9 toilet rolls`
  assert.deepEqual(
    splitCases(packs).filter(item => !isForAll(item)),
    []
  )
})

test('a price without a basis is for each of several packs, and of what only has eggs in its name', () => {
  const others = `3 egg noodles | 2 egg cups | 3 Kinder eggs | 3 chocolate eggs | 2 scotch eggs | 2 ovos de Páscoa |
    3 huevos Kinder | 2 fios de ovos | 2 noodles with eggs | 2 eggplants | 2 caixas de ovos | 2 cartelas ovos |
    2 cartons eggs | 2 trays eggs | 2 x 6 pack eggs | eggs 12 pack x2 | 4 packs socks | 4 x 6 pack beer |
    3 atum pack 3 | 4 ice pack | crisps multipack x2 | 6 rolls | 4 six packs of beer`
  assert.deepEqual(splitCases(others).filter(isForAll), [])
})

test('a stated basis, a dozen, a table and our own lines keep their totals, whatever the list has chosen', () => {
  const totals = {
    '6 ovos 0,25€ cada': 150,
    '3 limes for $1': 100,
    '2 kg apples per kg £2.49': 498,
    '200 g ham per 100g £1.49': 298,
    '2 kg maçãs o kg 2,49 €': 498,
    '2 kg maçãs, o quilo a 2,49 €': 498,
    '2 kg manzanas el kilo 2,49 €': 498,
    '6 apples £2 for all': 200,
    '12 eggs @ 25p': 300,
    '12 eggs x £0.25': 300,
    '12 ovos a 0,25€': 300,
    '2 dozen eggs £2.80': 560,
    '2dz ovos 2,80€': 560,
    '2 doc huevos 2,80€': 560,
    'eggs (2 dozen) £2.80': 560,
    'Item\tQty\tPrice\neggs\t12\t£0.25': 300,
    '- 12 eggs 0.25 GBP': 300,
    '- 2 ovos 1dz 2,50 €': 500,
    '# Lidl\n- [x] "ovos" (12) 0,25 €': 300,
    '- [ ] 12 ovos 0,25 € — *Congelados*': 300,
    '[10:33, 18/12/2026] Ana: - 12 ovos 0,25 €\n- pão\nobrigada': 300
  }
  for (const [text, total] of Object.entries(totals))
    assert.deepEqual([getTotal(text), parsePriced(text).isBasisAssumed], [total, undefined], text)
})

test('an assumed basis is marked, and stays assumed when the item is written as text', () => {
  for (const text of [
    '12 eggs 2,80€',
    'eggs 2,80€',
    '500 g ham 4€',
    '3 iogurtes 0,35€',
    '2 latas de atum 1€',
    '# Lidl\n- 12 eggs €2.80'
  ]) {
    const item = { ...parsePriced(text), currency: 'EUR' }
    for (const line of [text, formatListAsText([item], 'pt'), formatItemAsQuickEntry(item, 'en')])
      assert.deepEqual([getTotal(line), parsePriced(line).isBasisAssumed], [getTotal(text), true], line)
  }
})

test('a number before a leading sign is no part of the price', () => {
  for (const text of ['nappies size 4 £10', 'eggs x 12 £10', 'Kronenbourg 1664 £10'])
    assert.equal(parsePriced(text).price, 1000, text)
})

test('a price for each egg stays one when it is written with its typed sign', () => {
  assert.equal(getTotal(formatListAsText([parsePriced('6 eggs £0.25 each')], 'en')), 150)
})

test('a name that is completed to eggs gets their basis', () => {
  const item = { ...parsePriced('12 eg 2.80 GBP'), name: 'eggs' }
  assert.equal(formatItemAsQuickEntry(item, 'en'), '12 eggs 2.80 GBP')
})
