import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import {
  buildAddItemFormFields,
  CLI_PATH,
  cloneDatabaseViaBackup,
  forEachEngine,
  runCliInChildProcess,
  shareFirstListViaForms,
  skipWithoutCommit,
  skipWithoutDumpProgram,
  skipWithoutHaproxy,
  startTestServerProcess,
  TestClient
} from '../helper.ts'
import { startEarlierCluster, startWriting } from './cluster.ts'
import { EARLIER_RELEASES, RELEASE_1_0, RELEASE_1_1, RELEASE_1_2, RELEASE_1_3 } from './releases.ts'
import {
  addItemsWithUnusualNames,
  callApiInReleaseTest,
  createSampleLists,
  fetchAccountTestSnapshot,
  omitNewlyAddedProperties
} from './sample-data.ts'

/** Text that a release read differently, or accepted although it is now an error. */
const REINTERPRETED_TEXTS = new Map([
  [RELEASE_1_0, ['2 tbsp olive oil\n1/3 cup milk', '3 iogurtes 0,35€', 'vale 1,299€']],
  [RELEASE_1_1, ['nappies size 4 £10', '12 eggs £2.80', 'fiambre £8.99/kg', 'Lemon drizzle:\n2 dz limões', 'pão 89p']],
  [RELEASE_1_2, ['milk', '2 l milk', 'crisps (150 g bag) £1.50', 'Serves 4\n1 large onion\n2 leeks (300 g)']],
  [RELEASE_1_3, ['limes\n6 limes', 'loo roll\ntoilet roll', '3 tomatoes\n2 tins tomatoes', '- crisps (150 g bag)']]
])

for (const release of EARLIER_RELEASES) {
  const { commit, hasApi } = release
  forEachEngine(`a rolling upgrade from ${commit}`, engine => {
    const skip = skipWithoutCommit(commit) ?? skipWithoutDumpProgram(engine) ?? skipWithoutHaproxy() ?? false
    test('preserves data, backups, open pages and API retries, and loses no concurrent write', { skip }, async t => {
      const { oldCli, database, env, site, servers, run, signUp, replaceServer } = await startEarlierCluster(
        t,
        engine,
        release
      )
      const [ana, rui, writer] = [await signUp(), await signUp(), await signUp()]
      await addItemsWithUnusualNames(ana.client)
      if (ana.token) await createSampleLists(site, ana.token)
      const key = randomUUID()
      const addSalt = async () =>
        ana.token &&
        (await callApiInReleaseTest(site, ana.token, 'POST', '/lists/first/items', { name: 'Sal' }, key)).json()
      const salt = await addSalt()
      await ana.client.get('/carrinho/')
      const typedForms = (REINTERPRETED_TEXTS.get(release) ?? []).map(entry => ({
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
      if (hasApi) assert.ok(before[0]?.pictures?.length)
      const backup = await cloneDatabaseViaBackup(t, database, hasApi ? oldCli : CLI_PATH)

      const writing = startWriting(t, site, writer.client, writer.token)
      await writing.waitForProgress()
      await run(['migrate'])
      if (hasApi) await writing.waitForProgress()
      for (const server of servers) {
        await replaceServer(server)
        await writing.waitForProgress()
      }
      assert.doesNotMatch(await run(['migrate']), /held back/)
      await writing.stop()
      t.diagnostic(`${writing.written.length} written, ${writing.failures.length} retries`)
      if (hasApi) assert.deepEqual(writing.failures, [])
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

      // Roll back after sharing a list, which releases before 1.0 do not support.
      await shareFirstListViaForms(ana.client, rui.client)
      const downgrade = await runCliInChildProcess(['migrate'], env, '', oldCli)
      assert.equal(downgrade.code, hasApi ? 0 : 1, downgrade.stderr)
      if (hasApi) {
        await readAll(await startTestServerProcess(t, env, { cli: oldCli }))
        assert.equal((await ana.client.addItem({ tipo: 'Mel' })).status, 303)
        assert.equal((await ana.client.get('/carrinho/historico')).status, 200)
      }

      await run(['migrate'], CLI_PATH, backup)
      assert.deepEqual(
        omitNewlyAddedProperties(before, await readAll(await startTestServerProcess(t, { ...env, ...backup.env }))),
        before
      )
    })
  })
}
