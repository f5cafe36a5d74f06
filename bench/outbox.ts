/**
 * `npm run bench -- outbox`: measures how the cost of sending grows with the number of waiting changes. Chromium shows
 * a list of 50 items, and reconnects to a server on the embedded database.
 */

import { randomUUID } from 'node:crypto'
import type { Browser, Page } from 'playwright-core'
import { getTranslatorForLanguage } from '../src/i18n/index.ts'
import { getPageAccountId, writeOutboxEntries } from '../test/browser/outbox.ts'
import { launchChromium } from '../test/helper/chromium.ts'
import { registerTestCleanup, type TestCleanupScope } from '../test/helper/scope.ts'
import type { OutboxEntry } from '../web/outbox/entry.ts'
import { type BenchDatabase, createBenchDatabase } from './database.ts'
import { insertAccount, insertItems } from './fill.ts'
import { startBenchDependencies, startBenchServer } from './processes.ts'
import { formatBenchNumber, median, recordBenchResult } from './results.ts'
import { BenchHttpClient } from './visitor.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3)
const ITEM_COUNT = 50
const MAX_RATIO = 12
const TIMEOUT_MS = 20 * 60_000
const translate = getTranslatorForLanguage('en')

interface Cost {
  /** The CPU time of all of Chromium's processes. */
  cpuMs: number
  elapsedMs: number
}

/** Returns five changes: an addition, a tick that refers to it, and a step, a tick and an untick of a listed item. */
function createChanges(account: string, id: string, index: number): OutboxEntry[] {
  // A number in the name would be read as a quantity.
  const name = `Artigo ${String(index).replace(/\d/g, digit => 'bcdfghjlmn'.charAt(Number(digit)))}o`
  const create = (action: string, fields: OutboxEntry['fields'], rest?: Partial<OutboxEntry>): OutboxEntry => {
    const key = randomUUID()
    return { key, account, list: '/carrinho', action, fields, name, at: Date.now(), hasWaited: true, ...rest }
  }
  const tick = (field: 'done' | 'open', itemId: string) =>
    create('marcar', { [field]: itemId }, { before: [{ id: itemId, name, isTicked: field === 'open' }] })
  const addition = create('', { entry: name }, { rows: [{ type: name, amount: '1' }] })
  const step = create('quantidade', { step: `${id}:1000`, step_unit: '' })
  return [addition, tick('done', `${addition.key}_0`), step, tick('done', id), tick('open', id)]
}

async function getBrowserCpuMs(browser: Browser): Promise<number> {
  const devtools = await browser.newBrowserCDPSession()
  const { processInfo } = await devtools.send('SystemInfo.getProcessInfo')
  await devtools.detach()
  return 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
}

/** Waits for a text in `<outbox-state>`. A locator would poll, and add to the CPU time. */
const waitForOutboxState = (page: Page, text: string): Promise<unknown> =>
  page.evaluate(`new Promise((resolve, reject) => {
    const state = document.querySelector('outbox-state')
    const check = () => state.textContent === ${JSON.stringify(text)} && resolve()
    new MutationObserver(check).observe(state, { childList: true, characterData: true, subtree: true })
    setTimeout(() => reject(new Error('the page shows: ' + state.textContent)), ${TIMEOUT_MS})
    check()
  })`)

async function measureSending(browser: Browser, url: string, db: BenchDatabase, count: number): Promise<Cost> {
  const email = `${randomUUID()}@example.org`
  await insertItems(db, await insertAccount(db, email), ITEM_COUNT)
  const { cookie } = await new BenchHttpClient(url).logIn(email)
  const context = await browser.newContext({ locale: 'en', serviceWorkers: 'block' })
  const cookies = cookie.split('; ').map(pair => pair.split('='))
  await context.addCookies(cookies.map(([name = '', ...value]) => ({ name, value: value.join('='), url })))
  const page = await context.newPage()
  await page.goto(`${url}/carrinho/`)
  const account = await getPageAccountId(page)
  const ids = await page.locator('li[data-item]').evaluateAll(rows => rows.map(row => row.getAttribute('data-item')))
  const entries = Array.from({ length: count / 5 }, (_, n) => createChanges(account, String(ids[n % ITEM_COUNT]), n))
  // The scripts that load late must arrive before the connection ends.
  await page.waitForTimeout(2_000)
  await context.setOffline(true)
  await writeOutboxEntries(page, entries.flat())
  await page.evaluate("document.dispatchEvent(new Event('entry-added'))")
  await waitForOutboxState(page, translate('list.js.offlineCount', { count }))
  // Drawing the waiting changes is not part of sending them.
  await page.waitForTimeout(2_000)

  const countChanges = () => db.queryNumber('select count(*) as n from changes')
  const [changesBefore, cpuBeforeMs, startedAt] = [await countChanges(), await getBrowserCpuMs(browser), Date.now()]
  await Promise.all([waitForOutboxState(page, translate('list.js.allSaved')), context.setOffline(false)])
  const cost = { elapsedMs: Date.now() - startedAt, cpuMs: (await getBrowserCpuMs(browser)) - cpuBeforeMs }
  await context.close()
  const saved = (await countChanges()) - changesBefore
  if (saved !== count) throw new Error(`the server saved ${saved} of ${count} changes`)
  return cost
}

export async function benchmarkOutbox(scope: TestCleanupScope): Promise<void> {
  await startBenchDependencies(scope, ['chromium'])
  const db = await createBenchDatabase(scope, 'sqlite', 'bench')
  const { url } = await startBenchServer(scope, db.env)
  const browser = await launchChromium()
  registerTestCleanup(scope, () => browser.close())
  // A cold browser and server would make the small backlog look expensive.
  await measureSending(browser, url, db, 100)
  const [small, large]: [Cost[], Cost[]] = [[], []]
  for (let round = 0; round < ROUNDS; round++) {
    small.push(await measureSending(browser, url, db, 100))
    large.push(await measureSending(browser, url, db, 1_000))
  }
  const compare = (metric: keyof Cost) => {
    const [smallMs = 0, largeMs = 0] = [small, large].map(costs => median(costs.map(cost => cost[metric])))
    const ratio = largeMs / smallMs
    const times = `${formatBenchNumber(largeMs)} and ${formatBenchNumber(smallMs)} ms`
    return { ratio, text: `${ratio.toFixed(1)} times (${times})` }
  }
  const { ratio, text } = compare('cpuMs')
  recordBenchResult(
    "sending 1,000 waiting changes, relative to 100: the browser's CPU time",
    text,
    `at most ${MAX_RATIO} times`,
    ratio <= MAX_RATIO
  )
  recordBenchResult('the same: elapsed time', compare('elapsedMs').text)
}
