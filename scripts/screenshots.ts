// Takes the screenshots in docs/, using its own server and sample data:
// node --import ./scripts/typescript.mjs scripts/screenshots.ts
// `--cluster` takes only those of /cluster, `--together` those of two phones, `--offline` those without a
// connection, and `--list` those of the README.
// Chromium and HAProxy are located as in the tests. The screenshots in docs/week come from test/browser/weekly-shopping.test.ts.
// The items' icons need an emoji font, such as Debian's fonts-noto-color-emoji.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core'
import sharp from 'sharp'
import { waitForPageCondition } from '../test/helper/page-condition.ts'
import { createDemoHousehold, DEMO_OWNER, DEMO_PASSWORD, DEMO_RECIPE } from './demo-household.ts'
import { reserveFreePort } from './ports.mjs'
import { startTestDependencies } from './servers.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const docs = join(root, 'docs')
const cliPath = join(root, 'dist/cli.js')

/** Five items, the fewest that get aisle headings. */
const SHORT_LIST = '2 milk £0.89\n4 yoghurts £0.35\ncoffee £3.49\nrice £1.25\n4 rolls £0.20'

const LAST_WEEK =
  `2 l milk|12 eggs|bread|bananas|1 kg apples|tomatoes|onions|carrots|cheese|butter|chicken|rice|spaghetti|coffee|toilet paper`.replaceAll(
    '|',
    '\n'
  )

const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true }

const DEVICES: [string, BrowserContextOptions][] = [
  ['desktop', { viewport: { width: 1175, height: 900 } }],
  ['phone', PHONE]
]

async function waitUntilReady(url: string, server: ChildProcess): Promise<void> {
  while (server.exitCode === null) {
    const response = await fetch(`${url}/health/ready`).catch(() => undefined)
    if (response?.ok) return
    await new Promise(resolve => setTimeout(resolve, 50))
  }
  throw new Error('the server exited')
}

async function signUp(page: Page, name: string, email: string): Promise<void> {
  await page.goto('/signup')
  await page.fill('[name=name]', name)
  await page.fill('[name=email]', email)
  await page.fill('[name=password]', DEMO_PASSWORD)
  await page.click('main button')
  await page.locator('#quick').waitFor()
}

/** Adds one new item for each line, and waits for their rows. */
async function addEntries(page: Page, text: string): Promise<void> {
  const rows = page.locator('#items li')
  const count = (await rows.count()) + text.split('\n').length
  await page.fill('[name=entry]', text)
  await page.click('#quick .send')
  await rows.nth(count - 1).waitFor()
}

/** Ticks an item after a pause, because the page ignores a tap that comes just after its rows have moved. */
async function tickItem(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(500)
  await page.getByRole('checkbox', { name }).check()
}

/** Creates an invitation to the user's first list, and returns its path. */
async function createInvitation(page: Page): Promise<string> {
  await page.goto('/carrinho/partilhar')
  await page.click('#f-invite')
  return new URL(await page.locator('textarea').inputValue()).pathname
}

const commonOptions = { locale: 'en-GB', reducedMotion: 'reduce' } as const

/** Captures the cluster demo page while it writes, after one of the two web servers was briefly frozen. */
async function captureClusterPage(browser: Browser, baseURL: string, frozen: ChildProcess): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    const viewport = { width: 1280, height: 800 }
    const context = await browser.newContext({ ...commonOptions, baseURL, colorScheme, viewport })
    const page = await context.newPage()
    await page.goto('/cluster')
    await page.locator('#write').click()
    await page.waitForTimeout(9_000)
    frozen.kill('SIGSTOP')
    await page.locator('#events .gone .result').waitFor()
    frozen.kill('SIGCONT')
    await page.locator('#events .back .result').waitFor()
    await page.waitForTimeout(4_000)
    await page.screenshot({ path: join(docs, `cluster-${colorScheme}.png`), fullPage: true })
    await context.close()
  }
}

