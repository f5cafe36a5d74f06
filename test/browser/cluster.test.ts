import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import type { TestServer } from '../helper/test-server.ts'
import {
  buildWebHaproxyConfig,
  createSignedInClient,
  createTestDatabase,
  eventually,
  forEachEngine,
  getTestDatabasePort,
  type RunningTestHaproxy,
  setUpSuiteSite,
  skipWithoutHaproxy,
  startFaultInjectingTcpProxy,
  startTestHaproxy,
  startTestServerProcess
} from '../helper.ts'
import {
  findAxeViolations,
  findOverflowingElements,
  findSmallTapTargets,
  recordLiveRegionTexts,
  setBrowserFontSize
} from './accessibility.ts'
import { BROWSER_SUITE_OPTIONS, openIsolatedPage, translateToPortuguese } from './browser.ts'

const verdict = (page: Page) => page.locator('#ledger .verdict')
const readFigure = async (page: Page, name: string) =>
  Number(await page.locator(`[data-figure="${name}"]`).textContent())
const writeButton = (page: Page) => page.locator('#write')
const readStripMarks = (page: Page) =>
  page.locator('#strip .cell > .mark:first-child').evaluateAll(cells => cells.map(cell => cell.textContent).join(''))

/** Starts the ledger and waits until it has three acknowledged writes. */
async function startLedger(page: Page): Promise<void> {
  await writeButton(page).click()
  await expectGoodVerdict(page, 3)
}

/**
 * Waits until the ledger reports no loss and at least this many acknowledged items. It polls slowly, so that the page
 * can write in between.
 */
const expectGoodVerdict = (page: Page, acknowledged: number): Promise<void> =>
  eventually(
    async () => {
      await page.locator('#check').click()
      const shown = await page.locator('#ledger').innerText()
      assert.equal(await verdict(page).getAttribute('data-verdict'), 'good', shown)
      assert.ok((await readFigure(page, 'acknowledged')) >= acknowledged, shown)
      assert.equal(await readFigure(page, 'present'), await readFigure(page, 'acknowledged'))
    },
    { intervalMs: 300 }
  )

async function openCluster(t: TestContext, site: Parameters<typeof openIsolatedPage>[1], options = {}): Promise<Page> {
  const page = await openIsolatedPage(t, site, options)
  await page.goto('/cluster')
  return page
}

