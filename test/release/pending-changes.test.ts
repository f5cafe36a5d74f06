import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  BROWSER_SUITE_OPTIONS,
  clickItemAction,
  expectOutboxDrained,
  expectSavedItems,
  itemCheckbox,
  launchChromium,
  removeItem
} from '../browser/browser.ts'
import { dropAllRequests, expectPendingCount, openBehindProxy, submitQuickEntry } from '../browser/outbox.ts'
import { createTestDatabase, installEarlierRelease, runCli, skipWithoutCommit, startServer } from '../helper.ts'

const RELEASE = '5be4ddd'
const skip = BROWSER_SUITE_OPTIONS.skip || (skipWithoutCommit(RELEASE) ?? false)

test(`outbox entries stored by release ${RELEASE} are sent after the upgrade`, { skip }, async t => {
  const database = await createTestDatabase(t, 'sqlite', { migrate: false })
  const server = await startServer(t, database.env, { cli: await installEarlierRelease(RELEASE) })
  const browser = await launchChromium()
  const { page, client, proxy } = await openBehindProxy(
    t,
    { scope: t, database, server, browser },
    { serviceWorkers: 'allow' }
  )
  t.after(() => browser.close())
  dropAllRequests(proxy)
  await itemCheckbox(page, 'Leite').click()
  await clickItemAction(page, 'Ovos', 'list.more')
  await removeItem(page, 'Sal')
  await submitQuickEntry(page, '2 peras\npilhas')
  await expectPendingCount(page, 4)
  await clickItemAction(page, 'peras', 'list.more')
  await page.keyboard.press('Escape')
  await itemCheckbox(page, 'pilhas').click()
  await expectPendingCount(page, 6)
  await page.goto('about:blank')

  await server.stop()
  assert.equal((await runCli(['migrate'], database.env)).code, 0)
  const upgraded = await startServer(t, database.env)
  client.moveTo(upgraded)
  proxy.target = upgraded.port
  proxy.intercept()
  await page.goto('/carrinho/')
  await expectSavedItems(client, ['5 Pão', '✓ 5 Leite', '6 Ovos', '3 peras', '✓ 1 pilhas'])
  await expectOutboxDrained(page)
  assert.equal(await page.locator('#questions p').count(), 0)
})
