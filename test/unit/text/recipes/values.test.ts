import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { formatItemQuantityLabel } from '../../../../src/model/amounts/quantity.ts'
import { parseQuickEntryText } from '../../../../src/text/entries.ts'
import { toRecipe } from '../../../../src/text/exports/recipe.ts'
import { readIngredients } from '../../../../src/text/recipes/ingredients.ts'
import { listScalingDoubts, scaleIngredient } from '../../../../src/text/recipes/scaling.ts'

/** Returns the title, servings and ingredients of each recipe in a text. */
function findRecipes(text: string): string[] {
  const parsed = parseQuickEntryText(text)
  assert.ok(parsed.ok, text)
  const recipes = (parsed.recipes ?? []).map(range => toRecipe(text, parsed, range, 'en'))
  return recipes.map(({ title, servings, ingredients }) => `${title}|${servings ?? ''}|${ingredients.join('; ')}`)
}

const TEXTS: Record<string, Record<string, string[]>> = {
  'has its servings, wherever they are stated': {
    '200 g flour\n2 eggs\nServes 4': ['|4|200 g flour; 2 eggs'],
    'Ingredients (serves 4):\n2 eggs': ['|4|2 eggs'],
    'Ingredientes para 4 pessoas:\n2 ovos': ['|4|2 ovos'],
    'Ingredients for 4:\n2 eggs': ['|4|2 eggs'],
    'Sopa\nRaciones: 4\n2 cebollas': ['Sopa|4|2 cebollas'],
    'Soup\nPrep: 10 min | Serves 4-6\n2 leeks': ['Soup|4|2 leeks'],
    '# Pancakes (serves 4)\n- 2 eggs': ['Pancakes|4|2 eggs'],
    'Pancakes\n200 g flour\n2 eggs\nServes 4': ['Pancakes|4|200 g flour; 2 eggs'],
    '# Cake\nIngredients:\n2 eggs\nMethod:\n1. Mix it all well together.\nServes 8': ['Cake|8|2 eggs'],
    'Soup\nPrep time: 10 minutes\n2 leeks': ['Soup||2 leeks']
  },
  'has no staple as its title': {
    'Salt\n2 eggs\n1 l milk\nServes 4': ['|4|Salt; 2 eggs; 1 l milk'],
    'Azeite\n2 cebolas\n3 ovos\nPara 4 pessoas': ['|4|Azeite; 2 cebolas; 3 ovos']
  },
  'shares no servings with another': {
    'Flan\n2 eggs\n1 l milk\nServes 4\n\nSoup\n2 leeks\nServes 2': ['Flan|4|2 eggs; 1 l milk', 'Soup|2|2 leeks'],
    'Pancakes\nServes 4\n2 eggs\n\nSoup\nServes 2\n2 leeks': ['Pancakes|4|2 eggs', 'Soup|2|2 leeks'],
    'Serves 4\n2 eggs\nServes 2\n2 leeks': ['|4|2 eggs', '|2|2 leeks'],
    '2 eggs\nServes 4\n\n2 leeks\nServes 2': ['|4|2 eggs', '|2|2 leeks'],
    '# A\nServes 4\n2 eggs\n\n# B\n2 leeks\nServes 2': ['A|4|2 eggs', 'B|2|2 leeks']
  },
  'does not include the items beside it': {
    '2 kg oranges\n\n# Soup\nServes 2\n2 leeks': ['Soup|2|2 leeks'],
    '2 eggs\nServes 4\n\n2 kg oranges': ['|4|2 eggs'],
    'Soup\nServes 2\n2 leeks\n\n@Lidl:\nbatteries': ['Soup|2|2 leeks']
  },
  'is known by its measures, unless they are few': {
    '1 tsp oregano\n2 eggs, 100 g sugar\nsalt to taste': ['||1 tsp oregano; 2 eggs; 100 g sugar; salt to taste'],
    '2 l milk\nbread\n200 g ham, sliced': [],
    'milk\n200 g ham, sliced\n200 g cheese, grated': [],
    'milk\nbread\n1 tsp salt\neggs\nham': [],
    'Party for 10:\ncrisps\ncola': []
  }
}

