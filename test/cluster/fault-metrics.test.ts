import assert from 'node:assert/strict'
import { readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { test } from 'node:test'
import { createTestSmtpServer, makeMailRetriesDue } from '../helper/mailbox.ts'
import {
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  eventually,
  findPictureLinksInHtml,
  forEachEngine,
  generateTestJpeg,
  makeFolderAccessHang,
  mountSmallTestDisk,
  queryTestAccountIdByEmail,
  readTestMetric,
  skipUnlessInCi,
  skipWithoutFuse,
  skipWithoutTmpfs,
  startFaultInjectingTcpProxy,
  startTestServerProcess,
  submitPictureForm,
  type TestCleanupScope
} from '../helper.ts'

const HOUR_MS = 3_600_000

async function startSiteWithPicture(t: TestCleanupScope, folder: string) {
  const database = await createTestDatabase(t, 'sqlite')
  const server = await startTestServerProcess(t, { ...database.env, FILES_DIR: folder })
  const client = await createSignedInClient(t, server)
  await client.addItem()
  const id = Number((await client.items())[0]?.id)
  const upload = async () => (await submitPictureForm(client, id, await generateTestJpeg())).status
  assert.equal(await upload(), 303)
  const [path = ''] = findPictureLinksInHtml((await client.get(`/carrinho/artigo/${id}/fotografias`)).text)
  return {
    server,
    upload,
    download: async () => (await client.get(path)).status,
    countFailures: async (reason: string) =>
      (await readTestMetric(server, 'pictures_failed_total', `reason="${reason}"`)) ?? assert.fail('no sample')
  }
}

test('the metrics report a picture folder as unavailable while it hangs', {
  skip: skipUnlessInCi(skipWithoutFuse()) ?? false
}, async t => {
  const folder = await createTempFolder(t)
  const { server, download, countFailures } = await startSiteWithPicture(t, folder)
  assert.equal(await readTestMetric(server, 'pictures_unavailable'), 0)
  assert.equal(await countFailures('unavailable'), 0)
  const hanging = await makeFolderAccessHang(t, folder)
  assert.equal(await download(), 503)
  assert.equal(await readTestMetric(server, 'pictures_unavailable'), 1)
  assert.ok((await countFailures('unavailable')) > 0)
  await hanging.killServer()
  hanging.unmount()
  await eventually(async () => assert.equal(await download(), 200))
  assert.equal(await readTestMetric(server, 'pictures_unavailable'), 0)
})

test('the metrics count an upload to a full picture folder, which stays available', {
  skip: skipUnlessInCi(skipWithoutTmpfs()) ?? false
}, async t => {
  const disk = await mountSmallTestDisk(t, 2048)
  const { server, upload, countFailures } = await startSiteWithPicture(t, disk.folder)
  assert.equal(await countFailures('full'), 0)
  disk.fill()
  assert.equal(await upload(), 503)
  assert.ok((await countFailures('full')) > 0)
  assert.equal(await readTestMetric(server, 'pictures_unavailable'), 0)
})

test('the metrics count a corrupt picture', async t => {
  const folder = await createTempFolder(t)
  const { download, countFailures } = await startSiteWithPicture(t, folder)
  const files = (await readdir(folder, { recursive: true })).filter(file => /[\da-f]{60}/.test(file))
  for (const file of files) await writeFile(join(folder, file), 'damaged')
  assert.equal(await download(), 404)
  assert.equal(await countFailures('corrupt'), 1)
})

forEachEngine('the mail metrics', engine => {
  test('follow the queue through an outage of the mail server, and count what is sent and dropped', async t => {
    const database = await createTestDatabase(t, engine)
    const mailbox = await createTestSmtpServer()
    const server = await startTestServerProcess(t, { ...database.env, ...mailbox.env })
    const accountId = await queryTestAccountIdByEmail(database, (await createSignedInClient(t, server)).account.email)
    const queueMail = (id: string, ageMs: number, dueAt = 0) =>
      database.query(
        `insert into mails (id, account_id, kind, language, address, queued_at, due_at, tries)
         values ('${id}', ${accountId}, 'password', 'pt', '${id}@example.org', ${Date.now() - ageMs}, ${dueAt}, 0)`
      )
    const waitForMetric = (name: string, expected: number, label?: string) =>
      eventually(async () => assert.equal(await readTestMetric(server, name, label), expected, name))

    await queueMail('postponed', 5 * HOUR_MS, Date.now() + HOUR_MS)
    await waitForMetric('mail_waiting', 1)
    assert.equal(await readTestMetric(server, 'mail_oldest_seconds'), 0)

    await queueMail('expired', 25 * HOUR_MS)
    await waitForMetric('mail_failed_total', 1, 'reason="expired"')
    await queueMail('delayed', HOUR_MS)
    await eventually(async () => {
      assert.ok(await readTestMetric(server, 'mail_failed_total', 'reason="retry"'))
      assert.equal(await readTestMetric(server, 'mail_waiting'), 2)
      assert.equal(Math.floor(((await readTestMetric(server, 'mail_oldest_seconds')) ?? 0) / 3600), 1)
    })

    mailbox.onMail = async to => (to.startsWith('unknown') ? { code: 550, text: '5.1.1 no such user' } : undefined)
    await mailbox.open(t)
    await makeMailRetriesDue(database)
    await queueMail('unknown', 0)
    await waitForMetric('mail_sent_total', 1)
    await waitForMetric('mail_failed_total', 1, 'reason="undeliverable"')
    await waitForMetric('mail_waiting', 1)
    assert.equal(await readTestMetric(server, 'mail_oldest_seconds'), 0)
  })
})

forEachEngine(
  'a scrape',
  engine => {
    test('succeeds while the database hangs', async t => {
      const database = await createTestDatabase(t, engine)
      const proxy = await startFaultInjectingTcpProxy(t, Number(new URL(database.url ?? '').port))
      // With these timeouts, a scrape that waited for the database would outlast the test's request.
      const timeouts = { DB_CONNECT_MS: '60000', DB_STATEMENT_MS: '60000', DB_REQUEST_MS: '60000' }
      const { env: mailEnv } = await createTestSmtpServer()
      const server = await startTestServerProcess(t, { ...database.envWithPort(proxy.port), ...mailEnv, ...timeouts })
      proxy.freeze()
      for (const name of ['database_slow_nodes', 'database_nodes_out', 'mail_waiting']) {
        assert.equal(await readTestMetric(server, name), 0, name)
      }
    })
  },
  { only: ['mariadb', 'postgres'] }
)
