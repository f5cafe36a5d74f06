/**
 * `npm run bench -- phone`: measures a list of 30 items on a slow phone: a CPU at a quarter of this machine's speed, a
 * round trip of 400 ms and 400 kbit/s. Chromium is throttled through the DevTools protocol.
 */

import type { Browser, BrowserContext, CDPSession } from 'playwright-core'
import { chromium } from 'playwright-core'
import { waitForPageCondition } from '../test/helper/page-condition.ts'
import type { BenchDatabase } from './database.ts'
import { insertAccount, insertItems } from './fill.ts'
import { formatBenchNumber, median, quantile, recordBenchResult } from './results.ts'
import { BenchHttpClient } from './visitor.ts'

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 15)
const ACCOUNT_EMAIL = 'phone@example.org'
export const CPU_SLOWDOWN = 4
const NETWORK_CONDITIONS = {
  latency: 400,
  downloadThroughput: 400_000 / 8,
  uploadThroughput: 400_000 / 8,
  offline: false
}

/**
 * A script that records when the page's last long task ended. This script and the next are strings because they are
 * evaluated in the page.
 */
const OBSERVE_LONG_TASKS_SCRIPT = `
  window.longTaskEnd = 0
  new PerformanceObserver(list => {
    for (const { startTime, duration } of list.getEntries()) longTaskEnd = Math.max(longTaskEnd, startTime + duration)
  }).observe({ type: 'longtask', buffered: true })`
const READ_TIMINGS_SCRIPT = `({
  paint: performance.getEntriesByName('first-contentful-paint')[0].startTime,
  loaded: performance.getEntriesByType('navigation')[0].domContentLoadedEventEnd,
  longTaskEnd
})`

interface VisitMetrics {
  bytes: number
  /** Time to the first contentful paint. The page is usable from then on, because it needs no script. */
  paintedMs: number
  /** Time until the page's scripts have run and its last long task has ended. */
  readyMs: number
  /**
   * The estimated network time. Added to `threadMs`, the main thread's time, it gives a calculated equivalent of
   * `readyMs`.
   */
  linkMs: number
  threadMs: number
}

export const launchBenchBrowser = (): Promise<Browser> =>
  chromium.launch({
    executablePath: process.env.CARRINHO_TEST_CHROMIUM,
    args: ['--no-sandbox', '--disable-background-networking']
  })

export async function benchmarkPhonePageLoads(url: string, db: BenchDatabase): Promise<void> {
  await insertItems(db, await insertAccount(db, ACCOUNT_EMAIL), 30)
  const visitor = await new BenchHttpClient(url).logIn(ACCOUNT_EMAIL)
  const browser = await launchBenchBrowser()
  const names = ['first', 'second', 'third'] as const
  const visits = names.map((): VisitMetrics[] => [])
  try {
    for (let round = 0; round < ROUNDS; round++) {
      const context = await createSignedInContext(browser, visitor)
      for (const samples of visits) samples.push(await measureVisit(context, url))
      await context.close()
    }
  } finally {
    await browser.close()
  }
  for (const [index, name] of names.entries()) {
    const getValues = (metric: keyof VisitMetrics) => (visits[index] ?? []).map(sample => sample[metric])
    const bytes = median(getValues('bytes'))
    // Use the lower quartile, because other load on the machine can only make a visit slower.
    const lowerQuartile = (metric: keyof VisitMetrics) => quantile(getValues(metric), 0.25)
    const formatMetric = (metric: keyof VisitMetrics) =>
      `${formatBenchNumber(lowerQuartile(metric))} ms, the best quarter of ${ROUNDS} (median ${formatBenchNumber(median(getValues(metric)))}, least ${formatBenchNumber(Math.min(...getValues(metric)))})`
    const [networkMs, thread] = [median(getValues('linkMs')), median(getValues('threadMs'))]
    recordBenchResult(
      `a list of 30 on a slow phone, ${name} visit: bytes transferred`,
      `${formatBenchNumber(bytes / 1024)} KB`,
      'at most 40 KB',
      bytes <= 40 * 1024
    )
    recordBenchResult(
      'the same: painted, and usable',
      formatMetric('paintedMs'),
      'under 1,000 ms',
      lowerQuartile('paintedMs') < 1000
    )
    recordBenchResult(
      'the same: its scripts have run',
      formatMetric('readyMs'),
      'under 1,000 ms',
      lowerQuartile('readyMs') < 1000
    )
    if (name === 'first') {
      const ratio = lowerQuartile('readyMs') / lowerQuartile('paintedMs')
      recordBenchResult('the same, relative to its first paint', formatBenchNumber(ratio), 'at most 2', ratio <= 2)
    }
    recordBenchResult(
      'the same, calculated from network and main thread time',
      `${formatBenchNumber(networkMs + thread)} ms (${formatBenchNumber(networkMs)} and ${formatBenchNumber(thread)})`,
      'under 1,000 ms',
      networkMs + thread < 1000
    )
  }
}

