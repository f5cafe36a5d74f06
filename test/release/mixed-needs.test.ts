import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cook, cookNew, describeRows, takeOff } from '../helper/recipes.ts'
import { createTestList, forEachEngine, skipWithoutCommit, skipWithoutHaproxy } from '../helper.ts'
import { startEarlierCluster } from './cluster.ts'
import { toTestUser } from './household-data.ts'
import { RELEASE_1_3 } from './releases.ts'

forEachEngine('a row’s facts beside a server of release 1.3', engine => {
  const skip = skipWithoutCommit(RELEASE_1_3.commit) ?? skipWithoutHaproxy() ?? false
  test('let it edit and undo, and count no longer than they are true', { skip }, async t => {
    const { database, servers, run, signUp, replaceServer } = await startEarlierCluster(t, engine, RELEASE_1_3)
    const { client, token } = await signUp()
    await run(['migrate'])
    const [current, old] = [await replaceServer(servers[0]), servers[1]]
    const user = await toTestUser(database, client, token)
    user.moveTo(current)
    const list = await createTestList(user)
    const getVersion = async () => ((await user.api.get(list.apiPath)).json() as { version: number }).version
    await list.type('flour £1.20\n4 eggs\nmilk £1.45')
    const cake = await cookNew(list, 'Cake', '25 g flour', '2 eggs')
    const added = await getVersion()

    user.moveTo(old)
    await list.undo(added)
    assert.deepEqual(await describeRows(list), ['1 flour = 1.2', '1 milk = 1.45', '4 eggs'])
    await list.edit('milk', { quantity: 2, unit: 'l', price: 0.6, pricePer: 1 })
    user.moveTo(current)
    assert.equal(await takeOff(list, cake), undefined)
    await list.edit('milk', { quantity: 3 })
    await cook(list, cake)
    assert.deepEqual(await describeRows(list), ['1 flour (+ 25 g) = 1.2', '3 l milk = 1.8', '6 eggs'])

    user.moveTo(old)
    await list.edit('eggs', { quantity: 8 })
    const cleared = await list.buy('milk')
    user.moveTo(current)
    const takenOff = (await takeOff(list, cake)) && (await getVersion())
    assert.deepEqual(await describeRows(list), ['1 flour = 1.2', '6 eggs'])

    user.moveTo(old)
    await list.undo(Number(takenOff))
    await list.undo(cleared)
    for (const path of ['/', '/historico', '/habituais']) await list.getPage(path)
    user.moveTo(current)
    // The undo has restored the marks but not the shares, so the rows no longer know what the cake added.
    assert.match(String(await takeOff(list, cake)), /Left alone/)
    assert.deepEqual(await describeRows(list), ['1 flour (+ 25 g) = 1.2', '3 l milk = 1.8', '8 eggs'])
  })
})
