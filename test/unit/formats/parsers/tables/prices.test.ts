import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { ImportExportItem, ImportParseOptions, ListData } from '../../../../../src/formats/types.ts'
import { SUPPORTED_LANGUAGES } from '../../../../../src/i18n/index.ts'
import { withItemFieldDefaults } from '../../../../../src/model/items/fields.ts'
import { serializeListsForExport } from '../../../../helper/export-text.ts'
import { formatImportRemarksForTest, parseImportFileOrFail } from '../../parse-helpers.ts'

/** Formats the prices as `cents/per (note)`, followed by the currency and the remarks. */
function read(text: string, options?: ImportParseOptions): string {
  const { lists, unread, doubts } = parseImportFileOrFail(text, options)
  const prices = lists[0]?.items.map(
    ({ price, pricePer, note }) => `${price ?? '-'}${pricePer ? `/${pricePer / 1000}` : ''}${note && ` (${note})`}`
  )
  return [prices?.join('; '), lists[0]?.currency, ...formatImportRemarksForTest([...unread, ...doubts])]
    .filter(Boolean)
    .join(' ! ')
}

const assertReads = (cases: [text: string, expected: string][]): void =>
  assert.deepEqual(
    cases.map(([text]) => [text, read(text)]),
    cases
  )

describe('prices in tables', () => {
  test('are read under their titles, with the currency of the title or the cells', () => {
    for (const title of ['Price', 'PRICE', 'max_price', 'preco', 'precio_estimado', 'Unit price', 'Custo'])
      assert.equal(read(`Item;Qty;${title}\nsal;2;1,29\nmel;1;`), '129; -', title)
    assertReads([
      ['Produto;Preço (€)\nsal;2', '200 ! EUR'],
      ['item,price_usd\nsalt,2.5', '250 ! USD'],
      ['Item,Price (CHF)\nsalt,2.5', '250 ! CHF'],
      ['Produto;Valor\nsal;R$ 1.234,50\nmel;R$ -', '123450; - ! BRL'],
      ['Item,Price,Currency\nsalt,1,gbp', '100 ! GBP'],
      ['salt,2,£1.20 each\nrice,1,£0.99', '120; 99 ! GBP'],
      ['sal;1,29\nmel;3,49', '129; 349'],
      ['Item,Qty,Amount\nsalt,2,$3.00', '300/2 ! USD']
    ])
    assert.equal(read('Item,Price\nsalt,$2', { expectedCurrency: 'MXN' }), '200 ! MXN')
  })

  test('have the notations of typed prices', () => {
    assertReads([
      ['Item;Price\nsalt;89p\nrice;£1.20', '89; 120 ! GBP'],
      ["Producto;Precio\nsal;1'45\nmiel;50 céntimos", '145; 50'],
      ['Producto;Precio\nsal;S/ 1.29\nmiel;S/ -', '129; - ! PEN'],
      ['Item;Price\nrice;¥1,280', '128000 ! JPY'],
      ['Producto;Precio (COP)\nsal;12.500\nmiel;$1.000', '1250000; 100000 ! COP'],
      ['Producto;Precio;Moneda\nsal;1.990;CLP\nTV;1.000.000;CLP', '199000; 100000000 ! CLP'],
      ['Item;Qtd;Preço\nleite;2 l;0,89 € cada\nmassa;500 g;1 €/un\novos;6;3 €/dúzia', '89; 100/500; 300/12 ! EUR']
    ])
    assert.equal(read('Producto;Precio\npan;$1.990\nsal;1.000', { expectedCurrency: 'CLP' }), '199000; 100000 ! CLP')
    assert.equal(read('[{"name":"rice","price":"¥1,280"}]'), '128000 ! JPY')
  })

  test('lose the errors of binary fractions, but no real decimal', () =>
    assertReads([
      ['Item,Price\na,11.490000000000002\nb,2.6999999999999997\nc,0.9999999999999999\nd,1.2900', '1149; 270; 100; 129'],
      ['Item;Price\nsal;1,5\nTV;1.299', '150; 129900'],
      ['Item;Price\nsal;1.299', '- (Price: 1.299) ! 2 file.priceInNote'],
      ['Item;Price\nsal;1.500', '- (Price: 1.500) ! 2 file.priceInNote']
    ]))

  test('go into the note with a warning if they cannot be used', () => {
    for (const cell of ['caro', '-2', '1-2', '2000000', '2 por 3'])
      assert.equal(read(`Item;Preço\nsal;${cell}`), `- (Preço: ${cell}) ! 2 file.priceInNote`)
    assertReads([
      ['Item;Preço\nsal;1 €\nchá;£2', '100; - (2.00 GBP) ! EUR ! 3 doubt.js.foreignPrice'],
      ['Item;Qtd;Preço/caixa\nbananas;3;1,20', '- (Preço/caixa: 1,20) ! 2 import.price.otherUnit']
    ])
  })

  test('beside a weight are for the whole amount, unless the title, the cell or the total says otherwise', () =>
    assertReads([
      ['Item;Qtd;Preço\npresunto;500 g;4,50\nfigos;2 kg;3', '450/500; 300/2 ! 2 import.price.ofAmount'],
      ['Item;Qtd;Preço/kg\npresunto;500 g;9\nfigos;2 kg;3', '900; 300'],
      ['Item;Qtd;Preço por 100 g\npresunto;0,5 kg;0,90', '90/0.1'],
      ['Item;Qtd;Preço\npresunto;250 g;8,99 €/kg', '899 ! EUR'],
      ['Item;Qty;Unit price\nfigs;2 kg;3', '300 ! 2 import.price.perUnit'],
      ['Item;Qtd;Preço;Total\nfigos;2 kg;3;6\npresunto;500 g;4,50;4,50', '300; 450/500']
    ]))

  test('are taken from a line’s total only if it has no other', () =>
    assertReads([
      ['Item;Qtd;Subtotal;Preço unitário\nsal;3;1,50;0,50\nmel;2;0;', '50; -'],
      ['Item;Qtd;Total\nsal;3;1,00', '100/3'],
      ['Item;Qty;Unit cost;Cost\nsalt;3;0.50;1.50', '50'],
      ['Item;Qtd;Preço;Total\nsal;3;0,50;1,20', '50 (Total: 1,20)']
    ]))
})

