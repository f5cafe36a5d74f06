import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { AddressInfo } from 'node:net'
import type { FastifyInstance } from 'fastify'
import './light-hashes.mjs'
import { freshDatabase, type TestDatabase } from './databases.ts'
import type { Engine } from './engines.ts'
import { type Env, root, serverEnv } from './processes.ts'
import { request } from './requests.ts'
import { defer, type Scope } from './scope.ts'
import type { TestServer } from './servers.ts'
import { eventually, withinMs } from './timeouts.ts'

type Built = typeof import('../../src/server.ts') & typeof import('../../src/config/config.ts')

/** What `npm run build` made, as web servers with a process of their own run it. */
const built = async (): Promise<Built> => ({
  ...(await import(`${root}/dist/server.js`)),
  ...(await import(`${root}/dist/config.js`))
})

/** A web server in this process, which nobody can kill. */
export async function startHere(t: Scope, env: Env): Promise<TestServer> {
  const { openSite, readConfig } = await built()
  const name = env.SERVER_NAME ?? 'web-here'
  const logs: string[] = []
  const config = readConfig({ ...serverEnv, ...env, SERVER_NAME: name })
  const { app, lifecycle, close } = await openSite(config, { write: line => void logs.push(line.trimEnd()) })
  let closed: Promise<null> | undefined
  const end = () => {
    closed ??= close().then(() => null)
    return closed
  }
  defer(t, end)
  await app.listen({ host: '127.0.0.1', port: 0 })
  lifecycle.serving()
  const { port } = app.server.address() as AddressInfo
  const url = `http://127.0.0.1:${port}`
  await eventually(async () => assert.equal((await request(`${url}/health/ready`)).status, 200), {
    withinMs: withinMs.start
  })
  return {
    url,
    port,
    name,
    logs,
    get process(): never {
      throw new Error('it runs in the process of the tests')
    },
    get ended(): never {
      throw new Error('it runs in the process of the tests')
    },
    stop: end,
    kill: async () => void (await end())
  }
}

/** Starts an in-process server on a new database. `made` receives the Fastify instance before it has any route. */
export async function serveHere(
  t: Scope,
  made: (app: FastifyInstance) => void,
  env: Env = {},
  engine: Engine = 'sqlite'
): Promise<{ url: string; database: TestDatabase }> {
  const database = await freshDatabase(t, engine)
  const tell = (message: unknown) => made((message as { fastify: FastifyInstance }).fastify)
  subscribe('fastify.initialization', tell)
  try {
    const { url } = await startHere(t, { ...database.env, LOGIN_LIMIT: '10000', API_LIMIT: '100000', ...env })
    return { url, database }
  } finally {
    unsubscribe('fastify.initialization', tell)
  }
}
