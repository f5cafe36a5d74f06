/** The scenarios of `npm run bench -- stalls` in which one addition brings many recipes to a list that keeps many. */
import { MAX_INGREDIENTS, MAX_RECIPE_LINK_LENGTH } from '../src/model/limits.ts'
import { measureSteps, type Scenario, type Site } from './stall-site.ts'

const LINK = 'https://example.org/'

/** @param buildNames returns the title and link of a kept or added recipe */
async function measureAddition(
  { app, ana }: Site,
  counts: Record<'kept' | 'added', number>,
  buildNames: (index: number, isKept: boolean) => { title: string; url?: string }
) {
  for (let n = 0; n < counts.kept; n++) {
    const ingredients = Array.from({ length: MAX_INGREDIENTS }, (_, line) => `${n} ${line} `.padEnd(68, 'x'))
    await ana.post('/lists/first/recipes', { ...buildNames(n, true), ingredients })
  }
  const recipes = Array.from({ length: counts.added }, (_, n) => ({
    items: [],
    unchecked: [],
    recipe: { ...buildNames(n, false), ingredients: [`a${n}`] }
  }))
  const chosen = recipes.map(() => ['a', 1000, '', '', '', '', false, null, null])
  const fields = { entry: 'a', chosen: JSON.stringify(chosen), recipes: JSON.stringify(recipes) }
  return measureSteps(app, {
    addition: () => ana.postForm('/carrinho/', fields),
    'page of recipes': () => ana.getPage('/carrinho/receitas'),
    'recipes in the API': () => ana.get('/lists/first/recipes')
  })
}

export const RECIPE_SCENARIOS: Record<string, Scenario> = {
  'many recipes beside kept ones with their title': (site, scale) =>
    measureAddition(site, { kept: 20 * scale, added: 20 * scale }, () => ({ title: 'Soup' })),
  'many recipes beside kept ones with long titles and links': (site, scale) =>
    measureAddition(site, { kept: 10 * scale, added: 20 * scale }, (n, isKept) =>
      isKept
        ? { title: `${n}${'\ufdfa'.repeat(130)}`, url: `${LINK}${n}?`.padEnd(MAX_RECIPE_LINK_LENGTH, 'a&') }
        : { title: `R${n}`, url: LINK }
    )
}