describe('our CSV export', () => {
  const item = (name: string, fields: Partial<ImportExportItem> = {}): ImportExportItem => ({
    ...withItemFieldDefaults({ name, ...fields }),
    done: false
  })

  test('has the price, its quantity and the currency last, and empty without a price', () => {
    const items = [item('ham', { price: 450, pricePer: 500_000, unit: 'g' }), item('salt')]
    assert.deepEqual(
      serializeListsForExport([{ name: 'A', isTemplate: false, items, currency: 'GBP' }], 'csv', 'en').split('\r\n'),
      [
        '\ufeffItem,Quantity,Unit,Shop,Note,Bought,List,Aisle,Price,Price per,Currency',
        'ham,1,g,,,,A,,4.50,500,GBP',
        'salt,1,,,,,A,,,,',
        ''
      ]
    )
  })

  test('is read literally, with prices, aisles and currencies', () => {
    const names = [
      'FRUTAS',
      'maçã',
      'Total',
      'Total a pagar',
      'Subtotal',
      'Artigo',
      'Lidl:',
      '```',
      '``` a',
      '"a" b',
      '[x] a'
    ]
    const lists: ListData[] = [
      { name: '', isTemplate: false, items: names.map(name => item(name)) },
      {
        name: 'Semana',
        isTemplate: false,
        items: [
          item('pão', { shop: 'Padaria', aisle: 'frozen', price: 0 }),
          item('bife', { shop: 'Talho', aisle: 'other', thousandths: 500_000, unit: 'g', price: 1299 }),
          item('figos', { thousandths: 2000, unit: 'kg', price: 100_000_000, pricePer: 1125 }),
          item('ovos', { thousandths: 12_000, price: 250, pricePer: 1_500_000 })
        ],
        currency: 'BRL'
      },
      {
        name: 'Trip',
        isTemplate: true,
        items: [item('tea', { price: 199, unit: 'latas', pricePer: 3000 })],
        currency: 'CHF'
      }
    ]
    for (const language of SUPPORTED_LANGUAGES) {
      const file = parseImportFileOrFail(serializeListsForExport(lists, 'csv', language))
      const completed = file.lists.map(list => ({
        ...list,
        items: list.items.map(({ name, ...rest }) => item(name, rest))
      }))
      assert.deepEqual({ ...file, lists: completed }, { status: 'parsed', lists, unread: [], doubts: [] }, language)
    }
  })

  test('of release 1.0 is read literally', () => {
    const { lists, unread } = parseImportFileOrFail(
      '\ufeffArtigo;Quantidade;Unidade;Loja;Nota;Comprado;Lista\r\nFRUTAS;1;;;;;\r\npão;2;;Padaria;;;\r\nTotal;3;;;;;\r\n'
    )
    assert.deepEqual(
      [lists[0]?.items.map(({ name, shop }) => name + shop), unread],
      [['FRUTAS', 'pãoPadaria', 'Total'], []]
    )
  })
})
