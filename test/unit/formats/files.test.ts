import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import { decodeImportFileToText } from '../../../src/formats/parsers/decode.ts'
import { REPO_ROOT } from '../../helper.ts'
import { formatImportedItemsForTest, formatImportRemarksForTest, parseImportFileOrFail } from './parse-helpers.ts'

const folder = join(REPO_ROOT, 'test/unit/formats/files')

const mealie = [': 2 apples', ': 1.5 kg potatoes', ': 1 milk', ': 1 batteries']
const tandoor = [': 2 l Milk', ': 1.5 kg Cheese', ': 1 Batteries']
const koffan = ['Semana: 1 Leite (meio gordo)', 'Semana: 2 kg queijo ✓', 'Festa: 1 Bolo (?)']

/** The expected items and remarks for each sample file. */
const files: Record<string, [items: string[], remarks?: string[]]> = {
  'excel-portugal-utf8.csv': [
    ['Compras de sábado: 2 Pão de forma @Lidl ✓', 'Compras de sábado: 1.5 kg Açúcar', 'Compras de sábado: 0.75 Maçãs'],
    ['2 file.aside']
  ],
  'excel-spain.csv': [[': 6 l Leche @Mercadona (entera, la azul) ✓', ': 1.25 kg Piñones', ': 1500 g Jamón @Mercado']],
  'excel-england.csv': [
    [': 2 pints Milk, semi-skimmed @Tesco ✓', ': 1.25 kg Cheddar (the "mature" one)', ': 1500 g Rice @Aldi']
  ],
  'workbook.xlsx': [
    [
      'Compras de sábado: 1.5 kg Laranjas @Mercado (Data: 2026-04-03) ✓',
      'Compras de sábado: 6 Leite @Lidl',
      'Compras de sábado: 1 Pão "de forma"; fatiado',
      'Compras de sábado: 0.333 kg Arroz',
      'Compras de sábado: 1 Fórmula',
      'Festa: 20 Balões'
    ],
    ['4 import.price.ofAmount', '5 doubt.js.priceForEach', '8 file.rounded']
  ],
  'phone.txt': [['Compras: 1 Leite', 'Compras: 2 kg batatas ✓', 'Compras: 1 Pão de forma']],
  'koffan.csv': [koffan, ['6 file.aside']],
  'koffan.json': [[...koffan, 'Usuais: 1 Pão']],
  'kitchenowl.json': [[], ['file.onlyNames']],
  'mealie.md': [mealie],
  'mealie.txt': [mealie],
  'tandoor.csv': [tandoor],
  'tandoor-table.md': [tandoor],
  'tandoor.md': [[': 2 l Milk', ': 1.5 kg Cheese', ': 1 Batteries', ': 3 Candles']],
  'grocy.json': [[': 1 Velas de aniversário'], ['file.onlyNumbers']],
  'grocy-names.json': [[': 2 Pacotes Leite @Lidl', ': 1 Velas de aniversário ✓', ': 1 Pacote Sal (grosso)']]
}

/** `test/http/import-encodings.test.ts` checks the message for these. */
const NOT_UTF8_FILES = ['excel-portugal.csv', 'excel-unicode.txt']

describe('sample import files', () => {
  for (const [name, [items, remarks = []]] of Object.entries(files)) {
    test(`parses ${name}`, async () => {
      const decoded = await decodeImportFileToText(readFileSync(join(folder, name)))
      assert.ok(decoded.status === 'decoded', JSON.stringify(decoded))
      const file = parseImportFileOrFail(decoded.text)
      assert.deepEqual(formatImportedItemsForTest(file), items)
      assert.deepEqual(formatImportRemarksForTest([...file.unread, ...file.doubts]), remarks)
    })
  }

  test('every sample file has a test case', () => {
    assert.deepEqual(readdirSync(folder).sort(), [...Object.keys(files), ...NOT_UTF8_FILES].sort())
  })

  test('rejects an export of products or recipes', () => {
    const products = { items: [{ name: 'Leite', icon: 'milk' }] }
    for (const json of [products, { recipes: [{ name: 'Bolo', items: [] }] }]) {
      assert.throws(() => parseImportFileOrFail(JSON.stringify(json)), /file.products/)
    }
  })
})
