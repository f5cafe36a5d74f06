import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { assertPastes, describeImport } from '../describe-file.ts'

test('a recipe gives only its ingredients, pasted or imported', () => {
  for (const recipe of [
    'Lemon drizzle cake\nServes 4\nIngredients\n…',
    'lemon cake\nserves four\n…',
    '3 ingredient pancakes\nMakes about 12\nIngredients\n…',
    'Bolo\nIngredientes da massa\n…\n1. Bata os ovos.',
    'Pancakes (serves 4)\n…',
    'Cake\n\nA lovely cake for Sunday.\nBy Ana\nPrep: 15 mins\nEasy\nServings\n4\n\nIngredients\nFor the lemon icing\n…',
    '# Pancakes\n*Serves 4*\n## Ingredients\n…\n## Method\n1. Mix\n2. Fry\n## Notes\nKeeps for two days.',
    'Ingredients\n…\n\nMethod\nSTEP 1\nHeat the oven.\n\nSTEP 2\nCool',
    'Bolo de cenoura\nRende 8 porções\nIngredientes\n…\nModo de preparo\n1\nBata tudo.',
    'Bacalhau à Brás\n4 doses\nTempo: 30 min\nIngredientes:\n…',
    'Tortilla de patatas\nPara 4 personas\nDificultad: fácil\nIngredientes\n…',
    'Tortilla\nIngredientes para cuatro personas\n…'
  ]) {
    const text = recipe.replace('…', '2 ovos\nsal')
    assertPastes({ [text]: '2 «ovos», «sal»' })
    assert.match(describeImport(text), /^(?:[^«]*: )?2 «ovos», «sal»(?: \| file.aside)*$/, text)
  }
})

test('items that resemble the lines of a recipe stay', () =>
  assertPastes({
    'milk\nMethod\nTempo 2\n4 porções de salmão': '«milk», «Method», 2 «Tempo», 4 «porções de salmão»',
    'Ingredientes\nmassa\n2 ovos\nmolho': '«massa», 2 «ovos», «molho»',
    'Ingredients\n2 eggs\nMethod\nBeat the eggs.\n\nsoap\nfoil': '2 «eggs», «soap», «foil»',
    'Detergente (40 doses)\npão': '40 doses «Detergente», «pão»',
    'Ingredientes\n3 ovos\nModo de preparo\nBata.\nCobertura:\n2 limões': '3 «ovos», 2 «limões»',
    'Ingredientes\nsal\nSalsa\n6 ovos\nMassa\n2 limões':
      '«sal», «Salsa», 6 «ovos», «Massa», 2 «limões» | doubt.js.mayBeHeading | doubt.js.mayBeHeading',
    'milk\nIngredients:\nflour': '«milk», «flour» | doubt.js.mayBeHeading'
  }))

test('a pasted or imported unknown heading goes into the notes, and becomes a shop once it is known', () => {
  for (const heading of ['Lemon drizzle', 'Bolo de anos', 'Cena del sábado', 'Tesco']) {
    for (const text of [`${heading}:\nsal`, `## ${heading}\nsal`, `--- ${heading} ---\nsal`]) {
      assertPastes({ [text]: `«sal» (${heading}) | doubt.js.label` })
      assertPastes({ [text]: `«sal» @${heading}` }, { shops: [heading] })
      assert.equal(describeImport(text), `«sal» (${heading}) | doubt.js.label`)
      assert.equal(describeImport(text, { shops: [heading] }), `«sal» @${heading}`)
    }
  }
})

test('a product before a colon keeps its name among inline aisles', () => {
  for (const [language, text, expected] of [
    ['en', 'Dairy: milk, butter\nBakery: rolls', '«milk» #dairy, «butter» #dairy, «rolls» #bakery'],
    ['de', 'Obst: Äpfel, Birnen\nGetränke: Saft', '«Äpfel» #produce, «Birnen» #produce, «Saft» #drinks'],
    ['pt', 'Frutas: uvas\nBebidas: água', '«uvas» #produce, «água» #drinks'],
    ['es', 'Lácteos: nata\nLimpieza: lejía', '«nata» #dairy, «lejía» #household']
  ] as const) {
    const products = {
      en: ['Cheese: ~300 g', 'Bread: wholemeal', 'Wine: red, dry', 'Fish: smoked', 'Pasta: 2 big bags'],
      de: ['Käse: ca. 300 g', 'Brot: Vollkorn', 'Wein: rot, trocken', 'Wurst: dünn geschnitten'],
      pt: ['Queijo: ~300 g', 'Pão: integral', 'Vinho: tinto, seco', 'Carne: picada'],
      es: ['Queso: curado', 'Pan: integral, cortado', 'Pescado: fresco']
    }[language]
    for (const product of products) {
      const alone = describeImport(`sal\n${product}`, { language }).replace('«sal»', '')
      assert.equal(describeImport(`${text}\n${product}`, { language }), expected + alone)
      assertPastes({ [`${text}\n${product}`]: expected + alone }, { language })
    }
  }
  assertPastes({
    'Bread:\nwholemeal\nCheese:\n- 300 g': '«Bread: wholemeal» #bakery, 300 g «Cheese» #dairy',
    'Dairy: milk\nFrozen: peas\nFish: cod, hake': '«milk» #dairy, «peas» #frozen, «cod» #fish, «hake» #fish'
  })
})

