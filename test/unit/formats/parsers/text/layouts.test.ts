import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { describeImport } from '../../describe-file.ts'

const CASES: Record<string, [text: string, expected: string][]> = {
  'reads a marked heading that names an aisle as the aisle': [
    ['# Semana\n\n## Frutas\n- 5 kiwis\n\n## Laticínios\n- natas', 'Semana: 5 «kiwis» #produce, «natas» #dairy'],
    ['Dairy:\n- kefir\n\nFrozen:\n- 2 pizzas', '«kefir» #dairy, 2 «pizzas» #frozen'],
    ['* Lácteos:\n  * nata\n* Limpieza:\n  * lejía', '«nata» #dairy, «lejía» #household'],
    [
      '## 1. Produce\n- figs\n## Aisle 7 - Pets\n- litter\n## Aisle 9\n- tape',
      '«figs» #produce, «litter» #pets, «tape» (Aisle 9)'
    ],
    ['# Frutas\n\n- uvas\n\n# Bebidas\n\n- sumo', '«uvas» #produce, «sumo» #drinks'],
    ['# Bebidas\n\n- sumo', 'Bebidas: «sumo»'],
    [
      'Lista de compras:\n🥦 Verduras:\nacelgas\n--- Congelados ---\nguisantes',
      'Lista de compras: «acelgas» #produce, «guisantes» #frozen'
    ],
    ['### **Meat & Fish**\n- cod\n### 🧀 Dairy\n- brie', '«cod», «brie» #dairy'],
    ['*Padaria:*\n- broa\n\n**Bebidas**\n- água', '«broa» #bakery, «água» #drinks']
  ],
  'combines unknown headings, aisles and the headings of recipes': [
    [
      '# Casa\n\n## Lidl\n### Frutas\n- uvas\n### Bebidas\n- sumo\n## Aldi\n- sal',
      'Casa: «uvas» #produce (Lidl), «sumo» #drinks (Lidl), «sal» (Aldi) | doubt.js.label | doubt.js.label'
    ],
    [
      'Lidl:\nFrutas:\n- uvas\nBebidas:\n- sumo\nAldi:\n- sal',
      '«uvas» #produce (Lidl), «sumo» #drinks (Lidl), «sal» (Aldi) | doubt.js.label | doubt.js.label'
    ],
    ['Lidl:\n- sal\n\nFrutas:\n- uvas', '«sal» (Lidl), «uvas» #produce | doubt.js.label'],
    ['# Pasta\n\n## For the sauce\n- 2 onions', 'Pasta: 2 «onions» | file.aside'],
    ['# Semana\n\n## Frutaria da Esquina\n- 5 kiwis', 'Semana: 5 «kiwis» (Frutaria da Esquina) | doubt.js.label']
  ],
  'reads an aisle that only the layout shows as a heading': [
    ['Groceries\n\nDAIRY\n• Milk (2)\n\nPRODUCE\n• Pears (3)', 'Groceries: 2 «Milk» #dairy, 3 «Pears» #produce'],
    ['Compras\nFRUTAS\nmaçã\npera\nLIMPEZA\nsabão', 'Compras: «maçã» #produce, «pera» #produce, «sabão» #household'],
    ['LÁCTEOS\n2 yogures\n\nFIESTA\nvelas', '2 «yogures» #dairy, «velas» (FIESTA) | doubt.js.label'],
    ['Aisle 3 - Dairy\nmilk\nAisle 7: Frozen\npeas', '«milk» #dairy, «peas» #frozen'],
    ['Produce\napples\n\nFrozen\npeas', '«apples» #produce, «peas» #frozen'],
    ['Padaria\n- broa\nBebidas\n- água', '«broa» #bakery, «água» #drinks'],
    ['- Dairy\n  - kefir\n- Bakery\n  - rolls', '«kefir» #dairy, «rolls» #bakery'],
    ['1. Frutas\n- uvas\n2. Limpieza\n- lejía', '«uvas» #produce, «lejía» #household'],
    [
      'Week\n====\n\nDairy\n-----\nkefir\n\nParty\n-----\nhats',
      'Week: «kefir» #dairy, «hats» (Party) | doubt.js.label'
    ],
    [
      '- **Dairy:** milk, 2 yogurts\n- **Frozen:** peas\n- tape',
      '«milk» #dairy, 2 «yogurts» #dairy, «peas» #frozen, «tape»'
    ]
  ],
  'keeps products that have the name of an aisle': [
    ['Leite\nIogurte\n\nArroz\nFeijão', '«Leite», «Iogurte», «Arroz», «Feijão»'],
    ['LEITE\nPÃO\nFRUTA', '«LEITE», «PÃO», «FRUTA»'],
    ['sal\nLEITE\npão', '«sal», «LEITE», «pão»'],
    ['- bebidas\n- frutas\n- pão', '«bebidas», «frutas», «pão»'],
    ['Frutas: 2 kg\nCarnes: 1 kg', '2 kg «Frutas», 1 kg «Carnes»']
  ],
  'reads prices, and leaves out totals': [
    ['- 2 oats $1.20\n\n**Total: $2.40**', 'USD: 2 «oats» 120¢ | file.aside'],
    ['arroz - R$ 5,90\nSubtotal 5,90\n- **Total a pagar:** R$ 5,90', 'BRL: «arroz» 590¢ | file.aside | file.aside'],
    ['pan\nsal\n## Total estimado: 12 €', '«pan», «sal» | file.aside'],
    ['tea\njam\nTOTAL:\n£4.10', '«tea», «jam» | file.aside | file.aside'],
    [
      'tea\njam\nEstimated cost: ~$45\nTotal items: 2\n**Total**',
      '«tea», «jam» | file.aside | file.aside | file.aside'
    ],
    [
      '- Total 0% iogurte\n- Colgate Total\n- Total\n- 2 Total',
      '«Total 0% iogurte», «Colgate Total», «Total», 2 «Total»'
    ],
    ['Lidl:\n- sal\n\nTotal:\n- óleo', '«sal» (Lidl), «óleo» (Total) | doubt.js.label | doubt.js.label']
  ],
  'leaves out front matter, and takes its title': [
    ['---\ntags: casa\n---\n- fósforos\n- velas', '«fósforos», «velas» | file.aside'],
    ['---\ntitle: "Súper"\n---\n\n- pan', 'Súper: «pan»'],
    ['---\nTags:\n  - a\n  - b\nDate: 2026-01-02\n...\n# Week\n\n- tea', 'Week: «tea» | file.aside'],
    ['+++\ndraft = true\n+++\ntea\njam', '«tea», «jam» | file.aside'],
    ['---\nloja: Lidl\n---\nsal\nmel', '«sal», «mel» | file.aside'],
    ['---\nLidl:\n- sal\n---\n- mel', '«sal» (Lidl), «mel» (Lidl) | doubt.js.label'],
    ['---\nleite: 2\n---\nmel', '2 «leite», «mel»']
  ],
  'strips code fences, but not rows that start with backticks': [
    ['```csv\nItem;Quantity\nglue;2\n```', '2 «glue»'],
    ['~~~ json\n["sal"]\n~~~', '«sal»'],
    ['```lista\nsal\nmel\n```', '«sal», «mel»'],
    ['Item;Quantity\n``` stickers;2\nglue;1', '2 «``` stickers», «glue»'],
    ['Nombre,Cantidad\n```,3\n```pegatinas,2', '3 «```», 2 «```pegatinas»']
  ],
  'reads the exports of release 1.0 as they were written': [
    [
      '# Casa\n\n- [ ] Total\n- [ ] DAIRY\n- [ ] vale 5€\n\n## Padaria\n\n- [x] 2 broas\n  > de milho\n\n## Talho\n\n- [ ] bifes\n',
      'Casa: «Total», «DAIRY», «vale 5€», ✓ 2 «broas» @Padaria (de milho), «bifes» @Talho | doubt.js.newShop | doubt.js.newShop'
    ],
    [
      '# Frutas\r\n\r\n## For the sauce\r\n\r\n- [ ] sal\r\n\r\n# Bebidas\r\n\r\n',
      'Frutas: «sal» @For the sauce | Bebidas: | doubt.js.newShop'
    ]
  ],
  'reads the marks of an export that was edited': [
    [
      '# Casa  \n\n## Padaria \n  \n- [ ] chá — *Bebé*  \n- [ ] sal',
      'Casa: «chá» @Padaria #baby, «sal» @Padaria | doubt.js.newShop'
    ],
    ['# Casa\n\n*Prices in CAD*\n\n- [ ] tea $2 — *Baby*\njam', 'Casa CAD: «tea» #baby 200¢, «jam»'],
    ['# Casa\n\n*Archived*\n\n## Zé\n\n- [ ] tea\njam', 'Casa: «tea» @Zé, «jam» @Zé']
  ]
}

describe('layouts of text and Markdown', () => {
  for (const [title, cases] of Object.entries(CASES)) {
    test(title, () => {
      assert.deepEqual(
        cases.map(([text]) => describeImport(text)),
        cases.map(([, expected]) => expected)
      )
    })
  }

  test('reads a heading as a known shop before a title or an aisle', () => {
    assert.equal(describeImport('Lidl:\n- sal', { shops: ['Lidl'] }), '«sal» @Lidl')
    for (const heading of ['## Talho', 'Talho:', '**Talho**', 'Talho']) {
      const text = `# Casa\n\n${heading}\n- bifes\n\n${heading.replace('Talho', 'Frutas')}\n- uvas`
      assert.equal(describeImport(text, { shops: ['talho'] }), 'Casa: «bifes» @Talho, «uvas» #produce', heading)
    }
  })
})
