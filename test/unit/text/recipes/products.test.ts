import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { AISLES } from '../../../../src/model/aisles/aisle.ts'
import { NON_FOOD } from '../../../../src/model/aisles/guess.ts'
import { listProductNames } from '../../../../src/model/aisles/lexicon.ts'
import { LEXICON_LANGUAGES } from '../../../../src/model/aisles/lexicon-files.ts'
import { formatQuantityWithUnit } from '../../../../src/model/amounts/quantity.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { toRecipe } from '../../../../src/text/exports/recipe.ts'
import type { ParsedLine } from '../../../../src/text/items/line.ts'
import { readIngredients } from '../../../../src/text/recipes/ingredients.ts'
import { removePreparation } from '../../../../src/text/recipes/preparation.ts'
import { scaleIngredient } from '../../../../src/text/recipes/scaling.ts'
import { isInRecipe } from '../../../../src/text/recipes/splitting.ts'
import { isInEveryKitchen } from '../../../../src/text/recipes/staples.ts'
import { withVocabulary } from '../../../../src/text/words/vocabulary.ts'

const format = ({ thousandths, unit, name, note, explicit }: ParsedLine) =>
  [explicit.quantity && formatQuantityWithUnit(thousandths, unit, 'en'), name, ...note.split('\n')]
    .filter(Boolean)
    .join('|')

function parse(text: string, language = 'en') {
  const parsed = parseQuickEntryText(text, { language })
  assert.ok(parsed.ok, text)
  return parsed
}

