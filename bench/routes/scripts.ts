/** Measures the main thread of a slow phone while its scripts serve a shopper. */
import type { Browser, Page } from 'playwright-core'
import { CPU_SLOWDOWN, getMainThreadMs } from '../phone.ts'
import type { Household } from './household.ts'
import type { Sample } from './meter.ts'

/** Long enough for a debounced request, and for the animation that follows a tap. */
const SETTLE_MS = 800

const STEPS: Record<string, (page: Page, url: string) => Promise<unknown>> = {
  'opening the list': (page, url) => page.goto(url),
  'typing a name': page => page.locator('#quick [name=entry]').pressSequentially('chard', { delay: 100 }),
  'adding it': async page => {
    await page.keyboard.press('Enter')
    await page.locator('li', { hasText: /chard/i }).first().waitFor()
  },
  'a tick': page => page.locator('#items [name=done]:not(:checked)').first().dispatchEvent('click'),
  'opening Pick': page => page.locator('a[href*="/habituais"]:visible').first().click()
}

/** @param url of the web server itself, because a browser sends several requests at once */
export async function measureScripts(browser: Browser, { ana }: Household, url: string): Promise<Sample[]> {
  const context = await browser.newContext({ viewport: { width: 360, height: 740 }, locale: 'en-GB' })
  await context.addCookies([...ana.user.cookies].map(([name, value]) => ({ name, value, url })))
  const page = await context.newPage()
  const devtools = await context.newCDPSession(page)
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const samples: Sample[] = []
  const countElements = () => page.locator('*').count()
  for (const [name, step] of Object.entries(STEPS)) {
    const before = samples.length === 0 ? 0 : await getMainThreadMs(devtools)
    await step(page, `${url}${ana.base}/`)
    await page.waitForTimeout(SETTLE_MS)
    const cpuMs = (await getMainThreadMs(devtools)) - before
    samples.push({ route: `a slow phone, ${name}`, variant: '', cpuMs, roundTrips: 0, bytes: await countElements() })
  }
  await context.close()
  return samples
}
