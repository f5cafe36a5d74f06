// A cluster of the previous release, and the write load under which it is upgraded.

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import type { TestServer } from '../helper/test-server.ts'
import {
  buildAddItemFormFields,
  buildWebHaproxyConfig,
  CLI_PATH,
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  eventually,
  installEarlierRelease,
  registerTestCleanup,
  runCliInChildProcess,
  scaledTimeout,
  sleepMs,
  startTestHaproxy,
  startTestServerProcess,
  type TestCleanupScope,
  type TestClient,
  type TestDatabaseEngine,
  type TestResponse,
  waitUntilServersAlternate
} from '../helper.ts'
import { RELEASE_1_4 } from './releases.ts'
import { callApiInReleaseTest } from './sample-data.ts'

/** Starts two servers of release 1.4 behind HAProxy. `run` runs a command, by default of the current release. */
export async function startEarlierCluster(t: TestCleanupScope, engine: TestDatabaseEngine) {
  const oldCli = await installEarlierRelease(RELEASE_1_4.commit)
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
  const startOldServer = () => startTestServerProcess(t, env, { cli: oldCli })
  const servers = await Promise.all([startOldServer(), startOldServer()])
  // As docs/upgrading.md advises, the server that is replaced first serves the assets: an old one lacks the new scripts.
  const assetRule = `use-server ${servers[0].name} if { path_beg /static/ }\n`
  const site = await startTestHaproxy(t, listener => buildWebHaproxyConfig(servers)(listener) + assetRule)
  await waitUntilServersAlternate(site)

  const signUp = async () => {
    const client = await createSignedInClient(t, site)
    const token = await run(['token', 'add', client.account.email, '--scope', 'write'], oldCli)
    return { client, token: token.trim() }
  }
  const replaceServer = async (server: TestServer) => {
    assert.equal(await server.stop(), 0)
    return startTestServerProcess(t, { ...env, PORT: String(server.port), SERVER_NAME: server.name })
  }
  return { oldCli, database, env, site, servers, run, signUp, replaceServer }
}

const THINK_MS = 50

/** Keeps adding items through the list page and the API, retrying each until a server responds without a 5xx. */
export function startWriting(t: TestCleanupScope, site: { url: string }, client: TestClient, token: string) {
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
  const apiWriter = write('program', async name => {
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
