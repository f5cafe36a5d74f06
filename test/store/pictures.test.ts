import assert from 'node:assert/strict'
import { readFile, rename, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { openFiles } from '../../src/files/files.ts'
import { ownList } from '../../src/lists/access.ts'
import { hashesIn } from '../../src/lists/pictures/hashes.ts'
import { pictureRules } from '../../src/lists/pictures/service.ts'
import { sweep } from '../../src/lists/pictures/sweep.ts'
import { sharingRules } from '../../src/lists/sharing/service.ts'
import { family, versionOf } from '../helper/list-fixtures.ts'
import { cases, filesIn, folderOfFiles, forEachEngine, hashOf, photo, sessionSecret } from '../helper.ts'

const DAY_MS = 24 * 60 * 60_000

forEachEngine('pictures and their files', engine => {
  const { site, one, two, listWith, item } = family(engine)
  const folder = folderOfFiles()
  const open = () => openFiles({ path: folder, isOwn: true, limitMs: 60_000 }, { changed() {}, damaged() {} })
  /** Two web servers on one folder. */
  const files = [open(), open()] as const
  after(() => {
    for (const each of files) each.close()
  })
  const rulesOn = (server: 0 | 1) => pictureRules(site.stores[server], files[server])
  const sweepOn = (server: 0 | 1) => sweep(site.stores[server], files[server], { whole: true })

  const pathOf = (hash: string) => join(folder, hash.slice(0, 2), hash)
  const makeOld = async () => {
    const then = new Date(Date.now() - 2 * DAY_MS)
    for (const name of await filesIn(folder)) await utimes(join(folder, name.slice(0, 2), name), then, then)
  }
  const addPhoto = async (where: Parameters<typeof item>[0], id: number, sent?: Buffer, server: 0 | 1 = 0) => {
    const outcome = await rulesOn(server).add(site.works[server], where, id, sent ?? (await photo()))
    assert.ok('hash' in outcome && outcome.hash, JSON.stringify(outcome))
    return { hash: outcome.hash, version: outcome.version }
  }
  const isWhole = async (hash: string) => hashOf(await readFile(pathOf(hash))) === hash

  test('a file that a row names is never swept, however old; one that none names is, after a day', async () => {
    const { where, ids } = await listWith('iogurte')
    const { hash } = await addPhoto(where, ids[0] as number)
    const orphan = (await files[0].keep([Buffer.from('of a write that failed')]))[0] ?? ''
    assert.equal(await sweepOn(1), 0)
    assert.ok((await filesIn(folder)).includes(orphan), 'not yet')
    await makeOld()
    assert.equal(await sweepOn(1), 1)
    const left = await filesIn(folder)
    assert.ok(left.includes(hash) && !left.includes(orphan))
    assert.ok(await isWhole(hash))
    // What a writer left that died is no file; what a sweep left that died is put back where it is named, and taken away else.
    await rename(pathOf(hash), `${pathOf(hash)}.aside`)
    await writeFile(`${pathOf(hash)}.0123456789ab.draft`, 'half')
    assert.ok(await files[1].read(hash), 'read all the same')
    await makeOld()
    await sweepOn(0)
    assert.ok(await files[1].read(hash))
    assert.ok(!(await filesIn(folder)).some(name => name.endsWith('.draft')))
  })

  test('a picture that was taken off is kept as long as that can be undone, and then forgotten', async () => {
    const { where, ids } = await listWith('leite')
    const id = ids[0] as number
    const { hash } = await addPhoto(where, id)
    const rows = () => site.database.query(`select unnamed_since from pictures where hash = '${hash}'`)
    const removed = await rulesOn(0).remove(one.db, where, id, hash)
    await sweepOn(0)
    assert.notEqual((await rows())[0]?.unnamed_since, null)
    // Of long ago by its row, and of today by its history.
    await site.database.query(`update pictures set unnamed_since = 1 where hash = '${hash}'`)
    await sweepOn(1)
    assert.equal((await rows()).length, 1)
    const undone = await two.history.undo(two.db, where, versionOf(removed))
    assert.equal(undone.status, 'done')
    assert.deepEqual(hashesIn((await item(where, id)).pictures), [hash])
    await sweepOn(1)
    assert.equal((await rows())[0]?.unnamed_since, null)

    await rulesOn(0).remove(one.db, where, id, hash)
    await sweepOn(0)
    await site.database.query(`update pictures set unnamed_since = 1 where hash = '${hash}'`)
    await site.database.query(`update changes set at = 1 where detail like '%${hash}%'`)
    await makeOld()
    await sweepOn(1)
    assert.deepEqual(await rows(), [])
    assert.ok(!(await filesIn(folder)).includes(hash))
  })

  test('the same picture is added while it is swept: whoever was told that it is there finds it', async () => {
    const { where, ids } = await listWith(...Array.from({ length: cases(12) }, (_, n) => `artigo ${n}`))
    const sent = await photo({ width: 60, height: 40 })
    for (const id of ids) {
      const { hash } = await addPhoto(where, id, sent)
      // Nobody's, and old: what a sweep looks for. And just then somebody adds it.
      await rulesOn(0).remove(one.db, where, id, hash)
      await site.database.query(`delete from pictures where hash = '${hash}'`)
      await makeOld()
      const [added] = await Promise.all([addPhoto(where, id, sent, 1), sweepOn(0), sweepOn(1)])
      assert.equal(added.hash, hash)
      assert.ok(await files[0].read(hash), 'the file is there')
      await sweepOn(0)
      assert.ok(await isWhole(hash))
    }
  })

  test('a sweep does not delete a new upload that another server’s sweep has just set aside', async () => {
    const content = Buffer.from('uploaded again during two sweeps')
    const [hash = ''] = await files[0].keep([content])
    await makeOld()
    assert.deepEqual(await files[0].setAside([hash], DAY_MS), [hash])
    await files[1].keep([content])
    // The first step of the other sweep, which has not yet seen that the file is new.
    await rename(pathOf(hash), `${pathOf(hash)}.aside`)
    await files[0].takeAway([hash], [], DAY_MS)
    assert.ok(await files[1].read(hash), 'the upload was deleted')
    assert.ok(await isWhole(hash))
  })

  test('two devices add one each to an item that has room for one: the item has three', async () => {
    const { where, ids } = await listWith('pão')
    const id = ids[0] as number
    await addPhoto(where, id)
    await addPhoto(where, id)
    const sent = await Promise.all([photo(), photo()])
    const outcomes = await Promise.all(
      sent.map((bytes, n) => rulesOn(n as 0 | 1).add(site.works[n as 0 | 1], where, id, bytes))
    )
    assert.deepEqual(outcomes.map(({ status }) => status).sort(), ['done', 'tooManyPictures'])
    assert.equal(hashesIn((await item(where, id)).pictures).length, 3)
  })

  test('pictures move with their item, are copied with it, and last when it is merged', async () => {
    const { where, ids } = await listWith('queijo')
    const id = ids[0] as number
    const { hash } = await addPhoto(where, id)
    const made = await one.lists.make(one.db, where.ownerId, { name: 'Outra' })
    assert.ok('listId' in made)
    const other = ownList(where.ownerId, made.listId)
    assert.equal((await one.carts.copy(one.db, where, [id], other.id)).status, 'done')
    const copied = (await two.carts.view(two.db, other))?.items[0]
    assert.deepEqual(hashesIn(copied?.pictures), [hash])
    assert.ok(await rulesOn(1).fileOf(two.db, other, hash, false))
    // More of it on the other list: what is there stays, and what comes fills it up; undone, it is as it was.
    const { hash: second } = await addPhoto(where, id)
    const { hash: own } = await addPhoto(other, copied?.id as number)
    const merged = await one.carts.copy(one.db, where, [id], other.id, undefined, { merge: true })
    assert.deepEqual(hashesIn((await item(other, copied?.id as number)).pictures), [hash, own, second])
    assert.equal((await two.history.undo(two.db, other, versionOf(merged))).status, 'done')
    assert.deepEqual(hashesIn((await item(other, copied?.id as number)).pictures), [hash, own])
    const stranger = ownList(await site.addAccount(), made.listId)
    assert.equal(await rulesOn(1).fileOf(two.db, stranger, hash, false), undefined)
    assert.equal((await one.carts.move(one.db, where, [id], other.id)).status, 'done')
    assert.deepEqual(hashesIn((await item(other, id)).pictures), [hash, second])
  })

  test('an item that is brought back after its list was handed over has its picture', async () => {
    const { where, ids } = await listWith('queijo')
    const { hash } = await addPhoto(where, ids[0] as number)
    const removed = await one.carts.removeItems(one.db, where, ids)
    assert.ok('listId' in removed)
    const { listId, version } = removed
    const accountId = await site.addAccount()
    await one.store.members.add(one.db, { listId, accountId, role: 'writer', joinedAt: 1 })
    await sharingRules(one.store, [sessionSecret]).handOver(one.db, where, accountId)
    const theirs = ownList(accountId, listId)
    assert.equal((await one.history.undo(one.db, theirs, version)).status, 'done')
    assert.equal(await rulesOn(0).fileOf(one.db, theirs, hash, false), hash)
  })
})
