import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { test } from 'node:test'
import { shareFirstListViaForms } from '../helper/invitations.ts'
import {
  buildAddItemFormFields,
  buildWebHaproxyConfig,
  CLI_PATH,
  cloneDatabaseViaBackup,
  createSignedInBrowser,
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  installEarlierRelease,
  registerTestCleanup,
  runCliInChildProcess,
  scaledTimeout,
  skipWithoutCommit,
  skipWithoutDumpProgram,
  skipWithoutHaproxy,
  sleepMs,
  startTestHaproxy,
  startTestServerProcess,
  TestBrowser,
  type TestCleanupScope,
  type TestResponse,
  waitUntilServersAlternate
} from '../helper.ts'
import { EARLIER_RELEASES } from './releases.ts'
import {
  addItemsWithUnusualNames,
  callApiInReleaseTest,
  createSampleLists,
  fetchAccountTestSnapshot,
  omitNewlyAddedProperties
} from './sample-data.ts'

const THINK_MS = 50

/** Keeps adding items through the list page and the API, retrying each until a server responds without a 5xx. */
function startWriting(t: TestCleanupScope, site: { url: string }, client: TestBrowser, token: string | undefined) {
  const written: string[] = []
  const failures: string[] = []
  let isStopped = false
  registerTestCleanup(t, () => {
    isStopped = true
  })
  const sendWithRetry = async (send: () => Promise<TestResponse>): Promise<TestResponse> => {
    while (true) {
      const response = await send().catch((error: Error) => ({ status: 0, text: error.message }))
      if (response.status > 0 && response.status < 500) return response as TestResponse
      failures.push(`${response.status} ${response.text.slice(0, 200)}`)
      assert.ok(!isStopped, failures.at(-1))
      await sleepMs(THINK_MS)
    }
  }
  const write = async (name: string, prepare: (tipo: string) => Promise<() => Promise<TestResponse>>) => {
    for (let n = 1; !isStopped; n++) {
      const tipo = `${name} ${n}`
      const { status, text } = await sendWithRetry(await prepare(tipo))
      assert.ok([201, 303].includes(status), `${tipo}: ${status} ${text}`)
      written.push(tipo)
      await sleepMs(THINK_MS)
    }
  }
  const pageWriter = write('page', async tipo => {
    await sendWithRetry(() => client.get('/carrinho/'))
    const form = buildAddItemFormFields(client, { tipo })
    return () => client.postRaw('/carrinho/', form)
  })
  const apiWriter =
    token === undefined
      ? undefined
      : write('program', async name => {
          const key = randomUUID()
          return () => callApiInReleaseTest(site, token, 'POST', '/lists/first/items', { name }, key)
        })
  const finished = Promise.all([pageWriter, apiWriter])
  finished.catch(() => {})
  return {
    written,
    failures,
    async waitForProgress() {
      const target = written.length + 10
      await eventually(() => assert.ok(written.length >= target, `${written.length} of ${target} written`))
    },
    stop() {
      isStopped = true
      return finished
    }
  }
}

for (const { commit, hasApi, hasSharing } of EARLIER_RELEASES) {
  forEachEngine(`a rolling upgrade from ${commit}`, engine => {
    const skip = skipWithoutCommit(commit) ?? skipWithoutDumpProgram(engine) ?? skipWithoutHaproxy() ?? false
    test('preserves data, backups, open pages and API retries, and loses no concurrent write', { skip }, async t => {
      const oldCli = await installEarlierRelease(commit)
      const database = await createTestDatabase(t, engine, { migrate: false })
      const files = await createTempFolder(t)
      const timeouts = {
        DB_CONNECT_MS: scaledTimeout(5000),
        DB_STATEMENT_MS: scaledTimeout(5000),
        DB_REQUEST_MS: scaledTimeout(15_000)
      }
      const env = { ...database.env, ...timeouts, FILES_DIR: files, DRAIN_MS: '1000' }
      const run = async (args: string[], cliPath = CLI_PATH, targetDatabase = database) => {
        const { code, stdout, stderr } = await runCliInChildProcess(
          args,
          { ...targetDatabase.env, ...timeouts },
          '',
          cliPath
        )
        assert.equal(code, 0, stderr)
        return stdout
      }
      await run(['migrate'], oldCli)
      const servers = await Promise.all([1, 2].map(() => startTestServerProcess(t, env, { cli: oldCli })))
      const site = await startTestHaproxy(t, buildWebHaproxyConfig(servers))
      await waitUntilServersAlternate(site)

      const signUp = async () => {
        const client = await createSignedInBrowser(t, site)
        const token = hasApi && (await run(['token', 'add', client.account.email, '--scope', 'write'], oldCli))
        return { client, token: token ? token.trim() : undefined }
      }
      const [ana, rui, writer] = [await signUp(), await signUp(), await signUp()]
      await addItemsWithUnusualNames(ana.client)
      if (ana.token) await createSampleLists(site, ana.token)
      const key = randomUUID()
      const addSalt = async () =>
        ana.token &&
        (await callApiInReleaseTest(site, ana.token, 'POST', '/lists/first/items', { name: 'Sal' }, key)).json()
      const salt = await addSalt()
      await ana.client.get('/carrinho/')
      // Release 1.0 read these lines differently, or accepted what is now an error.
      const typedForms = (hasSharing ? ['2 tbsp olive oil\n1/3 cup milk', '3 iogurtes 0,35€', 'vale 1,299€'] : []).map(
        entry => ({
          csrf_token: buildAddItemFormFields(ana.client).csrf_token ?? '',
          operation: randomUUID(),
          entry
        })
      )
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
        assert.equal(await server.stop(), 0)
        await startTestServerProcess(t, { ...env, PORT: String(server.port), SERVER_NAME: server.name })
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
      await new TestBrowser(t, site).login(ana.client.account)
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
