import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { promisify } from 'node:util'
import {
  childEnv,
  defer,
  type Env,
  eventually,
  freePort,
  request,
  type Scope,
  tempFolder,
  track,
  withinMs
} from '../helper.ts'

/** A registry or a proxy that npm was told of in the environment; none of its modes, which are what is tried here. */
const npmSettings = Object.fromEntries(
  Object.entries(process.env).filter(([name]) =>
    /^npm_config_(registry|cache|cafile|.*proxy)$|^(NODE_EXTRA_CA_CERTS|.*_proxy)$/i.test(name)
  )
)

/** Fails with what npm said. */
export const npm = (cwd: string, args: string[], env: Env) =>
  // What the packages of this very checkout brought is in npm's cache.
  promisify(execFile)('npm', [...args, '--prefer-offline', '--no-audit', '--no-fund'], {
    cwd,
    env: { ...childEnv(env), ...npmSettings },
    maxBuffer: 2 ** 26
  })

export async function assertServes(
  t: Scope,
  cwd: string,
  env: Env,
  [program = '', ...args] = ['npm', 'start']
): Promise<void> {
  const port = await freePort()
  const child = track(
    spawn(program, args, {
      cwd,
      env: childEnv({ ...env, HOST: '127.0.0.1', PORT: String(port), DRAIN_MS: '0', DATA_DIR: await tempFolder(t) }),
      stdio: ['ignore', 'ignore', 'inherit']
    })
  )
  const ended = once(child, 'exit')
  defer(t, async () => {
    child.kill('SIGTERM')
    await ended
  })
  const isUp = async () => assert.equal((await request(`http://127.0.0.1:${port}/health/ready`)).status, 200)
  await eventually(isUp, { withinMs: withinMs.start })
}

/** Installs the package from a file or URL into an empty folder, enforcing each package's `engines`, and starts it. */
export async function assertInstallsFrom(t: Scope, source: string): Promise<void> {
  const folder = await tempFolder(t)
  await npm(folder, ['install', '--engine-strict', source], {})
  await assertServes(t, folder, {}, [join(folder, 'node_modules/.bin/carrinho'), 'serve'])
}

/**
 * Returns the warnings that this repository causes: engines, peer dependencies, the lock file, unlisted install scripts and the build.
 * Deprecation notices and warnings about the user's npm configuration appear without a change of ours.
 */
export const findOwnWarnings = (output: string): string[] =>
  output
    .split('\n')
    .filter(line => /^npm warn (EBADENGINE|ERESOLVE|old lockfile|\S+-scripts)\b|\[WARNING\]/i.test(line))
