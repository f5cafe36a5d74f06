import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  BROWSER_SUITE_OPTIONS,
  clickItemAction,
  clickRemoveItem,
  expectItemsOnServer,
  expectOutboxDrained,
  launchChromium,
  locateItemCheckbox
} from '../browser/browser.ts'
import {
  dropAllRequests,
  expectUnsentChangeCount,
  openListBehindTestProxy,
  submitQuickEntry
} from '../browser/outbox.ts'
import {
  createTestDatabase,
  installEarlierRelease,
  runCliInChildProcess,
  skipWithoutCommit,
  startTestServerProcess
} from '../helper.ts'

const RELEASE = '5be4ddd'
const skip = BROWSER_SUITE_OPTIONS.skip || (skipWithoutCommit(RELEASE) ?? false)

test(`outbox entries stored by release ${RELEASE} are sent after the upgrade`, { skip }, async t => {
  const database = await createTestDatabase(t, 'sqlite', { migrate: false })
  const server = await startTestServerProcess(t, database.env, { cli: await installEarlierRelease(RELEASE) })
  const browser = await launchChromium()
  const { page, client, proxy } = await openListBehindTestProxy(
    t,
    { scope: t, database, server, browser },
    { serviceWorkers: 'allow' }
  )
  t.after(() => browser.close())
  dropAllRequests(proxy)
  await locateItemCheckbox(page, 'Leite').click()
  await clickItemAction(page, 'Ovos', 'list.more')
  await clickRemoveItem(page, 'Sal')
  await submitQuickEntry(page, '2 peras\npilhas')
  await expectUnsentChangeCount(page, 4)
  await clickItemAction(page, 'peras', 'list.more')
  await page.keyboard.press('Escape')
  await locateItemCheckbox(page, 'pilhas').click()
  await expectUnsentChangeCount(page, 6)
  await page.goto('about:blank')

  await server.stop()
  assert.equal((await runCliInChildProcess(['migrate'], database.env)).code, 0)
  const upgraded = await startTestServerProcess(t, database.env)
  client.moveTo(upgraded)
  proxy.target = upgraded.port
  proxy.intercept()
  await page.goto('/carrinho/')
  await expectItemsOnServer(client, ['5 Pão', '✓ 5 Leite', '6 Ovos', '3 peras', '✓ 1 pilhas'])
  await expectOutboxDrained(page)
  assert.equal(await page.locator('#questions p').count(), 0)
})
