import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { type CellValue, writeXlsx } from 'hucre/xlsx'
import { decodeImportFileToText } from '../../../../../src/formats/parsers/decode.ts'
import { parseImportText } from '../../../../../src/formats/parsers/parse.ts'
import { summarizeImportTables } from '../../../../../src/formats/parsers/tables/summary.ts'
import type { ColumnRole, ImportParseOptions } from '../../../../../src/formats/types.ts'
import { formatImportRemarksForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

/** Formats the items as `2 kg name @shop #aisle (note) ✓`, followed by the remarks. Prices have their own tests. */
function read(text: string, options?: ImportParseOptions): string {
  const { lists, unread, doubts } = parseImportFileOrFail(text, options)
  const items = lists
    .flatMap(list => list.items)
    .map(({ name, thousandths, unit, shop, aisle, note, done }) =>
      [thousandths / 1000, unit, name, shop && `@${shop}`, aisle && `#${aisle}`, note && `(${note})`, done && '✓']
        .filter(Boolean)
        .join(' ')
    )
  return [items.join('; '), ...formatImportRemarksForTest([...unread, ...doubts])].join(' ! ')
}

const assertReads = (cases: [text: string, expected: string][]): void =>
  assert.deepEqual(
    cases.map(([text]) => [text, read(text)]),
    cases
  )

describe('table headers', () => {
  test('are recognised by their words, in any order and spelling', () => {
    const headers = [
      'Nome do Produto;Preço;Quantidade',
      'Nombre del artículo;precio_estimado;Cant.',
      'productName;max_price;qtyNeeded',
      'GROCERY ITEM;PRICE;QTY',
      'Designação;PVP (€);Qtd. a comprar',
      'What to buy;Est. cost;How many?',
      '¿Qué?;Precio unitario;N.º de unidades',
      '🛒 Produto;Valor;Qtde',
      'Groceries;Price;Amount',
      'Bits and bobs;Price;Quantity',
      ';Preço;Quantidade',
      'Compras de sábado;;\nLoja:;Lidl;\n\nMercearias várias;Preço;Qtd'
    ]
    for (const delimiter of [';', '\t', ',', '|']) {
      for (const header of headers) {
        const text = `${header}\narroz;1.29;2\nsal;0.49;3`.replaceAll(';', delimiter)
        assert.equal(read(text).replace(' ! 2 file.aside', ''), '2 arroz; 3 sal', text)
      }
    }
  })

  test('need no known title for the names', () =>
    assertReads([
      ['Qty,Stuff\n2,rice', '2 rice'],
      ['Nome do mercado;Nome do produto\nZé;sal', '1 sal @Zé'],
      ['Código;Descrição;Qtd\nA1;sal;2', '2 sal (Código: A1)'],
      ['Item;Descrição;Qtd\n1;sal;2\n2;mel;1', '2 sal; 1 mel'],
      ['Categoria;Nossas faltas;Qtd\nBebidas;sumo;2', '2 sumo #drinks'],
      ['Produit;Quantité\nriz;2\nsel;3', '2 riz; 3 sel ! 1 import.header'],
      ['Item,Colour\nballoons,blue', '1 balloons (Colour: blue)']
    ]))

  test('are not mistaken for items that contain their words', () =>
    assertReads([
      ['produto de limpeza;2\nsal;1', '2 produto de limpeza; 1 sal'],
      ['Produto;Loja\nComida;Mercado', '1 Comida @Mercado'],
      ['Leite;Meio gordo\nOvos;12\nSal;2', '1 Leite (Meio gordo); 12 Ovos; 2 Sal ! 1 file.quantity'],
      ['sal;1\ncomida;2', '1 sal; 2 comida'],
      ['pão;Mercado\nsal;Lidl', '1 pão @Mercado; 1 sal @Lidl'],
      ['sal;;un;x\novos;6;un;', '1 sal ✓; 6 ovos']
    ]))
})

describe('table columns', () => {
  test('hold quantities and ticks under other titles', () =>
    assertReads([
      ['Producto;Unidades;Precio\ngarbanzos;4;0,95', '4 garbanzos'],
      ['Item,Units\nrice,4', '4 rice'],
      ['Artículo;Uds.;Estado\nsal;2;pendiente\nmiel;1;comprado', '2 sal; 1 miel ✓'],
      ['Produto;Qtd;Unidades\nsal;2;kg', '2 kg sal'],
      ['Produto;Quantidade (kg);Estado\nnabos;2;comprado\nfigos;0,5;por comprar', '2 kg nabos ✓; 0.5 kg figos'],
      ['Item,Weight [g],Purchased?\nham,200,Yes\nrice,1 kg,No', '200 g ham ✓; 1 kg rice'],
      ['Producto;Cantidad en litros;¿Comprado?\nleche;2;Sí', '2 l leche ✓'],
      ['Produto;Kg\nnabos;1,5', '1.5 kg nabos'],
      ['Produto;Quantidade (kg/un)\nnabos;2', '2 nabos'],
      ['Item,Need,In cart\nrice,2,TRUE', '2 rice ✓'],
      ['Item,Number,Status\nrice,2,✅ Bought\nsalt,1,needs_action', '2 rice ✓; 1 salt'],
      ['No.,Item,Qty\n1,rice,2\n2,salt,5', '2 rice; 5 salt'],
      [',Item,\nx,rice,2\n,salt,5', '2 rice ✓; 5 salt'],
      ['| Item | Qty |\n|-|-|\n| ~~milk~~ | 2 |\n| [ ] eggs | 6 |', '2 milk ✓; 6 eggs'],
      ['Produto;Total\nleite;6', '6 leite']
    ]))

  test('go into the note if their cells contradict the title', () =>
    assertReads([
      ['Produto;Estado\nfigos;maduro', '1 figos (Estado: maduro)'],
      ['Item,In stock,Urgent\nrice,4,very', '1 rice (In stock: 4\nUrgent: very)']
    ]))

  test('hold aisles, and an unknown category is reported once', () =>
    assertReads([
      ['item,department\nmilk,Dairy', '1 milk #dairy'],
      ['name,store_section,store\npeas,Frozen Foods,Aldi', '1 peas @Aldi #frozen'],
      ['Producto;Tipo\nlejía;Limpieza', '1 lejía #household'],
      [
        'Produto;Categoria\nvelas;Festa\nbalões;Festa',
        '1 velas (Categoria: Festa); 1 balões (Categoria: Festa) ! 2 import.aisle'
      ]
    ]))
})

describe('tables without a header', () => {
  test('have a column of quantities if some rows have a number', () =>
    assertReads([
      [
        'Limes,4,false\nTea,some,false\nJam,some,true',
        '4 Limes; 1 Tea (some); 1 Jam (some) ✓ ! 2 file.quantity ! 3 file.quantity'
      ],
      ['Chá;q.b.\nLimas;4\nSal;2', '1 Chá (q.b.); 4 Limas; 2 Sal ! 1 file.quantity'],
      ['té\tel de siempre\tno\nlimas\t4\tsí', '1 té (el de siempre); 4 limas ✓ ! 1 file.quantity'],
      ['rice,2\nsalt\nmilk,3', '2 rice; 1 salt; 3 milk'],
      ['sal\npimenta\narroz;2;Lidl\nmel', '1 sal; 1 pimenta; 2 arroz @Lidl; 1 mel'],
      ['Lista de compras\narroz\t2 kg\nsal', '2 kg arroz; 1 sal'],
      ['rice,N/A\nsalt\nmilk,3', '1 rice (N/A); 1 salt; 3 milk ! 1 file.quantity'],
      ['Next week\n\nrice,2\nsalt', '2 rice; 1 salt'],
      ['# Week\nrice,2\nsalt,3', '2 rice; 3 salt'],
      ['1.\trice\n2.\tsalt', '1 rice; 1 salt'],
      ['rice;1\nsalt;0', '1 rice; 1 salt (0) ! 2 file.quantity'],
      ['rice;1;1\nsalt;2;0', '1 rice ✓; 2 salt'],
      ['1,rice,2\n2,salt,5', '2 rice; 5 salt'],
      ['Bebidas;sumo;2\nLimpeza;sabão;1', '2 sumo #drinks; 1 sabão #household'],
      ['leite;Laticínios\nmaçã;Frutas', '1 leite #dairy; 1 maçã #produce'],
      ['pão;2;Padaria\nbife;1;Talho', '2 pão @Padaria; 1 bife @Talho']
    ]))

  test('are not found in plain text with commas', () =>
    assertReads([
      ['leite 1,5 l\npão', '1.5 l leite; 1 pão'],
      ['1,5 kg batatas\n0,5 kg figos', '1.5 kg batatas; 0.5 kg figos']
    ]))
})

describe('items side by side', () => {
  test('are read block by block', () =>
    assertReads([
      ['Item,Qty,,Item,Qty\nrice,2,,soap,1\nsalt,3,,foil,2', '2 rice; 3 salt; 1 soap; 2 foil'],
      ['Qtd;Produto;Qtd;Produto\n2;arroz;1;sabão\n;;3;velas', '2 arroz; 1 sabão; 3 velas'],
      ['✓;Producto 1;✓;Producto 2\nx;sal;;miel', '1 sal ✓; 1 miel'],
      ['Lidl;;;Limpeza;\nProduto;Qtd;;Produto;Qtd\nsal;2;;sabão;1', '2 sal @Lidl; 1 sabão #household'],
      ['Frutas;Qtd;Limpeza;Qtd\nmaçã;2;sabão;1', '2 maçã #produce; 1 sabão #household'],
      ['Item,Qty,,Product,Amount\nrice,2,,soap,1', '2 rice (Product: soap\nAmount: 1) ! 2 import.layout'],
      ['rice,2,,soap,1\nsalt,3,,foil,2', '2 rice; 3 salt; 1 soap; 2 foil ! 1 import.layout'],
      ['milk,2,Corner,1.29\nrice,1,Bob,0.99', '2 milk @Corner; 1 rice @Bob ! 1 import.layout'],
      ['Item,Price,Price\nrice,1.20,1.30', '1 rice (Price: 1.30)']
    ]))

  test('take the aisle or shop of their column', () =>
    assertReads([
      [
        'Frutas;Limpeza;Bebidas\nmaçã;sabão;sumo\npera;;',
        '1 maçã #produce; 1 pera #produce; 1 sabão #household; 1 sumo #drinks'
      ],
      [
        'Weekly shop,,\nMeat,Dairy,Party\nham,2 l milk,hats',
        '1 ham #meat; 2 l milk #dairy; 1 hats (Party) ! 2 doubt.js.label ! 3 import.layout'
      ],
      ['Frutas;Limpeza;Notas\nmaçã;sabão;azul', '1 maçã #produce; 1 sabão #household (azul)'],
      ['Bread,Meat,Fish\nbagels,beef,cod', '1 bagels #bakery; 1 beef #meat; 1 cod #fish ! 1 file.aside'],
      ['Lidl\tMercadona\nsal\tmiel', '1 sal @Lidl; 1 miel @Mercadona'],
      [
        'Frutas;Limpieza\npera;lejía\n;\nBebidas;Congelados\nzumo;pizza',
        '1 pera #produce; 1 lejía #household; 1 zumo #drinks; 1 pizza #frozen'
      ],
      ['| Produce | Dairy |\n|---|---|\n| kale | milk |\n| figs | |', '1 kale #produce; 1 figs #produce; 1 milk #dairy']
    ]))
})

describe('rows of totals', () => {
  test('are skipped and reported', () => {
    const labels =
      'Total a pagar|TOTAL ESTIMADO:|Valor total|Grand total|Total (€)|Importe total|Subtotal Lidl|Total Frutas|A pagar|Number of items|IVA 23%|Orçamento|Total da Ana'
    for (const label of labels.split('|'))
      assert.equal(
        read(`Produto;Qtd;Preço\narroz;2;1,20\nsal;1;0,50\n${label};3;1,70`),
        '2 arroz; 1 sal ! 4 file.aside',
        label
      )
    assertReads([
      ['| Item | Qty | Price |\n|---|---|---|\n| oats | 2 | 1.20 |\n| **Total** | | 2.40 |', '2 oats ! 4 file.aside'],
      ['Item,Qty,Price\noats,2,1.20\n,Total:,2.40', '2 oats ! 3 file.aside'],
      ['oats,2,1.20\nrice,1,0.99\nTotal cost,,3.39', '2 oats; 1 rice ! 3 file.aside']
    ])
  })

  test('are a doubt in our export, if they have a quantity and lack the list of the other rows', () =>
    assertReads([
      [
        'Item,Quantity,Unit,Shop,Note,Bought,List\nrolls,2,,,,,Week\ncandles,6,,,,,Week\nTotal,8,,,,,',
        '2 rolls; 6 candles; 8 Total ! 4 import.total'
      ],
      ['Item,Quantity,Unit,Shop,Note,Bought,List\nrolls,2,,,,,Week\nTotal,2,,,,,Week', '2 rolls; 2 Total']
    ]))

  test('are not products with the word in their name', () =>
    assertReads([
      [
        'Produto;Qtd\nsal;4\nTotal 0% iogurte;2\nColgate Total;1\nTotal 0%;3',
        '4 sal; 2 Total 0% iogurte; 1 Colgate Total; 3 Total 0%'
      ]
    ]))
})

describe('rows of headings', () => {
  test('give the rows below their aisle or shop', () =>
    assertReads([
      ['Produto;Qtd\nFRUTAS;\nmaçã;2\nLIMPEZA;\nsabão;1', '2 maçã #produce; 1 sabão #household'],
      ['Item,Qty\nMeat,\nchicken,2\nFish,\ncod,1', '2 chicken #meat; 1 cod #fish'],
      ['Producto;Cantidad\nLácteos;\nyogur;4\nleche;\nqueso;1', '4 yogur #dairy; 1 leche #dairy; 1 queso #dairy'],
      [
        'Item,Qty,Done\nPRODUCE,,FALSE\nkale,1,TRUE\nPARTY,,FALSE\nhats,6,FALSE',
        '1 kale #produce ✓; 6 hats (PARTY) ! 4 doubt.js.label'
      ],
      ['Produto;Qtd\nLIDL;\nBebidas:;\nsumo;2\nALDI;\nsal;1', '2 sumo @LIDL #drinks; 1 sal @ALDI'],
      ['Produto;Qtd\n🥛 Laticínios;\nleite;1\n2. Bebidas;\nsumo;2', '1 leite #dairy; 2 sumo #drinks'],
      ['Produto;Qtd\nFrutas;\nmaçã;\nLimpeza;\nlixívia;', '1 maçã #produce; 1 lixívia #household'],
      ['Categoria;Produto;Qtd\nBebidas;;\n;sumo;2', '2 sumo #drinks'],
      ['FRUTAS\nmaçã;2\nLIMPEZA\nsabão;1', '2 maçã #produce; 1 sabão #household'],
      ['Produto;Qtd\nFRUTAS;\nBEBIDAS;\nSUMO;2\nÁGUA;1', '2 SUMO #drinks; 1 ÁGUA #drinks ! 2 file.onlyHeading'],
      ['| Item | Qty |\n|-|-|\n| **Dairy** | |\n| **milk** | 2 |', '2 milk #dairy']
    ]))

  test('are not items without a quantity', () =>
    assertReads([
      ['Item,Qty\nBread,\nbagels,2\nFish,\nsoap,1', '1 Bread; 2 bagels; 1 Fish; 1 soap'],
      ['Produto;Qtd\nsal;1\nlegumes;\nUHU;\nmel;2', '1 sal; 1 legumes; 1 UHU; 2 mel'],
      ['Item;Qty\nSnacks;\nmilk;2', '1 Snacks; 2 milk'],
      [
        'Produto;Qtd\nFrutas;\nLegumes;\narroz;2',
        '1 Frutas; 1 Legumes; 2 arroz ! 2 doubt.js.mayBeHeading ! 3 doubt.js.mayBeHeading'
      ],
      ['PRODUTO;QTD\nPÃO;\nLEITE;2', '1 PÃO; 2 LEITE']
    ]))
})

describe('several tables in a text', () => {
  test('each have their own header and heading', () =>
    assertReads([
      ['| Item | Qty |\n|---|---|\n| milk | 2 |\n\n| Qty | Product |\n|--:|:--|\n| 3 | pears |', '2 milk; 3 pears'],
      [
        '# Semana\n\n## Zé\n\nProduto | Qtd\n--- | ---\nsal \\| fino | 2\n\n## Bebidas\n\n| Produto | Qtd |\n|-|-|\n| sumo | 1 |\n\n- [x] 2 águas\n\nBoas compras!',
        '2 sal | fino (Zé); 1 sumo #drinks; 2 águas #drinks ✓ ! 17 file.aside ! 3 doubt.js.label'
      ],
      ['Lidl;\nProducto;Cantidad\nsal;2\n;\nLimpieza;\nProducto;Cantidad\nlejía;1', '2 sal @Lidl; 1 lejía #household'],
      ['With name, quantity, price\n\n| Item | Qty |\n|-|-|\n| milk | 2 |', '2 milk'],
      ['Frutas;Qtd\nmaçã;2\n\nLimpeza;Qtd\nsabão;1', '2 maçã #produce; 1 sabão #household'],
      ['Item,Qty\nrice,2\nsalt,\nItem,Qty\nsoap,1', '2 rice; 1 salt; 1 soap']
    ]))
})

test('Todoist’s tasks are items, with its sections and comments', () =>
  assertReads([
    [
      'TYPE,CONTENT,DESCRIPTION,PRIORITY,INDENT,AUTHOR,RESPONSIBLE,DATE,DATE_LANG,TIMEZONE\nmeta,view_style=list,,,,,,,,\n' +
        'task,2 kg lentils,red,4,1,Ana (1),,,en,UTC\nnote,not split,,,,Ana (1),,,,\n,,,,,,,,,\nsection,Drinks,,,,,,,,\ntask,Juice,,1,1,,,,en,UTC',
      '2 kg lentils (red\nnot split); 1 Juice #drinks'
    ],
    ['sep=;\nTYPE;CONTENT;PRIORITY;INDENT\ntask;Velas;4;1\nnote;azuis;;', '1 Velas (azuis)']
  ]))

test('the header of an empty Koffan export gives no items', () => {
  assert.notEqual(parseImportText('list_name,list_icon,section_name,item_name,item_description\n').status, 'parsed')
})

test('an amount’s accents may be separate characters', () =>
  assertReads([
    ['Produto;Quantidade\novos;meia dúzia\nfarinha;2 chávenas'.normalize('NFD'), '6 ovos; 2 chávenas farinha']
  ]))

test('a Todoist task may contain another delimiter', () =>
  assertReads([
    ['TYPE,CONTENT,DESCRIPTION,PRIORITY\ntask,Lentils,red; not green,4', '1 Lentils (red; not green)'],
    ['TYPE,CONTENT,DESCRIPTION,PRIORITY\ntask,Lentils,red\tsplit,4', '1 Lentils (red split)']
  ]))

test('a list’s name may be written in another case, but not with other accents', () => {
  const countItems = (text: string) => parseImportFileOrFail(text).lists.map(list => [list.name, list.items.length])
  assert.deepEqual(countItems('Produto;Lista\nsal;Avó\nmel;AVÓ\npão;Avo\u0301\nchá;Avô'), [
    ['Avó', 3],
    ['Avô', 1]
  ])
  // An account may have both lists.
  assert.deepEqual(countItems('Item,Quantity,Unit,Shop,Note,Bought,List\nsalt,1,,,,,Party\ntea,1,,,,,party'), [
    ['Party', 1],
    ['party', 1]
  ])
})

test('a misplaced quote affects only its own cell', () => {
  const rest = '\n"Pão; fatiado";1;Aldi\nsal;3;'
  const cases = [
    ['"Nestum" mel', '"Nestum" mel'],
    ['"Nestum mel', '"Nestum mel'],
    ['Nestum "mel"', 'Nestum "mel"'],
    ['"Nestum "mel" grande"', 'Nestum "mel" grande'],
    ['pizza 12"', 'pizza 12"']
  ]
  for (const header of ['Artigo;Qtd;Loja\n', ''])
    assertReads(
      cases.map(([cell, name]) => [`${header}${cell};2;Lidl${rest}`, `2 ${name} @Lidl; 1 Pão; fatiado @Aldi; 3 sal`])
    )
  assert.match(read('Artigo;Qtd\n"Nestum;2\npizza 12";1'), /! 2 import.quote$/)
})

test('a workbook’s tables are read like those of CSV', async () => {
  const cases: [CellValue[][], string][] = [
    [
      [
        ['Groceries', 'Price'],
        ['Oats', 2],
        ['Salmon', 11.490000000000002]
      ],
      '1 Oats; 1 Salmon'
    ],
    [
      [[], [null, 'Semana'], [null, 'Frutas', 'Limpeza'], [null, 'maçã', 'sabão'], [null, 'pera']],
      '1 maçã #produce; 1 pera #produce; 1 sabão #household'
    ],
    [[['arroz', 2, true], ['sal'], ['Total', 2]], '2 arroz ✓; 1 sal ! 3 file.aside']
  ]
  for (const [rows, expected] of cases) {
    const decoded = await decodeImportFileToText(await writeXlsx({ sheets: [{ name: 'Sheet1', rows }] }))
    assert.equal(decoded.status === 'decoded' && read(decoded.text), expected)
  }
})

describe('the user’s choice of columns', () => {
  const text = 'Ana;sal;2\nRui;mel;3'
  const choose = (...choices: [number, ColumnRole][]): ImportParseOptions => {
    const [columns = []] = summarizeImportTables(text, {})
    return { columns: Object.fromEntries(choices.map(([index, role]) => [columns[index]?.id, role])) }
  }

  test('replaces the column that had the role', () => {
    const options = choose([1, 'name'], [2, 'nothing'])
    assert.equal(read(text, options), '1 sal (Ana); 1 mel (Rui)')
    assert.deepEqual(
      summarizeImportTables(text, options)[0]?.map(({ role }) => role),
      ['note', 'name', 'nothing']
    )
  })

  test('puts several columns of names side by side', () =>
    assert.equal(read(text, choose([0, 'name'], [1, 'name'])), '1 Ana; 1 Rui; 2 sal; 3 mel'))

  test('does not apply to another table', () =>
    assert.equal(read('sal;Zé;2\nmel;Zé;3', choose([1, 'name'])), '2 sal (Zé); 3 mel (Zé) ! 1 import.layout'))

  test('is not offered for JSON, plain text or our own export', () => {
    for (const other of ['["item",\n"name","qty"]', 'sal\nmel', 'Item,Quantity,Unit,Shop,Note,Bought,List\nsal,1,,,,,'])
      assert.deepEqual(summarizeImportTables(other, {}), [])
  })
})
