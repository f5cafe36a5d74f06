import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import {
  FIRST_LIST_URL_PATH,
  type PreparedWorkloadWrite,
  ScrapedItemPage,
  ScrapedListPage
} from '../../lab/workload/list-page.ts'
import { RecordingBrowserSession } from '../../lab/workload/session.ts'
import { parseWriteResultFromResponse } from '../../lab/workload/write-result.ts'
import { startTestServer } from '../helper/site.ts'
import { createTestDatabase } from '../helper.ts'

/** Signs up a simulated customer on a real server, and adds one item. */
async function setUp(t: TestContext, hasScripts: boolean) {
  const server = await startTestServer(t, (await createTestDatabase(t, 'sqlite')).env)
  const options = { site: server.url, run: 'r1', customers: 1, perList: 1, prefix: 'c', probeEveryMs: 0, thinkMs: 0 }
  const session = new RecordingBrowserSession('c01', options, () => {})
  t.after(() => session.browser.close())
  await session.signUp()

  const openList = async () => new ScrapedListPage(await session.open(FIRST_LIST_URL_PATH), hasScripts)
  const send = async (write: PreparedWorkloadWrite | undefined) => {
    assert.ok(write, 'the page does not offer the action')
    return parseWriteResultFromResponse(await write.send(session.browser))
  }
  await send((await openList()).add({ name: 'arroz', quantity: 2, unit: '', shop: '' }, false))
  const [row] = (await openList()).rows
  assert.ok(row)
  const openItem = async () => new ScrapedItemPage(await session.open(`/carrinho/artigo/${row.id}`), row)
  const prepareRemoval = async () => (hasScripts ? (await openList()).remove(row) : (await openItem()).remove())
  return { row, openList, openItem, prepareRemoval, send }
}

// A write that changes nothing leaves its idempotency key unused, so it can take effect when it is sent again. The
// checker must not count the first response as its acknowledgement.
for (const hasScripts of [true, false]) {
  describe(`a customer ${hasScripts ? 'with' : 'without'} scripts`, () => {
    test('learns that a tick, a quantity step and a removal found their item removed', async t => {
      const { row, openList, openItem, prepareRemoval, send } = await setUp(t, hasScripts)
      const lateWrites = {
        tick: (await openList()).tick(row, true),
        step: hasScripts ? (await openList()).adjust(row, 1_000) : (await openItem()).adjust(1_000),
        removal: await prepareRemoval()
      }
      assert.equal((await send(await prepareRemoval())).missing, undefined)

      for (const [name, write] of Object.entries(lateWrites)) assert.equal((await send(write)).missing, true, name)
    })

    test('learns that a clear removed nothing, also when it is sent again after an undo', async t => {
      const { row, openList, send } = await setUp(t, hasScripts)
      await send((await openList()).tick(row, true))
      const lateClear = (await openList()).clear()
      const { version = 0 } = await send((await openList()).clear())
      const undo = (await openList()).undo(version)
      assert.deepEqual(await send(lateClear), { removed: [] })

      await send(undo)
      assert.deepEqual(await send(lateClear), { removed: [] })
      assert.equal((await openList()).rows.length, 1)
    })
  })
}