describe('the cluster demo page', BROWSER_SUITE_OPTIONS, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })

  test('without JavaScript, names the responding server and explains what needs JavaScript', async t => {
    const page = await openCluster(t, site, { javaScriptEnabled: false })
    await page.locator('#path').getByText(site.server.name).waitFor()
    await page.getByText(translateToPortuguese('cluster.noScript')).waitFor()
    assert.ok(!(await writeButton(page).isVisible()))
    await page.getByRole('link', { name: translateToPortuguese('server.again') }).click()
    await page.locator('#path').getByText(site.server.name).waitFor()
  })

  test('reports that there is no load balancer, and can be paused, restarted and resumed', async t => {
    const page = await openIsolatedPage(t, site)
    await page.clock.install()
    await page.goto('/cluster')
    await page.getByText(translateToPortuguese('cluster.js.direct')).waitFor()
    await page.getByRole('button', { name: translateToPortuguese('cluster.js.pause') }).click()
    await page.locator('#pulse').getByText(translateToPortuguese('cluster.js.paused')).waitFor()
    const before = await readStripMarks(page)
    await page.clock.runFor(60_000)
    assert.equal(await readStripMarks(page), before)
    await page.getByRole('button', { name: translateToPortuguese('cluster.restart') }).click()
    assert.equal(await readStripMarks(page), '')
    await page.getByRole('button', { name: translateToPortuguese('cluster.js.resume') }).click()
    await eventually(async () => assert.match(await readStripMarks(page), /AA/))
    // A busy machine may cause short gaps, but the paused minute must not count as one.
    const faults = await page.locator('#events .what').allTextContents()
    const lengths = faults.map(text => Number(text.replace(/ms.*/, '').replace(/\D/g, '')))
    assert.ok(
      lengths.every(ms => ms < 60_000),
      `a pause must not count as a gap: ${faults.join('; ')}`
    )
  })

  test("does not write to a real user's list", async t => {
    const client = await createSignedInClient(t, site.server)
    const page = await openCluster(t, site, { as: client })
    await writeButton(page).click()
    await page.getByText(translateToPortuguese('cluster.ledger.ownList')).waitFor()
    assert.deepEqual(await client.items(), [])
    await page
      .locator('#own-list')
      .getByRole('button', { name: translateToPortuguese('nav.logout') })
      .click()
    await page.getByText(translateToPortuguese('flash.signedOut')).waitFor()
    await page.goto('/cluster')
    await startLedger(page)
    assert.equal(await page.locator('#logins strong').textContent(), '0')
  })

  test('explains that the ledger cannot start when sign-up is closed', async t => {
    const closed = await startTestServerProcess(site.scope, { ...site.database.env, SIGNUP: 'closed' })
    const page = await openCluster(t, { ...site, server: closed })
    await writeButton(page).click()
    await page.getByText(translateToPortuguese('cluster.ledger.closed')).waitFor()
    assert.equal(await verdict(page).getAttribute('data-verdict'), 'nothing')
  })

  test('preserves the ledger across a reload, counts a lost session, and cleans up its items', async t => {
    const page = await openCluster(t, site)
    await startLedger(page)
    await page.reload()
    await expectGoodVerdict(page, 4)
    const email = await page.evaluate(async () => {
      const response = await fetch('/cluster', { headers: { accept: 'application/json' } })
      return ((await response.json()) as { session: { email: string } }).session.email
    })
    await site.database.query(
      'delete from sessions where customer_id = (select id_cliente from clientes where email = ?)',
      [email]
    )
    await page.getByText(translateToPortuguese('cluster.js.signedOut')).waitFor()
    assert.equal(await page.locator('#logins strong').textContent(), '1')
    // After the session is lost, cleaning up logs in first, as writing does.
    await page.locator('#clean').click()
    await page.getByText(translateToPortuguese('cluster.js.cleaned')).waitFor()
    assert.equal(await verdict(page).getAttribute('data-verdict'), 'nothing')
    await startLedger(page)
    await page.locator('#clean').click()
    await page.getByText(translateToPortuguese('cluster.js.cleaned')).waitFor()
  })

  test('measures an outage, and retries a write without a response until it is acknowledged', async t => {
    let isLosing = false
    const proxy = await startFaultInjectingTcpProxy(t, site.server.port, chunk =>
      isLosing && chunk.toString().startsWith('POST /carrinho/') ? 'lose' : undefined
    )
    const page = await openCluster(t, site, { baseURL: `http://127.0.0.1:${proxy.port}`, allowsNetworkErrors: true })
    await startLedger(page)
    isLosing = true
    await page.locator('#doing').getByText('«').waitFor()
    assert.equal(await readFigure(page, 'inDoubt'), 1)
    await proxy.cut()
    await page.locator('#pulse[data-state="bad"]').waitFor()
    isLosing = false
    await proxy.restore()
    await page.locator('#pulse[data-state="good"]').waitFor()
    await page.locator('#strip .label', { hasText: /\d ms/ }).first().waitFor()
    const fault = page.locator('#events .gap').first()
    await fault.getByText(/\d{3,} ms/).waitFor()
    await fault.locator('.result.good').waitFor()
    await expectGoodVerdict(page, 4)
    assert.equal(await readFigure(page, 'inDoubt'), 0)
  })

  test('fits a phone and a projector, and has no accessibility violations in light or dark mode', async t => {
    const page = await openCluster(t, site)
    await startLedger(page)
    for (const [width, height] of [
      [375, 812],
      [1280, 800],
      [1920, 1080]
    ] as const) {
      await page.setViewportSize({ width, height })
      assert.deepEqual(await findOverflowingElements(page), [], `${width} pixels wide`)
      assert.deepEqual(await findSmallTapTargets(page), [], `${width} pixels wide`)
    }
    await page.emulateMedia({ colorScheme: 'light' })
    assert.deepEqual(await findAxeViolations(page), [])
    await page.emulateMedia({ colorScheme: 'dark' })
    assert.deepEqual(await findAxeViolations(page, 'colours'), [])
  })

  test("draws each server's share of the responses as a bar that fits within its line", async t => {
    const page = await openCluster(t, site)
    const share = page.locator('#shares .share').first()
    await share.getByText('%').waitFor()
    const [bar, percent] = await share
      .locator('span')
      .evaluateAll(spans => spans.map(span => span.getBoundingClientRect().height))
    assert.ok(bar && percent && bar < percent, `${bar} pixels high beside ${percent}`)
  })

  test('gap labels do not overflow at any position in the strip, even at 200% text size', async t => {
    const page = await openCluster(t, site)
    await page.setViewportSize({ width: 360, height: 844 })
    await setBrowserFontSize(page, 200)
    const text = translateToPortuguese('cluster.js.gapMark', { ms: '12 345' })
    await page.locator('#strip').evaluate((strip, text) => {
      strip.clear()
      for (let index = 0; index < 40; index++) strip.setLabel(strip.takeCell(), text)
    }, text)
    assert.ok((await page.locator('#strip .label').count()) >= 40)
    assert.deepEqual(await findOverflowingElements(page), [])
  })
})

