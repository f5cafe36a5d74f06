import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cp, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, type TestContext, test } from 'node:test'
import { TestTaskApp } from '../helper/caldav.ts'
import {
  createFakeRelease,
  createTestDatabase,
  createTestList,
  createTestUser,
  eventually,
  REPO_ROOT,
  startTestServerProcess
} from '../helper.ts'

/** Starts a server whose lexicons the test may change. */
async function startSite(t: TestContext) {
  const cli = await createFakeRelease(t, '9.0.0')
  const resources = join(cli, '../../resources')
  await rm(resources)
  await cp(join(REPO_ROOT, 'resources'), resources, { recursive: true })
  const database = await createTestDatabase(t, 'sqlite')
  const server = await startTestServerProcess(t, database.env, { cli })
  const user = await createTestUser(t, { database, server })
  const guess = async (name: string, language: string) => {
    const list = await createTestList(user)
    await user.api.post(`${list.apiPath}/add`, { text: name }, { headers: { 'accept-language': language } })
    return (await list.getItem(name)).aisle
  }
  return { german: join(resources, 'aisles/de'), database, user, guess }
}

describe('a further lexicon', () => {
  test('is not read until its language is used, and then only once', async t => {
    const { german, guess } = await startSite(t)
    assert.equal(await guess('Zzyzx', 'pt'), 'other')
    await writeFile(join(german, 'fish.txt'), 'Zzyzx\r\n')
    assert.equal(await guess('Zzyzx', 'de'), 'fish')
    await rm(german, { recursive: true })
    assert.equal(await guess('Vollkornbrot', 'de'), 'bakery')
  })

  test('is left out while its files are missing, and used once they are back', async t => {
    const { german, guess } = await startSite(t)
    await rename(german, `${german}.away`)
    assert.deepEqual([await guess('Vollkornbrot', 'de'), await guess('bread', 'de')], ['other', 'bakery'])
    await rename(`${german}.away`, german)
    assert.equal(await guess('Vollkornbrot', 'de'), 'bakery')
  })

  const needsPipes = { skip: process.platform === 'win32' && 'Windows has no named pipes in folders' }
  test('does not block the server while its storage hangs, also for a task app', needsPipes, async t => {
    const { german, database, user, guess } = await startSite(t)
    const pipe = join(german, 'fish.txt')
    await rm(pipe)
    execFileSync('mkfifo', [pipe])
    await database.query("update tokens set language = 'de'")
    const list = await createTestList(user)
    await new TestTaskApp(list).create('a', 'SUMMARY:Vollkornbrot')
    assert.equal((await list.getItem('Vollkornbrot')).aisle, 'other')
    await writeFile(pipe, 'Lachs\n')
    await eventually(async () => assert.equal(await guess('Vollkornbrot', 'de'), 'bakery'))
  })
})
