import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { describeImport } from '../../describe-file.ts'

const CASES: Record<string, [json: unknown, expected: string][]> = {
  'reads members under other names, in three languages and any spelling style': [
    [[{ name: 'rice', qty: 2, store: 'Aldi', checked: true }], '✓ 2 «rice» @Aldi'],
    [[{ nome: 'couve', quantidade: 2, preco: 1.1, comprado: true }], '✓ 2 «couve» 110¢'],
    [[{ Nome_do_Produto: 'sal', Qtd: '1,5', Unidade: 'kg', 'Nome do mercado': 'Extra' }], '1.5 kg «sal» @Extra'],
    [[{ producto: 'pan', cantidad: '3', precio_estimado: '0,60 €', tienda: 'Dia' }], 'EUR: 3 «pan» @Dia 60¢'],
    [[{ artículo: 'sal', unidades: 4, comprado: 'sí', notas: 'fina', marca: 'Sol' }], '✓ 4 «sal» (fina; Sol)'],
    [
      [{ itemName: 'oats', amount: 500, units: 'g', isPurchased: 1, store_section: 'Pantry' }],
      '✓ 500 g «oats» #pantry'
    ],
    [[{ item: 'tea', quantity: '2 boxes', max_price: '$3.50', bought: 'no' }], 'USD: 2 boxes «tea» 350¢'],
    [[{ title: 'jam', description: 'no sugar', completed_at: '2026-01-02' }], '✓ «jam» (no sugar)'],
    [[{ nome: 'cola 2L', unidade: 'garrafa' }], '1 garrafa «cola 2L»'],
    [[{ descricao: '2 kg arroz', estado: 'pendente' }], '2 kg «arroz»'],
    [[{ name: 'milk', type: 'Dairy', needed: false, quantity: null }], '✓ «milk» #dairy'],
    [[{ name: 'ham', stores: ['Aldi', 'Lidl'], tags: ['a'], data: { a: 1 } }], '«ham» @Aldi, Lidl'],
    [[{ product: { id: 1, name: 'figs' }, quantity: { value: 2, unit: 'kg' } }], '2 kg «figs»'],
    [
      [
        ['rice', 2, true],
        ['salt', '1 kg']
      ],
      '✓ 2 «rice», 1 kg «salt»'
    ]
  ],
  'reads prices and categories': [
    [{ items: [{ name: 'rice', quantity: 2, category: 'Pantry', price: 1.2 }] }, '2 «rice» #pantry 120¢'],
    [{ items: [{ name: 'rake', category: 'Garden' }] }, '«rake» (Garden)'],
    [[{ name: 'kefir', aisle: 12, department: { name: 'Dairy' } }], '«kefir» #dairy'],
    [{ moeda: 'brl', itens: [{ nome: 'café', valor: 0.1 + 0.2 }] }, 'BRL: «café» 30¢'],
    [[{ name: 'ham', quantity: 200, unit: 'g', price: 2.5 }], '200 g «ham» 250¢/200'],
    [[{ name: 'ham', quantity: 200, unit: 'g', price: 12.5, pricePer: 1000 }], '200 g «ham» 1250¢'],
    [[{ name: 'figs', quantity: 2, unit: 'kg', price: { amount: 3, currency: 'GBP' } }], 'GBP: 2 kg «figs» 300¢'],
    [[{ name: 'milk', prices: [1, 2], total: 3, qty: 2 }], '2 «milk» 300¢/2'],
    [[{ name: 'eggs', quantity: 6, total: 1.5 }], '6 «eggs» 150¢/6'],
    [['3 iogurtes 0,35€', 'Total: 1,05 €'], 'EUR: 3 «iogurtes» 35¢ | file.aside']
  ],
  'keeps a value that fits no field in the note, with a warning': [
    [[{ name: 'tea', quantity: 'some' }], '«tea» (some) | file.quantity'],
    [[{ name: 'tea', price: -1 }], '«tea» (-1) | file.priceInNote'],
    [[{ name: 'tea', price: 1.299 }], '«tea» (1.299) | file.priceInNote'],
    [[{ name: 'tea', done: 'maybe' }], '«tea» (maybe) | file.tick'],
    [['tea 1€', 'jam £2'], 'EUR: «tea» 100¢, «jam» (2.00 GBP) | doubt.js.foreignPrice']
  ],
  'finds the items wherever they are nested': [
    [{ shopping_list: ['milk', '2 eggs'] }, '«milk», 2 «eggs»'],
    [{ lista_de_compras: { titulo: 'Feira', produtos: [{ nome: 'uvas' }] } }, 'Feira: «uvas»'],
    [{ ok: true, data: { lista: [{ nombre: 'sal' }] } }, '«sal»'],
    [{ lista: 'Casa', loja: 'Lidl', artigos: ['sal'], comprados: ['mel'] }, 'Casa: «sal» @Lidl, ✓ «mel» @Lidl'],
    [{ listas: [{ nombre: 'Bebidas', productos: ['vino'] }] }, 'Bebidas: «vino»'],
    [{ shoppingLists: { Party: ['cake'], Home: ['soap'] } }, 'Party: «cake» | Home: «soap»'],
    [{ weekend: ['coal'] }, 'weekend: «coal»'],
    [{ groceries: ['milk'], recipes: [{ name: 'Cake', ingredients: ['flour'] }] }, '«milk»'],
    [{ items: ['milk'], paging: { page: 1 }, shared_with: ['ana'] }, '«milk» | file.aside'],
    [{ version: 2, needs: [{ name: 'milk', qty: 2 }] }, 'needs: 2 «milk»'],
    [{ name: 'milk', quantity: 2 }, '2 «milk»']
  ],
  'reads shops and categories as keys and as groups': [
    [
      { Frutas: ['5 kiwis'], Laticínios: [{ nome: 'natas' }], Festa: ['velas'] },
      '5 «kiwis» #produce, «natas» #dairy, «velas» (Festa)'
    ],
    [{ title: 'Week', date: 'today', items: { produce: ['figs'] } }, 'Week: «figs» #produce'],
    [
      { Lidl: ['sal'], Mercado: { Peixaria: ['polvo'] } },
      '«sal» (Lidl), «polvo» #fish (Mercado) | doubt.js.label | doubt.js.label'
    ],
    [{ Groceries: ['tea'], Hardware: ['nails'] }, '«tea», «nails» (Hardware) | doubt.js.label'],
    [{ categorias: [{ nombre: 'Limpieza', productos: ['lejía'] }] }, '«lejía» #household'],
    [[{ category: 'Frozen', items: ['peas'] }], '«peas» #frozen'],
    [[{ name: 'Dairy', items: ['kefir'] }], '«kefir» #dairy'],
    [{ stores: [{ name: 'Padaria', sections: [{ name: 'Drinks', items: ['cola'] }] }] }, '«cola» @Padaria #drinks'],
    [{ categories: ['Dairy'], stores: [{ name: 'Aldi' }], items: ['tea'] }, '«tea»']
  ],
  'reports what it leaves out, if that may hold items': [
    [{ items: ['milk'], extras: ['candles'] }, '«milk» | file.aside'],
    [{ Frutas: { peras: 2 }, Festa: { velas: 'poucas' } }, '2 «peras» #produce | file.aside'],
    [[{ nombre: 'Fiesta', cosas: ['velas'] }], '«Fiesta» | file.aside']
  ],
  'reads a named object with aisles or data as a group': [
    [{ shopping_list: { name: 'Week', dairy: ['milk'] } }, 'Week: «milk» #dairy'],
    [[{ title: 'Frutas', data: ['uvas'] }], '«uvas» #produce']
  ],
  'reads a quantity in a string as it is typed': [
    [{ eggs: '1 dozen', ovos: '2 dúzias', harina: '1.500 g' }, '12 «eggs», 24 «ovos», 1500 g «harina»'],
    [[{ name: 'figs', quantity: '2-3', unit: 'kg' }], '3 kg «figs»']
  ],
  'reads items as keys': [
    [{ items: { milk: 2 }, done: { eggs: 6 } }, '2 «milk», ✓ 6 «eggs»'],
    [{ leite: 2, arroz: '1 kg' }, '2 «leite», 1 kg «arroz»'],
    [{ items: { milk: true, eggs: false } }, '✓ «milk», «eggs»'],
    [{ Dairy: { milk: { qty: 2 } } }, '2 «milk» #dairy'],
    [{ '-Nx1': { name: 'milk', done: true }, '-Nx2': { name: 'tea' } }, '✓ «milk», «tea»']
  ],
  "reads Home Assistant's files and responses": [
    [[{ name: 'mel', id: 'a1', complete: true }], '✓ «mel»'],
    [{ id: 5, type: 'result', success: true, result: [{ name: 'mel', complete: false }] }, '«mel»'],
    [
      {
        changed_states: [],
        service_response: {
          'todo.shopping_list': {
            items: [
              { summary: 'mel', uid: '1', status: 'completed' },
              { summary: '2 nozes', uid: '2', status: 'needs_action', description: 'sem casca' }
            ]
          }
        }
      },
      '✓ «mel», 2 «nozes» (sem casca)'
    ]
  ],
  'reads notes of Google Keep, and tasks': [
    [
      {
        color: 'DEFAULT',
        title: 'Feira',
        labels: [{ name: 'casa' }],
        listContent: [
          { textHtml: '<p>2 kg batatas</p>', text: '2 kg batatas', isChecked: false },
          { text: 'salsa', isChecked: true }
        ]
      },
      'Feira: 2 kg «batatas», ✓ «salsa»'
    ],
    [{ title: 'Súper', isPinned: true, textContent: 'pan\n\n3 huevos' }, 'Súper: «pan», 3 «huevos»'],
    [
      [
        { title: 'A', listContent: [{ text: 'sal' }] },
        { title: 'B', isTrashed: true, listContent: [{ text: 'mel' }] }
      ],
      'A: «sal» | file.aside'
    ],
    [
      { kind: 'tasks#taskLists', items: [{ title: 'Shop', items: [{ title: 'tea', status: 'completed' }] }] },
      'Shop: ✓ «tea»'
    ]
  ],
  'rejects JSON that is no shopping list, or whose items have no names': [
    [{ name: 'app', version: '1.0.0', files: ['dist'], dependencies: { a: '^1' } }, 'file.noLists'],
    [{ compilerOptions: { strict: true, lib: ['es2020'] }, include: ['src'] }, 'file.noLists'],
    [{ lists: [{ id: '1', name: 'Casa', open: 2 }] }, 'file.noLists'],
    [[{ sku: 1 }, { sku: 2 }], 'file.noNames'],
    [[{ name: 'sal', quantity: 0 }], 'file.noneRead']
  ]
}

