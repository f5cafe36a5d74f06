import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import {
  BROWSER_SUITE_OPTIONS,
  hasNoReloadMarker,
  openIsolatedPage,
  openListAndAwaitEventStream,
  setNoReloadMarker
} from '../browser/browser.ts'
import { addItemViaQuickEntry, locateItemCheckbox } from '../browser/list-page.ts'
import {
  buildWebHaproxyConfig,
  createTestList,
  createTestUser,
  eventually,
  forEachEngine,
  setUpSuiteSite,
  skipWithoutHaproxy,
  startFaultInjectingTcpProxy,
  startTestHaproxy,
  startTestServerProcess,
  type TestServer,
  waitUntilServersAlternate
} from '../helper.ts'
import { assertItems, skipWithoutClient } from './clients.ts'
import { connectVdirsyncer } from './vdirsyncer.ts'

const skip = skipWithoutClient('vdirsyncer') ?? skipWithoutHaproxy() ?? BROWSER_SUITE_OPTIONS.skip

/**
 * Starts HAProxy. The server that commits the nth new to-do becomes `stalled`: that response and all its later ones are
 * discarded, so their requests stay open until it is killed.
 */
async function startStallingCluster(t: TestContext, servers: TestServer[], nth: number, defaults: string[]) {
  const cluster: { stalled?: TestServer } = {}
  let createdCount = 0
  const backends = []
  for (const server of servers) {
    const { port, cut } = await startFaultInjectingTcpProxy(t, server.port, undefined, chunk => {
      if (/^HTTP\/1.1 201 .*\r\ndav: /s.test(chunk.toString()) && ++createdCount === nth) cluster.stalled = server
      return cluster.stalled === server ? Buffer.alloc(0) : chunk
    })
    void server.exited.then(cut)
    backends.push({ name: server.name, port })
  }
  const balancer = await startTestHaproxy(t, buildWebHaproxyConfig(backends, { defaults, isChecked: false }))
  await waitUntilServersAlternate(balancer)
  return Object.assign(cluster, balancer)
}

const expectRows = (page: Page, expected: string[]) =>
  eventually(async () => {
    const rows = await page
      .locator('#items li:not(.gone)')
      .evaluateAll(elements =>
        elements.map(row =>
          [row.closest('.done') && '✓', ...['[name="artigo"]', '.i'].map(cell => row.querySelector(cell)?.textContent)]
            .filter(Boolean)
            .join(' ')
        )
      )
    assert.deepEqual(rows.sort(), expected)
  })

const BALANCERS = [
  // Without keep-alive, HAProxy always reports the failure as a 502, and never by closing the connection.
  { outcome: 'reports the failure', defaults: ['option httpclose'], error: /502, message='Bad Gateway'/ },
  // HAProxy can retry only a request whose body it has buffered.
  {
    outcome: 'retries the PUT',
    defaults: ['option http-buffer-request', 'retry-on conn-failure empty-response'],
    error: /Precondition Failed/
  }
]

describe('vdirsyncer and a browser behind HAProxy', { skip }, () => {
  forEachEngine(
    'a web server is killed between a PUT’s commit and its response',
    engine => {
      const site = setUpSuiteSite(engine, { chromium: true })

      for (const { outcome, defaults, error } of BALANCERS) {
        test(`no item is lost or doubled if HAProxy ${outcome}`, async t => {
          const list = await createTestList(await createTestUser(t, site))
          await list.add(...['apples', 'eggs', 'limes'].map(name => ({ name, quantity: 2 })))
          const servers = await Promise.all([1, 2].map(() => startTestServerProcess(t, site.database.env)))
          const cluster = await startStallingCluster(t, servers, 3, defaults)
          const local = await connectVdirsyncer(t, list, cluster.url)
          const page = await openIsolatedPage(t, site, {
            baseURL: cluster.url,
            as: list.user,
            allowsNetworkErrors: true
          })
          await openListAndAwaitEventStream(page, `${list.base}/`)
          await setNoReloadMarker(page)
          await addItemViaQuickEntry(page, { type: 'figs', quantity: '3', shop: 'Lidl' })
          await eventually(() => list.getItem('figs'))

          local.add('4 pears')
          await local.run('sync')
          await expectRows(page, ['2 apples', '2 eggs', '2 limes', '3 figs', '4 pears'])

          for (const summary of ['5 carrots', '6 leeks', '7 onions']) local.add(summary)
          local.edit('2 apples', { STATUS: 'COMPLETED' })
          local.remove('2 limes')
          const interruptedSync = local.run('sync').catch(String)
          const stalled = await eventually(() => cluster.stalled ?? assert.fail('no server has stalled'))
          await addItemViaQuickEntry(page, { type: 'plums', quantity: '8', shop: 'Lidl' })
          await locateItemCheckbox(page, 'eggs').press('Space')
          await stalled.kill()
          await addItemViaQuickEntry(page, { type: 'kiwis', quantity: '9', shop: 'Lidl' })
          assert.match(await interruptedSync, error)

          // The outbox sends its changes in order.
          await eventually(() => list.getItem('kiwis'))
          await local.run('sync')
          const expected = [
            '3 figs',
            '4 pears',
            '5 carrots',
            '6 leeks',
            '7 onions',
            '8 plums',
            '9 kiwis',
            '✓ 2 apples',
            '✓ 2 eggs'
          ]
          await assertItems(list, expected)
          assert.deepEqual(local.readSummaries(), expected)
          await expectRows(page, expected)
          assert.ok(await hasNoReloadMarker(page))
        })
      }
    },
    { only: ['mariadb', 'postgres'] }
  )
})
