import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  buildAddItemFormFields,
  CLI_PATH,
  cloneDatabaseViaBackup,
  forEachEngine,
  shareFirstListViaForms,
  skipWithoutCommit,
  skipWithoutDumpProgram,
  skipWithoutHaproxy,
  startTestServerProcess,
  TestClient
} from '../helper.ts'
import { startEarlierCluster, startWriting } from './cluster.ts'
import { RELEASE_1_4 } from './releases.ts'
import {
  addItemsWithUnusualNames,
  callApiInReleaseTest,
  createSampleLists,
  fetchAccountTestSnapshot,
  omitNewlyAddedProperties
} from './sample-data.ts'

/** Typed text whose reading may change between releases. Its retry must be recognised however it is read. */
const TYPED_TEXTS = [
  '2 tbsp olive oil\n1/3 cup milk',
  'nappies size 4 £10\nfiambre £8.99/kg',
  'Serves 4\n1 large onion\n2 leeks (300 g)',
  '3 limes\n2 tins tomatoes'
]

forEachEngine('a rolling upgrade from release 1.4', engine => {
  const skip = skipWithoutCommit(RELEASE_1_4.commit) ?? skipWithoutDumpProgram(engine) ?? skipWithoutHaproxy() ?? false
  test('preserves data, backups, open pages and API retries, and loses no concurrent write', { skip }, async t => {
    const { oldCli, database, env, site, servers, run, signUp, replaceServer } = await startEarlierCluster(t, engine)
    const [ana, rui, writer] = [await signUp(), await signUp(), await signUp()]
    await addItemsWithUnusualNames(ana.client)
    await createSampleLists(site, ana.token)
    const key = randomUUID()
    const addSalt = async () =>
      (await callApiInReleaseTest(site, ana.token, 'POST', '/lists/first/items', { name: 'Sal' }, key)).json()
    const salt = await addSalt()
    await ana.client.get('/carrinho/')
    const typedForms = TYPED_TEXTS.map(entry => ({
      csrf_token: buildAddItemFormFields(ana.client).csrf_token ?? '',
      operation: randomUUID(),
      entry
    }))
    const sendTypedForms = async () => {
      for (const form of typedForms)
        assert.equal((await ana.client.postRaw('/carrinho/', form)).status, 303, form.entry)
    }
    await sendTypedForms()
    await ana.client.get('/carrinho/')
    const openForm = buildAddItemFormFields(ana.client, { tipo: 'Ovos' })
    const readAll = async (server: { url: string }) => {
      for (const { client } of [ana, rui]) client.moveTo(server)
      return [
        await fetchAccountTestSnapshot(ana.client, ana.token),
        await fetchAccountTestSnapshot(rui.client, rui.token)
      ]
    }
    const before = await readAll(site)
    assert.ok(before[0]?.pictures?.length)
    const backup = await cloneDatabaseViaBackup(t, database, oldCli)

    const writing = startWriting(t, site, writer.client, writer.token)
    await writing.waitForProgress()
    await run(['migrate'])
    await writing.waitForProgress()
    for (const server of servers) {
      await replaceServer(server)
      await writing.waitForProgress()
    }
    assert.doesNotMatch(await run(['migrate']), /held back/)
    await writing.stop()
    t.diagnostic(`${writing.written.length} written, ${writing.failures.length} retries`)
    assert.deepEqual(writing.failures, [])
    assert.deepEqual((await writer.client.items()).map(({ tipo }) => tipo).sort(), writing.written.sort())

    assert.deepEqual(
      omitNewlyAddedProperties(salt, await addSalt()),
      salt,
      'retrying an API request sent to the old release returns the same response'
    )
    await sendTypedForms()
    await ana.client.get('/carrinho/')
    assert.deepEqual(omitNewlyAddedProperties(before, await readAll(site)), before)
    await new TestClient(t, site).login(ana.client.account)
    for (let attempt = 1; attempt <= 2; attempt++) {
      assert.equal((await ana.client.postRaw('/carrinho/', openForm)).status, 303)
    }
    assert.equal((await ana.client.items()).filter(({ tipo }) => tipo === 'Ovos').length, 1)

    // Roll back after the new release has shared a list.
    await shareFirstListViaForms(ana.client, rui.client)
    await run(['migrate'], oldCli)
    await readAll(await startTestServerProcess(t, env, { cli: oldCli }))
    assert.equal((await ana.client.addItem({ tipo: 'Mel' })).status, 303)
    assert.equal((await ana.client.get('/carrinho/historico')).status, 200)

    await run(['migrate'], CLI_PATH, backup)
    assert.deepEqual(
      omitNewlyAddedProperties(before, await readAll(await startTestServerProcess(t, { ...env, ...backup.env }))),
      before
    )
  })
})
