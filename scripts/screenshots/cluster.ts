import type { Browser, Page } from 'playwright-core'
import { createHostKillFault } from '../../lab/faults/host-kill.ts'
import { LabCluster } from '../../lab/runner/lab.ts'
import type { LabHostName } from '../../lab/runner/network.ts'
import { getPublishedLabEndpoints } from '../../lab/runner/published-endpoints.ts'
import { pollUntil } from '../../lab/runner/waiting.ts'
import { openPage } from './actions.ts'
import { saveImage } from './images.ts'

const SCENARIO = '04'
const KILLED_HOSTS: LabHostName[] = ['web01', 'mariadb01']

// The page's strip holds 30 s, which must cover these periods and the detection of both faults.
const HEALTHY_PERIOD_MS = 6_000
const PERIOD_AFTER_FAULT_MS = 3_000

const POOL_RENEWAL_TIMEOUT_MS = 180_000
const POOL_SAMPLE_SIZE = 24

/** Returns the lab. Throws unless exactly the hosts of the final architecture are running. */
export async function getRunningLab(): Promise<LabCluster> {
  const lab = new LabCluster(SCENARIO)
  const message = `--cluster needs the lab with all its hosts: \`npm run lab -- up ${SCENARIO}\` starts it`
  const isUp = await lab.isUp().catch((error: Error) => {
    throw new Error(`${message}\n${error.message}`)
  })
  if (!isUp) throw new Error(message)
  return lab
}

/**
 * Returns whether web02 sends at least a third of its queries to mariadb01. Otherwise the page may not report that
 * node's death. After an earlier run, this takes until the pool has renewed its connections.
 */
async function isPoolBalanced(url: string): Promise<boolean> {
  const nodes: string[] = []
  for (let count = 0; count < POOL_SAMPLE_SIZE; count++) {
    const response = await fetch(`${url}/whoami`, { headers: { accept: 'application/json' } })
    const { server, database } = (await response.json()) as { server: string; database: { node: string } }
    if (server === 'web02') nodes.push(database.node)
  }
  return nodes.length > 0 && nodes.filter(node => node === 'mariadb01').length >= nodes.length / 3
}

/** Starts the write test, and then restarts the strip, so that it does not show the sign-up. */
async function startWriting(page: Page): Promise<void> {
  await page.goto('/cluster')
  await page.click('#write')
  await page.locator('#totals:not(:empty)').waitFor()
  await page.click('#restart')
  await page.mouse.move(0, 0)
  await page.waitForTimeout(HEALTHY_PERIOD_MS)
}

/** Kills a host, and waits until the page has noticed that and compared its writes with the list. */
async function killHost(page: Page, lab: LabCluster, host: LabHostName): Promise<void> {
  await createHostKillFault(host).inject(lab)
  await page.locator('#events .gone', { hasText: host }).locator('.result').first().waitFor()
  await page.waitForTimeout(PERIOD_AFTER_FAULT_MS)
}

async function healHosts(lab: LabCluster): Promise<void> {
  await createHostKillFault(...KILLED_HOSTS).heal(lab)
  for (const host of KILLED_HOSTS) await lab.waitUntilHealthy(host)
  console.log(`healed ${KILLED_HOSTS.join(' and ')}`)
}

/** Takes both screenshots before it compresses them, which would delay the lab and the second screenshot. */
async function saveBothColorSchemes(page: Page): Promise<void> {
  const light = await page.screenshot({ fullPage: true })
  await page.emulateMedia({ colorScheme: 'dark' })
  const dark = await page.screenshot({ fullPage: true })
  await saveImage('cluster-light', light)
  await saveImage('cluster-dark', dark)
}

/** Captures /cluster while it writes, after a web server and then a database node were killed. */
export async function captureClusterPage(browser: Browser, lab: LabCluster): Promise<void> {
  const site = { browser, url: getPublishedLabEndpoints().site }
  await pollUntil('web02 using mariadb01', POOL_RENEWAL_TIMEOUT_MS, () => isPoolBalanced(site.url), 2_000)
  const page = await openPage(site, { viewport: { width: 1280, height: 800 }, colorScheme: 'light' })
  await startWriting(page)
  try {
    for (const host of KILLED_HOSTS) await killHost(page, lab, host)
    await saveBothColorSchemes(page)
    await page.close()
  } finally {
    await healHosts(lab)
  }
}
