import assert from 'node:assert/strict'
import { readFile, rename, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { openFileStore } from '../../src/files/files.ts'
import { createOwnerListAccess } from '../../src/lists/access.ts'
import { isSuccess } from '../../src/lists/changes/results.ts'
import { createPictureService } from '../../src/lists/pictures/service.ts'
import { sweepUnusedPictures } from '../../src/lists/pictures/sweep.ts'
import { createSharingService } from '../../src/lists/sharing/service.ts'
import { parsePictureHashes } from '../../src/model/items/picture-hashes.ts'
import { assertAppliedAndGetVersion, createListHelpers } from '../helper/list-services.ts'
import {
  createTempPictureFolder,
  forEachEngine,
  generateTestJpeg,
  hashTestPicture,
  listPictureFileNames,
  reduceCaseCountInQuickRun,
  setUpSuiteSite,
  TEST_SESSION_SECRET
} from '../helper.ts'

const DAY_MS = 24 * 60 * 60_000

forEachEngine('pictures and their files', engine => {
  const site = setUpSuiteSite(engine, { server: 'none' })
  const { deviceA, deviceB, createAccountWithItems, getItem } = createListHelpers(site)
  const folder = createTempPictureFolder()
  const openSharedFolder = () =>
    openFileStore({ path: folder, isOwn: true, limitMs: 60_000 }, { onStatusChange() {}, onCorruptFile() {} })
  /** Two web servers that share one folder. */
  const files = [openSharedFolder(), openSharedFolder()] as const
  after(() => {
    for (const fileStore of files) fileStore.close()
  })
  const pictureServiceOn = (server: 0 | 1) => createPictureService(site.stores[server], files[server])
  const sweepOn = (server: 0 | 1, daysLater = 0) =>
    sweepUnusedPictures(site.stores[server], files[server], { whole: true, now: Date.now() + daysLater * DAY_MS })

  const filePath = (hash: string) => join(folder, hash.slice(0, 2), hash)
  const ageFiles = async () => {
    const twoDaysAgo = new Date(Date.now() - 2 * DAY_MS)
    for (const name of await listPictureFileNames(folder))
      await utimes(join(folder, name.slice(0, 2), name), twoDaysAgo, twoDaysAgo)
  }
  const addPhoto = async (where: Parameters<typeof getItem>[0], id: number, jpeg?: Buffer, server: 0 | 1 = 0) => {
    const outcome = await pictureServiceOn(server).add(
      site.dbSessions[server],
      where,
      id,
      jpeg ?? (await generateTestJpeg())
    )
    assert.ok(isSuccess(outcome) && outcome.hash, JSON.stringify(outcome))
    return { hash: outcome.hash, version: outcome.version }
  }
  const isIntact = async (hash: string) => hashTestPicture(await readFile(filePath(hash))) === hash

  test('the sweep never deletes a referenced file, and deletes an unreferenced one 31 days after finding it', async () => {
    const { access, ids } = await createAccountWithItems('iogurte')
    const { hash } = await addPhoto(access, ids[0] as number)
    const orphan = (await files[0].write([Buffer.from('of a write that failed')]))[0] ?? ''
    await ageFiles()
    assert.equal(await sweepOn(1, 100), 0, 'the age of the file does not count')
    assert.equal(await sweepOn(0, 130.9), 0)
    assert.ok(await files[1].read(orphan))
    assert.equal(await sweepOn(1, 131), 1)
    const remaining = await listPictureFileNames(folder)
    assert.ok(remaining.includes(hash) && !remaining.includes(orphan))
    assert.ok(await isIntact(hash))
    // Leftovers of crashes: a writer's draft is deleted, and a file that a sweep set aside is restored if it is
    // referenced.
    await rename(filePath(hash), `${filePath(hash)}.aside`)
    await writeFile(`${filePath(hash)}.0123456789ab.draft`, 'half')
    assert.ok(await files[1].read(hash), 'a file that was set aside is still readable')
    await ageFiles()
    await sweepOn(0)
    assert.ok(await files[1].read(hash))
    assert.ok(!(await listPictureFileNames(folder)).some(name => name.endsWith('.draft')))
  })

  test('a removed picture is kept while the removal can be undone, and then deleted', async () => {
    const { access, ids } = await createAccountWithItems('leite')
    const id = ids[0] as number
    const { hash } = await addPhoto(access, id)
    const rows = () => site.database.query(`select unnamed_since from pictures where hash = '${hash}'`)
    const removed = await pictureServiceOn(0).remove(deviceA.db, access, id, hash)
    await sweepOn(0)
    assert.notEqual((await rows())[0]?.unnamed_since, null)
    // The row looks long unreferenced, but a recent change still refers to the picture.
    await site.database.query(`update pictures set unnamed_since = 1 where hash = '${hash}'`)
    await sweepOn(1)
    assert.equal((await rows()).length, 1)
    const undone = await deviceB.history.undo(deviceB.db, access, assertAppliedAndGetVersion(removed))
    assert.equal(undone.status, 'applied')
    assert.deepEqual(parsePictureHashes((await getItem(access, id)).pictures), [hash])
    await sweepOn(1)
    assert.equal((await rows())[0]?.unnamed_since, null)

    await pictureServiceOn(0).remove(deviceA.db, access, id, hash)
    await sweepOn(0)
    await site.database.query(`update pictures set unnamed_since = 1 where hash = '${hash}'`)
    await site.database.query(`update changes set at = 1 where detail like '%${hash}%'`)
    await ageFiles()
    await sweepOn(1)
    assert.deepEqual(await rows(), [])
    assert.ok(await isIntact(hash))
    await sweepOn(0, 31)
    assert.ok(!(await listPictureFileNames(folder)).includes(hash))
  })

  test('a picture that is uploaded again during a sweep is not lost', async () => {
    const { access, ids } = await createAccountWithItems(
      ...Array.from({ length: reduceCaseCountInQuickRun(12) }, (_, n) => `artigo ${n}`)
    )
    const jpeg = await generateTestJpeg({ width: 60, height: 40 })
    for (const id of ids) {
      const { hash } = await addPhoto(access, id, jpeg)
      // Make the file old and unreferenced, so that the sweep targets it, and then upload it concurrently.
      await pictureServiceOn(0).remove(deviceA.db, access, id, hash)
      await site.database.query(`delete from pictures where hash = '${hash}'`)
      await ageFiles()
      await sweepOn(0)
      const [added] = await Promise.all([addPhoto(access, id, jpeg, 1), sweepOn(0, 31), sweepOn(1, 31)])
      assert.equal(added.hash, hash)
      assert.ok(await files[0].read(hash), 'the file exists')
      await sweepOn(0)
      assert.ok(await isIntact(hash))
    }
  })

  test('a sweep does not delete a new upload that another server’s sweep has just set aside', async () => {
    const content = Buffer.from('uploaded again during two sweeps')
    const [hash = ''] = await files[0].write([content])
    await ageFiles()
    assert.deepEqual(await files[0].setAside([hash], DAY_MS), [hash])
    await files[1].write([content])
    // The first step of the other sweep, which has not yet seen that the file is new.
    await rename(filePath(hash), `${filePath(hash)}.aside`)
    await files[0].finishSweep([hash], [], DAY_MS)
    assert.ok(await files[1].read(hash), 'the upload was deleted')
    assert.ok(await isIntact(hash))
  })

  test("two concurrent uploads for an item's last free slot leave it with three pictures", async () => {
    const { access, ids } = await createAccountWithItems('pão')
    const id = ids[0] as number
    await addPhoto(access, id)
    await addPhoto(access, id)
    const jpegs = await Promise.all([generateTestJpeg(), generateTestJpeg()])
    const outcomes = await Promise.all(
      jpegs.map((bytes, n) => pictureServiceOn(n as 0 | 1).add(site.dbSessions[n as 0 | 1], access, id, bytes))
    )
    assert.deepEqual(outcomes.map(({ status }) => status).sort(), ['applied', 'tooManyPictures'])
    assert.equal(parsePictureHashes((await getItem(access, id)).pictures).length, 3)
  })

  test('pictures follow their item through a move, a copy and a merge', async () => {
    const { access, ids } = await createAccountWithItems('queijo')
    const id = ids[0] as number
    const { hash } = await addPhoto(access, id)
    const created = await deviceA.lists.create(deviceA.db, access.ownerId, { name: 'Outra' })
    assert.ok(isSuccess(created))
    const other = createOwnerListAccess(access.ownerId, created.listId)
    assert.equal((await deviceA.itemService.copy(deviceA.db, access, [id], other.id)).status, 'applied')
    const copied = (await deviceB.itemService.findListView(deviceB.db, other))?.items[0]
    assert.deepEqual(parsePictureHashes(copied?.pictures), [hash])
    assert.ok(await pictureServiceOn(1).findFileName(deviceB.db, other, hash, false))
    // Merging keeps the target's pictures and appends the new ones. Undo restores the earlier set.
    const { hash: second } = await addPhoto(access, id)
    const { hash: otherHash } = await addPhoto(other, copied?.id as number)
    const merged = await deviceA.itemService.copy(deviceA.db, access, [id], other.id, undefined, { merge: true })
    assert.deepEqual(parsePictureHashes((await getItem(other, copied?.id as number)).pictures), [
      hash,
      otherHash,
      second
    ])
    assert.equal((await deviceB.history.undo(deviceB.db, other, assertAppliedAndGetVersion(merged))).status, 'applied')
    assert.deepEqual(parsePictureHashes((await getItem(other, copied?.id as number)).pictures), [hash, otherHash])
    const otherAccount = createOwnerListAccess(await site.addAccount(), created.listId)
    assert.equal(await pictureServiceOn(1).findFileName(deviceB.db, otherAccount, hash, false), undefined)
    assert.equal((await deviceA.itemService.move(deviceA.db, access, [id], other.id)).status, 'applied')
    assert.deepEqual(parsePictureHashes((await getItem(other, id)).pictures), [hash, second])
  })

  test('an item restored after its list changed owner keeps its picture', async () => {
    const { access, ids } = await createAccountWithItems('queijo')
    const { hash } = await addPhoto(access, ids[0] as number)
    const removed = await deviceA.itemService.removeItems(deviceA.db, access, ids)
    assert.ok(isSuccess(removed))
    const { listId, version } = removed
    const accountId = await site.addAccount()
    await deviceA.store.members.add(deviceA.db, { listId, accountId, role: 'writer', joinedAt: 1, historyStart: 0 })
    await createSharingService(deviceA.store, [TEST_SESSION_SECRET]).handOver(deviceA.db, access, accountId)
    const newOwnerAccess = createOwnerListAccess(accountId, listId)
    assert.equal((await deviceA.history.undo(deviceA.db, newOwnerAccess, version)).status, 'applied')
    assert.equal(await pictureServiceOn(0).findFileName(deviceA.db, newOwnerAccess, hash, false), hash)
  })
})
