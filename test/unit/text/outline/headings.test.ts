import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { formatListAsText } from '../../../../src/text/exports/format.ts'
import { getShopMentionRegex } from '../../../../src/text/items/shops.ts'
import { assertParsesWithKnownShops, getQuickEntryErrorsOrFail, parseQuickEntryOrFail } from '../entry-helpers.ts'

test('a shop on the line overrides the heading', () => {
  assertParsesWithKnownShops('sal\n# Lidl\npão\nleite @Aldi', '|sal', '|pão|Lidl', '|leite|Aldi')
})

test('a known shop before a colon sets the shop for the lines below', () => {
  assertParsesWithKnownShops('Lidl:\n leite\n pão', '|leite|Lidl', '|pão|Lidl')
  assertParsesWithKnownShops(
    'sal\nPingo Doce :\n- leite\n\n@Aldi:\npão @Talho\novos',
    '|sal',
    '|leite|Pingo Doce',
    '|pão|Talho',
    '|ovos|Aldi'
  )
  assertParsesWithKnownShops('@Lidl @Aldi:\nleite\nMercado, Talho:\nsal', '|leite|Lidl, Aldi', '|sal|Mercado, Talho')
  assertParsesWithKnownShops('- Lidl:\n  - [ ] 2 kg arroz\n  - 7up', '2 kg|arroz|Lidl', '|7up|Lidl')
  assertParsesWithKnownShops('Lidl:\n1. leite\n2. pão', '|leite|Lidl', '|pão|Lidl')
  assertParsesWithKnownShops('# Lidl\nleite\n## Praça\nuvas', '|leite|Lidl', '|uvas|Praça')
  assertParsesWithKnownShops('# Sábado\n## Lidl\nleite\nPraça:\nuvas', '|leite|Lidl', '|uvas|Praça')
  assertParsesWithKnownShops('"Lidl:"\nleite', '|Lidl:', '|leite')
  assertParsesWithKnownShops('leite @Lidl:\n[x] Sal:', '|leite|Lidl:', '|Sal:')
  for (const title of ['Lista:', 'LISTA DE COMPRAS:', '🛒 Compras:', 'Shopping list:', 'Lista de la compra :']) {
    assertParsesWithKnownShops(`${title}\nleite\nLidl:\npão`, '|leite', '|pão|Lidl')
    assertParsesWithKnownShops(`${title}\nLidl:\npão\n${title}\nsal`, '|pão|Lidl', '|sal')
  }
  assertParsesWithKnownShops('Ingredientes:\nsal', '|sal')
})

test('skips a list title in the first line, with or without a colon', () => {
  for (const title of [
    'Compras',
    '🛒 Lista de compras — 18/12',
    '*Shopping list*',
    'Ingredientes (4 pessoas):',
    'LISTA DO LIDL',
    'Shopping list for Sunday'
  ]) {
    assertParsesWithKnownShops(`${title}\n✅ leite\n✅ pão`, '|leite', '|pão')
    assert.ok(parseQuickEntryOrFail(`${title}\n✅ leite\n✅ pão`).every(({ done }) => !done))
  }
  assertParsesWithKnownShops('Compras', '|Compras')
  assertParsesWithKnownShops('leite\nCompras', '|leite', '|Compras')
  assertParsesWithKnownShops('Lista de leite, pão\nsal', '|Lista de leite, pão', '|sal')
  assertParsesWithKnownShops('"Compras"\nleite', '|Compras', '|leite')
  assertParsesWithKnownShops('- Compras\n- leite', '|Compras', '|leite')
})

test('a text of nothing but headings is an error', () => {
  const errorLines: Record<string, number[]> = {
    'Lidl:': [1],
    'Pingo Doce :': [1],
    'Lista:': [1],
    '@Lidl @Aldi:': [1],
    'Lidl:\nAldi:': [1]
  }
  for (const [text, lines] of Object.entries(errorLines)) {
    assert.deepEqual(
      getQuickEntryErrorsOrFail(text),
      lines.map(line => `${line} quick.onlyShop`),
      text
    )
  }
  assert.deepEqual(getQuickEntryErrorsOrFail(`@${'a'.repeat(141)}:\nleite`), ['1 field.tooLong'])
})