/** Captures two phones side by side: an action on one, and its effect on the other. */
async function captureTwoPhones(browser: Browser, baseURL: string): Promise<void> {
  const { viewport } = PHONE
  const open = async (name: string, email: string) => {
    const phone = await browser.newContext({ ...commonOptions, baseURL, ...PHONE, deviceScaleFactor: 1 })
    const page = await phone.newPage()
    await signUp(page, name, email)
    return page
  }
  const [ines, rui] = [await open('Inês', 'ines@example.org'), await open('Rui', 'rui@example.org')]
  const capture = async (name: string) => {
    const gap = 24
    const size = { width: 2 * viewport.width + gap, height: viewport.height }
    const screens = [await ines.screenshot(), await rui.screenshot()]
    await sharp({ create: { ...size, channels: 4, background: '#0000' } })
      .composite(screens.map((input, n) => ({ input, left: n * (viewport.width + gap), top: 0 })))
      .png({ palette: true })
      .toFile(join(docs, 'together', `${name}.png`))
  }
  mkdirSync(join(docs, 'together'), { recursive: true })

  await addEntries(ines, SHORT_LIST)
  await rui.goto(await createInvitation(ines))
  await capture('1-invitation')

  await rui.click('main form button')
  await rui.locator('#items').waitFor()
  await rui.reload()
  await ines.goto('/carrinho/')
  await addEntries(ines, 'nappies £8.99')
  await rui.locator('#items .i', { hasText: 'nappies' }).waitFor()
  await capture('2-seen')

  await tickItem(rui, 'milk')
  await ines.locator('.done .i', { hasText: 'milk' }).waitFor()
  await tickItem(ines, 'rolls')
  for (const page of [ines, rui]) await page.locator('.done li').nth(1).waitFor()
  await capture('3-basket')
  for (const page of [ines, rui]) await page.context().close()
}

async function captureOfflineFlow(browser: Browser, baseURL: string): Promise<void> {
  const phone = await browser.newContext({ ...commonOptions, baseURL, ...PHONE })
  const page = await phone.newPage()
  const capture = (name: string) => page.screenshot({ path: join(docs, 'offline', `${name}.png`) })
  mkdirSync(join(docs, 'offline'), { recursive: true })
  await signUp(page, 'Inês', 'ines.offline@example.org')
  await addEntries(page, SHORT_LIST)
  // Wait until the service worker has cached what the page needs.
  await waitForPageCondition(page, "caches.match('/sem-ligacao').then(Boolean)")
  await page.reload()
  await page.waitForLoadState('networkidle')

  await phone.setOffline(true)
  await page.reload()
  for (const name of ['milk', 'coffee']) await tickItem(page, name)
  await page.fill('[name=entry]', 'batteries')
  await page.click('#quick .send')
  await page.locator('.unsent').waitFor()
  await page.locator('.done li').nth(1).waitFor()
  await page.locator('toast-region p').tap()
  await capture('1-waiting')

  await phone.setOffline(false)
  await page.locator('outbox-state', { hasText: 'All saved' }).waitFor()
  await page.locator('.unsent').waitFor({ state: 'detached' })
  await capture('2-sent')
  await phone.close()
}

/** Captures the README's screenshots: the demo household's list, as its owner sees it. */
async function captureListPage(browser: Browser, baseURL: string): Promise<void> {
  await createDemoHousehold({ url: baseURL, cliPath, dataDir })
  const ana = await browser.newPage({ ...commonOptions, baseURL })
  await ana.goto('/login')
  await ana.fill('[name=email]', DEMO_OWNER.email)
  await ana.fill('[name=password]', DEMO_PASSWORD)
  await ana.press('[name=password]', 'Enter')
  await ana.locator('#quick').waitFor()
  await ana.goto('/carrinho/receitas')
  await ana.locator('.row-link', { hasText: DEMO_RECIPE.title }).click()
  await ana.locator('button.wide').click()
  await ana.locator('#quick').waitFor()
  const storageState = await ana.context().storageState()
  for (const [name, options] of DEVICES) {
    for (const colorScheme of ['light', 'dark'] as const) {
      const page = await browser.newPage({ ...commonOptions, baseURL, ...options, colorScheme, storageState })
      await page.goto('/carrinho/')
      await page.screenshot({ path: join(docs, `list-${name}-${colorScheme}.png`) })
      await page.close()
    }
  }
}

