import assert from 'node:assert/strict'
import { test } from 'node:test'
import { splitShopNames } from '../../../../src/model/shops/shop-names.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { assertEachQuickEntryParsesTo, formatParsedLineForTest } from '../entry-helpers.ts'

test('parses an @shop before or after the item', () => {
  assertEachQuickEntryParsesTo({
    '2 kg laranjas @Pingo Doce': '2 kg|laranjas|Pingo Doce',
    'farinha (2.000 gramas) @Lidl': '2000 g|farinha|Lidl',
    'farinha @Lidl 1.000 g': '1000 g|farinha|Lidl',
    'medio kilo de jamón @Mercado @Lidl': '0,5 kg|jamón|Mercado, Lidl',
    ' \t2\u00a0kg \u3000 laranjas   @Pingo  Doce ': '2 kg|laranjas|Pingo Doce',
    'pão @Lidl @Pingo Doce': '|pão|Lidl, Pingo Doce',
    'pão @Lidl, @Pingo Doce': '|pão|Lidl, Pingo Doce',
    'pão @Lidl e @Pingo Doce': '|pão|Lidl, Pingo Doce',
    'queijo @Lidl, fatiado': '|queijo, fatiado|Lidl',
    'arroz @Lidl, 1 kg': '1 kg|arroz|Lidl',
    'pão @Lidl @lidl @LÍDL': '|pão|Lidl',
    'pão x2 @Padaria 24h': '2|pão|Padaria 24h',
    'pão @Lidl 2 kg': '2 kg|pão|Lidl',
    'pão @Pingo Doce 1 1/2 kg': '1,5 kg|pão|Pingo Doce',
    'pão @Pingo Doce 2x': '2|pão|Pingo Doce',
    'pão @Lidl x2': '2|pão|Lidl',
    'pão @Aldi @Lidl 2 pacotes': '2 pacotes|pão|Aldi, Lidl',
    'pão @Loja 3': '|pão|Loja 3',
    'pão @Padaria 24h': '|pão|Padaria 24h',
    '2 pão @Armazém 5 kg': '2|pão|Armazém 5 kg',
    '@Lidl: pão': '|pão|Lidl',
    '@Pingo Doce: 2 kg laranjas doces': '2 kg|laranjas doces|Pingo Doce',
    '@Pingo Doce 2 kg laranjas': '2 kg|laranjas|Pingo Doce',
    '@Lidl 3x pão': '3|pão|Lidl',
    '@Lidl @Pingo Doce 2 latas de atum': '2 latas|atum|Lidl, Pingo Doce',
    '@Pingo Doce uma dúzia de ovos': '12|ovos|Pingo Doce',
    '@Talho meio quilo de carne': '0,5 kg|carne|Talho',
    '2 garrafões de água @Lidl': '2 garrafões|água|Lidl',
    'Leite - 2 L @Lidl': '2 l|Leite|Lidl',
    'leite @Lidl,': '|leite|Lidl',
    '2 "7 vidas" @Lidl': '2|7 vidas|Lidl'
  })
})

test('a line may start with a known @shop without a colon', () => {
  const shops = ['Lidl', 'Pingo Doce', 'Pingo', '24h']
  const parse = (text: string) => {
    const result = parseQuickEntryText(text, { shops })
    return result.ok
      ? result.entries.map(formatParsedLineForTest).join()
      : result.errors.map(({ error }) => error.key).join()
  }
  assert.equal(parse('@Lidl pão'), '|pão|Lidl')
  assert.equal(parse('@lídl 2 pães'), '2|pães|lídl')
  assert.equal(parse('@Pingo Doce pão doce'), '|pão doce|Pingo Doce')
  assert.equal(parse('@Aldi @Lidl pão'), '|pão|Aldi, Lidl')
  assert.equal(parse('@Lidl leite: 2 L'), '2 l|leite|Lidl')
  for (const text of ['@Lidl', '@pingo doce', '@Aldi pão', '@Lidlo pão'])
    assert.equal(parse(text), 'quick.onlyShop', text)
})