const CASES: Record<string, Record<string, string>> = {
  'loses a preparation that is done at home': {
    '1 tbsp minced garlic': '1 tbsp|garlic',
    '1 cup peeled and finely chopped carrots': '1 cup|carrots',
    '50 g melted butter': '50 g|butter',
    '2 tbsp unsalted butter softened': '2 tbsp|unsalted butter',
    '1 red pepper (seeded & diced)': '1|red pepper',
    '2 eggs, at room temperature': '2|eggs',
    '100 g freshly grated parmesan': '100 g|parmesan',
    '1 tbsp fresh chopped oregano': '1 tbsp|fresh oregano',
    '1 cebola roxa picada': '1|cebola roxa',
    '100 g de cebolla en trozos de 2 cm': '100 g|cebolla'
  },
  'keeps a preparation with which it is sold': {
    '500 g minced beef': '500 g|minced beef',
    '500 g beef, minced': '500 g|beef, minced',
    '4 slices sliced bread': '4 slices|sliced bread',
    '400 g chopped tomatoes': '400 g|chopped tomatoes',
    '1 tin tomatoes, chopped': '1 tin|tomatoes, chopped',
    '1 can sliced mushrooms': '1 can|sliced mushrooms',
    '1 tsp crushed red pepper': '1 tsp|crushed red pepper',
    '1 tsp toasted sesame oil': '1 tsp|toasted sesame oil',
    '1 cup crushed pineapple': '1 cup|crushed pineapple',
    '500 g de carne picada': '500 g|carne picada'
  },
  'has a trailing unit as its unit': {
    '3 garlic cloves': '3 cloves|garlic',
    '2 celery ribs, chopped': '2 ribs|celery',
    '1 cup basil leaves': '1 cup|basil',
    '2 bay leaves': '2|bay leaves',
    '4 whole cloves': '4|whole cloves'
  },
  'loses its purpose': {
    'oil for frying': 'oil',
    '1 tbsp butter for the tin': '1 tbsp|butter',
    '200 g flour, plus extra for dusting': '200 g|flour',
    '100 g butter, plus 1 tbsp for greasing': '100 g|butter|+ 1 tbsp',
    '500 g de harina para pizza': '500 g|harina para pizza'
  },
  'loses the brackets of recipe plug-ins': {
    '2 carrots (, diced)': '2|carrots',
    '60 g carrots ((2 oz), washed)': '60 g|carrots|≈ 2 oz',
    '1 onion (- chopped)': '1|onion',
    '1 onion ((red) (optional))': '1|onion (red)|optional',
    '1 cup panko ([See Note 2])': '1 cup|panko',
    '2 lbs potatoes (peeled (see notes))*': '2 lbs|potatoes'
  },
  'keeps what decides the purchase': {
    '2 large eggs, beaten': '2|eggs|large',
    '2 ripe bananas, mashed': '2|bananas|ripe',
    '1 tsp oregano (dried)': '1 tsp|oregano (dried)',
    '50 g butter (melted, unsalted)': '50 g|butter, unsalted',
    '50 g coconut, desiccated': '50 g|coconut, desiccated',
    '50 g butter or margarine': '50 g|butter|or margarine',
    '1 l chicken or beef stock': '1 l|chicken stock|or beef stock',
    '1 tsp onion or garlic powder': '1 tsp|onion or garlic powder',
    '2 spring onions (scallions)': '2|spring onions',
    '2 egg yolks': '2|eggs',
    '1 tsp lemon zest': '1|lemon|lemon zest',
    '2 tbsp orange zest': '2|orange|orange zest',
    '1 tsp honey or maple syrup': '1 tsp|honey|or maple syrup',
    '100 g light or dark brown sugar': '100 g|light brown sugar|or dark brown sugar',
    '2 tbsp oil (peanut, canola)': '2 tbsp|oil|peanut, canola',
    '1 tsp Acme® Garlic Powder': '1 tsp|Garlic Powder|Acme®',
    '3 tbsp fish sauce (if using a salty brand, add less)': '3 tbsp|fish sauce|if using a salty brand, add less'
  },
  'has the amount that stood inside its name': {
    'juice of 1 lemon': '1|lemon',
    'finely grated zest and juice of half a lime': '0.5|lime',
    'sumo de 2 limões': '2|limões',
    '1 inch ginger': '1 inch|ginger',
    'juice of 1 lemon (about 2 tbsp)': '1|lemon|≈ 2 tbsp',
    '2-3 cm ginger': '3 cm|ginger',
    '2 x 500 g beef mince': '1000 g|beef mince',
    '0.33333334326744 cup milk': '0.333 cup|milk',
    'salt, about 1 tsp': '1 tsp|salt',
    'Optional: 2 cups spinach': '2 cups|spinach|optional'
  },
  'keeps a range of sizes out of its count': {
    '3- to 4-pound chicken': '1|chicken (3- to 4-pound)',
    '2 1/2- to 3-pound chicken': '1|chicken|2 1/2- to 3-pound',
    '8- to 10-inch tortillas': '1|tortillas (8- to 10-inch)',
    '2 1- to 2-pound lobsters': '2|lobsters (1- to 2-pound)'
  },
  'counts as one piece if its amount cannot be read': {
    'Olivenöl 3 EL': '1|Olivenöl 3 EL',
    '9 inch pie crust': '1|9 inch pie crust',
    '00 flour': '00 flour',
    '2% milk': '2% milk'
  },
  'is one item for each product': {
    '1 tsp each cumin and paprika': '1 tsp|cumin; 1 tsp|paprika',
    '1 tsp each ground cumin and coriander': '1 tsp|ground cumin; 1 tsp|ground coriander',
    '1 tsp each ground cumin and salt': '1 tsp|ground cumin; 1 tsp|salt',
    'salt and pepper': 'salt; pepper',
    'salt and pepper, white': 'salt; pepper, white',
    'cumin, salt, paprika': 'cumin; salt; paprika',
    'salt, butter': 'salt; butter',
    'salt, kosher': 'salt, kosher',
    'crisps, salt and vinegar': 'crisps, salt and vinegar',
    'sea salt & freshly ground black pepper, to taste': 'sea salt; ground black pepper',
    'salt and vinegar crisps': 'salt and vinegar crisps',
    '1 pepper, sliced': '1|peppers'
  }
}

