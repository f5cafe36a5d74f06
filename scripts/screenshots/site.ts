import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { Browser } from 'playwright-core'
import { reserveFreePort } from '../ports.mjs'

const BUILD_SCRIPT_PATH = fileURLToPath(new URL('../build.mjs', import.meta.url))
const CLI_PATH = fileURLToPath(new URL('../../dist/cli.js', import.meta.url))

/** A running server on an embedded database, and the browser that visits it. */
export interface ScreenshotSite {
  browser: Browser
  url: string
  cliPath: string
  dataDir: string
}

const isRunning = (server: ChildProcess): boolean => server.exitCode === null && server.signalCode === null

function startServer(port: number, dataDir: string): ChildProcess {
  const env = {
    PATH: process.env.PATH,
    HOST: '127.0.0.1',
    PORT: String(port),
    DATA_DIR: dataDir,
    // An invitation has no QR code unless the site has a public URL.
    PUBLIC_URL: 'https://carrinho.example',
    DRAIN_MS: '0',
    LOG_LEVEL: 'error'
  }
  return spawn(process.execPath, [CLI_PATH, 'serve'], { env, stdio: 'inherit' })
}

async function waitUntilReady(url: string, server: ChildProcess): Promise<void> {
  while (isRunning(server)) {
    const response = await fetch(`${url}/health/ready`).catch(() => undefined)
    if (response?.ok) return
    await sleep(50)
  }
  throw new Error('the server exited')
}

/** Builds the application, and serves it from a temporary folder while `use` runs. */
export async function withScreenshotSite(
  browser: Browser,
  use: (site: ScreenshotSite) => Promise<void>
): Promise<void> {
  execFileSync(process.execPath, [BUILD_SCRIPT_PATH], { stdio: 'inherit' })
  const port = await reserveFreePort()
  const url = `http://127.0.0.1:${port}`
  const dataDir = mkdtempSync(join(tmpdir(), 'carrinho-pictures-'))
  const server = startServer(port, dataDir)
  try {
    await waitUntilReady(url, server)
    await use({ browser, url, cliPath: CLI_PATH, dataDir })
  } finally {
    server.kill()
    if (isRunning(server)) await once(server, 'exit')
    rmSync(dataDir, { recursive: true, force: true })
  }
}
