// What a text, a table and JSON must read alike.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeImport } from './describe-file.ts'

test('the same labels of totals are skipped in a text and in a table', () => {
  for (const label of ['Total mensal', 'Subtotais', 'Total bill', 'Approximate total']) {
    for (const text of [`sal 1€\n${label}: 4€`, `Item;Price\nsal;1€\n${label};4€`])
      assert.equal(describeImport(text), 'EUR: «sal» 100¢ | file.aside', text)
  }
})

test('a category that names several aisles leaves the aisle to be guessed', () => {
  for (const text of [
    'Meat & fish:\n2 cod',
    '[{"name":"2 cod","category":"Meat & fish"}]',
    'Item,Qty,Category\ncod,2,Meat & fish',
    'Item,Qty\nMeat & fish:,\ncod,2'
  ])
    assert.equal(describeImport(text), '2 «cod»', text)
})

test('an imported recipe’s heading is no aisle, as in typed text', () => {
  for (const heading of ['Massa:', '## Sauce', '**Molho**'])
    assert.equal(describeImport(`${heading}\n- 3 ovos`), '3 «ovos» | file.aside', heading)
  assert.equal(describeImport('Molhos:\n- pesto'), '«pesto» #pantry')
})

test('a table’s price knows the same weights and volumes as a typed one', () => {
  assert.equal(describeImport('Item,Qty,Price\nbeef,2 pounds,$4/lb'), 'USD: 2 pounds «beef» 400¢')
  assert.equal(
    describeImport('Item,Qty,Price\nmilk,4 pints,£1.65'),
    'GBP: 4 pints «milk» 165¢/4 | import.price.ofAmount'
  )
})

test('a table’s price knows the same names of currencies as a typed one', () => {
  for (const text of ['pan 20 pesos', 'Producto;Precio\npan;20 pesos'])
    assert.equal(describeImport(text, { expectedCurrency: 'MXN' }), 'MXN: «pan» 2000¢', text)
  assert.equal(describeImport('Produto;Pesos\nnabos;2 kg'), '2 kg «nabos»')
})

test('a price in a table’s name cell becomes the price', () => {
  assert.equal(
    describeImport('Artigo;Loja\nleite 1,29€;Lidl\n500 g presunto 4€;Aldi'),
    'EUR: «leite» @Lidl 129¢, 500 g «presunto» @Aldi 400¢/500'
  )
  assert.equal(describeImport('| Item | Qty |\n|-|-|\n| tea | 2 |\n\n- jam £2'), 'GBP: 2 «tea», «jam» 200¢')
})

test('a price in a name stays there if the item has another price or unit, and goes into the note in another currency', () => {
  for (const [text, expected] of [
    ['Artigo;Preço\nvale 5€;4', '«vale 5€» 400¢ | doubt.js.priceInName'],
    ['[{"name":"vale 5€","price":4}]', '«vale 5€» 400¢ | doubt.js.priceInName'],
    ['Artigo;Unidade\naçafrão 5€;g', '1 g «açafrão 5€» | doubt.js.priceInName'],
    ['Artigo;Preço\nsal;1€\nchá £2;', 'EUR: «sal» 100¢, «chá» (2.00 GBP) | doubt.js.foreignPrice']
  ] as const)
    assert.equal(describeImport(text), expected)
})