test('an import names a heading that may have been meant as a product', () =>
  assert.equal(describeImport('Dairy:\nmilk\nBread:\nrolls'), '«milk» #dairy, «rolls» #bakery | file.aside'))

test('lines above indented groups are headings, and a doubt if they may be products', () => {
  for (const [text, expected] of Object.entries({
    'Curry\n  rice\n  onions\nSoup\n  leeks':
      '«rice» (Curry), «onions» (Curry), «leeks» (Soup) | doubt.js.label | doubt.js.label',
    'Milk\n  skimmed\nBread\n  brown':
      '«Milk», «skimmed», «Bread», «brown» | doubt.js.mayBeHeading | doubt.js.mayBeHeading',
    'Rice\n  onions\n  leeks': '«Rice», «onions», «leeks»',
    'Tea\nJam\n  figs\n  leeks': '«Tea», «Jam», «figs», «leeks»'
  })) {
    assertPastes({ [text]: expected })
    assert.equal(describeImport(text), expected)
  }
})

test('an introduction is no shop, and an empty aisle no error', () => {
  assert.equal(describeImport('Here is your list:\n\n### Produce\n- figs'), 'Here is your list: «figs» #produce')
  assertPastes({
    'Frozen:\n\nDairy:\nmilk': '«milk» #dairy',
    '- **Dairy**: milk, butter\n- **Produce**: figs': '«milk» #dairy, «butter» #dairy, «figs» #produce'
  })
})

test('a pasted export or sent list keeps its shops and names', () =>
  assertPastes({
    '# Casa\n\n*Prices in EUR*\n\n## Zé\n\n- [x] 2 broas 1.00 €\n\n##\n\n- [ ] Total': '✓ 2 «broas» @Zé 100¢, «Total»',
    '[10:33, 18/12/2026] Ana: - sal\n\n# Zé\n- leeks, chopped': '«sal», «leeks, chopped» @Zé | doubt.js.newShop'
  }))

test('numbered aisles are headings, or else doubts', () =>
  assertPastes({
    'Item\n1 Produce\napples\n2 Dairy\nmilk': '«apples» #produce, «milk» #dairy',
    'Producto\n1. Frutas\nperas\n2. Lácteos\nleche': '«peras» #produce, «leche» #dairy',
    'Artigo;Qtd\n1 Frutas;\nmaçã;2\n2 Bebidas;\nsumo;1': '2 «maçã» #produce, «sumo» #drinks',
    '5 Dairy\n- milk': '«milk» #dairy',
    '7 Congelados\nervilhas': '7 «Congelados», «ervilhas» | doubt.js.mayBeHeading',
    '2 bebidas\npão\n3 snacks\nleite': '2 «bebidas», «pão», 3 «snacks», «leite»'
  }))

test('a line among others is split only if each part has an amount', () =>
  assertPastes({
    'two milks and bread\nrice': '2 «milks and bread», «rice» | doubt.js.severalItems',
    'two milks and six eggs\nrice': '2 «milks», 6 «eggs», «rice»',
    'leite, pão e ovos\narroz': '«leite, pão e ovos», «arroz» | doubt.js.severalItems'
  }))

test('the outline has every line that is no item', () => {
  const result = parseQuickEntryText('Cake\nServes 4\nIngredients\negg\n@Zé:\nDairy:\nmilk\nParty:\nhats\nTotal £4')
  assert.deepEqual(result.ok && result.outline.map(({ line, kind }) => `${line} ${kind}`), [
    '1 title',
    '2 aside',
    '3 section',
    '5 shop',
    '6 aisle',
    '8 label',
    '10 aside'
  ])
})
