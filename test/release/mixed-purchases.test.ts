import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { listActionPairs, listFailingPairs, PAIR_LIMITS } from '../helper/action-pairs.ts'
import { describeRows } from '../helper/recipes.ts'
import {
  createTestDatabase,
  createTestList,
  createTestUser,
  extractVisibleText,
  installEarlierRelease,
  skipWithoutCommit,
  startTestServerProcess
} from '../helper.ts'
import { RELEASE_1_4 } from './releases.ts'

describe('purchases beside a server of release 1.4', { skip: skipWithoutCommit(RELEASE_1_4.commit) ?? false }, () => {
  async function startOldServer(t: TestContext) {
    const database = await createTestDatabase(t, 'sqlite')
    const cli = await installEarlierRelease(RELEASE_1_4.commit)
    return { database, server: await startTestServerProcess(t, { ...database.env, ...PAIR_LIMITS }, { cli }) }
  }

  test('the record has what it clears or adds again, and it can undo a tick that has divided a row', async t => {
    const old = await startOldServer(t)
    const current = await startTestServerProcess(t, old.database.env)
    const list = await createTestList(await createTestUser(t, old))
    await list.type('2 tea\n[x] 6 eggs')
    const cleared = await list.buy()
    await list.edit('tea', { done: true })
    await list.type('5 tea')
    const readPurchases = async () => {
      list.user.moveTo(current)
      const lines = (await list.getPage('/compras')).match(/<li>.*?<\/li>/gs) ?? []
      // Only what has left the basket is on record, and can be deleted.
      return extractVisibleText(lines.filter(line => line.includes('name="purchase"')).join()).match(/\w+ \(\d\)/g)
    }
    assert.deepEqual(await readPurchases(), ['eggs (6)', 'tea (2)'])

    const done = (await list.getItem('tea')).id
    const { version } = (await list.user.postJson(`${list.base}/marcar`, { done, saw: '3000 ' })).json() as {
      version: number
    }
    list.user.moveTo(old.server)
    assert.deepEqual(await describeRows(list), ['2 tea', '3 tea'])
    await list.getPage('/historico')
    for (const undone of [version, cleared]) await list.undo(undone)
    assert.deepEqual(await describeRows(list), ['5 tea', '6 eggs'])
    assert.deepEqual(await readPurchases(), ['tea (2)'])
  })

  test('the ledger of all pairs of actions finds that release’s faults', async t => {
    const pairs = listActionPairs()
    const failures = await listFailingPairs(t, await startOldServer(t), pairs)
    const wrongAmounts = failures.filter(line => line.includes('"toBuy"'))
    t.diagnostic(`${failures.length} of ${pairs.length} pairs fail, ${wrongAmounts.length} of them with wrong amounts`)
    assert.ok(wrongAmounts.some(line => line.startsWith('to buy: page tick, then page raise')))
  })
})
