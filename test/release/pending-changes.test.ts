import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  launchChromium,
  pressInPanel,
  removeItem,
  seeNothingWaits,
  seeSaved,
  suiteOptions,
  tickBox
} from '../browser/browser.ts'
import { add, disconnect, openBehindProxy, seeWaiting } from '../browser/outbox.ts'
import { cli, earlierRelease, freshDatabase, skipWithout, startServer } from '../helper.ts'

const RELEASE = '5be4ddd'
const skip = suiteOptions.skip || (skipWithout(RELEASE) ?? false)

test(`changes that the scripts of ${RELEASE} stored are sent after the upgrade`, { skip }, async t => {
  const database = await freshDatabase(t, 'sqlite', { migrate: false })
  const server = await startServer(t, database.env, { cli: await earlierRelease(RELEASE) })
  const browser = await launchChromium()
  const { page, client, proxy } = await openBehindProxy(
    t,
    { scope: t, database, server, browser },
    { serviceWorkers: 'allow' }
  )
  t.after(() => browser.close())
  disconnect(proxy)
  await tickBox(page, 'Leite').click()
  await pressInPanel(page, 'Ovos', 'list.more')
  await removeItem(page, 'Sal')
  await add(page, '2 peras\npilhas')
  await seeWaiting(page, 4)
  await pressInPanel(page, 'peras', 'list.more')
  await page.keyboard.press('Escape')
  await tickBox(page, 'pilhas').click()
  await seeWaiting(page, 6)
  await page.goto('about:blank')

  await server.stop()
  assert.equal((await cli(['migrate'], database.env)).code, 0)
  const upgraded = await startServer(t, database.env)
  client.moveTo(upgraded)
  proxy.target = upgraded.port
  proxy.intercept()
  await page.goto('/carrinho/')
  await seeSaved(client, ['5 Pão', '✓ 5 Leite', '6 Ovos', '3 peras', '✓ 1 pilhas'])
  await seeNothingWaits(page)
  assert.equal(await page.locator('#questions p').count(), 0)
})
