import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parsePastedText } from '../../../../src/formats/parsers/pasted-text.ts'
import { computeRowTotal } from '../../../../src/model/prices/price.ts'
import { formatListAsText } from '../../../../src/text/exports/format.ts'
import type { LineRemark } from '../../../../src/text/markup/remarks.ts'
import { formatImportedItemsForTest, parseImportFileOrFail } from '../../formats/parse-helpers.ts'
import { assertEachQuickEntryParsesTo, parseQuickEntryOrFail } from '../entry-helpers.ts'

const toDoubtedNames = (doubts: LineRemark[]): string[] =>
  doubts.flatMap(({ why, text }) => (why.key === 'doubt.js.priceForEach' ? text : []))

function assertDoubted(text: string, names: string[]): void {
  const pasted = parsePastedText(text)
  assert.deepEqual(pasted.ok && toDoubtedNames(pasted.doubts), names, `pasted: ${text}`)
  assert.deepEqual(toDoubtedNames(parseImportFileOrFail(text).doubts), names, `imported: ${text}`)
}

describe('a price that is multiplied', () => {
  test('is a doubt from six pieces on', () => {
    assertDoubted('80 tea bags £2.40\n5 limes 30p\n6 tins tomatoes £3', ['tea bags', 'tomatoes'])
    assertDoubted('iogurtes x8 2€\nleche 6 bricks 5€', ['iogurtes', 'leche'])
    assertDoubted('Compras:\n- 6 pães 1,20 €\n- 6 peras a 0,20 €', ['pães'])
    assertDoubted('Item\tQty\tPrice\ntea\t80\t£2\njam\t2\t£1', ['tea'])
    assert.deepEqual(toDoubtedNames(parseImportFileOrFail('["6 bagels £1.50"]').doubts), ['bagels'])
  })

  test('is a doubt at any number that may be a size', () => {
    assertDoubted('foil (5 m) £1\ncola (4 servings) £3\nbeans (2 tins) £1', ['foil', 'cola'])
    assertDoubted('# Lidl\n- 4 pack cola £3', ['cola'])
    assertDoubted('- batatas (3 kg saco) 2,50 €', ['batatas'])
    assertDoubted('Item\tQty\tUnit\tUnit price\ncrisps\t150\tg bag\t£1', ['crisps'])
  })

  test('is no doubt if the text says what it buys', () => {
    assertDoubted('6 bagels £1 each\n6 limes at 30p\n6 figs for £2\n12 eggs £3\n6 kg rice £9', [])
    assertDoubted('6 pães 0,20€ cada\n6 yogures 0,30€ c/u', [])
    assertDoubted('Item\tQty\tUnit price\ntea\t8\t£2', [])
    assertDoubted('Item\tQty\tPrice\tTotal\ntea\t8\t£2\t£16', [])
  })

  test('is no doubt in our sent lists and exports', () => {
    assertDoubted('- 6 pães 0,20 €', [])
    assertDoubted('# Lidl\n- 6 bagels 0.30 GBP\n- beer (2 crates) 9.00 GBP', [])
    assertDoubted('# Week\n\n*Prices in GBP*\n\n- [ ] 6 bagels 0.30 GBP', [])
  })
})

describe('a size with its container', () => {
  test('does not multiply a price', () => {
    for (const text of [
      'crisps (150 g bag) £1.50',
      'crisps [150g bag] £1.50 each',
      'foil (30 m roll) £1.50',
      'bulb (60 W) £1.50',
      'iogurte (4 x 125 g) 1,50€',
      '2 crisps (150 g bag) 75p',
      '# Lidl\n- wine (75 cl bottle) £1.50',
      'cola (12 fl oz can) $1.50',
      'toilet paper (4 rolls) £1.50',
      '- água (1,5 L garrafa) 1,50€',
      'patatas (150 gr. bolsa) 1,50 €',
      'Item\tQty\tPrice\nrice\t2 kg bag\t£1.50',
      'Item\tPrice\nrice (2 kg bag)\t£1.50'
    ]) {
      const totals = parseQuickEntryOrFail(text).map(entry =>
        computeRowTotal({ price: null, pricePer: null, ...entry })
      )
      assert.deepEqual(totals, [150], text)
    }
  })

  test('stays in the name, unlike an amount', () =>
    assertEachQuickEntryParsesTo({
      'crisps (150 g bag)': '|crisps (150 g bag)',
      'crisps (150 g)': '150 g|crisps',
      'beer (2 crates)': '2 crates|beer'
    }))

  test('stays in the name after a dash', () => {
    for (const text of ['- crisps (150 g bag)', '- crisps (150 g bag)\n- milk', 'Party\n- crisps (150 g bag)']) {
      const crisps = parseQuickEntryOrFail(text).find(({ name }) => name.startsWith('crisps'))
      assert.deepEqual([crisps?.name, crisps?.thousandths, crisps?.unit], ['crisps (150 g bag)', 1000, ''], text)
    }
  })

  test('is still a unit in the lines that we write', () => {
    for (const line of [
      '- "crisps" (150 g bag)',
      '- crisps (150 g bag) 1.50 GBP',
      '- crisps (150 g bag) 1.50 GBP/150',
      '- crisps (150 g bag) 1.50 GBP each · 9.00 GBP/kg'
    ]) {
      const entries = parseQuickEntryOrFail(line)
      assert.equal(entries[0]?.unit, 'g bag', line)
      assert.equal(formatListAsText(entries, 'en'), line)
    }
    const file = parseImportFileOrFail('# Week\n\n- [ ] crisps (150 g bag)')
    assert.deepEqual(formatImportedItemsForTest(file), ['Week: 150 g bag crisps'])
  })
})
