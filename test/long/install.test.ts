import assert from 'node:assert/strict'
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cp, readdir, readFile, symlink } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { describe, test } from 'node:test'
import { promisify } from 'node:util'
import {
  childEnv,
  cliFile,
  defer,
  type Env,
  eventually,
  freePort,
  request,
  root,
  type Scope,
  skipUnlessInCi,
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

/** What somebody who cloned the repository has. */
async function clone(t: Scope): Promise<string> {
  const folder = await tempFolder(t)
  const notThere = new Set(['.git', 'node_modules', 'dist', 'data'].map(name => join(root, name)))
  await cp(root, folder, { recursive: true, filter: source => !notThere.has(source.replace(/\/$/, '')) })
  return folder
}

/** Fails with what npm said. */
const npm = (cwd: string, args: string[], env: Env) =>
  // What the packages of this very checkout brought is in npm's cache.
  promisify(execFile)('npm', [...args, '--prefer-offline', '--no-audit', '--no-fund'], {
    cwd,
    env: { ...childEnv(env), ...npmSettings },
    maxBuffer: 2 ** 26
  })

async function seeItServe(t: Scope, cwd: string, env: Env, [program = '', ...args] = ['npm', 'start']): Promise<void> {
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

describe('a clone', { concurrency: 2 }, () => {
  for (const { how, args, env } of [
    { how: 'npm install', args: ['install'], env: { NODE_ENV: undefined } },
    { how: 'NODE_ENV=production npm install', args: ['install'], env: { NODE_ENV: 'production' } },
    { how: 'npm ci --omit=dev', args: ['ci', '--omit=dev'], env: { NODE_ENV: undefined } },
    {
      how: 'npm install --omit=dev --ignore-scripts',
      args: ['install', '--omit=dev', '--ignore-scripts'],
      env: { NODE_ENV: 'production' }
    }
  ]) {
    test(`serves after ${how}, which warns of nothing`, async t => {
      const folder = await clone(t)
      const { stdout, stderr } = await npm(folder, args, env)
      assert.doesNotMatch(`${stdout}${stderr}`, /warn/i)
      await seeItServe(t, folder, env)
    })
  }
})

const skipWithout = (program: string) =>
  skipUnlessInCi(spawnSync(program, ['--help']).error && `not on this machine: ${program}`) ?? false

describe('the package, installed elsewhere by npm, which holds each package to its `engines`', {
  concurrency: 2
}, () => {
  const seeItInstalled = async (t: Scope, source: string) => {
    const folder = await tempFolder(t)
    await npm(folder, ['install', '--engine-strict', source], {})
    await seeItServe(t, folder, {}, [join(folder, 'node_modules/.bin/carrinho'), 'serve'])
  }

  test('serves, from the file that npm pack makes', async t => {
    const folder = await tempFolder(t)
    await npm(root, ['pack', '--pack-destination', folder], {})
    const [file = assert.fail('no file')] = await readdir(folder)
    await seeItInstalled(t, join(folder, file))
  })

  test('serves, from the URL of a git repository', { skip: skipWithout('git') }, async t => {
    const folder = await clone(t)
    const author = ['-c', 'user.name=Ana', '-c', 'user.email=ana@example.org']
    for (const args of [
      ['init', '--quiet'],
      ['add', '.'],
      [...author, 'commit', '--quiet', '--message', 'All of it']
    ]) {
      const { status, stderr } = spawnSync('git', args, { cwd: folder, encoding: 'utf8' })
      assert.equal(status, 0, stderr)
    }
    await seeItInstalled(t, `git+file://${folder}`)
  })
})

test('carrinho starts with BusyBox alone, and where Linux cuts its first line off after 127 bytes', {
  skip: skipWithout('busybox')
}, async t => {
  const folder = await tempFolder(t)
  spawnSync('busybox', ['--install', '-s', folder])
  await symlink(process.execPath, join(folder, 'node'))
  const firstLine = (await readFile(cliFile, 'utf8')).slice(0, 127).split('\n', 1)[0] ?? ''
  const [, interpreter = '', option] = /^#!(\S+)(?: (.*))?$/.exec(firstLine) ?? []
  const args = [...(option ? [option] : []), cliFile, '--help']
  const program = join(folder, basename(interpreter))
  const { status, stdout, stderr } = spawnSync(program, args, { env: { PATH: folder }, encoding: 'utf8' })
  assert.equal(status, 0, stderr)
  assert.match(stdout, /serve/)
})

test('packages that run a script at their installation are named, and no others', async () => {
  const { allowScripts } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'))
  const { packages } = JSON.parse(await readFile(join(root, 'package-lock.json'), 'utf8'))
  const scripted = Object.entries(packages as Record<string, { hasInstallScript?: boolean }>)
    .filter(([path, { hasInstallScript }]) => path !== '' && hasInstallScript)
    .map(([path]) => path.slice(path.lastIndexOf('node_modules/') + 'node_modules/'.length))
  assert.deepEqual(allowScripts, Object.fromEntries(scripted.sort().map(name => [name, true])))
})