describe('the cluster demo page behind HAProxy', {
  ...BROWSER_SUITE_OPTIONS,
  skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false)
}, () => {
  const site = setUpSuiteSite('sqlite', { chromium: true })
  let other: TestServer
  let balancer: RunningTestHaproxy
  before(async () => {
    other = await startTestServerProcess(site.scope, site.database.env)
    balancer = await startTestHaproxy(
      site.scope,
      buildWebHaproxyConfig([site.server, other], {
        defaults: ['retry-on conn-failure empty-response response-timeout'],
        frontend: [
          'http-response set-header X-Balancer haproxy01',
          'http-response set-header X-Virtual-Address %[dst] if { dst 127.0.0.1 }'
        ]
      })
    )
  })

  test('shows both servers, reports no loss when one is killed, and detects an item deleted from the database', async t => {
    const page = await openCluster(t, { browser: site.browser, server: balancer })
    await eventually(async () => assert.match(await readStripMarks(page), /A.*B.*A.*B|B.*A.*B.*A/))
    const path = page.locator('#path')
    await path.getByText(translateToPortuguese('cluster.js.heldBy', { name: 'haproxy01' })).waitFor()
    await path.getByText('127.0.0.1', { exact: true }).waitFor()
    for (const { name } of [site.server, other]) {
      await page.locator('#legend').getByText(name).waitFor()
      await page.locator('#shares').getByText(name).waitFor()
      await path.getByText(name).waitFor()
    }
    // Not necessarily the first mark: a request sent while a server was starting may name no node.
    await page.locator('#strip .mark.node', { hasText: '1' }).first().waitFor()
    await startLedger(page)
    assert.match(
      (await page.locator('#session-text').textContent()) ?? '',
      new RegExp(`${site.server.name}|${other.name}`)
    )

    // A server is reported missing only if it sent a fair share of the recent responses. On a busy machine the balancer
    // may briefly have taken one out.
    await eventually(async () => {
      const letters = (await readStripMarks(page)).replaceAll('·', '')
      assert.ok(letters.length > 24, `the strip fills: ${letters}`)
      for (const letter of 'AB') assert.ok(letters.slice(-12).split(letter).length > 4, `${letter} in ${letters}`)
    })
    await other.kill()
    // While the main thread is blocked the page measures nothing, but it must remember which servers responded before.
    await page.evaluate(() => {
      const until = performance.now() + 1200
      while (performance.now() < until);
    })
    await page
      .locator('#events .gone')
      .getByText(translateToPortuguese('cluster.js.gone', { name: other.name }))
      .waitFor()
    await path.locator('[data-step="web"]').getByText(site.server.name).waitFor()
    await expectGoodVerdict(page, 5)
    await page.locator('#events .gone .result.good').waitFor()
    await page.evaluate(`document.querySelector('fault-list').add({ kind: 'gap', at: 0, text: 'reported late' })`)
    assert.doesNotMatch((await page.locator('#events li').first().textContent()) ?? '', /reported late/)

    const [row] = await site.database.query(
      "select id_compras as id, tipo from compras where tipo like 'Prova %' order by id_compras desc limit 1"
    )
    assert.ok(row)
    const getAnnouncements = await recordLiveRegionTexts(page, '#announce')
    await site.database.query('delete from compras where id_compras = ?', [row.id])
    await page.locator('#check').click()
    await page.locator('.verdict[data-verdict="bad"]').waitFor()
    await verdict(page).getByText(String(row.tipo)).waitFor()
    await verdict(page).getByText(translateToPortuguese('cluster.js.bad')).waitFor()
    assert.equal(await readFigure(page, 'lost'), 1)
    // Read both figures at once: the ledger keeps writing, so a new comparison could run between two reads.
    const [acknowledged, present] = await page
      .locator('[data-figure="acknowledged"], [data-figure="present"]')
      .evaluateAll(figures => figures.map(element => Number(element.textContent)))
    assert.equal(present, Number(acknowledged) - 1)
    assert.match(await getAnnouncements(), new RegExp(translateToPortuguese('cluster.js.bad')))
    assert.deepEqual(await findAxeViolations(page), [])
    // Later writes must not reset the verdict.
    await page.waitForTimeout(1500)
    assert.equal(await verdict(page).getAttribute('data-verdict'), 'bad')
  })
})