async function createSignedInContext(browser: Browser, visitor: BenchHttpClient): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'pt-PT' })
  const cookies = visitor.cookie.split('; ').map(pair => pair.split('='))
  await context.addCookies(cookies.map(([name = '', ...value]) => ({ name, value: value.join('='), url: visitor.url })))
  return context
}

async function measureVisit(context: BrowserContext, url: string): Promise<VisitMetrics> {
  const page = await context.newPage()
  const devtools: CDPSession = await context.newCDPSession(page)
  await devtools.send('Network.enable')
  await devtools.send('Network.emulateNetworkConditions', NETWORK_CONDITIONS)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  await devtools.send('Page.enable')
  let bytes = 0
  /** True until the page's scripts have run. Later downloads block neither the page nor its scripts. */
  let isLoading = true
  let threadAtReady: ReturnType<typeof getMainThreadMs> | undefined
  devtools.on('Page.domContentEventFired', () => {
    isLoading = false
    threadAtReady = getMainThreadMs(devtools)
  })
  const resourceTypes = new Map<string, string>()
  const bytesByType: Record<string, number> = { Document: 0, Stylesheet: 0, Script: 0 }
  devtools.on('Network.responseReceived', ({ requestId, type }) => resourceTypes.set(requestId, type))
  devtools.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    bytes += encodedDataLength
    const resourceType = resourceTypes.get(requestId) ?? ''
    if (isLoading && resourceType in bytesByType)
      bytesByType[resourceType] = (bytesByType[resourceType] ?? 0) + encodedDataLength
  })
  await page.addInitScript({ content: OBSERVE_LONG_TASKS_SCRIPT })
  await page.goto(`${url}/carrinho/`, { waitUntil: 'networkidle' })
  await waitForPageCondition(page, "performance.getEntriesByName('first-contentful-paint').length > 0")
  const { paint, loaded, longTaskEnd } =
    await page.evaluate<Record<'paint' | 'loaded' | 'longTaskEnd', number>>(READ_TIMINGS_SCRIPT)
  const threadMs = (await threadAtReady) ?? Number.NaN
  const { Document: document = 0, Stylesheet: styles = 0, Script: scripts = 0 } = bytesByType
  await page.close()
  return {
    bytes,
    paintedMs: paint,
    readyMs: Math.max(paint, loaded, longTaskEnd),
    linkMs: estimateNetworkMs(document, styles + scripts),
    threadMs
  }
}

export async function getMainThreadMs(devtools: CDPSession): Promise<number> {
  const { metrics } = await devtools.send('Performance.getMetrics')
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)
}

/**
 * Estimates the network time of a visit. Styles and scripts are requested when the first bytes of the page arrive, and
 * the rest of the page downloads during that round trip.
 */
function estimateNetworkMs(pageBytes: number, assetBytes: number): number {
  const { latency, downloadThroughput } = NETWORK_CONDITIONS
  const ms = (bytes: number) => (1000 * bytes) / downloadThroughput
  return latency + (assetBytes === 0 ? ms(pageBytes) : Math.max(ms(pageBytes), latency + ms(assetBytes)))
}