test('a known shop needs no at sign, in every language', () => {
  const shops = ['Continente', 'Lidl', 'Tesco', 'Mercadona', '']
  const parse = (text: string) => {
    const result = parseQuickEntryText(text, { shops })
    return result.ok
      ? result.entries.map(formatParsedLineForTest).join()
      : result.errors.map(({ error }) => error.key).join()
  }
  const expected = {
    'detergente da loiça no Continente': '|detergente da loiça|Continente',
    'iogurtes do lidl': '|iogurtes|Lidl',
    'bread at Tesco': '|bread|Tesco',
    'pan en el Mercadona': '|pan|Mercadona',
    'detergente en Mercadona': '|detergente|Mercadona',
    'Lidl: fraldas': '|fraldas|Lidl',
    'Tesco: 2 loaves of bread': '2 loaves|bread|Tesco',
    'fraldas (Lidl)': '|fraldas|Lidl',
    '2 kg peras no Lidl': '2 kg|peras|Lidl',
    'peras no Lidl 2 kg': '2 kg|peras|Lidl',
    'champô @ lidl': '|champô|lidl',
    'arroz no forno': '|arroz no forno',
    'detergente no Aldi': '|detergente no Aldi',
    'Aldi: fraldas': '|Aldi: fraldas',
    'fraldas (Aldi)': '|fraldas (Aldi)'
  }
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map(text => [text, parse(text)])), expected)
})

test('a shop applies to the item before it and ends at the next comma, unless another shop follows', () => {
  const parse = (text: string, ...shops: string[]) => {
    const result = parseQuickEntryText(text, { shops })
    return result.ok ? result.entries.map(formatParsedLineForTest) : result.errors.map(({ error }) => error.key)
  }
  const rows: [string, string[], ...string[]][] = [
    ['alface, tomate @Mercado, pepino', [], '|alface', '|tomate|Mercado', '|pepino'],
    ['lettuce, tomatoes @Market, cucumber', [], '|lettuce', '|tomatoes|Market', '|cucumber'],
    ['lechuga, tomate @Mercado, pepino', [], '|lechuga', '|tomate|Mercado', '|pepino'],
    ['tomate @Mercado, pepino', [], '|tomate|Mercado', '|pepino'],
    ['tomate @Mercado e 2 pepinos', [], '|tomate|Mercado', '2|pepinos'],
    ['tomate @Mercado e pepino', ['Mercado'], '|tomate|Mercado', '|pepino'],
    ['pão @Frutas e Legumes, ovos', [], '|pão|Frutas e Legumes', '|ovos'],
    ['pão @Lidl, Aldi', ['Aldi'], '|pão|Lidl, Aldi'],
    ['pão @Lidl, Aldi, ovos', ['Aldi'], '|pão|Lidl, Aldi', '|ovos'],
    ['pão @Lidl, @Aldi, ovos', [], '|pão|Lidl, Aldi', '|ovos'],
    ['@Lidl: leite, pão @Aldi, ovos', [], '|leite|Lidl', '|pão|Aldi', '|ovos|Lidl'],
    ['@Lidl: leite, pão e ovos', [], '|leite|Lidl', '|pão|Lidl', '|ovos|Lidl'],
    ['Lidl: leite, pão e ovos', ['Lidl'], '|leite|Lidl', '|pão|Lidl', '|ovos|Lidl'],
    ['leite, pão no Lidl, ovos', ['Lidl'], '|leite', '|pão|Lidl', '|ovos'],
    ['@Mercado alface, 2 kg peras', [], 'quick.onlyShop'],
    ['pão @Lidl, Aldi\nsal', [], '|pão|Lidl, Aldi', '|sal']
  ]
  for (const [text, known, ...expected] of rows) assert.deepEqual(parse(text, ...known), expected, text)
})

test('shops are split at commas and deduplicated, ignoring case and accents', () => {
  assert.deepEqual(splitShopNames('Lidl, Pingo Doce,lidl ,, LÍDL'), ['Lidl', 'Pingo Doce'])
  assert.deepEqual(splitShopNames(' , '), [])
})