/** Parses a text, and formats its items as `name>note@shop#aisle`, followed by what was left out. */
function parsePlaces(text: string, shops = ['Lidl', 'Aldi']): string {
  const result = parseQuickEntryText(text, { shops })
  assert.ok(result.ok, text)
  const items = result.entries.map(
    ({ name, shop, aisle, note }) => name + (note && `>${note}`) + (shop && `@${shop}`) + (aisle ? `#${aisle}` : '')
  )
  return [...items, ...result.ignored.map(ignored => `(${ignored})`)].join(' ')
}

test('a heading is a known shop first, then a part of a recipe, then an aisle, and otherwise a note', () => {
  for (const [before, after] of [
    ['', ':'],
    ['## ', ''],
    ['* ', ':'],
    ['--- ', ' ---'],
    ['', '：']
  ]) {
    const text = ['Padaria', 'Lácteos', 'Molho', 'Frutaria da Esquina']
      .map(name => `${before}${name}${after}\nx`)
      .join('\n')
    assert.equal(parsePlaces(text), 'x#bakery x#dairy x x>Frutaria da Esquina (Molho)')
    assert.match(parsePlaces(text, ['padaria']), /^x@Padaria x#dairy /)
    assert.match(text, getShopMentionRegex())
  }
})

test('a heading of several aisles, or of a number alone, leaves the aisle to be guessed', () => {
  assert.equal(parsePlaces('Meat & Fish:\ncod\nAisle 5:\nsalt'), 'cod salt>Aisle 5 (Meat & Fish) (Aisle 5)')
})

test('an aisle’s heading that could be an item is reported', () => {
  assert.equal(parsePlaces('Pão:\nbroa'), 'broa#bakery (Pão)')
  assert.equal(parsePlaces('Pão:\nintegral'), 'Pão: integral#bakery (Pão)')
})

test('an aisle under a shop’s heading is in that shop, and one beside it is not', () => {
  assert.equal(
    parsePlaces('Lidl:\nFruta:\nuvas\nLaticínios:\nleite\nAldi:\nsal'),
    'uvas@Lidl#produce leite@Lidl#dairy sal@Aldi'
  )
  assert.equal(parsePlaces('# Lidl\nsal\n## Fruta\nuvas'), 'sal@Lidl uvas@Lidl#produce')
  assert.equal(parsePlaces('# Lidl\n## Fruta\nuvas\n# Aldi\n## Fruta\nperas'), 'uvas@Lidl#produce peras@Aldi#produce')
  assert.equal(parsePlaces('Lidl:\nsal\nPadaria:\npão'), 'sal@Lidl pão#bakery')
})

test('a single top heading above aisles is a title, unless it is a known shop', () => {
  assert.equal(parsePlaces('# Semana\n\n## Frutas\n- kiwis'), 'kiwis#produce (Semana)')
  assert.equal(parsePlaces('# Lidl\n\n## Frutas\n- kiwis', ['Lidl']), 'kiwis@Lidl#produce')
})

test('an aisle’s name above bullets needs no colon, unless it may be an item', () => {
  assert.equal(parsePlaces('Dairy\n• milk\n\nAisle 5 - Frozen\n• peas'), 'milk#dairy peas#frozen')
  assert.equal(parsePlaces('**Dairy**\n- milk'), 'milk#dairy')
  assert.equal(parsePlaces('TALHO\n- bife', ['Talho']), 'bife@TALHO')
  assert.match('TALHO\n- bife', getShopMentionRegex())
  assert.equal(parsePlaces('leite\n- pão\n- ovos'), 'leite pão ovos')
  assert.equal(parsePlaces('FRUTA\nleite'), 'FRUTA leite')
})

test('shops named like aisles survive being sent as text, on an account that does not know them', () => {
  const shops = ['', 'Padaria', 'Talho', 'Congelados', 'Talho, Padaria', 'Corredor 1: Frutas']
  const items = shops.map(shop => ({ name: 'x', thousandths: 1000, unit: '', shop, note: '', done: false }))
  assert.deepEqual(
    parseQuickEntryOrFail(formatListAsText(items, 'pt')).map(({ shop }) => shop),
    shops
  )
})

test('the headings of a text that release 1.0 shared are shops', () => {
  const text = '- sal\n\n# Padaria\n- 2 pão\n  > fresco\n\n# Talho\n- [x] bife\n\n# Congelados\n- ervilhas'
  for (const lineEnding of ['\n', '\r\n'])
    assert.equal(parsePlaces(text.replace(/\n/g, lineEnding)), 'sal pão>fresco@Padaria bife@Talho ervilhas@Congelados')
  assert.equal(parsePlaces('# Dairy\n- milk\n\n# Frozen\n- peas'), 'milk#dairy peas#frozen')
})