describe('a recipe in a text', () => {
  for (const [title, cases] of Object.entries(TEXTS)) {
    test(title, () => {
      for (const [text, expected] of Object.entries(cases)) assert.deepEqual(findRecipes(text), expected, text)
    })
  }

  test('has a doubt about a title that may be its first ingredient', () => {
    const listDoubts = (text: string) => {
      const parsed = parseQuickEntryText(text)
      return parsed.ok && parsed.doubts.map(({ why }) => why.key)
    }
    assert.deepEqual(listDoubts('Nutmeg\n2 eggs\n1 l milk\nServes 4'), ['doubt.js.mayBeIngredient'])
    assert.deepEqual(listDoubts('Flan\n\n2 eggs\n1 l milk\nServes 4'), [])
  })

  test('is needed to restate a count, and a bracket that contradicts a measure is a size', () => {
    const parsed = parseQuickEntryText('6 yoghurts (125 g)\n2 l milk (1 l)')
    assert.deepEqual(parsed.ok && parsed.entries.map(({ name }) => name), ['yoghurts (125 g)', 'milk (1 l)'])
  })

  test('takes a lone link as its own, and not as an item', () => {
    const parsed = parseQuickEntryText('Soup\nServes 2\n2 leeks\nSource: https://a.example/soup')
    assert.ok(parsed.ok)
    assert.deepEqual([parsed.entries.length, parsed.recipes?.[0]?.url], [1, 'https://a.example/soup'])
  })
})

/** Returns an ingredient's amount, name and note for twice the servings, and `?` if it has a doubt. */
function double(line: string): string {
  const [entry = assert.fail(line)] = readIngredients([line], 'en').entries
  const { thousandths, unit, name, note } = scaleIngredient(entry, 2, 'en')
  const doubt = listScalingDoubts(entry, 2).length > 0 && '?'
  return [formatItemQuantityLabel(thousandths, unit, 'en'), name, ...note.split('\n'), doubt].filter(Boolean).join('|')
}

const INGREDIENTS: Record<string, Record<string, string>> = {
  'has its restated amount scaled, and out of its name': {
    '2 onions (300 g)': '4|onions|≈ 600 g',
    '2 large onions (about 300g), chopped': '4|onions|large|≈ 600 g',
    '3 tomatoes (about 1 pound)': '6|tomatoes|≈ 2 pounds',
    '12 slices cheddar (6 oz)': '24 slices|cheddar|≈ 12 oz',
    '2 cebolas (cerca de 300 g)': '4|cebolas|≈ 600 g',
    '1 cup (240 ml) milk, warmed': '2 cups|milk|≈ 480 ml',
    '½ cup (1 stick) plus 2 tbsp butter': '1 cup|butter|≈ 2 sticks|+ 4 tbsp',
    '1 lb 4 oz beef': '2.5 lbs|beef'
  },
  'keeps the size of its containers and pieces': {
    '3 tins tomatoes (400 g)': '6 tins|tomatoes (400 g)',
    '2 x 400g tins tomatoes': '4 tins|tomatoes (400 g)',
    '400g tin of tomatoes': '2 tins|tomatoes (400 g)',
    '1 pot yoghurt (150 g)': '2 pots|yoghurt (150 g)',
    '1 brik de nata (200 ml)': '2 briks|nata (200 ml)',
    '1 pack yeast (7 g)': '2 packs|yeast (7 g)',
    '2 steaks (150 g each)': '4|steaks (150 g each)',
    '8 6-inch tortillas': '16|tortillas (6-inch)',
    '1 lb beef, cut into 2 cm cubes': '2 lbs|beef'
  },
  'is a doubt if a second amount stays': {
    '500 g potatoes (about 3)': '1000 g|potatoes|about 3|?',
    '3 eggs + 1 yolk': '6|eggs + 1 yolk|?',
    '800 g tomatoes (2 x 400 g)': '1600 g|tomatoes|2 x 400 g|?',
    '4 (6 oz) salmon fillets': '8|salmon fillets (6 oz)|?'
  },
  'changes only in its amounts': { 'salt to taste': 'salt', 'juice of 2 limes': '4|limes' }
}

describe('an ingredient for twice the servings', () => {
  for (const [title, cases] of Object.entries(INGREDIENTS)) {
    test(title, () => {
      for (const [line, expected] of Object.entries(cases)) assert.equal(double(line), expected)
    })
  }
})

test('a scaled amount is rounded to whole grams and pieces, unless the recipe uses only a part of one', () => {
  for (const [line, factor, expected] of [
    ['250 g rice', 1 / 3, '83 g'],
    ['500 g rice', 25, '12.5 kg'],
    ['⅓ cup oil', 3, '1 cup'],
    ['3 eggs', 0.75, '3'],
    ['3 cloves garlic, crushed', 0.5, '2 cloves'],
    ['½ lemon', 0.5, '¼'],
    ['½ lemon', 3, '2']
  ] as const) {
    const [entry = assert.fail(line)] = readIngredients([line], 'en').entries
    const { thousandths, unit } = scaleIngredient(entry, factor, 'en')
    assert.equal(formatItemQuantityLabel(thousandths, unit, 'en'), expected, line)
  }
})