/** Captures the sheet of tiles in the week after a trip, with three regulars added. */
async function captureTiles(browser: Browser, baseURL: string): Promise<void> {
  const page = await browser.newPage({ ...commonOptions, baseURL, ...PHONE })
  await signUp(page, 'Marta', 'marta@example.org')
  await addEntries(page, LAST_WEEK)
  await page.waitForTimeout(500)
  for (const box of await page.getByRole('checkbox').all()) await box.check()
  await page.locator('.all-done .clear').click()
  await page.locator('#empty').waitFor()
  // Regulars are updated shortly after the clearing.
  await page.waitForTimeout(1_000)
  await page.reload()
  await page.locator('#empty .open-tiles').tap()
  for (const name of ['milk', 'eggs', 'bananas']) await page.locator('.tile', { hasText: name }).first().tap()
  await page.locator('#items li').nth(2).waitFor({ state: 'attached' })
  await page.waitForTimeout(500)
  await page.screenshot({ path: join(docs, 'tiles-phone.png') })
  await page.close()
}

async function captureAll(url: string, balancer: string, second: ChildProcess): Promise<void> {
  const browser = await chromium.launch({
    executablePath: programPaths.CARRINHO_TEST_CHROMIUM,
    args: ['--no-sandbox', '--disable-background-networking']
  })
  try {
    const flags = process.argv.slice(2)
    const isSelected = (flag: string) => flags.length === 0 || flags.includes(flag)
    if (isSelected('--cluster')) await captureClusterPage(browser, balancer, second)
    if (isSelected('--together')) await captureTwoPhones(browser, url)
    if (isSelected('--offline')) await captureOfflineFlow(browser, url)
    if (isSelected('--list')) await captureListPage(browser, url)
    if (isSelected('--list')) await captureTiles(browser, url)
  } finally {
    await browser.close()
  }
}

// This starts nothing: for Chromium and HAProxy it only looks up the paths.
const programs = await startTestDependencies({ wanted: ['chromium', 'haproxy'], installs: false })
await programs.stop()
for (const { name, reason } of programs.missing) throw new Error(`${name}: ${reason}`)
const programPaths = programs.env as Record<'CARRINHO_TEST_CHROMIUM' | 'CARRINHO_TEST_HAPROXY', string>

spawnSync(process.execPath, [join(root, 'scripts/build.mjs')], { stdio: 'inherit' })
mkdirSync(docs, { recursive: true })
const dataDir = mkdtempSync(join(tmpdir(), 'carrinho-pictures-'))

function startServer(name: string, port: number): ChildProcess {
  return spawn(process.execPath, [cliPath, 'serve'], {
    env: {
      PATH: process.env.PATH,
      HOST: '127.0.0.1',
      PORT: String(port),
      DATA_DIR: dataDir,
      SERVER_NAME: name,
      PUBLIC_URL: 'https://carrinho.example',
      DRAIN_MS: '0',
      LOG_LEVEL: 'error'
    },
    stdio: 'inherit'
  })
}

/** Starts HAProxy with the balancer name and virtual IP address that the lab uses. */
function startBalancer(port: number, ports: number[]): ChildProcess {
  const file = join(dataDir, 'haproxy.cfg')
  writeFileSync(
    file,
    `defaults
  mode http
  timeout connect 300ms
  timeout client 30s
  timeout server 12s
  option redispatch 1
  retries 3
frontend web
  bind 127.0.0.1:${port}
  http-response set-header X-Balancer haproxy01
  http-response set-header X-Virtual-Address 172.30.1.200
  default_backend webservers
backend webservers
  balance roundrobin
  option httpchk GET /health/ready
  default-server check inter 250ms fall 2 rise 2
${ports.map((port, index) => `  server web0${index + 1} 127.0.0.1:${port}`).join('\n')}
`
  )
  return spawn(programPaths.CARRINHO_TEST_HAPROXY, ['-db', '-q', '-f', file], { stdio: 'ignore' })
}

const [port, secondPort, balancerPort] = [await reserveFreePort(), await reserveFreePort(), await reserveFreePort()]
const server = startServer('web01', port)
const second = startServer('web02', secondPort)
const balancer = startBalancer(balancerPort, [port, secondPort])
const url = (port: number) => `http://127.0.0.1:${port}`
try {
  await waitUntilReady(url(port), server)
  await waitUntilReady(url(secondPort), second)
  await waitUntilReady(url(balancerPort), balancer)
  await captureAll(url(port), url(balancerPort), second)
} finally {
  for (const child of [balancer, server, second]) {
    child.kill('SIGCONT')
    child.kill()
    if (child.exitCode === null) await new Promise(resolve => child.once('exit', resolve))
  }
  rmSync(dataDir, { recursive: true, force: true })
}
