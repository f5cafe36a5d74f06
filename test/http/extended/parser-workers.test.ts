import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { request as sendHttpRequest } from 'node:http'
import { type TestContext, test } from 'node:test'
import { MAX_IMPORT_BYTES, MAX_IMPORTED_EXPORT_BYTES } from '../../../src/model/limits.ts'
import { startMockRecipeSite } from '../../helper/recipe-site.ts'
import {
  buildBlankNumbersWorkbook,
  buildRowXml,
  buildSheetXml,
  buildSparseWorkbook,
  buildWorkbook
} from '../../helper/workbooks.ts'
import {
  assertProblemResponse,
  createTestDatabase,
  createTestUser,
  eventually,
  needsOwnProcess,
  scaledTimeout,
  startTestServerProcess,
  type TestEnvVariables,
  type TestUser
} from '../../helper.ts'

const getChildrenPath = (pid = process.pid) => `/proc/${pid}/task/${pid}/children`
const needsProcfs = existsSync(getChildrenPath()) ? needsOwnProcess : { skip: 'needs /proc to find the worker' }
const SMALL_WORKBOOK = buildWorkbook({ sheets: [buildSheetXml(buildRowXml('milk'))] })

const preview = ({ api }: TestUser, raw: Buffer) =>
  api.post('/import?preview=true', undefined, {
    raw,
    headers: { 'content-type': 'application/octet-stream', 'accept-language': 'en' }
  })

async function startSite(t: TestContext, env: TestEnvVariables = {}) {
  const database = await createTestDatabase(t, 'sqlite')
  const server = await startTestServerProcess(t, { ...database.env, ...env })

  /** Freezes the server's parser, as input that takes forever would. Returns a function that kills it. */
  async function freezeWorker(): Promise<() => void> {
    let pid = 0
    await eventually(() => {
      const children = readFileSync(getChildrenPath(server.process.pid), 'utf8').match(/\d+/g) ?? []
      pid = Number(children.find(child => readFileSync(`/proc/${child}/cmdline`).includes('--max-old-space-size')))
      assert.ok(pid > 0)
    })
    process.kill(pid, 'SIGSTOP')
    return () => process.kill(pid, 'SIGKILL')
  }
  const site = { database, server }
  return { server, freezeWorker, ana: await createTestUser(t, site), rui: await createTestUser(t, site) }
}

test(
  'four sparse workbooks at once are rejected, and a server with a small heap survives',
  needsOwnProcess,
  async t => {
    const { ana, rui } = await startSite(t, { NODE_OPTIONS: '--max-old-space-size=128' })
    const file = buildSparseWorkbook(50)
    for (const response of await Promise.all([ana, ana, rui, rui].map(user => preview(user, file)))) {
      assert.equal(response.status, 400)
      assert.match(response.text, /more than 100,?000 lines/)
    }
  }
)

test('one account’s slow files do not hold up another account’s import', needsProcfs, async t => {
  const { ana, rui, freezeWorker } = await startSite(t)
  const file = buildBlankNumbersWorkbook(100_000, 600)
  const slow = [preview(ana, file), preview(ana, file)]
  const kill = await freezeWorker()
  assert.equal((await Promise.race([preview(rui, SMALL_WORKBOOK), ...slow]).finally(kill)).status, 200)
  assert.match((await Promise.race(slow)).text, /too complex/)
  await Promise.all(slow)
})

test('one account’s slow pages do not hold up another account’s link', needsProcfs, async t => {
  const mock = await startMockRecipeSite(t)
  const { ana, rui, freezeWorker } = await startSite(t, { ...mock.env, DB_REQUEST_MS: scaledTimeout(20_000) })
  const url = mock.serve('<i>'.repeat(500) + '</b>'.repeat(1_000_000))
  const slow = ana.api.post('/recipes/read', { url })
  const kill = await freezeWorker()
  const waiting = [1, 2].map(() => ana.api.post('/recipes/read', { url: mock.serveRecipe() }))
  assert.equal((await rui.api.post('/recipes/read', { url: mock.serveRecipe() }).finally(kill)).status, 200)
  assertProblemResponse(await slow, 502, 'page_too_large')
  await Promise.all(waiting)
})

test('one account’s unfinished uploads leave room for another account’s', needsOwnProcess, async t => {
  const { ana, rui, server } = await startSite(t)
  const statuses: unknown[] = []
  const uploads = [MAX_IMPORTED_EXPORT_BYTES, 2 * MAX_IMPORT_BYTES].map(length => {
    const headers = {
      authorization: `Bearer ${ana.api.token}`,
      'content-type': 'text/plain',
      'content-length': length,
      'idempotency-key': `upload-${length}`
    }
    const request = sendHttpRequest(`${server.url}/api/v1/import`, { method: 'POST', headers }, ({ statusCode }) =>
      statuses.push(statusCode)
    )
    request.on('error', () => {}).write('milk')
    return request
  })
  try {
    await eventually(() => assert.deepEqual(statuses, [503]))
    assert.equal((await preview(rui, Buffer.from('milk'))).status, 200)
  } finally {
    for (const upload of uploads) upload.destroy()
  }
})