describe('an ingredient', () => {
  for (const [title, cases] of Object.entries(CASES)) {
    test(title, () => {
      for (const [line, expected] of Object.entries(cases)) {
        assert.equal(readIngredients([line], 'en').entries.map(format).join('; '), expected, line)
        const pasted = parse(`Ingredients:\n1 kg rice\n${line}`).entries.slice(1)
        assert.equal(pasted.map(format).join('; '), expected, `pasted: ${line}`)
      }
    })
  }

  test('scales the amount that stood inside its name', () => {
    const { entries, doubts } = readIngredients(['juice of 1 lemon', '2 cm ginger'], 'en')
    assert.deepEqual(
      entries.map(entry => format(scaleIngredient(entry, 2, 'en'))),
      ['2|lemons', '4 cm|ginger']
    )
    assert.deepEqual(doubts, [])
  })

  test('stays one item if it is alone below its heading', () => {
    const { entries } = parse('Zutaten\n2 Eier\nFür den Belag:\n100 g Speck, durchwachsener', 'de')
    assert.deepEqual(entries.map(format), ['2|Eier', '100 g|Speck, durchwachsener'])
  })

  test('keeps a note that the user wrote below it', () => {
    const { entries } = parse('Serves 2\n2 onions\n  > chopped (for the soup)\n1 leek, sliced\n  > to taste')
    assert.deepEqual(entries.map(format), ['2|onions|chopped (for the soup)', '1|leek|to taste'])
  })

  test('keeps its preparation in the recipe', () => {
    const text = 'Soup\nServes 2\n50 g melted butter\n2 onions, finely chopped\nsalt and pepper'
    const parsed = parse(text)
    const { ingredients } = toRecipe(text, parsed, parsed.recipes?.[0] ?? assert.fail(text), 'en')
    assert.deepEqual(ingredients, ['50 g melted butter', '2 onions, finely chopped', 'salt', 'pepper'])
  })

  test('is in every kitchen if it is tap water, or a little plain salt or ground pepper', () => {
    const isStaple = (line: string, language = 'en') =>
      readIngredients([line], language).entries.every(entry => isInEveryKitchen(entry, language))
    for (const line of [
      '200 ml warm water',
      '1 tsp salt',
      'a pinch of sea salt',
      'black pepper',
      'sal e pimenta a gosto'
    ])
      assert.ok(isStaple(line), line)
    for (const line of ['1 l Wasser', '1 Prise Salz', 'Pfeffer aus der Mühle']) assert.ok(isStaple(line, 'de'), line)
    for (const line of ['1 kg salt', '2 cups salt', '1 pepper', 'celery salt', 'sparkling water', '2 bottles water'])
      assert.ok(!isStaple(line), line)
  })

  for (const language of LEXICON_LANGUAGES) {
    test(`keeps the name of every food in the ${language} lexicon`, () => {
      const aisles = AISLES.filter(aisle => !NON_FOOD.includes(aisle))
      // Oil for frying is oil, and a recipe's parmesan and onion are grated and minced at home.
      const changed = withVocabulary(language, () =>
        aisles
          .flatMap(aisle => listProductNames(language, aisle))
          .filter(
            name =>
              removePreparation(name, false) !== name &&
              !/^(?:óleo|aceite) para fr|^grated parmesan|^minced onion/.test(name)
          )
      )
      assert.deepEqual(changed, [])
    })
  }
})

