import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { AddressInfo } from 'node:net'
import type { FastifyInstance } from 'fastify'
import './light-hashes.mjs'
import { createTestDatabase, type TestDatabase } from './databases.ts'
import type { TestDatabaseEngine } from './engines.ts'
import { forgetOpenApiDocument } from './openapi.ts'
import { DEFAULT_TEST_SERVER_ENV, isCoverageRun, type TestEnvVariables } from './processes.ts'
import { sendTestRequest } from './requests.ts'
import { registerTestCleanup, type TestCleanupScope } from './scope.ts'
import type { TestServer } from './test-server.ts'
import { eventually, TIMEOUTS } from './timeouts.ts'

type ServerModules = typeof import('../../src/server.ts') & typeof import('../../src/config/config.ts')

/** Imports the output of `npm run build`, which is the code that servers in their own process run. */
const importBuild = async (): Promise<ServerModules> => ({
  ...(await import(import.meta.resolve('../../dist/server.js'))),
  ...(await import(import.meta.resolve('../../dist/config.js')))
})

const importSource = async (): Promise<ServerModules> => ({
  ...(await import('../../src/server.ts')),
  ...(await import('../../src/config/config.ts'))
})

/** Starts a web server inside the test process. It cannot be signalled: `kill` closes it gracefully. */
export async function startInProcessServer(t: TestCleanupScope, env: TestEnvVariables): Promise<TestServer> {
  const { createWebServer, readConfig } = await (isCoverageRun ? importSource() : importBuild())
  const name = env.SERVER_NAME ?? 'web-here'
  const logs: string[] = []
  const config = readConfig({ ...DEFAULT_TEST_SERVER_ENV, ...env, SERVER_NAME: name })
  const { app, serverState, close } = await createWebServer(config, { write: line => void logs.push(line.trimEnd()) })
  let closed: Promise<null> | undefined
  const stop = () => {
    closed ??= close().then(() => null)
    return closed
  }
  registerTestCleanup(t, stop)
  await app.listen({ host: '127.0.0.1', port: 0 })
  serverState.markServing()
  const { port } = app.server.address() as AddressInfo
  const url = `http://127.0.0.1:${port}`
  forgetOpenApiDocument(url)
  await eventually(async () => assert.equal((await sendTestRequest(`${url}/health/ready`)).status, 200), {
    timeoutMs: TIMEOUTS.start
  })
  return {
    url,
    port,
    name,
    logs,
    get process(): never {
      throw new Error('an in-process server has no child process')
    },
    get exited(): never {
      throw new Error('an in-process server has no exit code')
    },
    stop,
    kill: async () => void (await stop())
  }
}

/**
 * Starts an in-process server on a new database. `onInstance` receives the Fastify instance before it has any route.
 */
export async function startInProcessServerWithNewDb(
  t: TestCleanupScope,
  onInstance: (app: FastifyInstance) => void,
  env: TestEnvVariables = {},
  engine: TestDatabaseEngine = 'sqlite'
): Promise<{ url: string; database: TestDatabase }> {
  const database = await createTestDatabase(t, engine)
  const onInitialization = (message: unknown) => onInstance((message as { fastify: FastifyInstance }).fastify)
  subscribe('fastify.initialization', onInitialization)
  try {
    const { url } = await startInProcessServer(t, {
      ...database.env,
      LOGIN_LIMIT: '10000',
      ...env
    })
    return { url, database }
  } finally {
    unsubscribe('fastify.initialization', onInitialization)
  }
}
