import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { createTestList, createTestUser, setUpSuiteSite } from '../helper.ts'
import { assertItems, skipWithoutClient } from './clients.ts'
import { connectVdirsyncer } from './vdirsyncer.ts'

describe('vdirsyncer', { skip: skipWithoutClient('vdirsyncer') }, () => {
  const site = setUpSuiteSite('sqlite')

  async function connect(t: TestContext) {
    const list = await createTestList(await createTestUser(t, site))
    await list.add('bread', 'milk', 'rice')
    const local = await connectVdirsyncer(t, list)
    await local.run('sync')
    return { list, local }
  }

  test('discovers a list from the site’s URL, and downloads its name, items and changes', async t => {
    const { list, local } = await connect(t)
    await local.run('metasync')
    assert.deepEqual([local.readListName(), local.readSummaries()], ['Casa', ['bread', 'milk', 'rice']])
    await list.buy('bread')
    await list.edit('milk', { quantity: 2, done: true })
    await list.add('maçãs')
    await local.run('sync')
    assert.deepEqual(local.readSummaries(), ['maçãs', 'rice', '✓ 2 milk'])
  })

  test('uploads its changes, and takes the server’s wording at the next sync', async t => {
    const { list, local } = await connect(t)
    // For a UID with `@`, as todoman writes them, vdirsyncer chooses another resource name.
    local.add('oranges 2kg', '1@laptop')
    local.edit('milk', { SUMMARY: '3 yoghurts', DESCRIPTION: 'plain' })
    local.edit('rice', { STATUS: 'COMPLETED' })
    local.remove('bread')
    await local.run('sync')
    await assertItems(list, ['2 kg oranges', '3 yoghurts (plain)', '✓ 1 rice'])
    await local.run('sync')
    assert.deepEqual(local.readSummaries(), ['2 kg oranges', '3 yoghurts', '✓ rice'])
    // A PUT returns no ETag, so before that second sync another edit would count as a conflict.
    local.edit('rice', { STATUS: 'NEEDS-ACTION' })
    await local.run('sync')
    await assertItems(list, ['2 kg oranges', '3 yoghurts (plain)', '1 rice'])
  })
})
