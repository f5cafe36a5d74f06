import assert from 'node:assert/strict'
import { test } from 'node:test'
import { recipeQueries } from '../../src/lists/recipes/queries.ts'
import { buildItem, createListHelpers } from '../helper/list-services.ts'
import { forEachEngine, setUpSuiteSite } from '../helper.ts'

forEachEngine('an addition with several recipes', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, createAccountWithItems } = createListHelpers(site)

  test('reads the kept recipes once, and keeps each different recipe once', async t => {
    const { access } = await createAccountWithItems()
    const soup = { title: 'Soup', url: 'https://example.org/soup', servings: null, ingredients: ['1 leek'] }
    const recipes = [
      soup,
      { ...soup, title: 'Same link', url: `${soup.url}?utm_source=app` },
      { ...soup, url: '' },
      { ...soup, title: 'Other servings', servings: 2 },
      { ...soup, title: 'Other title', url: '' }
    ].map(recipe => ({ recipe, items: [], chosenServings: null, unchecked: [] }))
    const reads = (['findAll', 'findSummaries'] as const).map(name => t.mock.method(recipeQueries, name))
    const addition = { items: [buildItem('leek')], ifListed: 'addUp', recipes } as const
    for (const key of ['new', 'kept']) await deviceA.itemService.add(deviceA.db, access, addition, { key })

    assert.equal(reads.flatMap(({ mock }) => mock.calls).length, 2)
    const kept = await recipeQueries.findAll(deviceA.db, access)
    assert.deepEqual(kept.map(({ title }) => title).sort(), ['Other servings', 'Other title', 'Soup'])
  })
})
