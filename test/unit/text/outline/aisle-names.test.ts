import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PARSER_LANGUAGES } from '../../../../src/i18n/languages.ts'
import { AISLES } from '../../../../src/model/aisles/aisle.ts'
import { formatAisle } from '../../../../src/model/aisles/labels.ts'
import { findAisleByHeading, findAislesByHeading } from '../../../../src/text/outline/aisle-names.ts'

test('each aisle’s key, and its label in every language, names that aisle alone', () => {
  for (const aisle of AISLES) {
    for (const label of [aisle, ...PARSER_LANGUAGES.map(language => formatAisle(aisle, language))])
      assert.deepEqual(findAislesByHeading(label), [aisle], label)
  }
})

test('an aisle is found by its usual names, with a number, an emoji or a remark', () => {
  const headings = {
    produce:
      'Frutas|LEGUMES|Fruit & veg|🥦 Fresh Produce|Frutas, legumes e verduras|Frutas y Verduras:|Fruits/Vegetables',
    bakery: 'Pães|Bread|Baked goods',
    dairy:
      'Laticínios|Lácteos|3. Dairy|Dairy (aisle 3)|Dairy, eggs, and cheese|Productos lácteos|**Dairy**|Dairy & Alternatives',
    frozen: 'Aisle 5 - Frozen|Frozen foods|Corredor 12: Congelados|Frozen - aisle 5|❄️ Congelados',
    pantry: 'Pantry Staples|Canned Goods|Dry goods|Conservas|Alimentación',
    household: 'Household Essentials|Limpeza|Produtos de limpeza|Cleaning supplies|Pasillo 7 Droguería',
    'personal-care': 'Health & Beauty|Higiene pessoal|personal_care',
    pets: 'Pet supplies|Pet food'
  }
  for (const [aisle, texts] of Object.entries(headings)) {
    for (const text of texts.split('|')) assert.equal(findAisleByHeading(text), aisle, text)
  }
  assert.deepEqual(findAislesByHeading('Meat & Seafood'), ['meat', 'fish'])
})

test('a shop whose name contains an aisle’s is no aisle', () => {
  const shops =
    'Frutaria da Esquina|Pingo Doce|Talho 24|Padaria e Lidl|Whole Foods|Home Depot|Pets at Home|Food|Aisle 5|'
  for (const text of shops.split('|')) assert.equal(findAisleByHeading(text), undefined, text)
})
