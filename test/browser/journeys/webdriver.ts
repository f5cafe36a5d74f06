// Starts browsers through WebDriver, because Playwright cannot drive Debian's builds of WebKit and Firefox.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { Builder, type WebDriver } from 'selenium-webdriver'
import {
  buildChildProcessEnv,
  createTempFolder,
  eventually,
  killChildOnExit,
  registerTestCleanup,
  reserveFreePort,
  skipUnlessInCi,
  type TestCleanupScope,
  type TestEnvVariables,
  TIMEOUTS
} from '../../helper.ts'

export type BrowserEngine = 'chromium' | 'firefox' | 'webkit'

const { env } = process

/** For each engine, the variables that name its driver and any other program that it needs. */
const PROGRAM_VARIABLES = {
  chromium: ['CARRINHO_TEST_CHROMEDRIVER'],
  firefox: ['CARRINHO_TEST_GECKODRIVER', 'CARRINHO_TEST_FIREFOX'],
  webkit: ['CARRINHO_TEST_WEBKIT']
} as const

export function skipWithoutEngine(engine: BrowserEngine): string | undefined {
  const missing = PROGRAM_VARIABLES[engine].find(variable => !env[variable])
  return skipUnlessInCi(missing && `${missing} is not set: \`npm run test:all\` installs the program`)
}

/** Starts a program that ends with the test. */
function startProgram(t: TestCleanupScope, command: string, args: string[], variables: TestEnvVariables = {}) {
  const child = spawn(command, args, { env: buildChildProcessEnv(variables), stdio: ['ignore', 'pipe', 'ignore'] })
  killChildOnExit(child)
  const exited = once(child, 'exit')
  registerTestCleanup(t, () => child.kill() && exited)
  return child
}

/** Starts an X server without a screen, and returns its value for `DISPLAY`. */
async function startVirtualDisplay(t: TestCleanupScope): Promise<string> {
  const { stdout } = startProgram(t, 'Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1280x1000x24'])
  const [number] = await once(stdout, 'data', { signal: AbortSignal.timeout(TIMEOUTS.start) })
  return `:${String(number).trim()}`
}

/** Returns a proxy setting that ends a browser's own requests to its maker. Requests to loopback bypass a proxy. */
async function blockOtherHosts(t: TestCleanupScope): Promise<object> {
  const server = createServer(socket => socket.destroy()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  registerTestCleanup(t, () => server.close())
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
  return { proxyType: 'manual', httpProxy: address, sslProxy: address }
}

/** Returns an engine's capabilities and the environment of its driver. All keep their back/forward cache on. */
async function prepareEngine(t: TestCleanupScope, engine: BrowserEngine) {
  switch (engine) {
    case 'chromium': {
      // The sandbox is unavailable as root and in most containers.
      const args = ['--headless', '--no-sandbox', '--disable-quic', '--disable-component-update']
      return {
        capabilities: { browserName: 'chrome', proxy: await blockOtherHosts(t), 'goog:chromeOptions': { args } }
      }
    }
    case 'firefox': {
      const options = { binary: env.CARRINHO_TEST_FIREFOX, args: ['-headless'] }
      return {
        capabilities: { browserName: 'firefox', proxy: await blockOtherHosts(t), 'moz:firefoxOptions': options }
      }
    }
    case 'webkit':
      return {
        capabilities: { browserName: 'MiniBrowser' },
        // There is no GPU and no accessibility bus.
        variables: { DISPLAY: await startVirtualDisplay(t), WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1' }
      }
  }
}

/** Starts a browser with an empty profile, which ends with the test. */
export async function startWebDriverSession(t: TestCleanupScope, engine: BrowserEngine): Promise<WebDriver> {
  const folder = await createTempFolder(t)
  const { capabilities, variables } = await prepareEngine(t, engine)
  const port = await reserveFreePort()
  const program = String(env[PROGRAM_VARIABLES[engine][0]])
  startProgram(t, program, [`--port=${port}`], { HOME: folder, TMPDIR: folder, ...variables }).stdout.resume()
  const url = `http://127.0.0.1:${port}`
  await eventually(async () => (await fetch(`${url}/status`)).json(), { timeoutMs: TIMEOUTS.start })
  const driver = await new Builder()
    .disableEnvironmentOverrides()
    .usingServer(url)
    .withCapabilities({ ...capabilities, acceptInsecureCerts: true })
    .build()
  registerTestCleanup(t, () => driver.quit())
  await driver.manage().setTimeouts({ pageLoad: TIMEOUTS.response, script: TIMEOUTS.response })
  await driver.manage().window().setRect({ width: 600, height: 950 })
  return driver
}