forEachEngine(
  'the cluster demo page with a failed host',
  engine => {
    const site = setUpSuiteSite(engine, { chromium: true })

    test(
      'reports a missing web server and a lost database instead of being available',
      BROWSER_SUITE_OPTIONS,
      async t => {
        const database = await createTestDatabase(t, engine)
        await database.query(
          `insert into servers (id, name, address, release_version, seen_at) values ('a', 'host3', '', '1.4.0', ${Date.now() - 60_000})`
        )
        const proxy = await startFaultInjectingTcpProxy(t, getTestDatabasePort(database))
        const server = await startTestServerProcess(t, { ...database.envWithPort(proxy.port), SERVER_NAME: 'host1' })
        const page = await openCluster(t, { ...site, server }, { allowsNetworkErrors: true })
        const pulse = page.locator('#pulse')
        await pulse.getByText(translateToPortuguese('cluster.js.degraded')).waitFor()
        await page.getByText(translateToPortuguese('cluster.js.silentServers', { names: 'host3' })).waitFor()

        await database.query(`delete from servers where name = 'host3'`)
        await pulse.getByText(translateToPortuguese('cluster.js.answering')).waitFor()
        await proxy.cut()
        await pulse.getByText(translateToPortuguese('cluster.js.databaseDown')).waitFor()
      }
    )

    test("tells a host's database node from its web server of the same name", BROWSER_SUITE_OPTIONS, async t => {
      const page = await openIsolatedPage(t, site)
      let hosts = ['host1', 'host2']
      let count = 0
      await page.route('**/whoami', route => {
        const name = hosts[count++ % hosts.length] ?? ''
        return route.fulfill({
          headers: { 'x-balancer': 'host1', 'x-virtual-address': '192.0.2.1', 'x-served-by': name },
          json: { server: name, database: { engine: 'mysql', node: name, role: 'primary' } }
        })
      })
      await page.goto('/cluster')
      await eventually(() => assert.ok(count > 16))
      hosts = ['host1']
      for (const key of ['cluster.js.gone', 'cluster.js.nodeGone'] as const)
        await page
          .locator('#events')
          .getByText(translateToPortuguese(key, { name: 'host2' }))
          .waitFor()
      assert.deepEqual(await page.locator('#path strong').allTextContents(), [
        '192.0.2.1',
        'host1',
        'A host1',
        '1 host1'
      ])
    })
  },
  { only: ['mariadb'] }
)
