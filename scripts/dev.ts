// `npm run dev`: serves a demo household, and rebuilds and restarts the server whenever a file changes.
// It writes only to .dev-data/, so that `npm start` and `npm test` can use dist/ and data/ meanwhile.

import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { bundleBrowserAssets, bundleServerCode, isSourceName } from './bundle.mjs'
import { createDemoHousehold, DEMO_MEMBER, DEMO_OWNER, DEMO_PASSWORD } from './demo-household.ts'
import { runDevServer } from './dev-server.ts'

/** Both differ from `npm start`'s localhost:5000, so that a browser separates their cookies and unsent changes. */
const HOST = '127.0.0.1'
const DEFAULT_PORT = '3000'

const BUNDLED_PATHS = ['src', 'web', 'static', 'locales']
const COPIED_PATHS = ['views', 'resources', 'migrations', 'package.json']
/** Files are polled, because `fs.watch` differs between systems, and can lose a file that an editor saves by rename. */
const POLL_INTERVAL_MS = 300

const root = fileURLToPath(new URL('..', import.meta.url))
const port = await requireFreePort(process.env.PORT || DEFAULT_PORT)
const url = `http://${HOST}:${port}`
const buildDir = join(root, '.dev-data', `build-${port}`)
const cliPath = join(buildDir, 'dist/cli.js')
const dataDir = join(root, '.dev-data/data')
const demoMarker = join(dataDir, 'demo-complete')

/** Nothing else is inherited: the shell's DB_HOST, FILES_DIR or SMTP_URL may belong to a real site. */
const env = { HOST, PORT: String(port), DATA_DIR: dataDir, DRAIN_MS: '0', LOG_LEVEL: process.env.LOG_LEVEL || 'warn' }

/** Exits if the port cannot be used. For port 0, returns a free one. */
async function requireFreePort(requested: string): Promise<number> {
  const probe = createServer()
  try {
    await once(probe.listen(Number(requested), HOST), 'listening')
    return (probe.address() as AddressInfo).port
  } catch (error) {
    console.error(`Cannot use port ${requested}. Set PORT to a free one.\n${(error as Error).message}`)
    return process.exit(1)
  } finally {
    probe.close()
  }
}

/** Returns a line for each file at or below `path`, which changes when the file is saved. */
function describeFiles(path: string): string[] {
  try {
    const stats = statSync(path)
    if (!stats.isDirectory()) return [`${path} ${stats.size} ${stats.mtimeMs}`]
    return readdirSync(path)
      .filter(isSourceName)
      .flatMap(name => describeFiles(join(path, name)))
  } catch {
    // An editor or git is replacing it.
    return []
  }
}

const describeSources = (): string =>
  [...BUNDLED_PATHS, ...COPIED_PATHS].flatMap(path => describeFiles(join(root, path))).join('\n')

async function build(): Promise<void> {
  rmSync(buildDir, { recursive: true, force: true, maxRetries: 5 })
  for (const path of COPIED_PATHS) {
    cpSync(join(root, path), join(buildDir, path), { recursive: true, filter: file => isSourceName(basename(file)) })
  }
  await bundleServerCode(root, join(buildDir, 'dist'), { isDevelopment: true })
  await bundleBrowserAssets(root, join(buildDir, 'dist/static'), { isDevelopment: true })
}

/** Builds, and serves until `signal` is aborted. Prints a failure instead of throwing it. */
async function buildAndServe(signal: AbortSignal): Promise<void> {
  try {
    console.log('Building…')
    await build()
    const hasDemo = existsSync(demoMarker)
    // An interrupted start may have left half a household.
    if (!hasDemo) rmSync(dataDir, { recursive: true, force: true, maxRetries: 5 })
    await runDevServer({ cliPath, env, signal }, async () => {
      if (!hasDemo) {
        await createDemoHousehold({ url, cliPath, dataDir, signal })
        writeFileSync(demoMarker, '')
      }
      console.log(`carrinho listens on ${url}`)
      console.log(`Log in as ${DEMO_OWNER.email} or ${DEMO_MEMBER.email}, with the password: ${DEMO_PASSWORD}`)
    })
  } catch (error) {
    if (!signal.aborted) console.error(`${(error as Error).message}\nSave a file to try again.`)
  }
}

let isInterrupted = false
let run: AbortController | undefined
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => {
    isInterrupted = true
    run?.abort()
  })
}
// A signal to npm alone ends only the shell between npm and this process, which then gets another parent.
const parentId = process.ppid
const isStopping = (): boolean => isInterrupted || process.ppid !== parentId

while (!isStopping()) {
  // Read before the build, so that a file saved during it causes another one.
  const sources = describeSources()
  run = new AbortController()
  const serving = buildAndServe(run.signal)
  while (!isStopping() && describeSources() === sources) await sleep(POLL_INTERVAL_MS)
  run.abort()
  await serving
}
