import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { COLUMN_TITLES } from '../../../../../src/formats/column-titles.ts'
import { formatImportedItemsForTest, formatImportRemarksForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

const rows = (...lines: string[]) => lines.join('\r\n')

describe('spreadsheet import', () => {
  test('parses Portuguese Excel CSV with a title, empty rows and unknown columns', () => {
    const file = parseImportFileOrFail(
      rows(
        'Compras de sábado;;;;',
        ';;;;',
        'Loja;Produto;Qtd.;Preço;Comprado',
        'Lidl;Leite;6;0,89;VERDADEIRO',
        ';;;;',
        'Mercado;Laranjas;1,5 kg;;FALSO',
        ';"Pão ""de forma""";;;'
      )
    )
    assert.deepEqual(formatImportedItemsForTest(file), [
      'Compras de sábado: 6 Leite @Lidl ✓',
      'Compras de sábado: 1.5 kg Laranjas @Mercado',
      'Compras de sábado: 1 Pão "de forma"'
    ])
    assert.deepEqual(
      [...file.unread, ...file.doubts],
      [{ line: 4, text: 'Leite', why: { key: 'doubt.js.priceForEach' } }]
    )
  })

  test('parses Spanish, British and US CSV, and pasted tab-separated cells', () => {
    for (const text of [
      rows('Artículo;Cantidad;Unidad;Tienda', 'Naranjas;1,5;kg;Mercado', 'Leche;2;;'),
      rows('Quantity,Unit,Item,Store', '1.5,kg,Naranjas,Mercado', '2,,Leche,'),
      rows('sep=;', 'Tienda;Artículo;Cantidad', 'Mercado;Naranjas;1,5 kg', ';Leche;2'),
      'Item\tQty\tWhere\nNaranjas\t1.5 kg\tMercado\nLeche\t2\t'
    ]) {
      assert.deepEqual(
        formatImportedItemsForTest(parseImportFileOrFail(text)),
        [': 1.5 kg Naranjas @Mercado', ': 2 Leche'],
        text
      )
    }
  })

  test('needs only one known column, and keeps the others as a note', () => {
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('Artigo;Cor;Mesa\nBalões;azul;2')), [
      ': 1 Balões (Cor: azul; Mesa: 2)'
    ])
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('Artigo\nBalões\n2 kg gelo')), [
      ': 1 Balões',
      ': 2 kg gelo'
    ])
  })

  test('infers the columns when there is no header', () => {
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('Milk,2,Tesco\nBread,1,Tesco\nEggs,12,\n')), [
      ': 2 Milk @Tesco',
      ': 1 Bread @Tesco',
      ': 12 Eggs'
    ])
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('2;kg;Batatas\n6;;Ovos\n')), [
      ': 2 kg Batatas',
      ': 6 Ovos'
    ])
  })

  test('parses a file in which each row was saved as one cell', () => {
    assert.deepEqual(
      formatImportedItemsForTest(parseImportFileOrFail('"Artigo;Quantidade;Nota"\n"Pão;2;""de forma"""')),
      [': 2 Pão (de forma)']
    )
    assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail('"Leite, meio gordo"\n"Pão, de forma"')), [
      ': 1 Leite, meio gordo',
      ': 1 Pão, de forma'
    ])
  })

  test('warns about a row with more cells than the header, as an unquoted decimal comma causes', () => {
    const file = parseImportFileOrFail('Artigo,Quantidade,Loja\nSal,1,Lidl\nPão,1,5,Aldi')
    assert.deepEqual(formatImportRemarksForTest(file.doubts), ['2 import.layout', '3 file.moreCells'])
  })

  test('groups items by the list column, in any row order', () => {
    assert.deepEqual(
      formatImportedItemsForTest(parseImportFileOrFail('Lista;Artigo\nFesta;Balões\nCasa;Sal\nFesta;Bolo')),
      ['Festa: 1 Balões', 'Festa: 1 Bolo', 'Casa: 1 Sal']
    )
  })

  test('reports rows without a name by line number, and keeps invalid cells as a note', () => {
    const file = parseImportFileOrFail('Artigo;Quantidade;Comprado\nPão;muito;talvez\n;3;\n"Leite\nmeio gordo";0;x')
    assert.deepEqual(formatImportedItemsForTest(file), [
      ': 1 Pão (Quantidade: muito; Comprado: talvez)',
      ': 1 Leite meio gordo (Quantidade: 0) ✓'
    ])
    assert.deepEqual(formatImportRemarksForTest(file.unread), ['3 file.noName'])
    assert.deepEqual(formatImportRemarksForTest(file.doubts), ['2 file.quantity', '2 file.tick', '4 file.quantity'])
  })

  test('parses CSV in a Markdown code fence, and skips a final total row', () => {
    const file = parseImportFileOrFail('Aqui está:\n```csv\nArtigo,Quantidade\nSal,1\nOvos,6\nTotal,7\n```')
    assert.deepEqual(formatImportedItemsForTest(file), ['Aqui está: 1 Sal', 'Aqui está: 6 Ovos'])
    assert.deepEqual(formatImportRemarksForTest(file.unread), ['6 file.aside'])
  })

  test('infers the decimal separator from other rows, and warns when it is ambiguous', () => {
    const amounts = (text: string, decimal?: 'point' | 'comma') => {
      const file = parseImportFileOrFail(`Artigo\tQuantidade\n${text}`, decimal && { decimal })
      return [
        file.lists.flatMap(({ items }) => items.map(({ thousandths }) => thousandths / 1000)),
        file.doubts.length,
        file.decimal
      ]
    }
    assert.deepEqual(amounts('Arroz\t1.500\nSal\t0,5'), [[1500, 0.5], 0, undefined])
    assert.deepEqual(amounts('Arroz\t1.500\nSal\t0.5'), [[1.5, 0.5], 0, undefined])
    assert.deepEqual(amounts('Arroz\t1.500 kg\nSal\t2'), [[1.5, 2], 1, 'point'])
    assert.deepEqual(amounts('Arroz\t1.500 g\nSal\t2'), [[1500, 2], 1, 'comma'])
    assert.deepEqual(amounts('Arroz\t1,500\nSal\t2', 'point'), [[1500, 2], 0, 'point'])
    assert.deepEqual(amounts('Arroz\t1,500\nSal\t2', 'comma'), [[1.5, 2], 0, 'comma'])
    assert.deepEqual(amounts('Arroz\t1.234,5\nSal\t1 500'), [[1234.5, 1500], 0, undefined])
  })

  test('treats x as ticked, unless the column also has check marks', () => {
    const ticks = (...cells: string[]) => {
      const file = parseImportFileOrFail(`Artigo;Feito\n${cells.map(cell => `Sal;${cell}`).join('\n')}`)
      return [file.lists[0]?.items.map(item => item.done), file.doubts.length]
    }
    assert.deepEqual(ticks('x', '', 'X'), [[true, false, true], 0])
    assert.deepEqual(ticks('✓', 'x', ''), [[true, false, false], 1])
    assert.deepEqual(ticks('1', '0', '03/04/2026'), [[true, false, true], 0])
    assert.deepEqual(ticks('☑', '☐', 'não'), [[true, false, false], 0])
  })

  test('recognises the column names of our export in every language', () => {
    for (const titles of Object.values(COLUMN_TITLES)) {
      const names = (['name', 'shop', 'list', 'done'] as const).map(column => titles[column])
      assert.deepEqual(formatImportedItemsForTest(parseImportFileOrFail(`${names.join(';')}\nSal;Lidl;Casa;x`)), [
        'Casa: 1 Sal @Lidl ✓'
      ])
    }
  })

  test('marks a list as a template only if the template column says so', () => {
    const { lists } = parseImportFileOrFail('Artigo;Lista;Modelo\nsal;Casa;não\npão;Casa;FALSE\nbolo;Festa;x')
    assert.deepEqual(
      lists.map(({ isTemplate }) => isTemplate),
      [false, true]
    )
  })

  test('treats “Total” as an item when its row names a list, as in our exports', () => {
    assert.deepEqual(
      formatImportedItemsForTest(parseImportFileOrFail('Artigo;Quantidade;Lista\nTotal;2;Casa\nTotal;2;')),
      ['Casa: 2 Total']
    )
  })
})
