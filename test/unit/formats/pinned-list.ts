// The lists whose exports are stored in `exports/`.

import type { ImportExportItem, ListData } from '../../../src/formats/types.ts'

const item = (name: string, quantity = 1, fields: Partial<ImportExportItem> = {}): ImportExportItem => ({
  name,
  thousandths: quantity * 1000,
  unit: '',
  shop: '',
  note: '',
  done: false,
  ...fields
})

const NAMES = [
  ...['Uma vez', 'two peas', 'una docena', '7up', '19 Crimes', '12 pack cola', 'omega 3', '2 kg of love', '1. first'],
  ...['crisps (150 g bag)', 'atum (lata de 120 g)', 'leche (1 l)', 'beans (2 tins)', 'cola (6 x 330 ml)'],
  ...['large onion', 'cebola grande', 'huevos medianos', 'salt to taste', 'garlic, crushed', 'pão e ovos'],
  ...['<b>x</b>', '<p>tea', 'one<br>two', '<!-- x -->', 'a &amp; b', 'M&M’s', '**bold**', '~~gone~~', '[a](b)', 'a\\b'],
  ...['---', 'tags: home', 'Monday:', '# Lidl', 'Total', 'Total: £5', 'Serves 4', 'Ingredients', '[x] box', '> quote'],
  ...['+ 3 tbsp', '=1+1', 'say "cheese"', 'a;b', 'pão @casa', 'vale de 5€', 'cheddar 3.50', '🍎', 'חלב']
]

export const PINNED_LIST: ListData = {
  name: 'Week <1> & more',
  isTemplate: false,
  currency: 'GBP',
  items: [
    ...NAMES.map(name => item(name)),
    item('nuts (150 g bag)', 1, { price: 150 }),
    item('raisins (150 g bag)', 2, { price: 150 }),
    item('popcorn', 150, { unit: 'g bag' }),
    item('pretzels', 150, { unit: 'g bag', price: 150, pricePer: 150_000 }),
    item('crackers', 150, { unit: 'g bag', price: 2 }),
    item('large carrots', 2),
    item('small leek', 1, { unit: 'kg' }),
    item('oil', 2, { unit: 'tbsp' }),
    item('oats', 1.5, { unit: 'cups' }),
    item('peppers', 2, { note: 'large' }),
    item('lemons', 3, { unit: 'large' }),
    item('wool', 2, { unit: 'big skeins' }),
    item('arroz', 1.125, { unit: 'kg', aisle: 'pantry' }),
    item('farinha', 1000, { unit: 'g', aisle: 'pets' }),
    item('atum', 3, { unit: 'latas', price: 99 }),
    item('bagels', 6, { price: 150 }),
    item('rolls', 6, { price: 150, pricePer: 6000 }),
    item('stamps', 80, { price: 240 }),
    item('tea bags', 80, { price: 240, pricePer: 80_000 }),
    item('eggs', 12, { price: 25 }),
    item('ovos', 12, { price: 280, pricePer: 12_000 }),
    item('fiambre', 250, { unit: 'g', price: 899 }),
    item('ham', 1, { shelfPrice: 899, shelfUnit: 'kg' }),
    item('butter', 200, { unit: 'g', note: '+ 3 tbsp' }),
    item('onions', 500, { unit: 'g', note: '+ 2' }),
    item('milk', 2, { unit: 'l', note: 'whole\n+ 1.5 cups\n+ 2 pints', price: 120 }),
    item('azeite', 1, { unit: 'l', note: '+ 1,5 colheres de sopa\n+ 2\nvirgem' }),
    item('jam', 1, { note: '<p>red</p> &amp; sweet\n\n---\ntags: home\n- 2 jars\n# Lidl\nTotal: £5' }),
    item('bread', 2, { note: '+ 3 slices', done: true }),
    item('candles', 6, { shop: 'Birthday party', price: 20 }),
    item('lemonade', 2, { shop: 'Birthday party', unit: 'l', note: '+ 2' }),
    item('leeks', 1, { shop: 'Monday' }),
    item('cream', 1, { shop: 'Dairy' }),
    item('soap', 1, { shop: 'Aldi, Lidl' }),
    item('pegs', 1, { shop: 'Tudo a 1€' }),
    item('nails', 1, { shop: '<b>B&amp;Q</b>' })
  ]
}

/** Without shops and prices, less shows that a text is ours, so it is read by other rules. */
export const PLAIN_LIST: ListData = {
  name: 'Week',
  isTemplate: false,
  items: PINNED_LIST.items.filter(({ shop, price, shelfPrice, aisle }) => !(shop || price || shelfPrice || aisle))
}
