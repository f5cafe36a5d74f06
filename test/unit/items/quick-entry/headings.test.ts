import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertQuickEntryParsesTo, getQuickEntryErrorsOrFail, parseQuickEntryOrFail } from './entry-helpers.ts'

test('a shop on the line overrides the heading', () => {
  assertQuickEntryParsesTo('sal\n# Lidl\npão\nleite @Aldi', '|sal', '|pão|Lidl', '|leite|Aldi')
})

test('a line ending in a colon sets the shop for the lines below', () => {
  assertQuickEntryParsesTo('Lidl:\n leite\n pão', '|leite|Lidl', '|pão|Lidl')
  assertQuickEntryParsesTo(
    'sal\nPingo Doce :\n- leite\n\n@Aldi:\npão @Talho\novos',
    '|sal',
    '|leite|Pingo Doce',
    '|pão|Talho',
    '|ovos|Aldi'
  )
  assertQuickEntryParsesTo('@Lidl @Aldi:\nleite\nMercado, Talho:\nsal', '|leite|Lidl, Aldi', '|sal|Mercado, Talho')
  assertQuickEntryParsesTo('- Lidl:\n  - [ ] 2 kg arroz\n  - 7up', '2 kg|arroz|Lidl', '|7up|Lidl')
  assertQuickEntryParsesTo('Lidl:\n1. leite\n2. pão', '|leite|Lidl', '|pão|Lidl')
  assertQuickEntryParsesTo('# Lidl\nleite\n## Fruta\nuvas', '|leite|Lidl', '|uvas|Fruta')
  assertQuickEntryParsesTo('# Sábado\n## Lidl\nleite\nFruta:\nuvas', '|leite|Lidl', '|uvas|Fruta')
  assertQuickEntryParsesTo('"Lidl:"\nleite', '|Lidl:', '|leite')
  assertQuickEntryParsesTo('leite @Lidl:\n[x] Sal:', '|leite|Lidl:', '|Sal:')
  for (const title of ['Lista:', 'LISTA DE COMPRAS:', '🛒 Compras:', 'Shopping list:', 'Lista de la compra :']) {
    assertQuickEntryParsesTo(`${title}\nleite\nLidl:\npão`, '|leite', '|pão|Lidl')
    assertQuickEntryParsesTo(`${title}\nLidl:\npão\n${title}\nsal`, '|pão|Lidl', '|sal')
  }
  assertQuickEntryParsesTo('Ingredientes:\nsal', '|sal')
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
    assertQuickEntryParsesTo(`${title}\n✅ leite\n✅ pão`, '|leite', '|pão')
    assert.ok(parseQuickEntryOrFail(`${title}\n✅ leite\n✅ pão`).every(({ done }) => !done))
  }
  assertQuickEntryParsesTo('Compras', '|Compras')
  assertQuickEntryParsesTo('leite\nCompras', '|leite', '|Compras')
  assertQuickEntryParsesTo('Lista de leite, pão\nsal', '|Lista de leite, pão', '|sal')
  assertQuickEntryParsesTo('"Compras"\nleite', '|Compras', '|leite')
  assertQuickEntryParsesTo('- Compras\n- leite', '|Compras', '|leite')
})

test('a heading with no items below it is an error', () => {
  const errorLines: Record<string, number[]> = {
    'Lidl:': [1],
    'Pingo Doce :': [1],
    'Lista:': [1],
    '@Lidl @Aldi:': [1],
    'leite\nLidl:': [2],
    'leite\n# Lidl\n\n': [2],
    'Lidl:\nAldi:\nleite': [1],
    'Lidl:\n- [ ]\nAldi:\nleite': [1],
    '# Lidl\n# Aldi\nleite\n## Fruta': [1, 4],
    'Lidl:\nLista:\nleite': [1]
  }
  for (const [text, lines] of Object.entries(errorLines)) {
    assert.deepEqual(
      getQuickEntryErrorsOrFail(text),
      lines.map(line => `${line} quick.onlyShop`),
      text
    )
  }
  assert.deepEqual(getQuickEntryErrorsOrFail(`${'a'.repeat(141)}:\nleite`), ['1 field.tooLong'])
})
