import assert from 'node:assert/strict'
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import {
  addItemDuringShutdown,
  buildChildProcessEnv,
  createSignedInClient,
  createTempFolder,
  createTestDatabase,
  eventually,
  forEachEngine,
  killChildOnExit,
  REPO_ROOT,
  registerTestCleanup,
  reserveFreePort,
  sendTestRequest,
  startTestServerProcess,
  type TestCleanupScope,
  type TestEnvVariables,
  TIMEOUTS
} from '../helper.ts'

interface NpmStart {
  url: string
  process: ChildProcess
  /** Returns everything that npm and the server have printed so far. */
  output(): string
}

/** Runs `npm start` in its own process group, as a shell or service manager would. */
async function npmStart(t: TestCleanupScope, env: TestEnvVariables, command = ['npm', 'start']): Promise<NpmStart> {
  const port = await reserveFreePort()
  const url = `http://127.0.0.1:${port}`
  const [file = '', ...args] = command
  const child = killChildOnExit(
    spawn(file, args, {
      cwd: REPO_ROOT,
      env: buildChildProcessEnv({
        HOST: '127.0.0.1',
        TRUST_PROXY: '127.0.0.1',
        DRAIN_MS: '100',
        ...env,
        PORT: String(port)
      }),
      detached: true
    })
  )
  registerTestCleanup(t, () => {
    try {
      process.kill(-(child.pid as number), 'SIGKILL')
    } catch {
      // The process group has already exited.
    }
  })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding('utf8').on('data', (chunk: string) => {
      output += chunk
    })
  }
  const assertReady = async () => assert.equal((await sendTestRequest(`${url}/health/ready`)).status, 200, output)
  await eventually(assertReady, { timeoutMs: TIMEOUTS.start })
  return { url, process: child, output: () => output }
}

const signalGroup = (signal: NodeJS.Signals) => (npm: NpmStart) => process.kill(-(npm.process.pid as number), signal)

/**
 * Whether util-linux's `script`, which creates a real terminal, is installed. Other systems' versions take different
 * options.
 */
const hasScriptCommand = spawnSync('script', ['--version'], { encoding: 'utf8' }).stdout?.includes('util-linux')

const TERMINAL_COMMAND = ['script', '--quiet', '--return', '--flush', '--command', 'exec npm start', '/dev/null']

forEachEngine(
  'npm start',
  engine => {
    for (const { trigger, command, end, code } of [
      { trigger: 'SIGINT to the process group, as Ctrl-C sends', end: signalGroup('SIGINT'), code: 0 },
      { trigger: 'SIGTERM to npm and the server, as systemd sends', end: signalGroup('SIGTERM'), code: 0 },
      {
        trigger: 'SIGTERM to npm only, as docker stop sends',
        end: (npm: NpmStart) => npm.process.kill('SIGTERM'),
        code: 0
      },
      { trigger: 'SIGHUP to the process group, as at the end of a session', end: signalGroup('SIGHUP'), code: null },
      {
        trigger: 'Ctrl-C on a terminal',
        command: TERMINAL_COMMAND,
        end: (npm: NpmStart) => npm.process.stdin?.write('\x03'),
        code: 0
      },
      // `code` is the exit code of `script`, which is killed.
      {
        trigger: 'closing the terminal',
        command: TERMINAL_COMMAND,
        end: (npm: NpmStart) => npm.process.kill('SIGKILL'),
        code: null
      }
    ]) {
      const skip = command && !hasScriptCommand ? 'needs script from util-linux' : false
      test(`completes in-flight requests after ${trigger}`, { skip }, async t => {
        const { env } = await createTestDatabase(t, engine)
        const npm = await npmStart(t, env, command)
        const ended = once(npm.process, 'exit')
        const client = await createSignedInClient(t, npm)
        assert.equal(await addItemDuringShutdown(client, npm.url, () => end(npm)), 303, npm.output())
        assert.equal((await ended)[0], code, npm.output())
        const next = await startTestServerProcess(t, env)
        client.moveTo(next)
        assert.deepEqual(
          (await client.items()).map(item => item.tipo),
          ['Sent slowly']
        )
      })
    }
  },
  { only: ['sqlite'] }
)

const hasBash = spawnSync('bash', ['--version']).status === 0

test('npm start serves in a shell that has no exec, like cmd.exe', { skip: !hasBash && 'no bash' }, async t => {
  const shell = join(await createTempFolder(t), 'shell')
  writeFileSync(shell, '#!/usr/bin/env bash\nenable -n exec\neval "$2"\n', { mode: 0o755 })
  const { env } = await createTestDatabase(t, 'sqlite')
  const npm = await npmStart(t, env, ['npm', 'start', `--script-shell=${shell}`])
  await eventually(() => assert.match(npm.output(), /carrinho listens on/))
})

test('npm start exits with 2 and one message for an invalid configuration', async t => {
  const { env } = await createTestDatabase(t, 'sqlite')
  const { status, stderr } = spawnSync('npm', ['start'], {
    cwd: REPO_ROOT,
    env: buildChildProcessEnv({ ...env, PORT: 'none' }),
    encoding: 'utf8'
  })
  assert.equal(status, 2, stderr)
  assert.equal(stderr.match(/^PORT: /gm)?.length, 1, stderr)
})
