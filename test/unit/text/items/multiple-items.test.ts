import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { assertQuickEntryParsesTo, formatParsedLineForTest } from '../entry-helpers.ts'

const getAlternatives = (text: string): string[] => {
  const result = parseQuickEntryText(text)
  assert.ok(result.ok, text)
  return result.alternatives.map(formatParsedLineForTest)
}

test('a line with three or more names is split, with one item as the alternative', () => {
  for (const [text, ...items] of [
    ['leite, pão e ovos', 'leite', 'pão', 'ovos'],
    ['milk, bread and eggs', 'milk', 'bread', 'eggs'],
    ['milk, bread, and eggs', 'milk', 'bread', 'eggs'],
    ['leche, pan y huevos', 'leche', 'pan', 'huevos'],
    ['tomates, aguacates e higos', 'tomates', 'aguacates', 'higos'],
    ['leite,pão,ovos', 'leite', 'pão', 'ovos']
  ] as const) {
    assertQuickEntryParsesTo(text, ...items.map(item => `|${item}`))
    assert.deepEqual(getAlternatives(text), [`|${text}`])
  }
  assertQuickEntryParsesTo('2 kg batatas, cebolas e 3 alhos @Lidl', '2 kg|batatas', '|cebolas', '3|alhos|Lidl')
  assertQuickEntryParsesTo(
    '@Lidl: 2 kg batatas, cebolas e 3 alhos',
    '2 kg|batatas|Lidl',
    '|cebolas|Lidl',
    '3|alhos|Lidl'
  )
  assertQuickEntryParsesTo('Leite: 2 L, Pão: 1, Ovos: 12', '2 l|Leite', '|Pão', '12|Ovos')
  assertQuickEntryParsesTo('@Lidl:\nleite, pão e ovos', '|leite|Lidl', '|pão|Lidl', '|ovos|Lidl')
})

test('an ambiguous pair stays one item, with two items as the alternative', () => {
  for (const [text, ...items] of [
    ['pão e ovos', 'pão', 'ovos'],
    ['sal e pimenta', 'sal', 'pimenta'],
    ['azeite e vinagre', 'azeite', 'vinagre'],
    ['bread and eggs', 'bread', 'eggs'],
    ['pan y huevos', 'pan', 'huevos'],
    ['leite, Mimosa', 'leite', 'Mimosa'],
    ['toalhas grandes de banho azuis, cortinas', 'toalhas grandes de banho azuis', 'cortinas']
  ] as const) {
    assertQuickEntryParsesTo(text, `|${text}`)
    assert.deepEqual(
      getAlternatives(text),
      items.map(item => `|${item}`)
    )
  }
})

test('a long line is split into all the items that it names', () => {
  assertQuickEntryParsesTo(
    'pão, ovos, manteiga, arroz, 2 kg laranjas @Mercado, meio quilo de carne picada, uma dúzia de iogurtes, detergente da loiça, azeite e 6 latas de atum',
    '|pão',
    '|ovos',
    '|manteiga',
    '|arroz',
    '2 kg|laranjas|Mercado',
    '0,5 kg|carne picada',
    '12|iogurtes',
    '|detergente da loiça',
    '|azeite',
    '6 latas|atum'
  )
})

test('a quantity in words starts a new item, in every language', () => {
  for (const [text, ...items] of [
    ['pão, ovos, meia dúzia de laranjas', '|pão', '|ovos', '6|laranjas'],
    ['pão, meio quilo de carne, leite', '|pão', '0,5 kg|carne', '|leite'],
    ['pão, um quarto de quilo de fiambre, leite', '|pão', '0,25 kg|fiambre', '|leite'],
    ['pão, um quarto de frango, leite', '|pão', '|um quarto de frango', '|leite'],
    ['pão, meia melancia, leite', '|pão', '0,5|melancia', '|leite'],
    ['pão, leite, meio gordo, ovos', '|pão', '|leite, meio gordo', '|ovos'],
    ['milk, half a dozen eggs, bread', '|milk', '6|eggs', '|bread'],
    ['milk, a dozen eggs, bread', '|milk', '12|eggs', '|bread'],
    ['milk, a quarter of a pound of ham, half a melon', '|milk', '0,25 pound|ham', '0,5|melon'],
    ['leche, media docena de huevos, pan', '|leche', '6|huevos', '|pan'],
    ['leche, tres cuartos de kilo de jamón, medio pollo', '|leche', '0,75 kg|jamón', '0,5|pollo']
  ] as const) {
    assertQuickEntryParsesTo(text, ...items)
  }
})

test('two short comma-separated names are split, with one item as the alternative', () => {
  for (const [text, ...items] of [
    ['leite, pão', '|leite', '|pão'],
    ['Leite, pão de forma', '|Leite', '|pão de forma'],
    ['milk, white bread', '|milk', '|white bread'],
    ['leche, pan', '|leche', '|pan'],
    ['leite; pão', '|leite', '|pão'],
    ['leite (meio gordo), pão', '|leite (meio gordo)', '|pão'],
    ['pão, ovos.', '|pão', '|ovos'],
    ['leite (2), pão (x3)', '2|leite', '3|pão'],
    ['azeite e 6 latas de atum', '|azeite', '6 latas|atum']
  ] as const) {
    assertQuickEntryParsesTo(text, ...items)
    assert.deepEqual(getAlternatives(text), [`|${text.replace(/\.$/, '')}`])
  }
  assertQuickEntryParsesTo('2 leites, 3 pães', '2|leites', '3|pães')
  assertQuickEntryParsesTo('leite; pão; ovos', '|leite', '|pão', '|ovos')
  assertQuickEntryParsesTo('"leite, pão", fruta (maçã, pera), ovos', '|leite, pão', '|fruta (maçã, pera)', '|ovos')
})

test('there is no alternative for a single product, and no splitting in multi-line text', () => {
  for (const text of [
    'leite',
    'quilo e meio de carne',
    'queijo, fatiado, 200 g',
    'queijo, fatiado fino',
    'pão, integral',
    'pan, integral',
    'cheese, thinly sliced',
    'arroz, 1 kg',
    'leite, meio gordo',
    'pão, fresco do dia',
    'leite, o azul',
    'iogurte, grego',
    'atum, sem sal, em azeite',
    '1,5 kg batatas',
    '"leite, pão e ovos"',
    '- leite, pão e ovos'
  ]) {
    assert.deepEqual(getAlternatives(text), [], text)
  }
  assertQuickEntryParsesTo('leite, pão e ovos\nsal', '|leite, pão e ovos', '|sal')
})
