import assert from 'node:assert/strict'
import { before, describe, type TestContext, test } from 'node:test'
import type { Page } from 'playwright-core'
import {
  eventually,
  type Haproxy,
  signedIn,
  skipWithoutHaproxy,
  startHaproxy,
  startServer,
  startTcpProxy,
  type TestServer,
  webBalancerConfig
} from '../helper.ts'
import {
  BROWSER_SUITE_OPTIONS,
  findAxeViolations,
  findOverflowingElements,
  findSmallTapTargets,
  openPage,
  recordAnnouncements,
  setTextSize,
  sharedBrowserSite,
  translate
} from './browser.ts'

const verdict = (page: Page) => page.locator('#ledger .verdict')
const readFigure = async (page: Page, name: string) =>
  Number(await page.locator(`[data-figure="${name}"]`).textContent())
const writeButton = (page: Page) => page.locator('#write')
const readStripMarks = (page: Page) =>
  page.locator('#strip .cell > .mark:first-child').evaluateAll(cells => cells.map(cell => cell.textContent).join(''))

/** Starts the ledger and waits until it has something to show. */
async function startLedger(page: Page): Promise<void> {
  await writeButton(page).click()
  await expectGoodVerdict(page, 3)
}

/** Nothing lost, with as many items acknowledged. Asked at a person's pace: the page has to write meanwhile. */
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

async function openCluster(t: TestContext, site: Parameters<typeof openPage>[1], options = {}): Promise<Page> {
  const page = await openPage(t, site, options)
  await page.goto('/cluster')
  return page
}