describe('text that is no ingredient', () => {
  test('keeps its name outside a recipe', () => {
    const lines = ['minced garlic', 'juice of 1 lemon', 'salt and pepper', 'melted butter']
    assert.deepEqual(parse(lines.join('\n')).entries.map(format), lines)
    assert.deepEqual(parse('3 garlic cloves').entries.map(format), ['3|garlic cloves'])
  })

  test('is shopping below the method', () => {
    for (const gap of ['\n', '\n\n', '\nAlso:\n']) {
      const { entries, recipes = [] } = parse(`Ingredients\n2 leeks\nMethod\nBoil the leeks.${gap}bin bags\n2 l milk`)
      const described = entries.map(entry => [entry.name, recipes.some(recipe => isInRecipe(entry, recipe))])
      assert.deepEqual(
        described,
        [
          ['leeks', true],
          ['bin bags', false],
          ['milk', false]
        ],
        JSON.stringify(gap)
      )
    }
  })

  test('is a heading if it is underlined, or a bullet above indented checkboxes', () => {
    assert.deepEqual(parse('Friday\n------\nmilk\n\nSunday\n======\nbread').entries.map(format), [
      'milk|Friday',
      'bread|Sunday'
    ])
    assert.deepEqual(parse('- Party\n  - [ ] crisps\n  - [ ] cola').entries.map(format), ['crisps|Party', 'cola|Party'])
    assert.deepEqual(parse('Milk\nEggs\n-----\nBread').entries.map(format), ['Milk', 'Eggs', 'Bread'])
  })

  test('is left out if it is a picture', () => {
    assert.deepEqual(parse('![A bowl](a.jpg)\n2 leeks').entries.map(format), ['2|leeks'])
  })

  test('has no space before a name whose measure went into the note', () => {
    assert.equal(parse('(2 kg) 2 (2 kg)').entries[0]?.name, '2')
  })
})

describe('a text with several recipes', () => {
  const listTitles = (text: string, language?: string) => parse(text, language).recipes?.map(({ title }) => title)

  test('has one for each title', () => {
    for (const second of [
      '\nOmelette (serves 1)\n3 eggs',
      'Omelette (serves 1)\n3 eggs',
      'Omelette\nServes 1\n3 eggs',
      'Omelette\nIngredients\n3 eggs',
      'Method\nMix it all well.\nOmelette\nIngredients\n3 eggs'
    ]) {
      const text = `Pancakes\nServes 4\nIngredients\n300 ml milk\n${second}`
      assert.deepEqual(listTitles(text), ['Pancakes', 'Omelette'], text)
      assert.deepEqual(parse(text).entries.map(format), ['300 ml|milk', '3|eggs'], text)
    }
    const german = 'Pfannkuchen (für 4 Personen)\n2 Eier\n\nOmelett (für 1 Person)\n3 Eier'
    assert.deepEqual(listTitles(german, 'de'), ['Pfannkuchen', 'Omelett'])
  })

  test('doubts a line that may be a further title', () => {
    const { doubts } = parse('Pancakes\nServes 4\n300 ml milk\n\nOmelette\n3 eggs')
    assert.deepEqual(
      doubts.map(({ text, why }) => `${text} ${why.key}`),
      ['Omelette doubt.js.mayBeHeading']
    )
  })
})

describe('a typed line', () => {
  const read = (line: string, language?: string) => parse(line, language).entries.map(format).join('; ')

  test('keeps a bracket in its name only if that may be a kind or a size', () => {
    const lines = ['coffee beans (only if on offer)', 'plasters (urgent)', 'bread (the one with seeds)', 'milk (oat)']
    assert.deepEqual(
      lines.map(line => read(line)),
      ['coffee beans|only if on offer', 'plasters|urgent', 'bread|the one with seeds', 'milk (oat)']
    )
  })

  test('has its count between a name and a description, but not within a model’s name', () => {
    assert.equal(read('leite x6 sem lactose'), '6|leite sem lactose')
    assert.equal(read('BMW x5 wiper blades'), 'BMW x5 wiper blades')
  })

  test('has the price of an offer, and German cents', () => {
    const [pizzas] = parse('3 pizzas 2 for £5').entries
    assert.deepEqual([pizzas?.name, pizzas?.thousandths, pizzas?.price, pizzas?.pricePer], ['pizzas', 3000, 500, 2000])
    assert.equal(parse('Brötchen 35 ct', 'de').entries[0]?.price, 35)
    assert.equal(read('eggs 12 ct'), 'eggs 12 ct')
  })
})
