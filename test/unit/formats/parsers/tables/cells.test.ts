import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parsePastedText } from '../../../../../src/formats/parsers/pasted-text.ts'

/** Parses the text and formats each entry as `2 l|leite|Pingo Doce|a note`, with `x` before a ticked one. */
function parse(text: string): string[] {
  const result = parsePastedText(text)
  assert.ok(result.ok, `${text}: ${JSON.stringify(result)}`)
  return result.entries.map(({ done, thousandths, unit, name, shop, note }) =>
    `${done ? 'x ' : ''}${thousandths / 1000} ${unit}|${name}|${shop}|${note}`.replace(/\|+$/, '')
  )
}

describe('spreadsheet cells in quick entry', () => {
  const rows: Record<string, string> = {
    'leite\t2': '2 |leite',
    'leite\t2\tl\tPingo Doce': '2 l|leite|Pingo Doce',
    'leite\t2 L\tPingo Doce': '2 l|leite|Pingo Doce',
    'leite\t\t\tPingo Doce': '1 |leite|Pingo Doce',
    'leite\t2,00\t\t': '2 |leite',
    'Laranjas\t1,5\tkg\tMercado\tdas doces': '1.5 kg|Laranjas|Mercado|das doces',
    '2\tleite': '2 |leite',
    '2\tkg\tbatatas': '2 kg|batatas',
    '2 kg batatas\tLidl': '2 kg|batatas|Lidl',
    '7up\t2': '2 |7up',
    '19 Crimes\t2': '2 |19 Crimes',
    'leite\t2\t1,29 €': '2 |leite',
    '3\tleite\t2,49': '3 |leite',
    'leite\t0,89\tLidl': '1 |leite|Lidl',
    'leite\t1 L\t6': '6 |leite||1 L',
    'leite\t1 L\t6 un': '6 |leite||1 L',
    'TRUE\tleite\t2': 'x 2 |leite',
    'FALSO\tleite\t2': '2 |leite',
    '☑\tleite\t2': 'x 2 |leite',
    '"leite ""bom"""\t2': '2 |leite "bom"',
    '| leite | 2 L |': '2 l|leite',
    '•\tleite': '1 |leite',
    'leite\t1.500\tg': '1500 g|leite',
    'leite;2;l;Pingo Doce': '2 l|leite|Pingo Doce',
    'leite | 2 | l | Pingo Doce': '2 l|leite|Pingo Doce',
    'leite; meio gordo; bom': '1 |leite; meio gordo; bom'
  }
  for (const [row, expected] of Object.entries(rows)) {
    test(`parses “${row.replace(/\t/g, '⇥')}”`, () => assert.deepEqual(parse(row), [expected]))
  }

  test('maps cells by the header row, in any order, language and separator', () => {
    for (const [headings, ...row] of [
      [['Artigo', 'Quantidade', 'Unidade', 'Loja'], 'leite', '2', 'l', 'Lidl'],
      [['Loja', 'Qtd.', 'Un.', 'PRODUTO'], 'Lidl', '2', 'l', 'leite'],
      [['Item', 'Qty', 'Unit', 'Store'], 'leite', '2', 'l', 'Lidl'],
      [['Cantidad', 'Artículo', 'Unidad', 'Tienda'], '2', 'leite', 'l', 'Lidl']
    ] as [string[], ...string[]][]) {
      for (const separator of ['\t', ';', ',', ' | ']) {
        assert.deepEqual(parse(`${headings.join(separator)}\n${row.join(separator)}`), ['2 l|leite|Lidl'])
      }
    }
    assert.deepEqual(parse('Feito\tArtigo\tQtd\tPreço\n\tleite\t2\t1,29\nx\tpão\t\t'), ['2 |leite', 'x 1 |pão'])
    assert.deepEqual(parse('Item\tPrice\nmilk\t3'), ['1 |milk'])
    assert.deepEqual(parse('Marca\tProduto\nMimosa\tleite'), ['1 |leite||Marca: Mimosa'])
    assert.deepEqual(parse('Produto\tQuant.\tUnid.\narroz\t2\tkg'), ['2 kg|arroz'])
    assert.deepEqual(parse('Artigo;Qtd\n"queijo; fatias";2'), ['2 |queijo; fatias'])
    assert.deepEqual(parse('| Artigo | Qtd |\n|---|---:|\n| leite | 2 L |\n| ovos | 12 |'), ['2 l|leite', '12 |ovos'])
  })

  test('does not read row numbers as quantities', () => {
    assert.deepEqual(parse('1\tleite\t2\n2\tpão\t1'), ['2 |leite', '1 |pão'])
    assert.deepEqual(parse('1.\tleite\n2.\tpão'), ['1 |leite', '1 |pão'])
    assert.deepEqual(parse('Nº\tArtigo\tQtd\n1\tleite\t6'), ['6 |leite'])
  })

  test('applies a shop heading to rows, and does not treat commas alone as a table', () => {
    assert.deepEqual(parse('Lidl:\nleite\t2\npão\t1\tAldi'), ['2 |leite|Lidl', '1 |pão|Aldi'])
    assert.deepEqual(parse('leite, pão'), ['1 |leite', '1 |pão'])
    assert.deepEqual(parse('Artigo\nleite'), ['1 |leite'])
  })
})