describe('the page for demonstrations', BROWSER_SUITE_OPTIONS, () => {
  const site = sharedBrowserSite()

  test('without scripts says who answered, and what needs scripts', async t => {
    const page = await openCluster(t, site, { javaScriptEnabled: false })
    await page.locator('#path').getByText(site.server.name).waitFor()
    await page.getByText(translate('cluster.noScript')).waitFor()
    assert.ok(!(await writeButton(page).isVisible()))
    await page.getByRole('link', { name: translate('server.again') }).click()
    await page.locator('#path').getByText(site.server.name).waitFor()
  })

  test('says that there is no balancer where none named itself, can be paused, and starts over', async t => {
    const page = await openPage(t, site)
    await page.clock.install()
    await page.goto('/cluster')
    await page.getByText(translate('cluster.js.direct')).waitFor()
    await page.getByRole('button', { name: translate('cluster.js.pause') }).click()
    await page.locator('#pulse').getByText(translate('cluster.js.paused')).waitFor()
    const before = await readStripMarks(page)
    await page.clock.runFor(60_000)
    assert.equal(await readStripMarks(page), before)
    await page.getByRole('button', { name: translate('cluster.restart') }).click()
    assert.equal(await readStripMarks(page), '')
    await page.getByRole('button', { name: translate('cluster.js.resume') }).click()
    await eventually(async () => assert.match(await readStripMarks(page), /AA/))
    // A busy machine may answer late, but not by the minute that was paused.
    const faults = await page.locator('#events .what').allTextContents()
    const lengths = faults.map(text => Number(text.replace(/ms.*/, '').replace(/\D/g, '')))
    assert.ok(
      lengths.every(ms => ms < 60_000),
      `a pause must not count as a gap: ${faults.join('; ')}`
    )
  })

  test('does not write on a list that is somebody’s', async t => {
    const client = await signedIn(t, site.server)
    const page = await openCluster(t, site, { as: client })
    await writeButton(page).click()
    await page.getByText(translate('cluster.ledger.ownList')).waitFor()
    assert.deepEqual(await client.items(), [])
    await page
      .locator('#own-list')
      .getByRole('button', { name: translate('nav.logout') })
      .click()
    await page.getByText(translate('flash.signedOut')).waitFor()
    await page.goto('/cluster')
    await startLedger(page)
    assert.equal(await page.locator('#logins strong').textContent(), '0')
  })

  test('says so where no list of its own can be had', async t => {
    const closed = await startServer(site.scope, { ...site.database.env, SIGNUP: 'closed' })
    const page = await openCluster(t, { ...site, server: closed })
    await writeButton(page).click()
    await page.getByText(translate('cluster.ledger.closed')).waitFor()
    assert.equal(await verdict(page).getAttribute('data-verdict'), 'nothing')
  })

  test('keeps the ledger through a reload, counts a session that was lost, and cleans up', async t => {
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
    await page.getByText(translate('cluster.js.signedOut')).waitFor()
    assert.equal(await page.locator('#logins strong').textContent(), '1')
    // Signed out, it signs in first, as it does to write.
    await page.locator('#clean').click()
    await page.getByText(translate('cluster.js.cleaned')).waitFor()
    assert.equal(await verdict(page).getAttribute('data-verdict'), 'nothing')
    await startLedger(page)
    await page.locator('#clean').click()
    await page.getByText(translate('cluster.js.cleaned')).waitFor()
  })

  test('measures a silence, and repeats what got no answer until it is acknowledged', async t => {
    let isLosing = false
    const proxy = await startTcpProxy(t, site.server.port, chunk =>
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

  test('fits a phone and a projector, in light and dark, and is accessible', async t => {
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

  test('draws what each answered as a bar within its line', async t => {
    const page = await openCluster(t, site)
    const share = page.locator('#shares .share').first()
    await share.getByText('%').waitFor()
    const [bar, percent] = await share
      .locator('span')
      .evaluateAll(spans => spans.map(span => span.getBoundingClientRect().height))
    assert.ok(bar && percent && bar < percent, `${bar} pixels high beside ${percent}`)
  })

  test('has room for the length of a silence wherever in the strip it ends, also in large letters', async t => {
    const page = await openCluster(t, site)
    await page.setViewportSize({ width: 360, height: 844 })
    await setTextSize(page, 200)
    const text = translate('cluster.js.gapMark', { ms: '12 345' })
    await page.locator('#strip').evaluate((strip, text) => {
      strip.clear()
      for (let index = 0; index < 40; index++) strip.label(strip.take(), text)
    }, text)
    assert.ok((await page.locator('#strip .label').count()) >= 40)
    assert.deepEqual(await findOverflowingElements(page), [])
  })
})

describe('a demonstration', {
  ...BROWSER_SUITE_OPTIONS,
  skip: BROWSER_SUITE_OPTIONS.skip || (skipWithoutHaproxy() ?? false)
}, () => {
  const site = sharedBrowserSite()
  let other: TestServer
  let balancer: Haproxy
  before(async () => {
    other = await startServer(site.scope, site.database.env)
    balancer = await startHaproxy(
      site.scope,
      webBalancerConfig([site.server, other], {
        defaults: ['retry-on conn-failure empty-response response-timeout'],
        frontend: [
          'http-response set-header X-Balancer haproxy01',
          'http-response set-header X-Virtual-Address %[dst] if { dst 127.0.0.1 }'
        ]
      })
    )
  })

  test('shows both servers, one of them killed, nothing lost, and what is lost when it is', async t => {
    const page = await openCluster(t, { browser: site.browser, server: balancer })
    await eventually(async () => assert.match(await readStripMarks(page), /A.*B.*A.*B|B.*A.*B.*A/))
    const path = page.locator('#path')
    await path.getByText(translate('cluster.js.heldBy', { name: 'haproxy01' })).waitFor()
    await path.getByText('127.0.0.1', { exact: true }).waitFor()
    for (const { name } of [site.server, other]) {
      await page.locator('#legend').getByText(name).waitFor()
      await page.locator('#shares').getByText(name).waitFor()
      await path.getByText(name).waitFor()
    }
    // Not the first of all: a question asked while a server was starting may name no node.
    await page.locator('#strip .mark.node', { hasText: '1' }).first().waitFor()
    await startLedger(page)
    assert.match(
      (await page.locator('#session-text').textContent()) ?? '',
      new RegExp(`${site.server.name}|${other.name}`)
    )

    // Only who gave a good share of the last answers is missed: on a busy machine the balancer may have taken one out for a moment.
    await eventually(async () => {
      const letters = (await readStripMarks(page)).replaceAll('·', '')
      assert.ok(letters.length > 24, `the strip fills: ${letters}`)
      for (const letter of 'AB') assert.ok(letters.slice(-12).split(letter).length > 4, `${letter} in ${letters}`)
    })
    await other.kill()
    // A browser that is busy for a moment does not measure, and has not forgotten who answered before.
    await page.evaluate(() => {
      const until = performance.now() + 1200
      while (performance.now() < until);
    })
    await page
      .locator('#events .gone')
      .getByText(translate('cluster.js.gone', { name: other.name }))
      .waitFor()
    await path.locator('[data-step="web"]').getByText(site.server.name).waitFor()
    await expectGoodVerdict(page, 5)
    await page.locator('#events .gone .result.good').waitFor()

    const [row] = await site.database.query(
      "select id_compras as id, tipo from compras where tipo like 'Prova %' order by id_compras desc limit 1"
    )
    assert.ok(row)
    const getAnnouncements = await recordAnnouncements(page, '#announce')
    await site.database.query('delete from compras where id_compras = ?', [row.id])
    await page.locator('#check').click()
    await page.locator('.verdict[data-verdict="bad"]').waitFor()
    await verdict(page).getByText(String(row.tipo)).waitFor()
    await verdict(page).getByText(translate('cluster.js.bad')).waitFor()
    assert.equal(await readFigure(page, 'lost'), 1)
    // Of one comparison: the ledger goes on writing, and the next one may come between two questions.
    const [acknowledged, present] = await page
      .locator('[data-figure="acknowledged"], [data-figure="present"]')
      .evaluateAll(figures => figures.map(element => Number(element.textContent)))
    assert.equal(present, Number(acknowledged) - 1)
    assert.match(await getAnnouncements(), new RegExp(translate('cluster.js.bad')))
    assert.deepEqual(await findAxeViolations(page), [])
    // More writes do not make it right.
    await page.waitForTimeout(1500)
    assert.equal(await verdict(page).getAttribute('data-verdict'), 'bad')
  })
})
