import assert from 'node:assert/strict'
import { test } from 'node:test'
import { TestTaskApp } from '../helper/caldav.ts'
import { createTestList, forEachEngine, skipWithoutCommit, skipWithoutHaproxy } from '../helper.ts'
import { startEarlierCluster } from './cluster.ts'
import { toTestUser } from './household-data.ts'
import { RELEASE_1_2, RELEASE_1_3 } from './releases.ts'

forEachEngine('CalDAV beside a server of release 1.2', engine => {
  const skip = skipWithoutCommit(RELEASE_1_2.commit) ?? skipWithoutHaproxy() ?? false
  test('accepts its token, and syncs its writes without losing a to-do’s path or due date', { skip }, async t => {
    const { database, servers, run, signUp, replaceServer } = await startEarlierCluster(t, engine, RELEASE_1_2)
    const { client, token } = await signUp()
    await run(['migrate'])
    const current = await replaceServer(servers[0])
    const user = await toTestUser(database, client, token)
    user.moveTo(current)
    const list = await createTestList(user)
    const app = new TestTaskApp(list, token)
    const { href } = await app.update(await app.create('a', 'SUMMARY:milk'), { DUE: '20270105T100000Z' })
    await app.sync()

    user.moveTo(servers[1])
    await list.getPage('/historico')
    await list.add('tea')
    await list.edit('milk', { quantity: 2 })
    const cleared = await list.buy('milk')
    assert.deepEqual(await app.syncSummaries(), ['tea'])
    await list.undo(cleared)
    await app.sync()
    assert.match(app.cache.get(href)?.data ?? '', /SUMMARY:2 milk.*DUE:20270105T100000Z/s)
  })
})

test('a server of release 1.3 serves the to-dos of a divided tick alike, and can undo it', {
  skip: skipWithoutCommit(RELEASE_1_3.commit) ?? skipWithoutHaproxy() ?? false
}, async t => {
  const { database, servers, run, signUp, replaceServer } = await startEarlierCluster(t, 'sqlite', RELEASE_1_3)
  const { client, token } = await signUp()
  await run(['migrate'])
  const user = await toTestUser(database, client, token)
  user.moveTo(await replaceServer(servers[0]))
  const list = await createTestList(user)
  const app = new TestTaskApp(list, token)
  const cached = await app.create('a', 'SUMMARY:2 eggs')
  const raised = await list.edit('eggs', { quantity: 14 })
  await app.update(cached, { STATUS: 'COMPLETED' })
  assert.deepEqual(await app.syncSummaries(), ['12 eggs', '2 eggs'])

  user.moveTo(servers[1])
  const onOldServer = new TestTaskApp(list, token)
  await onOldServer.sync()
  assert.deepEqual(onOldServer.cache, app.cache)
  await list.getPage('/historico')
  await list.undo(raised + 1)
  assert.deepEqual(await app.syncSummaries(), ['14 eggs'])
})
