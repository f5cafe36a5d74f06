import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cook, describeRows, getRecipes, keepRecipe, LASAGNE, PANCAKES, readRowRecipes } from '../helper/recipes.ts'
import { createTestList, forEachEngine, skipWithoutCommit, skipWithoutHaproxy } from '../helper.ts'
import { startEarlierCluster } from './cluster.ts'
import { toTestUser } from './household-data.ts'
import { RELEASE_1_2 } from './releases.ts'

forEachEngine('recipes beside a server of release 1.2', engine => {
  const skip = skipWithoutCommit(RELEASE_1_2.commit) ?? skipWithoutHaproxy() ?? false
  test('survive its writes, and it can add and undo their items', { skip }, async t => {
    const { database, servers, run, signUp, replaceServer } = await startEarlierCluster(t, engine, RELEASE_1_2)
    const { client, token } = await signUp()
    await run(['migrate'])
    const current = await replaceServer(servers[0])
    const user = await toTestUser(database, client, token)
    user.moveTo(current)
    const list = await createTestList(user)
    await cook(list, (await keepRecipe(list)).id, { picked: ['0', '1'] })
    await cook(list, (await keepRecipe(list, LASAGNE)).id, { picked: ['0', '1'] })
    const addition = await list.getPage()
    const fields = {
      entry: '- 2 eggs',
      chosen: JSON.stringify([['eggs', 2000, '', '', '', '', false, null, null, '']]),
      recipes: JSON.stringify([{ title: PANCAKES.title, items: [0], chosenServings: null, unchecked: [] }]),
      operation: 'from-a-new-page'
    }

    user.moveTo(servers[1])
    await list.pressMessageButton(/Anular/, addition)
    await list.edit('flour', { note: 'strong' })
    await user.post(`${list.base}/`, fields)
    for (const path of ['/', '/historico', '/habituais']) await list.getPage(path)

    user.moveTo(current)
    await user.post(`${list.base}/`, fields)
    assert.deepEqual(await describeRows(list), ['2 eggs', '200 g flour (strong)', '300 ml milk'])
    assert.equal(readRowRecipes(await list.getPage()).flour, 'para Sunday pancakes')
    assert.equal((await getRecipes(list)).length, 2)
  })
})
