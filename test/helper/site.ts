import { before } from 'node:test'
import type { Browser } from 'playwright-core'
import { createTestDatabase, type TestDatabase } from './databases.ts'
import type { TestDatabaseEngine } from './engines.ts'
import type { TestSmtpServer } from './mailbox.ts'
import { createTempPictureFolder } from './pictures.ts'
import type { TestEnvVariables } from './processes.ts'
import { isQuickTestRun } from './quick-run.ts'
import { createSuiteCleanupScope, registerTestCleanup, type TestCleanupScope } from './scope.ts'
import { startTestServerProcess } from './servers.ts'
import { openTwoTestStores, type TwoTestStores } from './stores.ts'
import type { TestServer } from './test-server.ts'
import { createTestHousehold, type TestHousehold } from './users.ts'

export interface SiteOptions {
  /** Further variables of the web server. They are read just before it starts. */
  env?: TestEnvVariables
  /**
   * Where the web server runs. By default that is the test's process under `npm test`, to save CPU time, and otherwise
   * its own. With `none` the site has two stores instead, like those of two web servers.
   */
  server?: 'own-process' | 'in-process' | 'none'
  /** Stores pictures in `filesDir`. */
  pictures?: true
  /** Sends mail to `mailbox`. */
  mail?: true
  /** Starts `browser`. The server then runs in its own process by default, also under `npm test`. */
  chromium?: true
  /** Signs up `users`, whom the suite's tests share. */
  household?: true
}

export interface TestSite {
  scope: TestCleanupScope
  database: TestDatabase
  server: TestServer
}

type Enabled<Options, Option, Fields> = Options extends Option ? Fields : unknown

/** A site with the fields that these options add. */
export type TestSiteWith<Options extends SiteOptions> = (Options extends { server: 'none' }
  ? Omit<TestSite, 'server'> & TwoTestStores
  : TestSite) &
  Enabled<Options, { pictures: true }, { filesDir: string }> &
  Enabled<Options, { mail: true }, { mailbox: TestSmtpServer }> &
  Enabled<Options, { chromium: true }, { browser: Browser }> &
  Enabled<Options, { household: true }, { users: TestHousehold }>

/** Starts a web server where `SiteOptions.server` says. */
export async function startTestServer(
  scope: TestCleanupScope,
  env: TestEnvVariables,
  where = isQuickTestRun ? 'in-process' : 'own-process'
): Promise<TestServer> {
  if (where === 'own-process') return startTestServerProcess(scope, env)
  return (await import('./in-process.ts')).startInProcessServer(scope, env)
}

/**
 * Sets up a database and a web server for all tests of a file or `describe`. The fields are filled in before the first
 * test. Modules that are slow to load are imported only for the options that need them.
 */
export function setUpSuiteSite<const Options extends SiteOptions = object>(
  engine: TestDatabaseEngine,
  options?: Options
): TestSiteWith<Options> {
  const { env, pictures, mail, chromium, household }: SiteOptions = options ?? {}
  const server = options?.server ?? (chromium && 'own-process')
  const scope = createSuiteCleanupScope()
  const site = { scope } as TestSiteWith<{ pictures: true; mail: true; chromium: true; household: true }>
  const optionalEnv: TestEnvVariables = {}
  if (pictures) {
    site.filesDir = createTempPictureFolder()
    Object.assign(optionalEnv, { FILES_DIR: site.filesDir, FILES_MS: '60000' })
  }
  before(async () => {
    if (mail) {
      site.mailbox = await (await import('./mailbox.ts')).createTestSmtpServer()
      await site.mailbox.open(scope)
      Object.assign(optionalEnv, site.mailbox.env)
    }
    site.database = await createTestDatabase(scope, engine)
    if (server === 'none') Object.assign(site, await openTwoTestStores(scope, site.database))
    else site.server = await startTestServer(scope, { ...site.database.env, ...optionalEnv, ...env }, server)
    if (household) site.users = await createTestHousehold(scope, site)
    if (chromium) {
      site.browser = await (await import('./chromium.ts')).launchChromium()
      registerTestCleanup(scope, () => site.browser.close())
    }
  })
  return site as unknown as TestSiteWith<Options>
}
