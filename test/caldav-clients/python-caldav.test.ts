import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { createTestList, createTestUser, setUpSuiteSite } from '../helper.ts'
import { assertItems, getCredentials, runClient, skipWithoutClient } from './clients.ts'

const SCRIPT = fileURLToPath(new URL('home-assistant.py', import.meta.url))

type Todo = Partial<Record<'uid' | 'summary' | 'status' | 'description' | 'due', string>>

describe('python-caldav, called as Home Assistant calls it', { skip: skipWithoutClient('python_caldav') }, () => {
  const site = setUpSuiteSite('sqlite')

  async function connect(t: TestContext) {
    const list = await createTestList(await createTestUser(t, site))
    const credentials = getCredentials(list)
    const run = async (action: 'poll' | 'add' | 'update' | 'delete', fields: Todo = {}): Promise<Todo[]> =>
      JSON.parse(
        await runClient('python_caldav', [SCRIPT], JSON.stringify({ credentials, list: 'Casa', action, fields }))
      )
    return { list, credentials, run }
  }

  test('adds, renames, annotates, ticks, unticks and deletes an item', async t => {
    const { list, run } = await connect(t)
    const [added] = await run('add', { summary: 'oranges 2kg', status: 'NEEDS-ACTION' })
    assert.equal(added?.summary, '2 kg oranges')
    await assertItems(list, ['2 kg oranges'])
    const edited = { ...added, summary: '3 maçãs', description: 'ripe, sweet', due: '2099-07-05' }
    assert.deepEqual(await run('update', edited), [edited])
    await run('update', { ...edited, status: 'COMPLETED' })
    await assertItems(list, ['✓ 3 maçãs (ripe, sweet)'])
    await run('update', edited)
    await assertItems(list, ['3 maçãs (ripe, sweet)'])
    assert.deepEqual(await run('delete', edited), [])
    await assertItems(list, [])
  })

  test('a tick from a stale cache buys what it saw, and keeps the newer note', async t => {
    const { list, run } = await connect(t)
    await list.add({ name: 'milk', note: 'whole' })
    const [cached] = await run('poll')
    await list.edit('milk', { quantity: 6, note: 'skimmed' })
    await run('update', { ...cached, status: 'COMPLETED' })
    await assertItems(list, ['✓ 1 milk (skimmed)', '5 milk (skimmed)'])
  })

  test('a date from a stale cache keeps the newer amounts, and a removal spares what is wanted again', async t => {
    const { list, run } = await connect(t)
    await list.add({ name: 'milk' })
    const [cached] = await run('poll')
    await list.edit('milk', { quantity: 6 })
    await list.type('3 tbsp milk')
    const [dated] = await run('update', { ...cached, due: '2099-07-05' })
    await assertItems(list, ['6 milk (+ 3 tbsp)'])
    await run('update', { ...dated, summary: 'milk' })
    await assertItems(list, ['1 milk (+ 3 tbsp)'])
    await list.edit('milk', { done: true })
    await list.type('2 milk')
    assert.equal((await run('delete', dated)).length, 1)
    await assertItems(list, ['2 milk'])
  })

  test('a tick by voice, which omits the note and the due date, keeps both', async t => {
    const { run } = await connect(t)
    const fields = { summary: 'milk', description: 'whole', due: '2099-07-05' }
    const [added] = await run('add', fields)
    const tick = { uid: added?.uid, summary: 'milk', status: 'COMPLETED' }
    assert.deepEqual(await run('update', tick), [{ ...fields, ...tick }])
  })

  test('a wrong password, or the account’s own, fails with the reason that Home Assistant recognises', async t => {
    const { list, credentials, run } = await connect(t)
    for (const password of ['wrong', list.user.account.password]) {
      credentials.password = password
      await assert.rejects(run('poll'), /^login failed: Unauthorized$/m)
    }
  })
})