describe('JSON of other origins', () => {
  for (const [title, cases] of Object.entries(CASES)) {
    test(title, () => {
      assert.deepEqual(
        cases.map(([json]) => describeImport(JSON.stringify(json))),
        cases.map(([, expected]) => expected)
      )
    })
  }

  test('reads a key as a known shop before an aisle', () => {
    assert.equal(describeImport('{"Talho":["bifes"]}', { shops: ['talho'] }), '«bifes» @Talho')
  })

  test('ignores comments and trailing commas, except within strings', () => {
    assert.equal(describeImport('// week\n[{"name":"sal","note":"a//b,]",}, /* "x" */]'), '«sal» (a//b,])')
  })

  test('reads JSON Lines', () => {
    assert.equal(describeImport('{"name":"sal"}\n{"name":"mel","qty":2}\n'), '«sal», 2 «mel»')
  })

  test('resolves a dollar sign by the expected currency', () => {
    assert.equal(describeImport('["pan $12"]', { expectedCurrency: 'MXN' }), 'MXN: «pan» 1200¢')
  })

  test("reads a price in a string with the list's currency, or else the expected one", () => {
    const items = [{ name: 'pan', price: '$1.990' }]
    const read = (json: unknown, expectedCurrency: string) => describeImport(JSON.stringify(json), { expectedCurrency })
    assert.equal(read({ currency: 'CLP', items }, 'USD'), 'CLP: «pan» 199000¢')
    assert.equal(read(items, 'CLP'), 'CLP: «pan» 199000¢')
    assert.equal(read({ currency: 'USD', items }, 'CLP'), 'USD: «pan» ($1.990) | file.priceInNote')
  })

  test('moves the excess of a long name to the note', () => {
    const start = 'wholemeal '.repeat(14).trim()
    const name = `${start} bread`
    assert.equal(describeImport(JSON.stringify([name])), `«${start}» (bread) | doubt.js.longName`)
    assert.equal(
      describeImport(JSON.stringify([{ name, quantity: 2, note: 'fresh' }])),
      `2 «${start}» (bread; fresh) | doubt.js.longName`
    )
  })

  test('does not count the brackets in strings as nesting', () => {
    const items = Array(3).fill({ name: 'sal', quantity: 1, note: '['.repeat(400) })
    assert.match(describeImport(JSON.stringify(items)), /^«sal»/)
  })
})
